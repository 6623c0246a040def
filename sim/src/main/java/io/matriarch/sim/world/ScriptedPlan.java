package io.matriarch.sim.world;

import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.Standing;
import io.matriarch.sim.apache.ApacheRelease;
import io.matriarch.storage.StorageOptions;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Creates plans for scripted runs, with no random faults, no clients, and an fsync latency of 1 ms. */
final class ScriptedPlan {
    private static final long FORCE_NANOS = 1_000_000;

    /** Small, because virtual files keep their preallocated zeros in memory. */
    private static final long PRE_ALLOC_BYTES = 16_384;

    private ScriptedPlan() {}

    /**
     * Returns a plan with initLimit 10 and syncLimit 5.
     * @param apache the modeled ZooKeeper servers, by id
     */
    static WorldPlan of(
            int voters,
            int observers,
            SortedMap<Integer, ApacheRelease> apache,
            int tickMillis,
            HeartbeatConfig heartbeat) {
        return of(voters, observers, apache, tickMillis, heartbeat, ObserverConfig.DEFAULT);
    }

    /** Returns a plan with the given observer settings. */
    static WorldPlan of(
            int voters,
            int observers,
            SortedMap<Integer, ApacheRelease> apache,
            int tickMillis,
            HeartbeatConfig heartbeat,
            ObserverConfig observing) {
        return of(voters, observers, apache, tickMillis, heartbeat, observing, ReplicationConfig.DEFAULT);
    }

    /** Returns a plan with the given observer and replication settings. */
    static WorldPlan of(
            int voters,
            int observers,
            SortedMap<Integer, ApacheRelease> apache,
            int tickMillis,
            HeartbeatConfig heartbeat,
            ObserverConfig observing,
            ReplicationConfig replication) {
        return plan(voters, observers, apache, tickMillis, heartbeat, observing, replication, false);
    }

    /** Returns a plan with reconfiguration enabled, in which the first {@code voters} servers are the initial voters. */
    static WorldPlan reconfigurable(int voters, int others, SortedMap<Integer, ApacheRelease> apache, int tickMillis) {
        return plan(
                voters,
                others,
                apache,
                tickMillis,
                HeartbeatConfig.DEFAULT,
                ObserverConfig.DEFAULT,
                ReplicationConfig.DEFAULT,
                true);
    }

    private static WorldPlan plan(
            int voters,
            int observers,
            SortedMap<Integer, ApacheRelease> apache,
            int tickMillis,
            HeartbeatConfig heartbeat,
            ObserverConfig observing,
            ReplicationConfig replication,
            boolean isReconfigurable) {
        return new WorldPlan(
                voters,
                observers,
                false,
                List.of(),
                isReconfigurable,
                observing,
                0,
                tickMillis,
                10,
                5,
                100_000,
                Long.MAX_VALUE,
                StorageOptions.in(HostStorage.DATA_DIRECTORY).withPreAllocBytes(PRE_ALLOC_BYTES),
                60_000,
                tickMillis,
                SessionRules.DEFAULT,
                true,
                FORCE_NANOS,
                0,
                apache,
                Set.of(),
                replication,
                heartbeat,
                Collections.nCopies(voters + observers, Standing.DEFAULT),
                ZnodeConfig.DEFAULT,
                false,
                WorldPlan.Course.USUAL);
    }
}
