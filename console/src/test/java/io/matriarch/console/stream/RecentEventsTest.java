package io.matriarch.console.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.console.znode.ChangeLog;
import io.matriarch.wire.Zxid;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Checks the memory budget that all feeds share. */
class RecentEventsTest {
    private static final long BUDGET_BYTES = 100_000;

    private static long fill(RecentEvents events) {
        for (int i = 1; i <= 1000; i++) {
            events.add(new RecentEvents.Entry(ChangeLog.after(new Zxid(i)), "x".repeat(1000)));
        }
        return events.entries().stream()
                .mapToLong(RecentEvents.Entry::sizeBytes)
                .sum();
    }

    @Test
    void feedsShareTheBudget_andEachKeepsAMinimum() {
        AtomicLong free = new AtomicLong(BUDGET_BYTES);
        RecentEvents first = new RecentEvents(1000, free);
        RecentEvents second = new RecentEvents(1000, free);
        assertThat(fill(first)).isBetween(BUDGET_BYTES / 2, BUDGET_BYTES);
        assertThat(fill(second)).isBetween(RecentEvents.GUARANTEED_BYTES / 2, RecentEvents.GUARANTEED_BYTES);
        first.clear();
        second.clear();
        assertThat(free).hasValue(BUDGET_BYTES);
    }
}
