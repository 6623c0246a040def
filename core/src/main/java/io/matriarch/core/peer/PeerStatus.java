package io.matriarch.core.peer;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.KeeperStatus;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time summary of a server, for operators and tests.
 *
 * @param role the election state
 * @param phase election, discovery, synchronization or broadcast
 * @param isServing whether the server is serving clients
 * @param isReadOnly whether the server is in read-only mode, without a quorum
 * @param leader the leader, which may be this server; null while looking
 * @param learnerMaster the server that this one replicates from: the leader or an observer master; null while looking or leading
 * @param round the round of the last election
 * @param lastLogged the highest zxid in the log
 * @param lastCommitted the highest zxid known to be committed
 * @param lastApplied the last zxid visible to clients
 * @param sessionCount the number of global sessions
 * @param localSessionCount the number of local sessions on this server
 * @param learners the number of connections on the quorum port
 * @param syncedFollowers the number of up-to-date followers
 * @param syncedObservers the number of up-to-date observers of this leader or observer master
 * @param outstandingProposals the number of transactions that are logged but not committed
 * @param pendingSyncs the number of sync requests that this leader has not answered yet
 * @param configuration the committed configuration
 * @param lastSeenConfiguration the newest proposed configuration; the committed one if none is pending
 * @param digestMismatches the number of transactions after which the tree's digest differed from the leader's
 * @param clients the client counters
 * @param integrity damage, digest disputes and the ensemble ID
 * @param keeper the state of ClickHouse Keeper's extensions
 */
public record PeerStatus(
        ServerId self,
        PeerState role,
        String phase,
        boolean isStandalone,
        boolean isServing,
        boolean isReadOnly,
        @Nullable ServerId leader,
        @Nullable ServerId learnerMaster,
        long round,
        long acceptedEpoch,
        long currentEpoch,
        Zxid lastLogged,
        Zxid lastCommitted,
        Zxid lastApplied,
        int nodeCount,
        int watchCount,
        int ephemeralCount,
        int sessionCount,
        int localSessionCount,
        long approximateDataBytes,
        int learners,
        int syncedFollowers,
        int syncedObservers,
        int outstandingProposals,
        int pendingSyncs,
        Configuration configuration,
        Configuration lastSeenConfiguration,
        long digestMismatches,
        ClientStats clients,
        IntegrityStatus integrity,
        KeeperStatus keeper) {}
