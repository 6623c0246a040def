package io.matriarch.sim.world;

import io.matriarch.core.session.SessionRules;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.Standing;
import io.matriarch.sim.time.RandomSource;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Creates plans for Matriarch-only runs in which the main fault is a hanging disk. It is usually the leader's disk, directly after the
 * leader is established. The leader must keep committing or step down in time ({@code HANGING_DISK_NOTICED}), and no client may
 * lose its session ({@code SESSION_KEPT}).
 */
final class HangingPlan {
    private static final long MILLI = 1_000_000;
    private static final int TICK_MILLIS = 500;
    /** Well above any heartbeat timeout, and only slightly below the session timeouts. */
    private static final int SYNC_LIMIT = 8;

    private HangingPlan() {}

    /** Derives a plan without other faults, in which the remaining servers can always elect a leader. */
    static WorldPlan of(WorldPlan plan, RandomSource random) {
        int minMillis = (int) random.between(100, 400);
        return new WorldPlan(
                plan.voters(),
                plan.observers(),
                false,
                List.of(),
                false,
                ObserverConfig.DEFAULT,
                Math.max(2, plan.clients()),
                TICK_MILLIS,
                plan.initLimit(),
                SYNC_LIMIT,
                plan.snapCount(),
                plan.snapSizeBytes(),
                plan.storageOptions(),
                (int) random.between(10, 14) * TICK_MILLIS,
                plan.sessionGrainMillis(),
                SessionRules.DEFAULT,
                plan.isCoded(),
                Math.min(MILLI, plan.forceNanos()),
                plan.meanFaultNanos(),
                new TreeMap<>(),
                Set.of(),
                ReplicationConfig.DEFAULT
                        .withPieceBytes(plan.replication().pieceBytes())
                        .withMaxTxnBytes(plan.replication().maxTxnBytes()),
                random.hits(0.5) ? HeartbeatConfig.DEFAULT : new HeartbeatConfig(minMillis, 2 * minMillis),
                Collections.nCopies(plan.voters() + plan.observers(), Standing.DEFAULT),
                plan.znodes(),
                plan.isUnlike(),
                WorldPlan.Course.HANGING);
    }

    /** Returns the time after which a hanging disk must be detected. A replaceable leader waits no longer than this. */
    static long boundMillis(HeartbeatConfig heartbeat) {
        return heartbeat.maxMillis();
    }
}
