package io.matriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.sim.world.CoverageCounters;
import io.matriarch.sim.world.Fault;
import io.matriarch.sim.world.Focus;
import io.matriarch.sim.world.World;
import io.matriarch.sim.world.WorldParts;
import io.matriarch.sim.world.WorldResult;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The runs with small heaps prove something only if they reach the limits. No seed is pinned. */
@VerifyTier
class OverloadCoverageTest {
    private static final int MAX_RUNS = 60;

    @Test
    void slowClientsWaitAndAreEvicted() {
        assertReached(
                Focus.SLOW_CLIENTS,
                CoverageCounters.OVERLOAD,
                "REQUEST_DELAYED",
                "RESPONSE_DELAYED",
                "DEADLINE_EXCEEDED",
                "evicted stalled sender",
                "evicted stalled reader",
                "evicted slow reader",
                "evicted watcher");
    }

    @Test
    void theTreeOutgrowsItsLimitsAndTheSmallestHeap() {
        assertReached(Focus.FULL_TREE, CoverageCounters.OVERLOAD, "TREE_FULL", "LEARNER_TOO_SMALL", "quota exceeded");
    }

    @Test
    void slowMembersAreLeftOutAndRejoin() {
        assertReached(
                Focus.SLOW_MINORITY,
                CoverageCounters.SLOW_MEMBERS,
                "follower link",
                "follower disk",
                "follower CPU",
                "observer link",
                "rate kept",
                "left out until healed",
                "caught up under load");
    }

    @Test
    void aSlowFollowerBecomesNecessary() {
        assertReached(Focus.SLOW_QUORUM, CoverageCounters.SLOW_MEMBERS, "necessary");
    }

    private static void assertReached(Focus focus, String group, String... names) {
        List<String> missing = new ArrayList<>(List.of(names));
        int runs = 0;
        for (long seed = 1; runs < MAX_RUNS && !missing.isEmpty(); seed++) {
            if (Focus.of(seed) == focus) {
                runs++;
                WorldResult result = new World(seed, EnumSet.allOf(Fault.class), WorldParts.CORRECT, null, false)
                        .run(SimulationOptions.DEFAULT_DURATION_MILLIS);
                assertThat(result.violation()).as("seed %d", seed).isNull();
                missing.removeIf(name -> result.reached().of(group, name) > 0);
            }
        }
        assertThat(missing).isEmpty();
    }
}
