package io.matriarch.core.request.connection;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the in-flight writes of closed connections, so that their outcomes are not mistaken for those of the session's next connection.
 */
public final class OrphanedWrites {
    private final Map<Long, ArrayDeque<QueuedRequest>> bySession = new HashMap<>();

    /** Records the in-flight writes of a closed connection. They can still become transactions. */
    void keep(ClientConnection link) {
        for (QueuedRequest request : link.requests().stream().toList()) {
            if (request.isUnresolved() && !request.isSync()) {
                bySession
                        .computeIfAbsent(link.sessionId(), session -> new ArrayDeque<>())
                        .add(request);
            }
        }
    }

    /** Whether the session has an orphaned write that may still complete. */
    boolean has(long sessionId) {
        return bySession.containsKey(sessionId);
    }

    /**
     * Removes the matching orphaned write and returns whether there was one. Earlier writes of the session were lost and are removed too.
     */
    public boolean take(long sessionId, int cxid) {
        if (bySession.isEmpty()) {
            return false;
        }
        @Nullable ArrayDeque<QueuedRequest> writes = bySession.get(sessionId);
        if (writes == null || writes.stream().noneMatch(write -> write.xid() == cxid)) {
            return false;
        }
        while (writes.remove().xid() != cxid) {
            // Skip writes that a leader received but never proposed.
        }
        if (writes.isEmpty()) {
            bySession.remove(sessionId);
        }
        return true;
    }

    /** Discards the session's orphaned writes, whose outcomes will not arrive or no longer matter. */
    public void forget(long sessionId) {
        bySession.remove(sessionId);
    }

    /** Discards all orphaned writes. Every request forwarded earlier has either completed or is lost. */
    public void clear() {
        bySession.clear();
    }
}
