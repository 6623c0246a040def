package io.matriarch.core.request.connection;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * The most memory that each live session has used for watches and identities on this server. Only that much may be needed again, by a client
 * that reconnects or sets the watches that have fired, so a session that ends frees its part of the reservation at once.
 */
public final class WatchClaims {
    private final Map<Long, Long> bySession = new HashMap<>();
    private long totalBytes;
    private boolean hasEnded;

    /** The peak heap use of the watches and identities of one connection. */
    static final class Claim {
        private long claimedBytes;

        /** The peak while there was room for more. */
        private long acceptedBytes;

        /** Records the current use at a time when there is room for more. */
        void accept(long bytes) {
            acceptedBytes = Math.max(acceptedBytes, bytes);
        }

        /** The part of the current use that was added after room became scarce. It may be negative. */
        long excessOf(long bytes) {
            return bytes - acceptedBytes;
        }
    }

    /** Records the current use of a connection. */
    void note(ClientConnection link, long bytes) {
        if (bytes > 0 && bytes > link.watchClaim().claimedBytes) {
            link.watchClaim().claimedBytes = bytes;
            long before = bySession.getOrDefault(link.sessionId(), 0L);
            if (bytes > before) {
                bySession.put(link.sessionId(), bytes);
                totalBytes += bytes - before;
            }
        }
    }

    /** Drops the claim of a session that has ended. */
    void ended(long sessionId) {
        Long bytes = bySession.remove(sessionId);
        totalBytes -= bytes == null ? 0 : bytes;
        hasEnded = true;
    }

    /** Drops the claims of sessions that have ended without a transaction, such as local sessions. */
    public void retain(LongPredicate isAlive) {
        bySession.keySet().stream().filter(id -> !isAlive.test(id)).toList().forEach(this::ended);
    }

    /** Whether a session has ended since the last call. */
    boolean takeEnded() {
        boolean result = hasEnded;
        hasEnded = false;
        return result;
    }

    long totalBytes() {
        return totalBytes;
    }
}
