package io.matriarch.core.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DenseSetTest {
    private record Item(int id, int hash) {}

    @Test
    void agreesWithAListUnderRandomAdditionsAndRemovals() {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            int[] hashes = random.ints(1 + 3L * seed).toArray();
            DenseSet<Item> set = new DenseSet<>(Item::hash);
            List<Item> expected = new ArrayList<>();
            for (int id = 0; id < 300; id++) {
                if (expected.isEmpty() || random.nextInt(300) > id) {
                    Item added = new Item(id, hashes[random.nextInt(hashes.length)]);
                    expected.add(added);
                    set.add(added);
                } else {
                    Item removed = expected.remove(random.nextInt(expected.size()));
                    set.remove(removed);
                    assertThat(contains(set, removed)).isFalse();
                }
                assertThat(expected).as("seed %d", seed).hasSize(set.size()).allMatch(item -> contains(set, item));
                assertThat(IntStream.range(0, set.size()).mapToObj(set::at).collect(Collectors.toSet()))
                        .isEqualTo(Set.copyOf(expected));
            }
        }
    }

    private static boolean contains(DenseSet<Item> set, Item item) {
        for (int position = set.first(item.hash()); position >= 0; position = set.next(position)) {
            if (set.at(position).equals(item)) {
                return true;
            }
        }
        return false;
    }
}
