package io.matriarch.core.zab;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.role.SnapshotSchedule;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** DISK-4: a snapshot after snapCount transactions or snapSizeLimitInKb of them, or a little sooner. */
class SnapshotPaceTest {
    /** The first number that is due, counted from {@code begun}. */
    private static long firstDueCount(SnapshotSchedule pace, long begun, long bytesEach) {
        long count = begun;
        while (!pace.isDue(count, count * bytesEach)) {
            count++;
        }
        return count - begun;
    }

    @Test
    void dueBetweenHalfTheCountAndAllOfItAndDrawnAnewEachTime() {
        SnapshotSchedule pace = new SnapshotSchedule(100, 0, new Random(3));
        Set<Long> seen = new TreeSet<>();
        long begun = 0;
        for (int i = 0; i < 300; i++) {
            long due = firstDueCount(pace, begun, 1_000_000);
            assertThat(due).isBetween(50L, 100L);
            seen.add(due);
            begun += due;
            pace.begun(begun, begun * 1_000_000);
        }
        assertThat(seen).hasSizeGreaterThan(40);
    }

    @Test
    void dueBetweenHalfTheSizeAndAllOfItIfThatComesFirst() {
        SnapshotSchedule pace = new SnapshotSchedule(1_000_000, 1000, new Random(3));
        Set<Long> seen = new TreeSet<>();
        long begun = 0;
        for (int i = 0; i < 300; i++) {
            long due = firstDueCount(pace, begun, 10);
            assertThat(due).isBetween(50L, 100L);
            seen.add(due);
            begun += due;
            pace.begun(begun, begun * 10);
        }
        assertThat(seen).hasSizeGreaterThan(40);
    }

    @Test
    void theLeastCountIsAlwaysDueInTime() {
        assertThat(firstDueCount(new SnapshotSchedule(2, -1, new Random(1)), 0, 1))
                .isEqualTo(1);
    }
}
