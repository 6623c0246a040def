package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.concurrent.UserThreads;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the requests that one client has in flight, and starts the others in order as replies arrive. Thread-safe.
 *
 * <p>The client's outgoing queue, the connection, the server and the client's callback thread all keep a session's requests in order. A
 * lease renewal can therefore overtake only the requests that the client has not been given yet.
 *
 * <p>The limit follows the time that a reply takes, because a renewal would wait as long. It doubles with each round trip while requests
 * wait and replies are quick, so network latency alone does not throttle a session. Slow replies shrink it, and an idle time resets it.
 */
final class RequestWindow {
    static final int MIN_REQUESTS = 32;
    static final int MAX_REQUESTS = 1024;

    /** The limit for written content. It does not grow, because quick small requests say nothing about the bandwidth. */
    static final int MAX_BYTES = 512 * 1024;

    /** A quick reply takes at most this part of the session timeout. Growth can overshoot to twice that, which is an eighth of a lease. */
    private static final int QUICK_DIVISOR = 32;

    private static final class Request {
        final int bytes;
        final long quickNanos;
        final Consumer<Runnable> send;
        long sentNanos;
        boolean isReleased;

        Request(int bytes, long quickNanos, Consumer<Runnable> send) {
            this.bytes = bytes;
            this.quickNanos = quickNanos;
            this.send = send;
        }
    }

    private final LongSupplier nanoClock;
    private final Queue<Request> waiting = new ArrayDeque<>();
    private int limit = MIN_REQUESTS;
    private int inFlight;
    private long bytesInFlight;
    private long lastReplyNanos;
    private boolean isUnlimited;

    /** One thread sends at a time, without the lock: a closed client runs callbacks on the sender's thread. */
    private boolean isSending;

    RequestWindow(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Sends a request when it fits.
     *
     * @param timeoutMillis the granted session timeout, or 0 before the first connection
     * @param send must run its argument when the reply has been handled, unless it throws; must not block
     */
    void submit(int contentBytes, int timeoutMillis, Consumer<Runnable> send) {
        long quickNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis) / QUICK_DIVISOR;
        synchronized (this) {
            if (inFlight == 0 && nanoClock.getAsLong() - lastReplyNanos > quickNanos) {
                limit = MIN_REQUESTS;
            }
            waiting.add(new Request(contentBytes, quickNanos, send));
        }
        sendWhatFits();
    }

    /** Sends all waiting requests, and later ones at once. */
    void removeLimit() {
        synchronized (this) {
            isUnlimited = true;
        }
        sendWhatFits();
    }

    private void release(Request request) {
        synchronized (this) {
            if (request.isReleased) {
                return;
            }
            request.isReleased = true;
            lastReplyNanos = nanoClock.getAsLong();
            if (lastReplyNanos - request.sentNanos > request.quickNanos) {
                limit = Math.max(MIN_REQUESTS, limit - 1);
            } else if (!waiting.isEmpty() && 2 * inFlight > limit) {
                limit = Math.min(MAX_REQUESTS, limit + 1);
            }
            inFlight--;
            bytesInFlight -= request.bytes;
        }
        sendWhatFits();
    }

    private void sendWhatFits() {
        for (Request next = next(false); next != null; next = next(true)) {
            Request request = next;
            try {
                request.send.accept(() -> release(request));
            } catch (RuntimeException | Error e) {
                // The request may be another thread's, and must not stop those behind it.
                release(request);
                UserThreads.reportUncaught(e);
            }
        }
    }

    private synchronized @Nullable Request next(boolean isSender) {
        if (isSending && !isSender) {
            return null;
        }
        Request first = waiting.peek();
        isSending = first != null && (isUnlimited || fits(first));
        if (first == null || !isSending) {
            return null;
        }
        inFlight++;
        bytesInFlight += first.bytes;
        first.sentNanos = nanoClock.getAsLong();
        return waiting.remove();
    }

    private boolean fits(Request request) {
        return inFlight == 0 || (inFlight < limit && bytesInFlight + request.bytes <= MAX_BYTES);
    }
}
