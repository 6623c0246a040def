package io.matriarch.server.metrics;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.ThrottleFigures;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import org.jspecify.annotations.Nullable;

/**
 * The status of a server at one instant. It is taken on the event loop and may be read on any thread. Four-letter words, admin commands,
 * JMX and Prometheus all report from it. Its cost does not depend on the number of znodes, sessions or connections.
 *
 * @param core the core's complete status, or null before the core has started
 * @param isReadOnly whether the server is in read-only mode because there is no quorum
 * @param mode standalone, leader, follower, observer, read-only or looking
 * @param lastApplied the zxid of the last transaction that clients can see
 * @param nodeCount the number of znodes plus one, as ZooKeeper counts them
 * @param slowFsyncs the number of fsyncs that took longer than fsync.warningthresholdms
 * @param proposals null unless this server leads an ensemble
 * @param membership the members and the configuration version (ELECTION-5.2); empty on a standalone server
 */
public record StatusSnapshot(
        @Nullable PeerStatus core,
        boolean isServing,
        boolean isReadOnly,
        String mode,
        Zxid lastApplied,
        int nodeCount,
        ClientStats clients,
        long slowFsyncs,
        @Nullable ProposalSizes proposals,
        String membership) {

    /** The sizes of a leader's proposals. All are -1 before the first proposal. */
    public record ProposalSizes(int lastBytes, int minBytes, int maxBytes) {}

    /** Takes a snapshot. {@code core} is null before the core has started. */
    public static StatusSnapshot of(@Nullable PeerStatus core, long slowFsyncs, Sizes proposals) {
        if (core == null) {
            ClientStats idle = new ClientStats(0, 0, 0, 0, 0, 0, 0, ThrottleFigures.NONE);
            return new StatusSnapshot(null, false, false, "looking", Zxid.ZERO, 0, idle, slowFsyncs, null, "");
        }
        boolean isLeader = !core.isStandalone() && core.role() == PeerState.LEADING;
        return new StatusSnapshot(
                core,
                core.isServing(),
                core.isReadOnly(),
                modeOf(core),
                core.lastApplied(),
                // Compat: ZooKeeper counts the root twice.
                core.nodeCount() + 1,
                core.clients(),
                slowFsyncs,
                isLeader ? new ProposalSizes(proposals.last(), proposals.min(), proposals.max()) : null,
                core.isStandalone() ? "" : core.configuration().text());
    }

    private static String modeOf(PeerStatus core) {
        if (core.isStandalone()) {
            return "standalone";
        }
        return switch (core.role()) {
            case LEADING -> "leader";
            case FOLLOWING -> "follower";
            case OBSERVING -> "observer";
            case LOOKING -> core.isReadOnly() ? "read-only" : "looking";
        };
    }

    /** Returns whether the server serves clients, possibly read-only. */
    public boolean isAvailable() {
        return isServing || isReadOnly;
    }

    /** Returns the minimum request latency. Compat: in whole milliseconds. */
    public long minLatencyMillis() {
        return (long) clients.minLatencyMillis();
    }

    /** Returns the average request latency. Compat: with four decimals. */
    public double avgLatencyMillis() {
        return Math.round(clients.avgLatencyMillis() * 1e4) / 1e4;
    }

    /** Returns the maximum request latency. Compat: in whole milliseconds. */
    public long maxLatencyMillis() {
        return (long) clients.maxLatencyMillis();
    }
}
