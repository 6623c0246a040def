package io.matriarch.sim.world;

import io.matriarch.core.session.SessionRules;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.Standing;
import java.util.Collections;

/** Creates plans for Matriarch-only runs with small heaps. */
final class OverloadPlan {
    private static final int TICK_MILLIS = 400;
    private static final long FORCE_NANOS = 500_000;
    private static final int PIECE_BYTES = 8 << 10;

    /** Snapshots of a full tree would otherwise dominate the cost of a run. */
    private static final int MIN_SNAP_COUNT = 200;

    private OverloadPlan() {}

    /**
     * Derives a plan with quotas and large transactions.
     * @param isSteady whether to remove everything else that ends a leadership or interrupts writes
     */
    static WorldPlan of(WorldPlan plan, boolean isSteady) {
        ReplicationConfig drawn = plan.replication();
        ReplicationConfig replication = isSteady
                ? ReplicationConfig.DEFAULT
                        .withWindow(drawn.windowEntries(), drawn.snapshotSizeFactor())
                        .withPieceBytes(PIECE_BYTES)
                : drawn.withMaxTxnBytes(ReplicationConfig.DEFAULT.maxTxnBytes());
        int sessionTicks = plan.sessionTimeoutMillis() / plan.tickMillis();
        int tickMillis = isSteady ? TICK_MILLIS : plan.tickMillis();
        return new WorldPlan(
                plan.voters(),
                plan.observers(),
                plan.hasOracle(),
                plan.weights(),
                plan.isReconfigurable(),
                plan.observing(),
                isSteady ? 1 : plan.clients(),
                tickMillis,
                isSteady ? 10 : plan.initLimit(),
                isSteady ? 5 : plan.syncLimit(),
                Math.max(MIN_SNAP_COUNT, plan.snapCount()),
                0,
                plan.storageOptions(),
                // An odd number of ticks keeps the default queue limits, so that the heap is what limits the clients.
                (isSteady ? (sessionTicks - 1) | 1 : sessionTicks) * tickMillis,
                plan.sessionGrainMillis(),
                isSteady ? SessionRules.DEFAULT : plan.sessionRules(),
                plan.isCoded(),
                isSteady ? Math.min(FORCE_NANOS, plan.forceNanos()) : plan.forceNanos(),
                plan.meanFaultNanos(),
                plan.apache(),
                plan.faults(),
                replication,
                isSteady && plan.heartbeat().isEnabled() ? HeartbeatConfig.DEFAULT : plan.heartbeat(),
                isSteady ? Collections.nCopies(plan.servers(), Standing.DEFAULT) : plan.standings(),
                plan.znodes().withQuotas(true),
                plan.isUnlike(),
                plan.course());
    }
}
