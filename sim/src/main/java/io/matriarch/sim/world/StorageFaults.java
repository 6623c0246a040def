package io.matriarch.sim.world;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Injects corruption, lost files and foreign histories. All of them hit the same Matriarch server in one run, and the other voters are
 * always a quorum, so that the ensemble must recover. A fault waits until that server serves, because the high-water mark covers the log
 * only from then on (docs/reference/storage-faults.md).
 */
final class StorageFaults {
    private static final long MILLI = 1_000_000;
    private static final long WATCH_NANOS = 5 * MILLI;
    private static final int FOREIGN_TICK_MILLIS = 200;
    private static final Set<Fault> KINDS = EnumSet.of(Fault.CORRUPTION, Fault.LOST_FILE, Fault.FOREIGN_HISTORY);

    private final World world;
    private final RandomSource random;
    private final List<Fault> waiting = new ArrayList<>();
    private final @Nullable SimHost victim;
    private @Nullable SortedMap<String, Bytes> foreignImage;

    private boolean isOver;

    StorageFaults(World world, RandomSource random) {
        this.world = world;
        this.random = random;
        List<SimHost> eligible = world.hosts().stream().filter(this::isSpare).toList();
        boolean isDrawn = !Collections.disjoint(KINDS, world.plan().faults());
        this.victim = isDrawn && !eligible.isEmpty() ? random.pick(eligible) : null;
    }

    /** Returns the faults that this ensemble is not meant to survive. Only an ensemble without ZooKeeper servers gets an ID. */
    Set<Fault> unsupported() {
        if (victim == null) {
            return KINDS;
        }
        return world.plan().apache().isEmpty() ? Set.of() : Set.of(Fault.FOREIGN_HISTORY);
    }

    /**
     * Whether the new configuration has a quorum without the server whose files may be damaged. The model of a ZooKeeper leader does not
     * count a new voter that still considers itself an observer, so in a mixed ensemble the remaining old voters must be that quorum.
     */
    boolean allowsChange(Configuration before, Collection<Integer> voters) {
        if (victim == null || !voters.contains(victim.sid())) {
            return true;
        }
        long dependable = voters.stream()
                .filter(sid -> sid != victim.sid())
                .filter(sid -> world.plan().apache().isEmpty() || before.isParticipant(new ServerId(sid)))
                .count();
        return dependable > voters.size() / 2;
    }

    /** Whether the run may damage files. */
    boolean isEnabled() {
        return victim != null;
    }

    void inject(Fault fault) {
        waiting.add(fault);
        if (waiting.size() == 1) {
            injectWaiting();
        }
    }

    private void injectWaiting() {
        if (isOver || victim == null) {
            return;
        }
        if (isSafe(victim)) {
            strike(victim);
        }
        if (!waiting.isEmpty()) {
            world.heap().after(WATCH_NANOS, this::injectWaiting);
        }
    }

    /** Stops the server and injects all waiting faults. A foreign directory hides the damage until it is removed. */
    private void strike(SimHost host) {
        boolean isForeign = waiting.contains(Fault.FOREIGN_HISTORY) && isIdentified();
        List<Fault> damages =
                waiting.stream().filter(fault -> fault != Fault.FOREIGN_HISTORY).toList();
        if (damages.isEmpty() && !isForeign) {
            return;
        }
        host.disk().disarm();
        long downNanos = random.between(5, random.hits(0.8) ? 200 : 2_000) * MILLI;
        host.killFor(downNanos);
        for (Fault fault : damages) {
            if (damage(new LogDamage(host, random), fault)) {
                count(fault, host);
            }
            waiting.remove(fault);
        }
        if (isForeign) {
            host.mountForeign(foreignDisk(host));
            world.heap().after(random.between(300, random.hits(0.9) ? 800 : 5_000) * MILLI, host::unmountForeign);
            count(Fault.FOREIGN_HISTORY, host);
            waiting.remove(Fault.FOREIGN_HISTORY);
        }
        if (!damages.isEmpty() && random.hits(0.7)) {
            preventQuorum(host, downNanos);
        }
    }

    /** Stops the leader, or all servers but one. Without a leader, only records from a peer can repair the victim. */
    private void preventQuorum(SimHost host, long downNanos) {
        SimHost leader = world.leader();
        if (leader != null && random.hits(0.2)) {
            leader.killFor(random.between(5, random.hits(0.7) ? 500 : 3_000) * MILLI);
            return;
        }
        SimHost source = random.pick(world.hosts().stream()
                .filter(other -> other != host && other.sid() <= world.plan().voters())
                .toList());
        world.hosts().stream()
                .filter(other -> other != host && other != source)
                .forEach(other -> other.killFor(downNanos + random.between(20, 300) * MILLI));
    }

    private void count(Fault fault, SimHost host) {
        world.tally().injected(fault);
        world.tally().count(CoverageCounters.DAMAGED, kindOfEnsemble());
        world.trace().note(world.heap().nowNanos(), host.sid(), "gets " + fault);
    }

    private String kindOfEnsemble() {
        String kind = world.plan().apache().isEmpty() ? "Matriarch" : "mixed";
        return world.plan().isReconfigurable() ? kind + " reconfigurable" : kind;
    }

    /** The operator gives the victim its own disk back. */
    void end() {
        isOver = true;
        if (victim != null) {
            victim.unmountForeign();
        }
    }

    /** Returns false if the server has no such file. */
    private boolean damage(LogDamage damage, Fault fault) {
        List<LogDamage.Place> records = damage.records();
        List<String> snapshots = damage.files("snapshot.");
        if (records.isEmpty() || random.hits(0.2)) {
            if (!snapshots.isEmpty() && fault == Fault.CORRUPTION) {
                damage.corrupt(random.pick(snapshots));
            } else if (!snapshots.isEmpty()) {
                damage.delete(random.pick(snapshots));
            }
            return !snapshots.isEmpty();
        }
        LogDamage.Place record = random.hits(0.4) ? records.get(records.size() - 1) : random.pick(records);
        if (fault == Fault.CORRUPTION) {
            damage.corrupt(record, random.pick(List.of(LogDamage.Kind.values())));
        } else if (random.hits(0.5)) {
            damage.cutBefore(record);
        } else {
            damage.delete(record.path());
        }
        return true;
    }

    private boolean isSpare(SimHost host) {
        WorldPlan plan = world.plan();
        return host.isMatriarch()
                && !plan.hasOracle()
                && world.parts().algorithm() == ElectionAlgorithm.FAST
                && !plan.keepsInMemory(host.sid())
                && plan.quorums().isQuorum(voter -> voter != host.sid());
    }

    /** A server that has never been synchronized may abstain, even with a copy (ZAB-21), so it cannot stand in for the victim. */
    private boolean isSafe(SimHost host) {
        return host.isUp()
                && !host.isForeign()
                && host.server().isServing()
                && world.hosts().stream()
                        .allMatch(each ->
                                each.seenEpoch() > 0 && !each.serverChecks().holdsCopy());
    }

    /** An ensemble that has never had znodes would give way to the foreign data (ZAB-20). */
    private boolean isIdentified() {
        return world.hosts().stream()
                .allMatch(each -> each.isUp()
                        && each.server().isServing()
                        && each.peer().status().integrity().ensemble().isKnown()
                        && each.peer().tree().hasEverHadZnodes());
    }

    /** Returns the host's own configuration files with a foreign data directory. */
    private SortedMap<String, Bytes> foreignDisk(SimHost host) {
        if (foreignImage == null) {
            foreignImage = foreignImage();
        }
        SortedMap<String, Bytes> disk = host.disk().durableImage();
        disk.keySet().removeIf(path -> path.startsWith(HostStorage.DATA_DIRECTORY));
        disk.putAll(foreignImage);
        return disk;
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
