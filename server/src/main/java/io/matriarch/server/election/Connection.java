package io.matriarch.server.election;

import org.jspecify.annotations.Nullable;

/** The state of one socket in {@link ElectionLinks}: awaiting the handshake (no peer yet), connecting, or in use. */
final class Connection {
    final long id;
    /** The remote address of an inbound connection, or "" for an outbound one. */
    final String origin;

    final long openingDeadlineNanos;

    @Nullable
    PeerLink peer;

    boolean hasSpoken;

    Connection(long id, String origin, @Nullable PeerLink peer, long openingDeadlineNanos) {
        this.id = id;
        this.origin = origin;
        this.peer = peer;
        this.openingDeadlineNanos = openingDeadlineNanos;
    }
}
