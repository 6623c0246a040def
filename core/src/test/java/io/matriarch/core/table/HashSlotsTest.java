package io.matriarch.core.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The table beside a list, with few hashes, so that they meet, and with those of its first and last slot. */
class HashSlotsTest {
    private record Item(int hash, int number) {}

    @Test
    void holdsWhatAListHolds() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            int[] hashes = random.ints(2 + seed / 4).toArray();
            hashes[0] = 0;
            hashes[1] = -1;
            HashSlots<Item> slots = new HashSlots<>(seed % 7);
            List<Item> list = new ArrayList<>();
            for (int step = 0; step < 300; step++) {
                if (list.isEmpty() || random.nextInt(300) > step) {
                    Item item = new Item(hashes[random.nextInt(hashes.length)], step);
                    list.add(item);
                    slots.add(item.hash(), item);
                } else {
                    Item item = list.remove(random.nextInt(list.size()));
                    slots.remove(item.hash(), item);
                }
                if (step % 10 == 0) {
                    assertSame(slots, list, hashes, seed);
                    slots.reserve(seed % 3 * 10);
                }
            }
        }
    }

    private static void assertSame(HashSlots<Item> slots, List<Item> list, int[] hashes, int seed) {
        List<Item> found = new ArrayList<>();
        for (int hash : hashes) {
            for (int slot = slots.first(hash); slot >= 0; slot = slots.next(slot)) {
                found.add(slots.at(slot));
            }
        }
        assertThat(found).as("found, seed %d", seed).containsExactlyInAnyOrderElementsOf(list);
        assertThat(slots.size()).isEqualTo(list.size());
    }
}
