package io.matriarch.sim.world;

import io.matriarch.core.session.SessionRules;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.Standing;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Creates plans for Matriarch-only runs with the default timeouts, whose faults come from a {@link FailoverInjector}. */
final class FailoverPlan {
    private static final int TICK_MILLIS = 2_000;
    private static final int INIT_LIMIT = 10;
    private static final int SYNC_LIMIT = 5;
    private static final int MIN_CLIENTS = 3;

    private FailoverPlan() {}

    static WorldPlan of(WorldPlan plan) {
        return new WorldPlan(
                plan.voters(),
                0,
                false,
                List.of(),
                false,
                ObserverConfig.DEFAULT,
                Math.max(MIN_CLIENTS, plan.clients()),
                TICK_MILLIS,
                INIT_LIMIT,
                SYNC_LIMIT,
                plan.snapCount(),
                plan.snapSizeBytes(),
                plan.storageOptions(),
                3 * TICK_MILLIS,
                plan.sessionGrainMillis(),
                SessionRules.DEFAULT,
                plan.isCoded(),
                plan.forceNanos(),
                plan.meanFaultNanos(),
                new TreeMap<>(),
                Set.of(),
                ReplicationConfig.DEFAULT,
                HeartbeatConfig.DEFAULT,
                Collections.nCopies(plan.voters(), Standing.DEFAULT),
                plan.znodes(),
                false,
                WorldPlan.Course.FAILOVERS);
    }
}
