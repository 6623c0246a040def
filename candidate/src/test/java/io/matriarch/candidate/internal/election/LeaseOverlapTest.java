package io.matriarch.candidate.internal.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.ReleaseTier;
import io.matriarch.junit.VerifyTier;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Two candidates never lead together, whatever is lost, late, paused or cut off between them and the ensemble. */
class LeaseOverlapTest {
    /** The minimum that an ensemble guarantees: a session outlives its last sign of life by three quarters of its timeout. */
    private static final int GUARANTEED_MILLIS = ElectionWorld.TIMEOUT_MILLIS * 3 / 4;

    private static final long FIRST_SEED = Long.getLong("matriarch.seed", 1);

    private static void atRandom(int seeds, int candidates, int shortestLifeMillis, boolean isMakingWay, int[] grants) {
        atRandom(seeds, candidates, shortestLifeMillis, isMakingWay, ElectionWorld.Witnesses.NONE, grants);
    }

    private static void atRandom(
            int seeds,
            int candidates,
            int shortestLifeMillis,
            boolean isMakingWay,
            ElectionWorld.Witnesses witnesses,
            int[] grants) {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
            ElectionWorld world = new ElectionWorld(
                    candidates, shortestLifeMillis, ElectionWorld.TIMEOUT_MILLIS / 16, false, isMakingWay, witnesses);
            run(world, seed);
            grants[0] += world.grants();
            grants[1] += world.readyGrants();
        }
    }

    private static void run(ElectionWorld world, long seed) {
        Random random = new Random(seed);
        List<ElectionWorld.Move> story = new ArrayList<>();
        try {
            for (int i = 0; i < 250; i++) {
                List<ElectionWorld.Move> moves = world.moves();
                ElectionWorld.Move move = choose(moves, random);
                story.add(move);
                move.run().run();
                world.check();
            }
            assertThat(world.heals()).as("exactly one leads in the end").isTrue();
        } catch (AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + describe(story), e);
        }
    }

    private static String describe(List<ElectionWorld.Move> story) {
        return story.stream().map(ElectionWorld.Move::toString).collect(Collectors.joining("; "));
    }

    private static ElectionWorld.Move choose(List<ElectionWorld.Move> moves, Random random) {
        int total = 0;
        for (ElectionWorld.Move move : moves) {
            total += move.weight();
        }
        int left = random.nextInt(total);
        for (ElectionWorld.Move move : moves) {
            left -= move.weight();
            if (left < 0) {
                return move;
            }
        }
        throw new IllegalStateException();
    }

    @Test
    @ReleaseTier
    void leadershipsNeverOverlap_inTwentyThousandHistoriesAtRandom() {
        int[] grants = new int[2];
        atRandom(15_000, 2, GUARANTEED_MILLIS, false, grants);
        atRandom(5_000, 3, GUARANTEED_MILLIS, false, grants);
        assertThat(grants[0]).as("leaderships granted").isGreaterThan(40_000);
        assertThat(grants[1]).as("of these by a confirmation that was ready").isGreaterThan(4_000);
    }

    @Test
    @VerifyTier
    void leadershipsNeverOverlap_alsoWithPrioritiesAndLeadersThatStepAside() {
        int[] grants = new int[2];
        atRandom(8_000, 3, GUARANTEED_MILLIS, true, grants);
        assertThat(grants[0]).as("leaderships granted").isGreaterThan(10_000);
    }

    @Test
    @VerifyTier
    void leadershipsNeverOverlap_alsoWhereWitnessesCloseTheSessionsOfKilledProcesses() {
        int[] grants = new int[2];
        atRandom(8_000, 3, GUARANTEED_MILLIS, false, ElectionWorld.Witnesses.SURE, grants);
        assertThat(grants[0]).as("leaderships granted").isGreaterThan(10_000);
    }

    @Test
    @VerifyTier
    void locksNeverOverlap_alsoIfTheirOnlyConfirmationIsSentWithTheirCreate() {
        assertThat(locksAtRandom(4_000, GUARANTEED_MILLIS))
                .as("locks granted on their create")
                .isGreaterThan(1_000);
        assertThatThrownBy(() -> locksAtRandom(2_000, ElectionWorld.TIMEOUT_MILLIS / 4))
                .isInstanceOf(AssertionError.class)
                .rootCause()
                .hasMessageMatching("(?s)(two lead|a token fell).*");
    }

    private static int locksAtRandom(int seeds, int shortestLifeMillis) {
        int grants = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
            ElectionWorld world = new ElectionWorld(
                    2,
                    shortestLifeMillis,
                    ElectionWorld.TIMEOUT_MILLIS / 16,
                    false,
                    false,
                    ElectionWorld.Witnesses.NONE,
                    true);
            run(world, seed);
            grants += world.pipelinedGrants();
        }
        return grants;
    }

    @Test
    void witnessThatTreatsAPausedProcessAsDead_isCaught() {
        assertThatThrownBy(
                        () -> atRandom(2_000, 2, GUARANTEED_MILLIS, false, ElectionWorld.Witnesses.HASTY, new int[2]))
                .isInstanceOf(AssertionError.class)
                .rootCause()
                .hasMessageStartingWith("two lead");
    }

    @Test
    @ReleaseTier
    void leadershipsNeverOverlap_inAllContinuationsOfALeadershipUpToSixMoves() {
        long[] count = new long[1];
        explore(new ArrayList<>(), 6, GUARANTEED_MILLIS, count);
        assertThat(count[0]).as("histories").isGreaterThan(80_000);
    }

    @Test
    void searchOfAllContinuations_catchesSessionsThatExpireTooEarly() {
        assertThatThrownBy(() -> explore(new ArrayList<>(), 6, ElectionWorld.TIMEOUT_MILLIS / 4, new long[1]))
                .isInstanceOf(AssertionError.class)
                .rootCause()
                .hasMessageStartingWith("two lead");
    }

    @Test
    void sessionsThatExpireEarlierThanGuaranteed_areCaught() {
        assertThatThrownBy(() -> atRandom(2_000, 2, ElectionWorld.TIMEOUT_MILLIS / 4, false, new int[2]))
                .isInstanceOf(AssertionError.class)
                .rootCause()
                .hasMessageMatching("(?s)(two lead|a token fell).*");
    }

    /** Tries every move after those chosen, from a world in which the first candidate leads and the second waits. */
    private static void explore(List<Integer> chosen, int depth, int shortestLifeMillis, long[] count) {
        ElectionWorld world = new ElectionWorld(
                2, shortestLifeMillis, ElectionWorld.TIMEOUT_MILLIS / 4, true, false, ElectionWorld.Witnesses.NONE);
        world.heals();
        List<ElectionWorld.Move> story = new ArrayList<>();
        for (int choice : chosen) {
            ElectionWorld.Move move = world.moves().get(choice);
            story.add(move);
            try {
                move.run().run();
                world.check();
            } catch (AssertionError e) {
                throw new AssertionError(describe(story), e);
            }
        }
        count[0]++;
        if (chosen.size() == depth) {
            return;
        }
        int moves = world.moves().size();
        for (int i = 0; i < moves; i++) {
            chosen.add(i);
            explore(chosen, depth, shortestLifeMillis, count);
            chosen.remove(chosen.size() - 1);
        }
    }
}
