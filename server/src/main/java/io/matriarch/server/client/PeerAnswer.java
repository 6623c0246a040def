package io.matriarch.server.client;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;

/**
 * The response to the four-letter word {@code peer}: a server's current state in its ensemble, sent as one line of JSON.
 *
 * @param sid the server id
 * @param version the software version
 * @param startedMicros when the process started, in microseconds since the Unix epoch
 * @param state the server's role
 * @param phase election, discovery, synchronization or broadcast
 * @param isServing whether it is serving clients
 * @param leader the leader's id, or -1 while looking
 * @param round the round of its last election
 * @param lastLogged the newest zxid in its log; together with {@code currentEpoch}, the basis of its vote
 * @param lastCommitted the newest zxid that it knows to be committed
 * @param clients the number of client connections
 * @param sessions the number of global sessions
 * @param outstanding the number of client requests in flight
 * @param digestMismatches the number of transactions after which its tree digest differed from the leader's
 * @param forces the number of fsyncs of the log
 * @param forceMedianMicros the median latency of the last 256 fsyncs, or 0 if there were none
 * @param forceMaxMicros the maximum latency of the last 256 fsyncs
 * @param silenceMillis the leader timeout without Matriarch heartbeats: tickTime times syncLimit
 * @param heartbeatMillis the maximum leader timeout between Matriarch servers, or 0 if heartbeats are disabled
 * @param priority the leader priority, 0 to 255 (docs/guide/elections.md)
 * @param stands whether it is willing to lead when another server could
 * @param config the committed membership (ELECTION-5.2)
 */
public record PeerAnswer(
        ServerId sid,
        String version,
        long startedMicros,
        PeerState state,
        String phase,
        boolean isServing,
        ServerId leader,
        long round,
        long acceptedEpoch,
        long currentEpoch,
        Zxid lastLogged,
        Zxid lastCommitted,
        int clients,
        int sessions,
        int outstanding,
        long digestMismatches,
        long forces,
        long forceMedianMicros,
        long forceMaxMicros,
        long silenceMillis,
        long heartbeatMillis,
        int priority,
        boolean stands,
        String config) {
    /** The leader id when there is no leader. */
    public static final ServerId NOBODY = new ServerId(-1);

    /** Returns the preference for this server as leader. Of two servers, the one with the higher rank should lead. */
    public int rank() {
        return stands ? priority : -1;
    }
}
