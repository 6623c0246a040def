package io.matriarch.bench.soak;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** One leadership, as reported by its candidate. */
public final class LeadershipPeriod {
    static final String KILLED = "killed";
    /** Must match the reason that the candidate library reports. */
    static final String RESIGNED = "it resigned";

    private final String candidate;
    private final long token;
    private final long fromNanos;
    private final Set<LeadershipPeriod> violatedWith = new HashSet<>();
    private long untilNanos;
    private long endedNanos;
    private String reason = "";

    LeadershipPeriod(String candidate, long token, long fromNanos) {
        this.candidate = candidate;
        this.token = token;
        this.fromNanos = fromNanos;
        this.untilNanos = fromNanos;
    }

    String candidate() {
        return candidate;
    }

    long token() {
        return token;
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

    boolean overlaps(LeadershipPeriod other) {
        return fromNanos < other.untilNanos && other.fromNanos < untilNanos;
    }

    boolean isFirstViolationWith(LeadershipPeriod other) {
        return violatedWith.add(other) && other.violatedWith.add(this);
    }

    LeadershipPeriod copy() {
        LeadershipPeriod copy = new LeadershipPeriod(candidate, token, fromNanos);
        copy.untilNanos = untilNanos;
        copy.endedNanos = endedNanos;
        copy.reason = reason;
        return copy;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "%s with token 0x%x, %.3f to %.3f s", candidate, token, fromNanos / 1e9, untilNanos / 1e9);
    }
}
