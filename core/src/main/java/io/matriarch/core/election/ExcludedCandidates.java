package io.matriarch.core.election;

import io.matriarch.core.port.Now;
import io.matriarch.wire.ServerId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The candidates that this server temporarily excludes when it votes, as if they were down.
 *
 * <p>A candidate is excluded (passed over) if it was elected and this server could not join it in time: it is active on its election port,
 * but its quorum port refuses connections or does not respond. The same applies if it votes for a server that is not a voter here. A server
 * excludes itself if it was elected and no quorum joined it.
 *
 * <p>Safety: no acknowledged write is lost. An acknowledged write is in the logs of a quorum, and any two quorums intersect. A voter never
 * votes for a history older than its own, even while it excludes itself, so a candidate with a quorum of votes has every acknowledged write
 * (ELECTION-3.6). The same election would take place if the excluded server were down. In addition, a leader accepts no follower whose
 * history is newer than its own (ZAB-7).
 *
 * <p>Liveness: each failure doubles the number of rounds of the exclusion. The exclusion ends early if no leader is elected for a few
 * seconds, because the excluded server may be the only one with every acknowledged write.
 */
public final class ExcludedCandidates {
    private static final int FIRST_ROUNDS = 4;
    private static final int MAX_ROUNDS = 64;
    private static final int FIRST_WAIT_MILLIS = 1_000;
    private static final int MAX_WAIT_MILLIS = 4_000;

    private static final class Failure {
        /** The number of failures since the candidate was last joined. */
        private int count;
        /** The remaining rounds of the exclusion; 0 if the candidate is not excluded. */
        private int rounds;

        private long sinceNanos;
        /** The time spent on failed connection attempts since the last failure was counted. */
        private long triedMillis;
    }

    private final ServerId self;
    private final Map<ServerId, Failure> failures = new TreeMap<>();
    /** Whether another server also votes for nobody, in which case all servers may be waiting for each other. */
    private boolean hasAnotherAbstained;

    ExcludedCandidates(ServerId self) {
        this.self = self;
    }

    /** Adds {@code millis} of failed connection attempts. Returns whether the total has reached {@code limitMillis}. */
    boolean tried(ServerId candidate, long millis, long limitMillis) {
        Failure failure = failures.computeIfAbsent(candidate, sid -> new Failure());
        failure.triedMillis += millis;
        return failure.triedMillis >= limitMillis;
    }

    /** Excludes the candidate. Returns the length of the exclusion in rounds. */
    int add(Now now, ServerId candidate) {
        Failure failure = failures.computeIfAbsent(candidate, sid -> new Failure());
        failure.rounds = Math.min(MAX_ROUNDS, FIRST_ROUNDS << Math.min(failure.count, 10));
        failure.count++;
        failure.sinceNanos = now.nanos();
        failure.triedMillis = 0;
        return failure.rounds;
    }

    /** The number of failures since the candidate was last joined. */
    int failures(ServerId candidate) {
        Failure failure = failures.get(candidate);
        return failure == null ? 0 : failure.count;
    }

    /** Clears the failures of a candidate that was joined successfully. */
    void forget(ServerId candidate) {
        failures.remove(candidate);
    }

    /** Resets the accumulated connection times, which do not carry over to the next election. */
    void leaderFound() {
        hasAnotherAbstained = false;
        failures.values().forEach(failure -> failure.triedMillis = 0);
        failures.values().removeIf(failure -> failure.count == 0);
    }

    /** Shortens every exclusion by one round. */
    public void roundBegins() {
        failures.values().forEach(failure -> failure.rounds = Math.max(0, failure.rounds - 1));
    }

    /** Whether {@code candidate} is currently excluded. */
    public boolean contains(ServerId candidate) {
        Failure failure = failures.get(candidate);
        return failure != null && failure.rounds > 0;
    }

    /** Ends the exclusion but keeps the failure count. */
    void readmit(ServerId candidate) {
        Failure failure = failures.get(candidate);
        if (failure != null) {
            failure.rounds = 0;
        }
    }

    /** Ends the exclusions that have timed out without a leader being elected. Returns whether there were any. */
    public boolean readmitOverdue(Now now, long lookingSinceNanos) {
        boolean isAny = false;
        for (Map.Entry<ServerId, Failure> entry : failures.entrySet()) {
            boolean isOverdue =
                    mayEnd(entry) && now.isAtOrAfter(endNanos(entry.getKey(), entry.getValue(), lookingSinceNanos));
            if (isOverdue) {
                entry.getValue().rounds = 0;
                isAny = true;
            }
        }
        return isAny;
    }

    /** The next time at which {@link #readmitOverdue} must be called; Long.MAX_VALUE if there is none. */
    public long deadlineNanos(long lookingSinceNanos) {
        return failures.entrySet().stream()
                .filter(this::mayEnd)
                .mapToLong(entry -> endNanos(entry.getKey(), entry.getValue(), lookingSinceNanos))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Records that another server votes for nobody because it has also withdrawn its candidacy. */
    public void heardOfNoCandidate() {
        hasAnotherAbstained = true;
    }

    /**
     * Whether the exclusion can time out. This server's own does not while the others are still candidates: ZooKeeper servers may spend all
     * of initLimit trying to join it, and would then elect it again.
     */
    private boolean mayEnd(Map.Entry<ServerId, Failure> entry) {
        return entry.getValue().rounds > 0
                && (hasAnotherAbstained || !entry.getKey().equals(self));
    }

    /** The time at which the exclusion times out. This server waits longest for its own, so that the others end first. */
    private long endNanos(ServerId candidate, Failure failure, long lookingSinceNanos) {
        int waitMillis = candidate.equals(self)
                ? MAX_WAIT_MILLIS
                : Math.min(MAX_WAIT_MILLIS, FIRST_WAIT_MILLIS << Math.min(failure.count - 1, 10));
        return Math.max(failure.sinceNanos, lookingSinceNanos) + waitMillis * 1_000_000L;
    }
}
