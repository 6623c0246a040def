package io.matriarch.core.request.flow;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.ThrottleFigures;
import io.matriarch.core.request.ThrottleRules;
import io.matriarch.wire.client.OpCode;
import org.jspecify.annotations.Nullable;

/**
 * Throttles clients under overload according to {@link ThrottleRules}, and counts throttling events. Reads are answered immediately, so
 * only writes wait. Throttled connections are served round-robin.
 */
public final class RequestThrottle {
    private final ThrottleRules rules;

    /** Connections whose next request is a throttled write, in the order in which they will be served. */
    private final FairQueue<Turn> waiting = new FairQueue<>();

    private int inFlight;
    private long largeBytes;
    private long pauses;
    private long waits;
    private long refused;
    private long stale;
    private long largeRefused;

    /** The place of one connection in the round-robin. */
    public abstract static class Turn {
        private final LinkId link;
        private boolean isWaiting;

        /** Whether the connection may forward one write ahead of other throttled connections. */
        private boolean isGranted;

        Turn(LinkId link) {
            this.link = link;
        }

        LinkId link() {
            return link;
        }

        /** Whether the connection's next request is a throttled write. */
        public boolean isWaitingForTurn() {
            return isWaiting;
        }
    }

    RequestThrottle(ThrottleRules rules) {
        this.rules = rules;
    }

    // --- throttled writes ----------------------------------------------------------------------------------------

    private boolean isFull() {
        return rules.maxWritesInFlight() > 0 && inFlight >= rules.maxWritesInFlight();
    }

    /** Whether writes are currently being throttled. */
    public boolean isSaturated() {
        return isFull() || !waiting.isEmpty();
    }

    /** Whether the connection's next write must wait. If so, the connection is queued for a turn, which allows one write. */
    public boolean mustWait(Turn turn) {
        boolean hasTurn = turn.isGranted;
        turn.isGranted = false;
        if (!isFull() && (hasTurn || waiting.isEmpty())) {
            return false;
        }
        if (!turn.isWaiting) {
            turn.isWaiting = true;
            waiting.add(turn, 1);
            waits++;
        }
        return true;
    }

    /** Returns the next connection that may forward a write, or null if none is waiting or the limit is still reached. */
    public @Nullable LinkId next() {
        Turn turn = isFull() ? null : waiting.poll(any -> true);
        if (turn == null) {
            return null;
        }
        turn.isWaiting = false;
        turn.isGranted = true;
        return turn.link;
    }

    /** Counts a forwarded request. */
    public void forwarded() {
        inFlight++;
    }

    /** Counts a completed request of an open connection. Those of a closed connection were subtracted by {@link #drop}. */
    public void resolved() {
        inFlight--;
    }

    // --- request timeouts ----------------------------------------------------------------------------------------

    /** Whether the request has waited too long and must be rejected. */
    public boolean isLate(Now now, long receivedNanos, int opcode) {
        boolean isLate = rules.waitMillis() > 0
                && opcode != OpCode.PING
                && opcode != OpCode.CLOSE_SESSION
                && now.millisSince(receivedNanos) > rules.waitMillis();
        refused += isLate ? 1 : 0;
        return isLate;
    }

    /** Whether the request has waited longer than its session timeout and must be dropped. */
    public boolean isStale(Now now, long receivedNanos, int timeoutMillis) {
        boolean isStale = rules.closesStale() && now.millisSince(receivedNanos) > timeoutMillis;
        stale += isStale ? 1 : 0;
        return isStale;
    }

    // --- large requests ------------------------------------------------------------------------------------------

    /** Whether a request of this size fits within the limit for large requests. */
    public boolean admits(int bytes) {
        boolean isRefused = isLarge(bytes) && largeBytes + bytes > rules.largeBytesInAll();
        largeRefused += isRefused ? 1 : 0;
        return !isRefused;
    }

    /** Counts a request of this size as buffered. */
    void kept(int bytes) {
        largeBytes += isLarge(bytes) ? bytes : 0;
    }

    /** Counts a request of this size as no longer buffered. */
    void released(int bytes) {
        largeBytes -= isLarge(bytes) ? bytes : 0;
    }

    private boolean isLarge(int bytes) {
        return rules.largeBytes() >= 0 && bytes > rules.largeBytes();
    }

    // --- connections ---------------------------------------------------------------------------------------------

    /** Counts a connection that was paused because of the total limit of outstanding requests. */
    void paused() {
        pauses++;
    }

    /** Removes a closed connection that had this many requests in flight and frames held. */
    public void drop(Turn turn, int unresolved, int heldFrames) {
        inFlight -= unresolved;
        if (turn.isWaiting) {
            turn.isWaiting = false;
            waiting.remove(turn);
            stale += heldFrames;
        }
    }

    public ThrottleFigures metrics() {
        return new ThrottleFigures(pauses, waits, refused, stale, largeRefused);
    }

    /** Resets the counters. */
    public void reset() {
        pauses = 0;
        waits = 0;
        refused = 0;
        stale = 0;
        largeRefused = 0;
    }
}
