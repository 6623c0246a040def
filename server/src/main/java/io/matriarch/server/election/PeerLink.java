package io.matriarch.server.election;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.Notification;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state that {@link ElectionLinks} keeps for one peer. */
final class PeerLink {
    /** The connection id that means no connection. */
    static final long NONE = 0;

    final ServerId sid;
    /** The peer's configured addresses; empty for a non-member. */
    List<HostPort> configured;
    /** The remote address of a non-member; null for a member. */
    @Nullable
    String origin;

    /** The connection that carries notifications, or {@link #NONE}. */
    long live = NONE;
    /** The connection attempt in progress, or {@link #NONE}. */
    long dialling = NONE;
    /** The newest notification that has not been sent. It replaces any older one (1.6). */
    @Nullable
    Notification pending;
    /** The last notification sent, which is repeated at the start of the next connection (1.6). */
    @Nullable
    Notification last;
    /** Whether the previous write is still in progress. */
    boolean isWriting;
    /** Whether the peer requested a callback. It goes to {@link #callBackAddresses}, or to the configured addresses if that is empty. */
    boolean owesCall;

    List<HostPort> callBackAddresses = List.of();
    /** The number of consecutive attempts that failed or closed before any notification. */
    int failures;
    /** When the live connection was established or last received a message. */
    long heardNanos;
    /** The idle timeout of the live connection while this server is looking. It doubles after each timeout. */
    int timeoutMillis = ElectionLinks.MIN_IDLE_TIMEOUT_MILLIS;
    /** The earliest time for the next connection attempt. */
    long nextDialNanos;

    PeerLink(ServerId sid, List<HostPort> configured, long now) {
        this.sid = sid;
        this.configured = configured;
        this.nextDialNanos = now;
    }

    boolean isMember() {
        return !configured.isEmpty();
    }

    boolean isConnectedOrDialling() {
        return live != NONE || dialling != NONE;
    }

    /** Returns the addresses for the next connection attempt, which may be empty. */
    List<HostPort> dialAddresses() {
        return owesCall && !callBackAddresses.isEmpty() ? callBackAddresses : configured;
    }
}
