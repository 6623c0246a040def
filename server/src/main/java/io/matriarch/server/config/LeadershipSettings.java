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

    static final String MIN_KEY = "matriarch.heartbeat.minMillis";
    static final String MAX_KEY = "matriarch.heartbeat.maxMillis";
    static final String PRIORITY_KEY = "matriarch.leader.priority";
    static final String STANDS_KEY = "matriarch.leader.stands";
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
        return new LeadershipSettings(readHeartbeat(settings), readStanding(settings), algorithm);
    }

    /** Returns a copy with a different election algorithm. */
    public LeadershipSettings withAlgorithm(ElectionAlgorithm other) {
        return new LeadershipSettings(heartbeat, standing, other);
    }

    private static Standing readStanding(Settings settings) {
        int priority = settings.number(PRIORITY_KEY, 0);
        boolean isRight = priority >= 0 && priority <= Standing.MAX_PRIORITY;
        if (!isRight) {
            settings.add(
                    PRIORITY_KEY,
                    "must be from 0 to " + Standing.MAX_PRIORITY + "; a higher value is preferred" + " as leader");
        }
        return new Standing(isRight ? priority : 0, settings.strictBoolean(STANDS_KEY, true));
    }

    /** If only one of the two keys is set, the default of the other is adjusted to keep min at or below max. */
    private static HeartbeatConfig readHeartbeat(Settings settings) {
        HeartbeatConfig usual = HeartbeatConfig.DEFAULT;
        int max = settings.number(MAX_KEY, Math.max(usual.maxMillis(), settings.number(MIN_KEY, 0)));
        if (max == 0) {
            return HeartbeatConfig.OFF;
        }
        int min = settings.number(MIN_KEY, Math.min(usual.minMillis(), max));
        if (min < LEAST_MILLIS || max < min) {
            settings.add(
                    settings.has(MIN_KEY) ? MIN_KEY : MAX_KEY,
                    "must be at least " + LEAST_MILLIS + " ms, and " + MAX_KEY + " must not be less than " + MIN_KEY
                            + "; " + MAX_KEY + "=0 disables fast heartbeats");
            return usual;
        }
        return new HeartbeatConfig(min, max);
    }
}
