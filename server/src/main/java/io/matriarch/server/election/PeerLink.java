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
    /** Whether the shorter idle timeout at the start of a failover applies. */
    boolean isInFailover;

    /** Whether the last notification came from a Matriarch server. */
    boolean isMatriarch;

    /** The wait after the next callback request. It doubles until the peer sends a notification or refuses a connection. */
    long callBackWaitMillis = ElectionLinks.CALL_BACK_WAIT_MILLIS;

    /** When the last connection attempt started. */
    long dialledNanos;

    /** Whether the connection attempt in progress has completed its TCP handshake. */
    boolean isReached;

    /** How long the last connection took to open. */
    long handshakeNanos;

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

    /** The current idle timeout. A connection that is slow to replace does not get the shorter one. */
    int idleTimeoutMillis() {
        boolean isCheap = handshakeNanos < ElectionLinks.FAILOVER_IDLE_TIMEOUT_MILLIS * 1_000_000L / 4;
        return isInFailover && isCheap ? ElectionLinks.FAILOVER_IDLE_TIMEOUT_MILLIS : timeoutMillis;
    }

    boolean isConnectedOrDialling() {
        return live != NONE || dialling != NONE;
    }

    /** Returns the addresses for the next connection attempt, which may be empty. */
    List<HostPort> dialAddresses() {
        return owesCall && !callBackAddresses.isEmpty() ? callBackAddresses : configured;
    }
}
