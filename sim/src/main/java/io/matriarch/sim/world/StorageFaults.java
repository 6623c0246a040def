package io.matriarch.sim.world;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Injects corruption, lost files and foreign histories. All of them hit the same server in one run, and only where the others are a
 * quorum, so that the ensemble must always recover.
 */
final class StorageFaults {
    private static final long MILLI = 1_000_000;
    private static final int FOREIGN_TICK_MILLIS = 200;

    private final World world;
    private final RandomSource random;
    private @Nullable SimHost victim;

    StorageFaults(World world, RandomSource random) {
        this.world = world;
        this.random = random;
    }

    /** Whether a disk has been damaged in this run. The ensemble cannot afford to lose another one then. */
    boolean hasVictim() {
        return victim != null;
    }

    void inject(Fault fault, SimHost drawn) {
        SimHost host = victim == null ? drawn : victim;
        if (!isSafe(host) || (fault == Fault.FOREIGN_HISTORY && !isIdentified())) {
            return;
        }
        victim = host;
        host.disk().disarm();
        host.killFor(random.between(5, 2_000) * MILLI);
        world.tally().count(CoverageCounters.FAULTS, fault + " injected");
        if (fault == Fault.FOREIGN_HISTORY) {
            host.mountForeign(foreignImage());
            world.heap().after(random.between(2_000, 6_000) * MILLI, host::unmountForeign);
            return;
        }
        damage(new LogDamage(host, random), fault);
        SimHost leader = world.leader();
        if (leader != null && random.hits(0.5)) {
            leader.killFor(
                    random.between(5, 3_000) * MILLI); // without a leader, only records from a peer can repair it
        }
    }

    /** The operator gives the victim its own disk back. */
    void end() {
        if (victim != null) {
            victim.unmountForeign();
        }
    }

    private void damage(LogDamage damage, Fault fault) {
        List<LogDamage.Place> records = damage.records();
        List<String> snapshots = damage.files("snapshot.");
        if (records.isEmpty() || random.hits(0.2)) {
            if (!snapshots.isEmpty() && fault == Fault.CORRUPTION) {
                damage.corrupt(random.pick(snapshots));
            } else if (!snapshots.isEmpty()) {
                damage.delete(random.pick(snapshots));
            }
            return;
        }
        LogDamage.Place record = random.hits(0.4) ? records.get(records.size() - 1) : random.pick(records);
        if (fault == Fault.CORRUPTION) {
            damage.corrupt(record, random.pick(List.of(LogDamage.Kind.values())));
        } else if (random.hits(0.5)) {
            damage.cutBefore(record);
        } else {
            damage.delete(record.path());
        }
    }

    private boolean isSafe(SimHost host) {
        WorldPlan plan = world.plan();
        return plan.apache().isEmpty()
                && !plan.isReconfigurable()
                && !plan.hasOracle()
                && world.parts().algorithm() == ElectionAlgorithm.FAST
                && !plan.keepsInMemory(host.sid())
                && plan.quorums().isQuorum(voter -> voter != host.sid())
                && world.hosts().stream().noneMatch(each -> each.checks().isDiskNew())
                && host.isUp()
                && host.server().isServing();
    }

    private boolean isIdentified() {
        return world.hosts().stream()
                .allMatch(each -> each.isUp()
                        && each.server().isServing()
                        && each.peer().status().integrity().ensemble().isKnown()
                        && !each.peer().tree().isEmpty());
    }

    /** The disk of a server from another ensemble, whose epoch may be lower or higher. */
    private SortedMap<String, Bytes> foreignImage() {
        WorldPlan plan = ScriptedPlan.of(3, 0, new TreeMap<>(), FOREIGN_TICK_MILLIS, HeartbeatConfig.DEFAULT);
        World other = new World(random.nextLong(), plan, WorldParts.CORRECT, null, false);
        new SteadyWriter(other, 0, random.fork("writer"), nanos -> {}).connect();
        for (int restarts = random.below(6); restarts >= 0; restarts--) {
            other.hosts().forEach(SimHost::start);
            other.heap().runUntil(other.heap().nowNanos() + 600 * MILLI);
            other.hosts().forEach(SimHost::stop);
        }
        return other.hosts().get(0).disk().durableImage();
    }
}
