package io.matriarch.core.request.connection;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.Upstream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a server is serving clients, and the upstream to which it forwards requests. With a quorum it serves all clients; a leader
 * does so only until its lease ends. Without a quorum it may serve read-only clients, and for a short time the reads of held connections.
 */
public final class ServingState {
    private @Nullable Upstream upstream;
    private boolean isReadOnly;
    private long leaseEndNanos = Long.MAX_VALUE;
    private boolean isEndSeen;
    /** The time until which held connections may read; null if they may not. */
    private @Nullable Long heldReadsEndNanos;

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

    /** Lets held connections read until {@code untilNanos}, exclusive; null stops that. */
    public void allowHeldReads(@Nullable Long untilNanos) {
        heldReadsEndNanos = untilNanos;
    }

    /** Whether a connection that is not served may still read the local tree. */
    public boolean allowsHeldReads(Now now) {
        return heldReadsEndNanos != null && !now.isAtOrAfter(heldReadsEndNanos);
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
