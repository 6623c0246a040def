package io.matriarch.core.request;

/**
 * One server's view of a session that a test has blocked.
 *
 * @param timeoutMillis the session's timeout; 0 except on the leader
 * @param millisSinceMulti the time since the session's last multi, which is how a candidate renews its lease; Long.MAX_VALUE if it has sent
 *     none, or this server is not the leader. A new leader counts from when it was established.
 */
public record BlockedSession(
        boolean isLocal,
        boolean isGlobal,
        boolean ownsZnodes,
        Contact contact,
        int timeoutMillis,
        long millisSinceMulti) {
    /** The server's last contact with the client since the session was blocked. */
    public enum Contact {
        NONE,
        /** The server closed the client's connection. */
        DISCONNECTED,
        /** The client tried to reconnect, so it has noticed that its connection is lost. */
        RETURNED
    }
}
