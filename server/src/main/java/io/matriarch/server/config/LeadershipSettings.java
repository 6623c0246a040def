package io.matriarch.server.config;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Standing;

/**
 * The settings for leader election and leader failure detection. Of their keys, ZooKeeper supports only {@code electionAlg}.
 *
 * @param heartbeat the timeouts after which an unresponsive leader is replaced
 * @param standing this server's priority and eligibility as leader
 * @param algorithm the election algorithm, which must be the same on all servers
 */
public record LeadershipSettings(HeartbeatConfig heartbeat, Standing standing, ElectionAlgorithm algorithm) {
    /** The zoo.cfg defaults. */
    public static final LeadershipSettings DEFAULT =
            new LeadershipSettings(HeartbeatConfig.DEFAULT, Standing.DEFAULT, ElectionAlgorithm.FAST);

    /** Creates settings that use FastLeaderElection. */
    public LeadershipSettings(HeartbeatConfig heartbeat, Standing standing) {
        this(heartbeat, standing, ElectionAlgorithm.FAST);
    }

    /** Returns a copy with a different election algorithm. */
    public LeadershipSettings withAlgorithm(ElectionAlgorithm other) {
        return new LeadershipSettings(heartbeat, standing, other);
    }
}
