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

    /** With a shorter timeout, garbage collection pauses would be mistaken for failures. */
    private static final int LEAST_MILLIS = 100;

    /** Creates settings that use FastLeaderElection. */
    public LeadershipSettings(HeartbeatConfig heartbeat, Standing standing) {
        this(heartbeat, standing, ElectionAlgorithm.FAST);
    }

    /**
     * Reads the heartbeat and priority keys.
     *
     * @param algorithm the election algorithm, which is read earlier because the validation of server lines depends on it
     */
    static LeadershipSettings read(Settings settings, ElectionAlgorithm algorithm) {
        return new LeadershipSettings(
                readHeartbeat(settings),
                new Standing(settings.get(ConfigKeys.LEADER_PRIORITY), settings.get(ConfigKeys.LEADER_STANDS)),
                algorithm);
    }

    /** Returns a copy with a different election algorithm. */
    public LeadershipSettings withAlgorithm(ElectionAlgorithm other) {
        return new LeadershipSettings(heartbeat, standing, other);
    }

    /** If only one of the two keys is set, the default of the other is adjusted to keep min at or below max. */
    private static HeartbeatConfig readHeartbeat(Settings settings) {
        HeartbeatConfig usual = HeartbeatConfig.DEFAULT;
        int max = settings.get(
                ConfigKeys.HEARTBEAT_MAX, Math.max(usual.maxMillis(), settings.get(ConfigKeys.HEARTBEAT_MIN, 0)));
        if (max == 0) {
            return HeartbeatConfig.OFF;
        }
        int min = settings.get(ConfigKeys.HEARTBEAT_MIN, Math.min(usual.minMillis(), max));
        if (min < LEAST_MILLIS || max < min) {
            settings.add(
                    settings.has(ConfigKeys.HEARTBEAT_MIN) ? ConfigKeys.HEARTBEAT_MIN : ConfigKeys.HEARTBEAT_MAX,
                    "must be at least " + LEAST_MILLIS + " ms, and " + ConfigKeys.HEARTBEAT_MAX
                            + " must not be less than " + ConfigKeys.HEARTBEAT_MIN + "; " + ConfigKeys.HEARTBEAT_MAX
                            + "=0 disables fast heartbeats");
            return usual;
        }
        return new HeartbeatConfig(min, max);
    }
}
