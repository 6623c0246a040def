package io.matriarch.core.zab.leader;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.role.LeasePromise;
import io.matriarch.core.zab.role.TypicalDelay;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the heartbeats of one connection on the leader: their latency, and the time until which the learner is guaranteed to keep
 * following, whatever the network does.
 *
 * <p>Each heartbeat carries the timeout after which the learner may leave. The learner measures it from the heartbeat's arrival. The leader
 * measures three quarters of it from the time of sending. The leader's timer therefore expires first, provided that the clock rates differ
 * by less than 25%.
 *
 * <p>The timeout is half of the configured minimum plus four times the peak latency, within the configured limits.
 */
public final class LinkHeartbeats {
    private static final long NANOS_PER_MILLI = 1_000_000;
    /** With more unanswered heartbeats than this, the guarantee is void until a later heartbeat is answered. */
    private static final int MAX_OUTSTANDING = 64;
    /** The peak latency decays by 1/256 per heartbeat. Its half-life is 177 heartbeats, about 18 s. */
    private static final int FADING = 256;
    /** The timeout allows for this multiple of the peak latency. */
    private static final int MARGIN = 4;

    private final Limits limits;
    private final Deque<Beat> outstanding = new ArrayDeque<>();
    private final TypicalDelay usualDelay = new TypicalDelay();
    private long worstDelayNanos;
    /** Unlike {@code worstDelayNanos}, excludes the time by which the leader sent a heartbeat late. */
    private long worstRoundTripNanos;

    private boolean isBound;
    private long boundNanos;
    /** When the newest packet was sent that the learner has provably received. */
    private long confirmedNanos;
    /** The last heartbeat before the oldest unanswered ping round, with the number of that round; null if there is none. */
    private @Nullable Beat beforeRound;
    /** The same for the last answered round. */
    private @Nullable Beat receivedWithRound;

    private record Beat(long number, long sentNanos, long boundNanos) {}

    /** The timeout starts at its maximum, because no latency has been measured yet. */
    LinkHeartbeats(Limits limits) {
        this.limits = limits;
        this.worstDelayNanos = limits.heartbeat().maxMillis() * NANOS_PER_MILLI / MARGIN;
        this.worstRoundTripNanos = worstDelayNanos;
    }

    /** The heartbeat interval, a fraction of the minimum timeout. */
    public static long intervalMillis(Limits limits) {
        int shortest = Math.min(limits.heartbeat().minMillis(), limits.syncMillis());
        return Math.max(1, shortest / HeartbeatConfig.BEATS);
    }

    /** The learner's timeout, derived from the peak latency. It never exceeds {@code syncLimit}. */
    int timeoutMillis() {
        long wanted = 2 * intervalMillis(limits) + MARGIN * worstDelayNanos / NANOS_PER_MILLI;
        HeartbeatConfig heartbeat = limits.heartbeat();
        long bounded = Math.max(heartbeat.minMillis(), Math.min(heartbeat.maxMillis(), wanted));
        return (int) Math.min(limits.syncMillis(), bounded);
    }

    /**
     * The time for which the learner stays even if the leader's machine does not respond to probes (ZAB-R29). The lease is based on this
     * value, so it must not be shorter than the typical heartbeat latency.
     */
    int minTimeoutMillis(int timeoutMillis) {
        long usualMillis = usualDelay.nanos() / NANOS_PER_MILLI;
        return (int) Math.min(timeoutMillis, Math.max(timeoutMillis(), usualMillis + usualMillis / 2));
    }

    /** The decaying peak round-trip time, including the learner's disk latency. */
    long worstRoundTripNanos() {
        return worstRoundTripNanos;
    }

    /** The timeout that the typical latency calls for, ignoring the configured maximum. It never exceeds {@code syncLimit}. */
    int typicalTimeoutMillis() {
        return (int) Math.min(limits.syncMillis(), 2 * MARGIN * usualDelay.nanos() / NANOS_PER_MILLI);
    }

    /** Records a delay that occurred on either side. */
    void delayed(long nanos) {
        worstDelayNanos = Math.max(worstDelayNanos, nanos);
    }

    /** Records that the learner has provably received a packet that was sent at or after {@code sentNanos}. */
    void heardSince(long sentNanos) {
        isBound = true;
        confirmedNanos = sentNanos;
        boundNanos = boundAfter(sentNanos, limits.syncMillis());
    }

    /** Records a sent heartbeat. It might arrive immediately and be the last, so a shorter timeout takes effect now. */
    void sent(long number, long nowNanos, int timeoutMillis) {
        if (outstanding.size() == MAX_OUTSTANDING) {
            outstanding.clear();
            isBound = false;
        }
        Beat beat = new Beat(number, nowNanos, boundAfter(nowNanos, timeoutMillis));
        outstanding.addLast(beat);
        if (isBound && beat.boundNanos - boundNanos < 0) {
            boundNanos = beat.boundNanos;
        }
    }

    /** Records the response to a heartbeat, which also acknowledges all earlier ones. */
    void echoed(long number, long nowNanos) {
        Beat first = outstanding.peekFirst();
        if (first == null || number < first.number || number > outstanding.getLast().number) {
            return;
        }
        worstDelayNanos -= worstDelayNanos / FADING;
        delayed(nowNanos - first.sentNanos);
        worstRoundTripNanos = Math.max(worstRoundTripNanos - worstRoundTripNanos / FADING, nowNanos - first.sentNanos);
        usualDelay.add(nowNanos - first.sentNanos);
        while (!outstanding.isEmpty() && outstanding.getFirst().number < number) {
            outstanding.removeFirst();
        }
        // The learner may also have received any later heartbeat, so the earliest deadline applies.
        boundNanos = outstanding.getFirst().boundNanos;
        for (Beat beat : outstanding) {
            boundNanos = beat.boundNanos - boundNanos < 0 ? beat.boundNanos : boundNanos;
        }
        isBound = true;
        confirmedNanos = outstanding.removeFirst().sentNanos;
    }

    /** Whether {@link #boundNanos} is valid. */
    boolean isBound() {
        return isBound;
    }

    /** The time until which the learner keeps following, unless its connection closes. Valid only if {@link #isBound}. */
    long boundNanos() {
        return boundNanos;
    }

    /** Records a ping round. Its response does not wait for the learner's disk, and proves that the earlier heartbeats have arrived. */
    void roundBegun(long round) {
        if (beforeRound == null && !outstanding.isEmpty()) {
            long sentNanos = outstanding.getLast().sentNanos;
            int shortest = Math.min(limits.heartbeat().minMillis(), limits.syncMillis());
            beforeRound = new Beat(round, sentNanos, readsUntil(sentNanos, shortest));
        }
    }

    /** Records the response to a ping round. Returns whether that may have changed {@link #confirmedUntilNanos}. */
    boolean roundEchoed(long round) {
        if (beforeRound == null || round < beforeRound.number) {
            return false;
        }
        receivedWithRound = beforeRound;
        beforeRound = null;
        return true;
    }

    /**
     * The time until which the learner confirms the leader's reads. It is never longer than a short timeout, even if the learner was given
     * a long one, because the next leader waits for this time after the learner has restarted or lost its connection.
     */
    long confirmedUntilNanos() {
        long recent = readsUntil(confirmedNanos, timeoutMillis());
        long until = !isBound ? confirmedNanos : recent - boundNanos < 0 ? recent : boundNanos;
        return receivedWithRound != null && receivedWithRound.boundNanos - until > 0
                ? receivedWithRound.boundNanos
                : until;
    }

    private static long readsUntil(long sentNanos, int timeoutMillis) {
        return boundAfter(sentNanos, Math.min(timeoutMillis, LeasePromise.MAX_MILLIS));
    }

    static long boundAfter(long sentNanos, int timeoutMillis) {
        return sentNanos + (timeoutMillis - timeoutMillis / 4) * NANOS_PER_MILLI;
    }
}
