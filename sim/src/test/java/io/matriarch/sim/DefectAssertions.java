package io.matriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerConfig;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Fault;
import io.matriarch.sim.world.World;
import io.matriarch.sim.world.WorldParts;
import io.matriarch.sim.world.WorldParts.Bias;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Demands that servers which are broken on purpose are caught within so many seeds, by invariants that name the defect. */
final class DefectAssertions {
    private static final long DURATION_MILLIS = 10_000;

    private final int seeds;
    private final int firstSeed;
    private final Set<Fault> faults;
    private final Invariant[] invariants;

    private DefectAssertions(int seeds, int firstSeed, Set<Fault> faults, Invariant... invariants) {
        this.seeds = seeds;
        this.firstSeed = firstSeed;
        this.faults = faults;
        this.invariants = invariants;
    }

    static DefectAssertions withinSeeds(int seeds) {
        return new DefectAssertions(seeds, 1, EnumSet.allOf(Fault.class));
    }

    /**
     * Starts the search at the seed that is known to catch the defect. The search wraps around, so an outdated seed only costs time.
     * {@code -Dmatriarch.sim.show=true} prints the seed that caught each defect.
     */
    DefectAssertions startingAt(int seed) {
        assertThat(seed).isBetween(1, seeds);
        return new DefectAssertions(seeds, seed, faults, invariants);
    }

    /** Only these faults, where a defect needs them often. */
    DefectAssertions under(Fault... some) {
        return new DefectAssertions(seeds, firstSeed, EnumSet.copyOf(Arrays.asList(some)), invariants);
    }

    DefectAssertions by(Invariant... names) {
        return new DefectAssertions(seeds, firstSeed, faults, names);
    }

    void isCaught(Defect defect) {
        defect.during(() -> isCaught(WorldParts.CORRECT));
    }

    void isCaught(Defect defect, Bias bias) {
        defect.during(() -> isCaught(WorldParts.CORRECT.withBias(bias)));
    }

    /** The first failure is of one of the invariants that the defect is about. */
    void isCaught(WorldParts broken) {
        OptionalInt seed = IntStream.range(0, seeds)
                .map(offset -> (firstSeed - 1 + offset) % seeds + 1)
                .filter(candidate -> violatesAnInvariant(candidate, broken))
                .findFirst();
        assertThat(seed).as("a failing seed among %d", seeds).isPresent();
        // The runner also checks that the failure can be replayed, which is too costly for every seed of the search.
        SimulationOptions options =
                SimulationOptions.of(1, seed.getAsInt()).withFaults(faults).withDurationMillis(DURATION_MILLIS);
        List<SeedFailure> failures =
                SimulationRunner.run(options, broken, SimulationProgress.NONE).failures();
        assertThat(failures).as("failures of seed %d", seed.getAsInt()).isNotEmpty();
        SeedFailure first = failures.get(0);
        if (Boolean.getBoolean("matriarch.sim.show")) {
            System.out.println(first);
        }
        assertThat(Arrays.stream(invariants).map(Invariant::name))
                .as("what %s is about", first)
                .anyMatch(first.invariant()::startsWith);
    }

    private boolean violatesAnInvariant(int seed, WorldParts broken) {
        return new World(seed, faults, broken, null, false).run(DURATION_MILLIS).violation() != null;
    }

    static WorldParts tuning(UnaryOperator<PeerConfig> change) {
        return new WorldParts(WorldParts.CORRECT.fileSystem(), change, WorldParts.CORRECT.storedReport());
    }
}
