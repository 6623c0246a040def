package io.matriarch.core.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** It is a LinkedHashMap, whatever comes and goes. */
class LongTableTest {
    private static final int STEPS = 20_000;

    /** Numbers that come and go again, few and many, and such as session ids, which differ in their lowest and highest bits. */
    @ParameterizedTest
    @ValueSource(longs = {3, 40, 1_000, 1L << 56})
    void holdsWhatALinkedHashMapHolds(long range) {
        Random random = new Random(range);
        LongTable<Integer> table = new LongTable<>();
        Map<Long, Integer> oracle = new LinkedHashMap<>();
        for (int step = 0; step < STEPS; step++) {
            long key = range > STEPS ? random.nextInt(8) * range + random.nextInt(200) : random.nextLong(range);
            // Mostly more come, then mostly more go.
            if (random.nextInt(10) < (step / 2_000 % 2 == 0 ? 7 : 2)) {
                assertThat(table.put((Long) key, (Integer) step)).isEqualTo(oracle.put(key, step));
            } else {
                assertThat(table.remove(key)).isEqualTo(oracle.remove(key));
            }
            assertThat(table.get(key)).isEqualTo(oracle.get(key));
            assertThat(table.containsKey(key)).isEqualTo(oracle.containsKey(key));
            assertThat(table.size()).isEqualTo(oracle.size());
            if (step % 97 == 0) {
                assertThat(new ArrayList<>(table.entrySet())).isEqualTo(new ArrayList<>(oracle.entrySet()));
            }
        }
        assertThat(oracle).isNotEmpty();
        table.clear();
        assertThat(table).isEmpty();
        assertThat(table.putLong(1, 1)).isNull();
    }

    @Test
    void whoeverReadsOnAfterAChangeIsTold() {
        LongTable<String> table = new LongTable<>();
        table.putLong(1, "one");
        table.putLong(2, "two");

        assertThatThrownBy(() -> table.keySet().forEach(table::remove))
                .isInstanceOf(ConcurrentModificationException.class);
    }
}
