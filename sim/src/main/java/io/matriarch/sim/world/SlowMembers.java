package io.matriarch.sim.world;

import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.net.Bandwidth;
import io.matriarch.sim.time.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Makes a minority slow for the rest of the faults, while steady writers use the leader and a healthy follower. Their rate must stay as it
 * was. If the quorum then needs a slow follower, writes must continue at its pace.
 */
final class SlowMembers {
    private static final long MILLI = 1_000_000;
    private static final long BASELINE_NANOS = 1_500 * MILLI;
    private static final long THINK_NANOS = 50 * MILLI;
    private static final int VALUE_BYTES = 4 << 10;
    private static final int MIN_PERCENT = 90;

    private final World world;
    private final RandomSource random;
    private final List<SteadyWriter> writers = new ArrayList<>();
    private final List<SimHost> slow = new ArrayList<>();
    private final List<SimHost> stopped = new ArrayList<>();
    private long writes;
    private long dueWrites;

    SlowMembers(World world, RandomSource random) {
        this.world = world;
        this.random = random;
    }

    /** Starts once all servers serve. */
    void begin(boolean becomesNecessary) {
        SimHost leader = world.leader();
        if (leader == null || !world.hosts().stream().allMatch(World::isServing)) {
            after(100 * MILLI, () -> begin(becomesNecessary));
            return;
        }
        List<SimHost> healthy =
                new ArrayList<>(world.hosts().subList(0, world.plan().voters()));
        healthy.remove(leader);
        world.hosts().stream()
                .filter(host -> host.sid() > world.plan().voters() && random.hits(0.7))
                .forEach(slow::add);
        long followers = random.between(becomesNecessary || slow.isEmpty() ? 1 : 0, healthy.size() / 2);
        for (int i = 0; i < followers; i++) {
            slow.add(healthy.remove(random.below(healthy.size())));
        }
        startWriter(leader);
        startWriter(healthy.get(0));
        after(
                100 * MILLI,
                () -> measure(BASELINE_NANOS, baseline -> {
                    slow.forEach(host -> slowDown(host, becomesNecessary));
                    int periods = becomesNecessary ? (int) random.between(1, 2) : 5;
                    measure(periods * BASELINE_NANOS, count -> {
                        requireRate(count, periods * baseline);
                        if (becomesNecessary) {
                            stop(healthy.subList(world.plan().voters() / 2 - 1, healthy.size()));
                        } else {
                            rejoinUnderLoad();
                        }
                    });
                }));
    }

    /** Lets one server receive slowly in a run with other faults, so that they meet a backlog. No rate is required. */
    void slowAnyLink() {
        SimHost host = random.pick(world.hosts());
        world.network().bandwidth().limit(host.sid(), Bandwidth.UNLIMITED, random.between(40, 400) << 10);
        world.trace().note(world.heap().nowNanos(), host.sid(), "has a slow link");
        count("with other faults");
    }

    private void startWriter(SimHost host) {
        int number = 10 + writers.size();
        SteadyWriter writer = new SteadyWriter(world, number, random.fork("writer " + number), nanos -> writes++);
        writers.add(writer);
        writer.connectTo(host.sid(), VALUE_BYTES, THINK_NANOS);
    }

    private void measure(long nanos, LongConsumer result) {
        long before = writes;
        after(nanos, () -> result.accept(writes - before));
    }

    /** A server that will be necessary stays fast enough to synchronize within initLimit. */
    private void slowDown(SimHost host, boolean isMild) {
        String resource = random.pick(List.of("link", "link", "disk", "CPU"));
        switch (resource) {
            case "link" -> {
                long rate = random.between(isMild ? 40 : 10, 100) << 10;
                world.network().bandwidth().limit(host.sid(), rate, rate);
            }
            case "disk" -> host.fixForceNanos(random.between(100, isMild ? 400 : 1_500) * MILLI);
            default -> host.cpuLoad().set(random.between(20, isMild ? 50 : 300) * MILLI);
        }
        String role = host.sid() > world.plan().voters() ? "observer" : "follower";
        world.trace().note(world.heap().nowNanos(), host.sid(), "has a slow " + resource);
        count(role + " " + resource);
        if (random.hits(0.3)) {
            host.killFor(random.between(200, 1_400) * MILLI);
            count("synchronizing");
        }
    }

    private void requireRate(long count, long expected) {
        if (expected == 0 || 100 * count < MIN_PERCENT * expected) {
            throw new InvariantViolation(
                    Invariant.MINORITY_HARMLESS,
                    "while servers " + slow.stream().map(SimHost::sid).toList() + " are slow, " + count
                            + " writes commit instead of " + expected);
        }
        count("rate kept");
    }

    private void stop(List<SimHost> followers) {
        for (SimHost host : followers) {
            world.trace().note(world.heap().nowNanos(), host.sid(), "stops, so that the quorum needs a slow server");
            host.stop();
            stopped.add(host);
        }
        // More than can be in flight now.
        dueWrites = writes + 5L * writers.size();
        world.bulk().begin(2, 0, false);
    }

    private void rejoinUnderLoad() {
        if (!slow.stream().allMatch(World::isServing)) {
            count("left out until healed");
        }
        restoreSpeed();
        stopWritersOnceRejoined();
    }

    private void stopWritersOnceRejoined() {
        long zxid = world.observed().history().last();
        after(200 * MILLI, () -> {
            if (slow.stream()
                    .allMatch(host -> World.isServing(host)
                            && host.server().tree().lastApplied().value() >= zxid)) {
                count("caught up under load");
                stopWriters();
            } else {
                stopWritersOnceRejoined();
            }
        });
    }

    /** Returns whether writes have committed since a slow server became necessary; true if none did. */
    boolean hasProgressed() {
        return writes >= dueWrites;
    }

    void end() {
        if (!stopped.isEmpty()) {
            count("necessary");
        }
        restoreSpeed();
    }

    void stopWriters() {
        writers.forEach(SteadyWriter::stop);
    }

    private void restoreSpeed() {
        for (SimHost host : slow) {
            world.trace().note(world.heap().nowNanos(), host.sid(), "is fast again");
            world.network().bandwidth().limit(host.sid(), Bandwidth.UNLIMITED, Bandwidth.UNLIMITED);
            host.fixForceNanos(0);
            host.cpuLoad().set(0);
        }
    }

    private void after(long nanos, Runnable action) {
        world.heap().after(nanos, () -> {
            if (!world.isHealed()) {
                action.run();
            }
        });
    }

    private void count(String name) {
        world.tally().count(CoverageCounters.SLOW_MEMBERS, name);
    }
}
