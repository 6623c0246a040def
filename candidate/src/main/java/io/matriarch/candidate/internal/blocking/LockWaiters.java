package io.matriarch.candidate.internal.blocking;

import io.matriarch.candidate.internal.session.Session;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Queues the callers that wait for a lock on one session, so that only the first few have a znode. Every handover lists all znodes of a
 * lock, and thousands of such lists would delay the session's other recipes. Counters and queues limit their callers in the same way.
 * Thread-safe.
 */
public final class LockWaiters {
    /** With more than one, the next caller is ready when the lock is released, and a few callers keep their order across processes. */
    static final int MAX_ADMITTED = 4;

    /** Readers that wait for nobody would otherwise take turns, at several round trips each. */
    private static final int MAX_ADMITTED_READERS = 256;

    private final Map<String, WaitQueue> queues = new HashMap<>();

    /** The callers of one path. A caller leaves when it has the lock or gives up. */
    private static final class WaitQueue {
        final Set<Ticket> admitted = new LinkedHashSet<>();
        final Set<Ticket> waiting = new LinkedHashSet<>();
        final int capacity;

        WaitQueue(int capacity) {
            this.capacity = capacity;
        }
    }

    /** The instance that belongs to {@code session}. */
    public static LockWaiters of(Session session) {
        return session.shared(LockWaiters.class, LockWaiters::new);
    }

    public Ticket join(String path) {
        return join(path, MAX_ADMITTED);
    }

    /** Joins as a reader. */
    public Ticket joinShared(String path) {
        return join(path, MAX_ADMITTED, true);
    }

    /** Joins the callers of {@code path}. Recipes other than locks pass a key that is not a valid path. */
    public Ticket join(String path, int capacity) {
        return join(path, capacity, false);
    }

    private synchronized Ticket join(String path, int capacity, boolean isShared) {
        WaitQueue queue = queues.computeIfAbsent(path, key -> new WaitQueue(capacity));
        Ticket ticket = new Ticket(path, queue, isShared);
        queue.waiting.add(ticket);
        if (isBlocked(queue)) {
            ticket.blocked.complete(null);
        }
        admit(queue);
        return ticket;
    }

    private static boolean isBlocked(WaitQueue queue) {
        return queue.admitted.stream().anyMatch(ticket -> ticket.isQueued);
    }

    private static boolean hasRoom(WaitQueue queue, Ticket next) {
        return queue.admitted.size() < queue.capacity
                || (next.isShared
                        && queue.admitted.size() < MAX_ADMITTED_READERS
                        && queue.admitted.stream().allMatch(ticket -> ticket.isShared && !ticket.isQueued));
    }

    private static void admit(WaitQueue queue) {
        while (!queue.waiting.isEmpty()
                && hasRoom(queue, queue.waiting.iterator().next())) {
            Ticket next = queue.waiting.iterator().next();
            queue.waiting.remove(next);
            queue.admitted.add(next);
            next.turn.complete(null);
        }
    }

    /** One caller's place. */
    public final class Ticket implements AutoCloseable {
        private final String path;
        private final WaitQueue queue;
        private final boolean isShared;
        private final CompletableFuture<Void> turn = new CompletableFuture<>();
        /** Completes when an earlier caller has found the lock held, which blocks this one too. */
        private final CompletableFuture<Void> blocked = new CompletableFuture<>();

        private boolean isQueued;

        private Ticket(String path, WaitQueue queue, boolean isShared) {
            this.isShared = isShared;
            this.path = path;
            this.queue = queue;
        }

        /** Waits until the caller may create its znode. While the lock may be free, the wait counts as one for the servers. */
        public boolean awaitTurn(TimeLimit limit) throws InterruptedException {
            return limit.awaitReply(CompletableFuture.anyOf(turn, blocked)) && limit.await(turn);
        }

        /** Records that this caller's znode waits behind another. */
        public void queued() {
            synchronized (LockWaiters.this) {
                if (queue.admitted.contains(this)) {
                    boolean isKnown = isBlocked(queue);
                    isQueued = true;
                    if (!isKnown) {
                        queue.waiting.forEach(other -> other.blocked.complete(null));
                    }
                }
            }
        }

        @Override
        public void close() {
            synchronized (LockWaiters.this) {
                queue.waiting.remove(this);
                queue.admitted.remove(this);
                admit(queue);
                if (queue.admitted.isEmpty()) {
                    queues.remove(path, queue);
                }
            }
        }
    }
}
