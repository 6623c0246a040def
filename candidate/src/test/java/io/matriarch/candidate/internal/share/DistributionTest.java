package io.matriarch.candidate.internal.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Shares are even, and no part moves without need. */
class DistributionTest {
    private static final List<String> PARTS =
            IntStream.range(0, 32).mapToObj(i -> "part" + i).toList();

    private static long moves(Map<String, String> before, Map<String, String> after) {
        return after.keySet().stream()
                .filter(part -> !after.get(part).equals(before.get(part)))
                .count();
    }

    private static void assertEven(Map<String, String> distribution, int instances) {
        Map<String, Integer> counts = new HashMap<>();
        distribution.values().forEach(instance -> counts.merge(instance, 1, Integer::sum));
        assertThat(distribution).hasSameSizeAs(PARTS);
        assertThat(counts.values())
                .allMatch(count -> count == PARTS.size() / instances || count == PARTS.size() / instances + 1);
    }

    @Test
    void instancesThatComeAndGo_moveAsFewPartsAsPossible() {
        Random random = new Random(7);
        List<String> instances = new ArrayList<>(List.of("instance0"));
        Map<String, String> distribution = Distribution.of(PARTS, instances, Map.of());
        for (int i = 1; i <= 500; i++) {
            Map<String, String> before = distribution;
            if (instances.size() < 2 || (instances.size() < 12 && random.nextBoolean())) {
                instances.add("instance" + i);
                distribution = Distribution.of(PARTS, instances, before);
                // The new one gets its share, and nothing else moves.
                assertThat(moves(before, distribution)).isEqualTo(PARTS.size() / instances.size());
            } else {
                String gone = instances.remove(random.nextInt(instances.size()));
                distribution = Distribution.of(PARTS, instances, before);
                assertThat(moves(before, distribution))
                        .isEqualTo(before.values().stream().filter(gone::equals).count());
            }
            assertEven(distribution, instances.size());
            assertThat(Distribution.parse(Distribution.textOf(distribution))).isEqualTo(distribution);
        }
    }

    @Test
    void withoutInstances_noPartIsAssigned() {
        assertThat(Distribution.of(PARTS, List.of(), Map.of())).isEmpty();
    }

    @Test
    void instanceOnWhichPartsFail_losesThem_andGetsNoOthers() {
        List<String> parts = List.of("0", "1", "2", "3", "4", "5");
        List<String> instances = List.of("a", "b", "broken");
        Map<String, String> before = Distribution.of(parts, instances, Map.of());
        Map<String, Set<String>> failures = Map.of("broken", Set.of("4"));
        assertThat(before).containsEntry("4", "broken").containsEntry("5", "broken");

        Map<String, String> after = Distribution.of(parts, instances, before, failures);
        assertThat(after.get("4")).isNotEqualTo("broken");
        assertThat(moves(before, after)).isEqualTo(1);
        assertThat(Distribution.of(parts, instances, after, failures))
                .as("stable")
                .isEqualTo(after);
        assertThat(Distribution.of(parts, List.of("a", "broken"), after, failures)
                        .values())
                .containsOnlyOnce("broken");
    }

    @Test
    void partThatFailsEverywhere_stays_andLeavesTheOthersEven() {
        List<String> parts = List.of("0", "1", "2", "3", "bad");
        Map<String, String> before = Map.of("0", "a", "1", "a", "2", "a", "3", "a", "bad", "b");
        Map<String, String> after =
                Distribution.of(parts, List.of("a", "b"), before, Map.of("a", Set.of("bad"), "b", Set.of("bad")));
        assertThat(after).containsEntry("bad", "b");
        assertThat(Collections.frequency(after.values(), "a")).isEqualTo(2);
        assertThat(Distribution.of(parts, List.of("a"), before, Map.of("a", Set.of("bad")))
                        .values())
                .hasSize(5)
                .containsOnly("a");
    }
}
