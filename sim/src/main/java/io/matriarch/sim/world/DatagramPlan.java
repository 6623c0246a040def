package io.matriarch.sim.world;

import io.matriarch.sim.time.RandomSource;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Creates plans for UDP elections, which need a fixed set of Matriarch voters. */
final class DatagramPlan {
    private DatagramPlan() {}

    /** Generates a random plan that fits the election algorithm in {@code parts}. */
    static WorldPlan drawn(RandomSource random, Set<Fault> faults, WorldParts parts) {
        WorldPlan plan = WorldPlan.draw(random, faults, parts.bias());
        return parts.algorithm().isOverDatagrams() ? of(plan) : plan;
    }

    /** Removes the features that UDP elections do not support. */
    private static WorldPlan of(WorldPlan plan) {
        return new WorldPlan(
                plan.voters(),
                0,
                false,
                List.of(),
                false,
                plan.observing(),
                plan.clients(),
                plan.tickMillis(),
                plan.initLimit(),
                plan.syncLimit(),
                plan.snapCount(),
                plan.snapSizeBytes(),
                plan.storageOptions(),
                plan.sessionTimeoutMillis(),
                plan.sessionGrainMillis(),
                plan.sessionRules(),
                plan.isCoded(),
                plan.forceNanos(),
                plan.meanFaultNanos(),
                new TreeMap<>(),
                plan.faults(),
                plan.replication(),
                plan.heartbeat(),
                plan.standings(),
                plan.znodes(),
                plan.isUnlike(),
                WorldPlan.Course.USUAL);
    }
}
