package io.matriarch.sim.world;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.Standing;
import io.matriarch.sim.time.RandomSource;
import java.util.Collections;
import java.util.Set;
import java.util.TreeMap;

/**
 * Creates plans for Matriarch-only runs in which the only faults are pauses and delays below the heartbeat timeout. An established leader
 * must then lead until the end ({@code LEADER_KEPT}).
 */
final class QuietPlan {
    private static final long MILLI = 1_000_000;
    /** syncLimit is at least 3 ticks, which exceeds every heartbeat timeout. */
    private static final int TICK_MILLIS = 300;
    /** A single fsync takes at most twenty times this mean. */
    private static final long FORCE_NANOS = MILLI / 2;

    private QuietPlan() {}

    /** Derives a plan without anything that could end a leadership. */
    static WorldPlan of(WorldPlan plan, RandomSource random) {
        int servers = plan.voters() + plan.observers();
        int minMillis = (int) random.between(200, 400);
        return new WorldPlan(
                plan.voters(),
                plan.observers(),
                false,
                plan.weights(),
                false,
                ObserverConfig.DEFAULT,
                plan.clients(),
                TICK_MILLIS,
                plan.initLimit(),
                plan.syncLimit(),
                plan.snapCount(),
                plan.snapSizeBytes(),
                plan.storageOptions(),
                plan.sessionTimeoutMillis(),
                plan.sessionGrainMillis(),
                plan.sessionRules(),
                plan.isCoded(),
                Math.min(FORCE_NANOS, plan.forceNanos()),
                plan.meanFaultNanos(),
                new TreeMap<>(),
                Set.of(),
                ReplicationConfig.DEFAULT
                        .withPieceBytes(plan.replication().pieceBytes())
                        .withMaxTxnBytes(plan.replication().maxTxnBytes()),
                random.hits(0.5) ? HeartbeatConfig.DEFAULT : new HeartbeatConfig(minMillis, 2 * minMillis),
                Collections.nCopies(servers, Standing.DEFAULT),
                plan.znodes(),
                plan.isUnlike(),
                WorldPlan.Course.QUIET);
    }

    /**
     * Returns the longest pause of a server and the longest delay of a message. Together with the heartbeat interval, they add up to three
     * quarters of the timeout.
     */
    static long longestStallMillis(HeartbeatConfig heartbeat) {
        return heartbeat.minMillis() / 4;
    }
}
