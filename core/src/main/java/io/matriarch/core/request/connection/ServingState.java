package io.matriarch.core.request.connection;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.Upstream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a server is serving clients, and the upstream to which it forwards requests. With a quorum it serves all clients; a leader
 * does so only until its lease ends. Without a quorum it may serve read-only clients.
 */
public final class ServingState {
    private @Nullable Upstream upstream;
    private boolean isReadOnly;
    private long leaseEndNanos = Long.MAX_VALUE;
    private boolean isEndSeen;

    /** Returns the upstream for forwarded requests. Valid only while there is a quorum. */
    @SuppressWarnings("NullAway") // predates the check
    public Upstream upstream() {
        return upstream;
    }

    /** Whether the server is part of a quorum. Its lease may have expired. */
    public boolean hasQuorum() {
        return upstream != null;
    }

    /** Sets the upstream; null means that there is no quorum. */
    public void forwardTo(@Nullable Upstream next) {
        upstream = next;
    }

    /** Whether the server is in read-only mode. */
    public boolean isReadOnly() {
        return isReadOnly;
    }

    public void setReadOnly(boolean isEnabled) {
        isReadOnly = isEnabled;
    }

    /** Whether frames on this connection are processed now. */
    public boolean serves(Now now, ClientConnection link) {
        boolean mayBeReadOnly = link.isReadOnly() || link.isConnecting();
        return (upstream != null && !isLeaseOver(now)) || (isReadOnly && mayBeReadOnly);
    }

    private boolean isLeaseOver(Now now) {
        return now.isAtOrAfter(leaseEndNanos);
    }

    /** Returns true on the first call after the lease has expired. */
    boolean hasLeaseJustEnded(Now now) {
        boolean isFirst = isLeaseOver(now) && !isEndSeen;
        isEndSeen |= isFirst;
        return isFirst;
    }

    /** Sets the end of the lease; Long.MAX_VALUE means no limit. Returns whether this renews an expired lease. */
    public boolean extendLease(Now now, long untilNanos) {
        boolean wasOver = isEndSeen || isLeaseOver(now);
        leaseEndNanos = untilNanos;
        boolean isRenewed = wasOver && !isLeaseOver(now);
        isEndSeen &= !isRenewed;
        return isRenewed;
    }
}
