package io.matriarch.core.zab.identity;

import java.util.Arrays;

/** The first state of a search, and how often each step may occur in a run. Restarts, notifications and late joins are unbounded. */
record Bounds(int servers, int voters, Start start, long budget) {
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
        /** A crash inside discovery or synchronization. */
        CRASH,
        WIPE,
        /** A run as a standalone server or as an ensemble of one, with a znode, a session or no transaction. */
        ALONE,
        /** A copy of any directory to an empty server. It has everything that the server has lost. */
        COPY,
        RECOVER,
        /** A dynamic reconfiguration to any two or more voters that include the leader. */
        RECONFIG,
        /** A restart with configuration files that list all servers. */
        GROW,
        /** Outside the fault model: a copy that lacks some of what the server has lost, such as an old VM snapshot. */
        STALE_COPY;

        long unit() {
            return 1L << (4 * ordinal());
        }
    }

    static Bounds of(int servers, Start start, int elections, int writes) {
        return new Bounds(servers, servers, start, elections * Step.ELECTION.unit() + writes * Step.WRITE.unit());
    }

    /** Allows one more of each of {@code steps}. */
    Bounds with(Step... steps) {
        return new Bounds(
                servers,
                voters,
                start,
                budget + Arrays.stream(steps).mapToLong(Step::unit).sum());
    }

    Bounds withVoters(int count) {
        return new Bounds(servers, count, start, budget);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(servers + " servers, " + voters + " voters, " + start);
        for (Step step : Step.values()) {
            long count = (budget / step.unit()) & 15;
            if (count > 0) {
                text.append(", ").append(count).append(' ').append(step);
            }
        }
        return text.toString();
    }
}
