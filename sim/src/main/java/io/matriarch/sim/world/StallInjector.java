package io.matriarch.sim.world;

import io.matriarch.sim.time.RandomSource;

/** Injects the faults of a {@link QuietPlan} run: delayed messages, and pauses of one server at a time. */
final class StallInjector {
    private static final long MILLI = 1_000_000;

    private final World world;
    private final RandomSource randomSource;
    private boolean isOver;

    StallInjector(World world, RandomSource random) {
        this.world = world;
        this.randomSource = random;
    }

    private long longestNanos() {
        return QuietPlan.longestStallMillis(world.plan().heartbeat()) * MILLI;
    }

    void begin() {
        world.conditions().spikes(randomSource.between(1, 10) / 20.0, longestNanos());
        next();
    }

    void end() {
        isOver = true;
    }

    private void next() {
        long leastNanos = world.plan().heartbeat().minMillis() * MILLI;
        world.heap().after(randomSource.between(leastNanos, 4 * leastNanos), () -> {
            if (!isOver) {
                pauseSomebody();
                next();
            }
        });
    }

    /** Pauses the leader in half of the cases, and otherwise a random server. */
    private void pauseSomebody() {
        SimHost leader = world.leader();
        SimHost host = leader != null && randomSource.hits(0.5) ? leader : randomSource.pick(world.hosts());
        HostedServer process = host.process();
        if (process != null) {
            world.tally().count(CoverageCounters.FAULTS, "quiet pause");
            process.pause(randomSource.between(MILLI, longestNanos()));
        }
    }
}
