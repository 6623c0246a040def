package io.matriarch.sim.world;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.ServerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Wipes the data directory of a server at any moment and in any role, within the fault model of docs/guide/guarantees.md: one server at a
 * time, after the ensemble has formed.
 */
final class DiskLossInjector {
    private static final long MILLI = 1_000_000;
    private static final long WATCH_NANOS = 5 * MILLI;

    private final World world;
    private final RandomSource random;
    private final StorageFaults storageFaults;
    private boolean isWaiting;
    private boolean isOver;

    DiskLossInjector(World world, RandomSource random, StorageFaults storageFaults) {
        this.world = world;
        this.random = random;
        this.storageFaults = storageFaults;
    }

    /**
     * Whether the ensemble must survive a lost disk. A commit that an oracle allows has only one copy. With {@code db.autocreate=false}, an
     * empty server never votes, so a configuration of two voters would have no quorum.
     */
    boolean isSupported() {
        return !world.plan().hasOracle()
                && (world.plan().storageOptions().createsDatabase()
                        || !world.plan().isReconfigurable())
                && world.plan().voters() > 1
                && world.parts().algorithm() == ElectionAlgorithm.FAST
                && !storageFaults.isEnabled();
    }

    void end() {
        isOver = true;
    }

    /** Wipes a disk as soon as the fault model allows it. */
    void inject(SimHost drawn) {
        List<SimHost> eligible = world.hosts().stream().filter(this::isSpare).toList();
        if (!isWaiting && !eligible.isEmpty()) {
            isWaiting = true;
            await(eligible.contains(drawn) ? drawn : random.pick(eligible));
        }
    }

    /** Wipes a disk now, if the fault model allows it. */
    void injectNow() {
        List<SimHost> eligible = world.hosts().stream()
                .filter(host -> isSpare(host) && isAllowed(host))
                .toList();
        if (!eligible.isEmpty()) {
            wipe(random.pick(eligible));
        }
    }

    private void await(SimHost host) {
        if (isOver) {
            return;
        } else if (!isAllowed(host)) {
            world.heap().after(WATCH_NANOS, () -> await(host));
        } else if (world.leader() == null || random.hits(0.25)) {
            wipe(host);
        } else {
            wipeBehindLaggards(host);
        }
    }

    /** Lets a minority fall behind. Then the other copies of what it missed disappear together: one for good, and the rest for a while. */
    private void wipeBehindLaggards(SimHost host) {
        List<SimHost> others = world.hosts().stream()
                .filter(other -> other != host && other.sid() <= world.plan().voters())
                .toList();
        List<SimHost> followers = new ArrayList<>(others);
        followers.remove(world.leader());
        Collections.rotate(followers, random.below(others.size()));
        List<SimHost> laggards =
                followers.subList(0, Math.min(followers.size(), world.plan().voters() / 2));
        long lagNanos = random.between(400, 1_200) * MILLI;
        laggards.forEach(laggard -> laggard.killFor(lagNanos + random.between(0, 100) * MILLI));
        world.heap().after(lagNanos, () -> {
            if (!isOver && isAllowed(host)) {
                others.stream()
                        .filter(other -> !laggards.contains(other))
                        .forEach(other -> other.killFor(random.between(500, 2_500) * MILLI));
                wipe(host);
                world.heap().after(random.between(0, 100) * MILLI, host::start);
            }
            isWaiting = false;
        });
    }

    private void wipe(SimHost host) {
        isWaiting = false;
        world.tally().injected(Fault.LOST_DISK);
        host.loseDisk();
    }

    /** With weights, a server that belongs to every quorum can have the only copy of a write. */
    private boolean isSpare(SimHost host) {
        return host.isMatriarch() && world.plan().quorums().isQuorum(voter -> voter != host.sid());
    }

    /** A reconfiguration can promote an observer that has never started. With the wiped server, it would be a majority without data. */
    private boolean mayVote(SimHost host) {
        return host.sid() <= world.plan().voters() || world.plan().isReconfigurable();
    }

    /** A ZooKeeper voter cannot report that its pending configuration needs the empty server, so an operator must intervene. */
    private boolean hidesPendingConfiguration(SimHost host) {
        return !host.isMatriarch() && host.apacheDisk().isVoterInPendingChange(new ServerId(host.sid()));
    }

    private boolean isAllowed(SimHost host) {
        return world.hosts().stream()
                .allMatch(each -> !each.checks().isDiskNew()
                        && !hidesPendingConfiguration(each)
                        && (!mayVote(each) || world.observed().epochOf(each.sid()) > 0)
                        && (each == host || each.serverChecks().knowsOf(host.sid())));
    }
}
