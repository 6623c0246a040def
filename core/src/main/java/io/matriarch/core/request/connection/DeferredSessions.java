package io.matriarch.core.request.connection;

import io.matriarch.core.port.Now;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Defers new sessions during a burst of reconnects, such as after a restart of all servers. Existing sessions have priority because they
 * may hold locks or leadership and can expire. A new session waits at most a tenth of its timeout, which is well before the client tries
 * another server.
 */
final class DeferredSessions {
    /** This many reconnects within {@link #BURST_MILLIS} count as a burst. */
    static final int BURST_SIZE = 20;

    static final int BURST_MILLIS = 100;
    private static final int SHARE_OF_TIMEOUT = 10;

    /** The burst may be one application's doing, which must not hold up the others. */
    private static final int MAX_WAIT_MILLIS = 500;

    private record Waiting(ClientConnection link, long untilNanos) {}

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /** A ring buffer of the most recent reconnect times. The oldest is at index {@link #oldest}. */
    private final long[] resumeNanos = new long[BURST_SIZE];

    private int oldest;
    private int count;

    /** Records that a client is resuming its session. */
    void resumed(Now now) {
        resumeNanos[oldest] = now.nanos();
        oldest = (oldest + 1) % BURST_SIZE;
        count = Math.min(BURST_SIZE, count + 1);
    }

    private long burstEndNanos() {
        return resumeNanos[oldest] + BURST_MILLIS * 1_000_000L;
    }

    /** Whether the connection must wait for its new session. If so, the connection is queued. */
    boolean mustWait(Now now, ClientConnection link) {
        if (count < BURST_SIZE || now.isAtOrAfter(burstEndNanos())) {
            return false;
        }
        waiting.add(
                new Waiting(link, now.plusMillis(Math.min(MAX_WAIT_MILLIS, link.timeoutMillis() / SHARE_OF_TIMEOUT))));
        return true;
    }

    /** Returns the time to call {@link #next}, or Long.MAX_VALUE if the queue is empty. */
    long deadlineNanos() {
        return waiting.isEmpty() ? Long.MAX_VALUE : Math.min(burstEndNanos(), waiting.element().untilNanos);
    }

    /** Removes and returns a connection that has waited long enough, or null if there is none. */
    @Nullable
    ClientConnection next(Now now) {
        return now.isAtOrAfter(deadlineNanos()) ? waiting.remove().link : null;
    }

    void clear() {
        waiting.clear();
    }
}
