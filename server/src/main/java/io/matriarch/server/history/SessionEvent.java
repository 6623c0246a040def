package io.matriarch.server.history;

/**
 * A fact about a session that one server has logged, and that no transaction contains.
 *
 * @param timeMillis the time on that server's clock
 * @param client the client's address, which its identity may follow in parentheses; empty if unknown
 * @param connection how the client's connection ended, or that it was still open; empty if unknown
 */
public record SessionEvent(Kind kind, long timeMillis, long server, String client, String connection) {
    /** The type of event. */
    public enum Kind {
        /** A connection ended without a close request. The client may have reconnected afterward. */
        DISCONNECTED,
        /** The leader expired the session at its timeout. */
        TIMED_OUT,
        /** A server that the client had used removed the expired session. */
        EXPIRED
    }
}
