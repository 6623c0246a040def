package io.matriarch.compat.parity;

import java.util.Locale;

/**
 * The outcomes that users notice, with all tolerances. Less is better. Matriarch may have ZooKeeper's value times the factor, plus the
 * slack. The times have a slack of seconds because ZooKeeper's client waits up to a second, at random, before each connection attempt.
 */
enum UserOutcome {
    LOST_WRITES("acknowledged writes lost", "%", 2, 0),
    /** The number of stale reads at the step's leader while it is cut off from the other voters, which may have replaced it. */
    STALE_READS_AT_LEADER("stale reads at former leader", "", 1, 0),
    NO_RECOVERY("service did not return", "", 1, 0),
    UNFINISHED("rollouts that did not finish", "", 1, 0),
    NO_WRITES("no writes at any server", "s", 1.25, 2.5),
    NO_READS("no reads at any server", "s", 1.25, 2.5),
    /**
     * The leader is the server that led at the start of each step. A server does not count while it is stopped or frozen, or in the
     * first seconds in which its JVM starts.
     */
    NO_WRITES_AT_LEADER("no writes at the leader", "s", 1.25, 3.5),
    NO_READS_AT_LEADER("no reads at the leader", "s", 1.25, 3.5),
    /** The mean of the other servers. */
    NO_WRITES_AT_OTHERS("no writes at other servers", "s", 1.25, 3),
    NO_READS_AT_OTHERS("no reads at other servers", "s", 1.25, 3),
    /** Of two sessions for each initial server. */
    LOST_SESSIONS("sessions lost", "", 1, 1),
    /** Reads that follow a write at another server by one link delay, before and after the events. */
    STALE_READS("stale reads when healthy", "%", 1.5, 10),
    STALE_READS_IN_EVENTS("stale reads during events", "%", 1.5, 15),
    /** The CPU time of one server process in any ten seconds, in percent of one CPU. */
    PEAK_CPU("peak CPU of a server", "%", 1.25, 10),
    /** The resident set. */
    PEAK_MEMORY("peak memory of a server", "MB", 1.25, 32);

    private final String label;
    private final String unit;
    private final double factor;
    private final double slack;

    UserOutcome(String label, String unit, double factor, double slack) {
        this.label = label;
        this.unit = unit;
        this.factor = factor;
        this.slack = slack;
    }

    String label() {
        return label;
    }

    /** Returns the highest value that is not worse than ZooKeeper's. */
    double limit(double reference) {
        return reference * factor + slack;
    }

    boolean isDowntime() {
        return unit.equals("s");
    }

    /** Returns whether the step with this outcome is the last of its trial. */
    boolean endsTrial() {
        return this == NO_RECOVERY || this == UNFINISHED;
    }

    /** Returns whether a busy machine changes the value. */
    boolean dependsOnTiming() {
        return this != LOST_WRITES && this != STALE_READS_AT_LEADER && this != PEAK_MEMORY;
    }

    String tolerance() {
        return String.format(Locale.ROOT, "x%.2f + %s", factor, format(slack));
    }

    String format(double value) {
        return String.format(Locale.ROOT, unit.isEmpty() || unit.equals("MB") ? "%.0f %s" : "%.1f %s", value, unit)
                .strip();
    }
}
