package io.matriarch.sim.world;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.sim.apache.ApacheRelease;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The simulated servers of one scenario, as its {@code servers} command describes them. */
final class ScenarioEnsemble {
    static final long MILLI = 1_000_000;
    static final long LIMIT_MILLIS = 30_000;
    static final int SEED = 1;
    private static final int TICK_MILLIS = 200;

    final World world;

    /** Reads {@code 3 [observers 1] [apache R3_9_5 at 2 3] [commitLogCount 5] [snapshotSizeFactor 0] [reconfigEnabled] [unchecked]}. */
    ScenarioEnsemble(ScenarioLine line, Consumer<String> trace) {
        int voters = line.number();
        int observers = line.accept("observers") ? line.number() : 0;
        SortedMap<Integer, ApacheRelease> apache = new TreeMap<>();
        if (line.accept("apache")) {
            ApacheRelease release = ApacheRelease.valueOf(line.word());
            line.skip("at").numbers().forEach(sid -> apache.put(sid, release));
        }
        ReplicationConfig usual = ReplicationConfig.DEFAULT;
        ReplicationConfig replication = usual.withWindow(
                line.accept("commitLogCount") ? line.number() : usual.windowEntries(),
                line.accept("snapshotSizeFactor") ? Double.parseDouble(line.word()) : usual.snapshotSizeFactor());
        WorldPlan plan = line.accept("reconfigEnabled")
                ? ScriptedPlan.reconfigurable(voters, observers, apache, TICK_MILLIS)
                : ScriptedPlan.of(voters, observers, apache, TICK_MILLIS, HeartbeatConfig.OFF);
        WorldParts parts = new WorldParts(
                WorldParts.CORRECT.fileSystem(),
                config -> config.replication(replication),
                WorldParts.CORRECT.storedReport());
        world = new World(SEED, plan, parts, trace, false);
        if (line.accept("unchecked")) {
            line.require(apache.isEmpty(), "a ZooKeeper server cannot be unchecked");
            // The invariants that assume one history and one member list skip a host that has inherited its files.
            world.hosts().forEach(host -> host.inherit(PastHistories.EMPTY));
        }
    }

    SimHost host(ScenarioLine line) {
        return host(line, line.number());
    }

    private SimHost host(ScenarioLine line, int sid) {
        line.require(sid >= 1 && sid <= world.hosts().size(), "there is no server " + sid);
        return world.hosts().get(sid - 1);
    }

    List<SimHost> hosts(ScenarioLine line) {
        return line.numbers().stream().map(sid -> host(line, sid)).toList();
    }

    void runFor(long millis) {
        world.heap().runUntil(world.heap().nowNanos() + millis * MILLI);
    }

    /** Returns whether the condition became true within {@code millis} of virtual time. */
    boolean runUntil(long millis, BooleanSupplier condition) {
        long limitNanos = world.heap().nowNanos() + millis * MILLI;
        while (!condition.getAsBoolean()) {
            if (world.heap().nowNanos() > limitNanos) {
                return false;
            }
            runFor(10);
        }
        return true;
    }
}
