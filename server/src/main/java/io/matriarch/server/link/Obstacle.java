package io.matriarch.server.link;

/**
 * The reason why this server cannot reach another one, worded to follow "server 2:".
 *
 * @param text the description, including the address, such as {@code "b.example:3888 refuses connections"}
 */
public record Obstacle(Kind kind, String text) {
    /** The categories of failure. Each needs a different action from the operator. */
    public enum Kind {
        /** The host is up, but the port is closed. */
        REFUSED,
        /** There is no response: the host is down, or a firewall drops the packets. */
        NO_ANSWER,
        /** The host name does not resolve. */
        UNKNOWN_NAME,
        /** The connection was established, but closed before any message. */
        HUNG_UP,
        /** The connection was established, but no message has arrived. */
        SILENT,
        /** The TLS or SASL handshake failed. The text gives the fix. */
        NOT_ADMITTED
    }
}
