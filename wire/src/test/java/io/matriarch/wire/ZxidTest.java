package io.matriarch.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Properties of the rule that one zxid directly follows another (ZAB-5). */
class ZxidTest {
    private static final long TOP = 0xFFFF_FFFFL;

    @Test
    void theSuccessorsOfAZxidAreTheNextValueAndTheStartsOfLaterEpochs() {
        long[] epochs = {0, 1, 2, 7, Integer.MAX_VALUE - 1, Integer.MAX_VALUE};
        List<Zxid> all = new ArrayList<>(List.of(Zxid.NONE, new Zxid(Long.MIN_VALUE)));
        for (long epoch : epochs) {
            for (long counter : new long[] {0, 1, 2, 3, 0x7FFF_FFFFL, 0x8000_0000L, TOP - 2, TOP - 1, TOP}) {
                all.add(Zxid.of(epoch, counter));
            }
        }
        for (Zxid last : all) {
            List<Zxid> starts = new ArrayList<>();
            for (long epoch : epochs) {
                if (epoch > last.epoch()) {
                    starts.add(Zxid.of(epoch, 1));
                }
            }
            for (Zxid zxid : all) {
                boolean isNextValue = last.value() != Long.MAX_VALUE && zxid.value() == last.value() + 1;
                assertThat(zxid.startsEpochAfter(last)).as("%s, %s", last, zxid).isEqualTo(starts.contains(zxid));
                assertThat(zxid.directlyFollows(last))
                        .as("%s, %s", last, zxid)
                        .isEqualTo(isNextValue || starts.contains(zxid));
            }
        }
    }

    @Test
    void everyGapIsDetectedUnlessItEndsAtTheStartOfAnEpoch() {
        for (int seed = 0; seed < 100; seed++) {
            List<Zxid> history = history(new Random(seed));
            for (int i = 0; i < history.size(); i++) {
                for (int j = 0; j < history.size(); j++) {
                    Zxid zxid = history.get(j);
                    assertThat(zxid.directlyFollows(history.get(i)))
                            .as("seed %d: %s, %s", seed, history.get(i), zxid)
                            .isEqualTo(j == i + 1 || (j > i && zxid.counter() == 1));
                }
            }
        }
    }

    @Test
    void aHistoryContinuesAfterASnapshotLabel() {
        assertThat(Zxid.of(5, 1).directlyFollows(Zxid.of(5, 0))).isTrue();
        assertThat(Zxid.of(6, 1).directlyFollows(Zxid.ofRestored(5))).isTrue();
        assertThat(Zxid.of(5, 1).directlyFollows(Zxid.ofRestored(5))).isFalse();
    }

    @Test
    void theLogOfAStandaloneZooKeeperCountsOnIntoTheNextEpoch() {
        for (long value = TOP - 1; value < TOP + 3; value++) {
            assertThat(new Zxid(value + 1).directlyFollows(new Zxid(value))).isTrue();
        }
    }

    private static List<Zxid> history(Random random) {
        List<Zxid> history = new ArrayList<>();
        for (long epoch = random.nextInt(2); history.size() < 15; epoch += 1 + random.nextInt(3)) {
            int length = random.nextInt(5);
            for (int counter = 1; counter <= length; counter++) {
                history.add(Zxid.of(epoch, counter));
            }
        }
        return history;
    }
}
