package io.matriarch.core.zab.identity;

import java.util.Arrays;

/**
 * The first state of a search, and how often each step may occur in a run. Restarts, notifications, late joins and
 * provisional copies are unbounded.
 *
 * @param software the initial of each server's first {@link Software}. The first server leads in the first state
 */
record Bounds(String software, int voters, Start start, long budget) {
    enum Start {
        /** All disks are empty. */
        EMPTY,
        /** The smallest quorum serves and has a session. The other servers have never started. */
        QUORUM,
        /** All voters serve and have a session. */
        FORMED,
        /** All voters serve and have a znode. */
        USED,
        /** Like FORMED, but stopped, and with the files of a release that recorded no admissions. */
        UPGRADED
    }

    enum Step {
        ELECTION,
        /** A znode or a session, which any subset of the followers logs. */
        WRITE,
        /** A crash inside discovery, synchronization or a provisional copy. */
        CRASH,
        WIPE,
        /** A run as a standalone server or as an ensemble of one, with a znode, a session or no transaction. */
        ALONE,
        /** A copy of any directory to an empty server. It has everything that the server has lost. */
        COPY,
        RECOVER,
        /** A dynamic reconfiguration to any voters that include the leader. */
        RECONFIG,
        /** A restart with configuration files that list all servers. */
        GROW,
        /** A restart with configuration files that list more or fewer servers. A removed server returns with or without its disk. */
        RESIZE,
        /** A restart on the same directory with ZooKeeper instead of Matriarch, or the reverse. */
        SWITCH,
        /** Outside the fault model: a lost disk, as soon as the voter that lost the last one has met a holder of the znodes. */
        ROLL,
        /** Outside the fault model: a copy that lacks some of what the server has lost, such as an old VM snapshot. */
        STALE_COPY;

        long unit() {
            return 1L << (4 * ordinal());
        }
    }

    static Bounds of(int servers, Start start, int elections, int writes) {
        return of("M".repeat(servers), start, elections, writes);
    }

    static Bounds of(String software, Start start, int elections, int writes) {
        return new Bounds(
                software, software.length(), start, elections * Step.ELECTION.unit() + writes * Step.WRITE.unit());
    }

    int servers() {
        return software.length();
    }

    boolean allows(Step step) {
        return ((budget / step.unit()) & 15) > 0;
    }

    /** Whether only the servers in the configuration files run. */
    boolean isStatic() {
        return allows(Step.GROW) || allows(Step.RESIZE);
    }

    /** Allows one more of each of {@code steps}. */
    Bounds with(Step... steps) {
        return new Bounds(
                software,
                voters,
                start,
                budget + Arrays.stream(steps).mapToLong(Step::unit).sum());
    }

    Bounds withVoters(int count) {
        return new Bounds(software, count, start, budget);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(software + ", " + voters + " voters, " + start);
        for (Step step : Step.values()) {
            long count = (budget / step.unit()) & 15;
            if (count > 0) {
                text.append(", ").append(count).append(' ').append(step);
            }
        }
        return text.toString();
    }
}
