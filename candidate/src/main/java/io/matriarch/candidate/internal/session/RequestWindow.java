package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.concurrent.UserThreads;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the requests that one client has in flight, and starts the others in order as replies arrive. Thread-safe.
 *
 * <p>The client's outgoing queue, the connection, the server and the client's callback thread all keep a session's requests in order. A
 * lease renewal can therefore overtake only the requests that the client has not been given yet.
 */
final class RequestWindow {
    static final int SLOTS = 32;

    /** A write takes another slot for each such part of its content. */
    static final int SLOT_BYTES = 16 * 1024;

    private static final class Request {
        final Consumer<Runnable> send;
        /** 0 once they are released. */
        int slots;

        Request(int slots, Consumer<Runnable> send) {
            this.slots = slots;
            this.send = send;
        }
    }

    private final Queue<Request> waiting = new ArrayDeque<>();
    private int usedSlots;
    private boolean isUnlimited;

    /** One thread sends at a time, without the lock: a closed client runs callbacks on the sender's thread. */
    private boolean isSending;

    /** @param send must run its argument when the reply has been handled, unless it throws; must not block */
    void submit(int contentBytes, Consumer<Runnable> send) {
        synchronized (this) {
            waiting.add(new Request(Math.min(SLOTS, 1 + contentBytes / SLOT_BYTES), send));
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
            usedSlots -= request.slots;
            request.slots = 0;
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
        isSending = first != null && (isUnlimited || usedSlots + first.slots <= SLOTS);
        if (first == null || !isSending) {
            return null;
        }
        usedSlots += first.slots;
        return waiting.remove();
    }
}
