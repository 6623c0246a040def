package io.matriarch.candidate.internal.blocking;

import io.matriarch.candidate.internal.session.Session;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Queues the callers that wait for a lock on one session, so that only the first few have a znode. Every handover lists all znodes of a
 * lock, and thousands of such lists would delay the session's lease renewals. Counters and queues limit their callers in the same way.
 * Thread-safe.
 */
public final class LockWaiters {
    /** With more than one, the next caller is ready when the lock is released, and a few callers keep their order across processes. */
    static final int MAX_ADMITTED = 4;

    /** Readers that wait for nobody would otherwise take turns, at several round trips each. */
    private static final int MAX_ADMITTED_READERS = 256;

    private final Map<String, Line> lines = new HashMap<>();

    /** The callers of one path. A caller leaves when it has the lock or gives up. */
    private static final class Line {
        final Set<Ticket> admitted = new LinkedHashSet<>();
        final Set<Ticket> waiting = new LinkedHashSet<>();
        final int capacity;

        Line(int capacity) {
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

    /** @param path of a lock, or a text that is no path for another kind of caller */
    public Ticket join(String path, int capacity) {
        return join(path, capacity, false);
    }

    private synchronized Ticket join(String path, int capacity, boolean isShared) {
        Line line = lines.computeIfAbsent(path, key -> new Line(capacity));
        Ticket ticket = new Ticket(path, line, isShared);
        line.waiting.add(ticket);
        if (isBlocked(line)) {
            ticket.blocked.complete(null);
        }
        admit(line);
        return ticket;
    }

    private static boolean isBlocked(Line line) {
        return line.admitted.stream().anyMatch(ticket -> ticket.isQueued);
    }

    private static boolean hasRoom(Line line, Ticket next) {
        return line.admitted.size() < line.capacity
                || (next.isShared
                        && line.admitted.size() < MAX_ADMITTED_READERS
                        && line.admitted.stream().allMatch(ticket -> ticket.isShared && !ticket.isQueued));
    }

    private static void admit(Line line) {
        while (!line.waiting.isEmpty() && hasRoom(line, line.waiting.iterator().next())) {
            Ticket next = line.waiting.iterator().next();
            line.waiting.remove(next);
            line.admitted.add(next);
            next.turn.complete(null);
        }
    }

    /** One caller's place. */
    public final class Ticket implements AutoCloseable {
        private final String path;
        private final Line line;
        private final boolean isShared;
        private final CompletableFuture<Void> turn = new CompletableFuture<>();
        /** Completes when an earlier caller has found the lock held, which blocks this one too. */
        private final CompletableFuture<Void> blocked = new CompletableFuture<>();

        private boolean isQueued;

        private Ticket(String path, Line line, boolean isShared) {
            this.isShared = isShared;
            this.path = path;
            this.line = line;
        }

        /** Waits until the caller may create its znode. While the lock may be free, the wait counts as one for the servers. */
        public boolean awaitTurn(TimeLimit limit) throws InterruptedException {
            return limit.awaitReply(CompletableFuture.anyOf(turn, blocked)) && limit.await(turn);
        }

        /** Records that this caller's znode waits behind another. */
        public void queued() {
            synchronized (LockWaiters.this) {
                if (line.admitted.contains(this)) {
                    boolean isKnown = isBlocked(line);
                    isQueued = true;
                    if (!isKnown) {
                        line.waiting.forEach(other -> other.blocked.complete(null));
                    }
                }
            }
        }

        @Override
        public void close() {
            synchronized (LockWaiters.this) {
                line.waiting.remove(this);
                line.admitted.remove(this);
                admit(line);
                if (line.admitted.isEmpty()) {
                    lines.remove(path, line);
                }
            }
        }
    }
}
