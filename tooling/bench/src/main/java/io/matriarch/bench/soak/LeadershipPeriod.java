package io.matriarch.bench.soak;

/** One leadership, as reported by its candidate. */
final class LeadershipPeriod {
    static final String KILLED = "killed";
    /** Must match the reason that the candidate library reports. */
    static final String RESIGNED = "it resigned";

    private final String candidate;

    private final long fromNanos;
    private long untilNanos;
    private long endedNanos;
    private String reason = "";

    LeadershipPeriod(String candidate, long fromNanos) {
        this.candidate = candidate;

        this.fromNanos = fromNanos;
        this.untilNanos = fromNanos;
    }

    String candidate() {
        return candidate;
    }

    /** Returns the time at which the candidate was notified that it leads. */
    long fromNanos() {
        return fromNanos;
    }

    /**
     * Returns the end of this leadership. A paused process learns late that its lease expired, so the reported end is exact only after a
     * resignation or a kill. Otherwise this is the last time at which the candidate reported being leader.
     */
    long ledUntilNanos() {
        boolean isExact = reason.equals(KILLED) || reason.equals(RESIGNED);
        return isExact ? Math.max(endedNanos, untilNanos) : untilNanos;
    }

    /** Returns why the leadership ended, or an empty string if that is not known yet. */
    String reason() {
        return reason;
    }

    void lastsUntil(long nanos) {
        untilNanos = Math.max(untilNanos, nanos);
    }

    void end(long nanos, String why) {
        if (reason.isEmpty()) {
            endedNanos = nanos;
            reason = why;
        }
    }

    LeadershipPeriod copy() {
        LeadershipPeriod copy = new LeadershipPeriod(candidate, fromNanos);
        copy.untilNanos = untilNanos;
        copy.endedNanos = endedNanos;
        copy.reason = reason;
        return copy;
    }
}
