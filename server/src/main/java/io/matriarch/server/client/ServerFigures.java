package io.matriarch.server.client;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.ThrottleFigures;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the server statistics that four-letter words report.
 *
 * @param isServing whether the server is serving clients
 * @param isReadOnly whether it is in read-only mode because there is no quorum
 * @param mode standalone, leader, follower, observer, read-only, or looking
 * @param peerState for example {@code leading - broadcast}; null in standalone and read-only mode
 * @param lastApplied the zxid of the last transaction that clients can see
 * @param nodeCount the number of znodes plus one, as ZooKeeper counts them
 * @param sessionCount the number of global sessions
 * @param localSessionCount the number of local sessions on this server
 * @param digestMismatches the number of transactions after which the tree digest differed from the leader's
 * @param slowForces the number of fsyncs that took longer than fsync.warningthresholdms
 * @param traffic the client port's statistics
 * @param leader the leader's statistics, or null on other servers
 * @param membership the members and the configuration version (ELECTION-5.2); empty on a standalone server
 * @param syncedObservers the number of observers that this follower serves; null unless it is a follower
 * @param observerMaster the id of the server that this observer is connected to; null unless it is an observer
 * @deprecated replaced by {@link StatusSnapshot}
 */
@Deprecated
public record ServerFigures(
        boolean isServing,
        boolean isReadOnly,
        String mode,
        @Nullable String peerState,
        Zxid lastApplied,
        int nodeCount,
        int watchCount,
        int ephemeralCount,
        int sessionCount,
        int localSessionCount,
        long approximateDataBytes,
        long digestMismatches,
        long slowForces,
        Traffic traffic,
        @Nullable Leader leader,
        String membership,
        @Nullable Integer syncedObservers,
        @Nullable Long observerMaster) {

    /** Converts these statistics to a snapshot. {@code core} is the core's status, if it is known. */
    public StatusSnapshot toSnapshot(@Nullable PeerStatus core) {
        ClientStats clients = new ClientStats(
                0,
                traffic.outstanding,
                traffic.received,
                traffic.sent,
                (double) traffic.minLatency,
                traffic.averageLatency,
                (double) traffic.maxLatency,
                traffic.throttled);
        StatusSnapshot.ProposalSizes proposals = leader == null
                ? null
                : new StatusSnapshot.ProposalSizes(
                        leader.lastProposalBytes, leader.minProposalBytes, leader.maxProposalBytes);
        return new StatusSnapshot(
                core, isServing, isReadOnly, mode, lastApplied, nodeCount, clients, slowForces, proposals, membership);
    }

    /** Request and response counts since startup, and request latency in milliseconds. */
    public record Traffic(
            long received,
            long sent,
            int outstanding,
            long minLatency,
            double averageLatency,
            long maxLatency,
            ThrottleFigures throttled) {
        /** Creates the statistics of a server that has throttled no requests. */
        public Traffic(
                long received, long sent, int outstanding, long minLatency, double averageLatency, long maxLatency) {
            this(received, sent, outstanding, minLatency, averageLatency, maxLatency, ThrottleFigures.NONE);
        }
    }

    /** The statistics that only a leader has. The proposal sizes are -1 before the first proposal. */
    public record Leader(
            int learners,
            int syncedFollowers,
            int syncedObservers,
            int quorumSize,
            int outstandingProposals,
            int pendingSyncs,
            int lastProposalBytes,
            int minProposalBytes,
            int maxProposalBytes) {
        /** Creates the statistics of a leader that has made no proposal. */
        public Leader(
                int learners,
                int syncedFollowers,
                int syncedObservers,
                int quorumSize,
                int outstandingProposals,
                int pendingSyncs) {
            this(
                    learners,
                    syncedFollowers,
                    syncedObservers,
                    quorumSize,
                    outstandingProposals,
                    pendingSyncs,
                    -1,
                    -1,
                    -1);
        }
    }
}
