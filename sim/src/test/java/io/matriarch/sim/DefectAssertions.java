package io.matriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerConfig;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.world.Fault;
import io.matriarch.sim.world.Focus;
import io.matriarch.sim.world.World;
import io.matriarch.sim.world.WorldParts;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * Asserts that the runs of {@code bin/matriarch simulate} catch a planted defect, with an invariant that names it. No seed is pinned, so a
 * change that shifts the runs needs no change here. See "Planted defects" in docs/internals/testing.md for the system properties.
 */
final class DefectAssertions {
    private static final int SEEDS = 200;
    private static final long FIRST_SEED = Long.getLong("matriarch.sim.seed", 1);
    private static final boolean IS_MEASURED = Boolean.getBoolean("matriarch.sim.power");
    private static final int RATE_RUNS = Integer.getInteger("matriarch.sim.rate", 0);

    private final LongPredicate isPromising;
    private final List<Invariant> invariants;
    private final Set<Invariant> others = new TreeSet<>();

    private DefectAssertions(LongPredicate isPromising, List<Invariant> invariants) {
        this.isPromising = isPromising;
        this.invariants = invariants;
    }

    /** Tries every seed, for a defect that many kinds of runs catch. */
    static DefectAssertions inAnyRun() {
        return new DefectAssertions(seed -> true, List.of());
    }

    /** Skips the seeds that have another focus, to keep the build short. */
    static DefectAssertions in(Focus focus) {
        return new DefectAssertions(seed -> Focus.of(seed) == focus, List.of());
    }

    DefectAssertions by(Invariant... names) {
        return new DefectAssertions(isPromising, List.of(names));
    }

    /** The election's own checks are turned off, because they would stop the server before the simulator sees the defect. */
    void isCaught(Defect defect) {
        defect.and(Defect.skips("election.ElectionInvariants.checkVote"))
                .and(Defect.skips("election.ElectionInvariants.checkDecision"))
                .and(Defect.skips("election.ElectionInvariants.checkConfiguration"))
                .during(() -> isCaught(WorldParts.CORRECT));
    }

    void isCaught(WorldParts broken) {
        LongStream seeds =
                LongStream.iterate(FIRST_SEED, seed -> seed + 1).filter(IS_MEASURED ? any -> true : isPromising);
        if (RATE_RUNS > 0) {
            long caught =
                    seeds.limit(RATE_RUNS).filter(seed -> catches(seed, broken)).count();
            print(caught + " of " + RATE_RUNS + " runs");
            return;
        }
        OptionalLong first =
                seeds.limit(SEEDS).filter(seed -> catches(seed, broken)).findFirst();
        if (IS_MEASURED) {
            print((first.isPresent() ? first.getAsLong() - FIRST_SEED + 1 : "more than " + SEEDS) + " seeds");
        }
        assertThat(first)
                .as("a violation of %s in %d runs from seed %d; found only %s", invariants, SEEDS, FIRST_SEED, others)
                .isPresent();
    }

    private boolean catches(long seed, WorldParts broken) {
        InvariantViolation violation = new World(seed, EnumSet.allOf(Fault.class), broken, null, false)
                .run(SimulationOptions.DEFAULT_DURATION_MILLIS)
                .violation();
        if (violation != null && !invariants.contains(violation.invariant())) {
            others.add(violation.invariant());
            return false;
        }
        return violation != null;
    }

    private void print(String result) {
        String test = StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> frame.getClassName().matches("io\\.matriarch\\..*Test"))
                        .reduce((inner, outer) -> outer))
                .map(frame -> frame.getClassName().replaceAll(".*\\.", "") + "#" + frame.getMethodName())
                .orElseThrow();
        System.out.println("planted defect: " + result + ", " + test + (others.isEmpty() ? "" : ", also by " + others));
    }

    static WorldParts tuning(UnaryOperator<PeerConfig> change) {
        return new WorldParts(WorldParts.CORRECT.fileSystem(), change, WorldParts.CORRECT.storedReport());
    }
}
