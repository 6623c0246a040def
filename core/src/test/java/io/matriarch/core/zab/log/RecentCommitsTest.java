package io.matriarch.core.zab.log;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.ZabFixture;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of the in-memory window from which learners receive a DIFF (ZAB-8.1). */
class RecentCommitsTest {
    private static void addThree(RecentCommits window, int payloadBytes) {
        Bytes payload = Bytes.utf8("x".repeat(payloadBytes));
        for (int counter = 1; counter <= 3; counter++) {
            window.add(new LogEntry(z(1, counter), payload));
        }
    }

    @Test
    void theNewestEntriesAreKeptAndTheBasePrecedesThem() {
        RecentCommits window = new RecentCommits(Zxid.ZERO, 2, isPinned -> Long.MAX_VALUE);
        entries(1, 1, 5).forEach(window::add);
        assertThat(between(window, Zxid.ZERO, z(1, 5))).isEqualTo(entries(1, 4, 5));
        assertThat(window.floor(z(1, 3))).isEqualTo(z(1, 3));
        assertThat(window.floor(z(1, 2))).isNull();
    }

    @Test
    void everyRangeHasItsEntriesOldestFirst() {
        RecentCommits window = new RecentCommits(Zxid.ZERO, 4, isPinned -> Long.MAX_VALUE);
        entries(1, 1, 6).forEach(window::add);
        for (int after = 0; after <= 7; after++) {
            for (int upTo = 0; upTo <= 7; upTo++) {
                assertThat(between(window, z(1, after), z(1, upTo)))
                        .as("(%d, %d]", after, upTo)
                        .isEqualTo(entries(1, Math.max(after + 1, 3), Math.min(upTo, 6)));
            }
        }
    }

    @Test
    void payloadsMayFillTheByteLimitButNotExceedIt() {
        RecentCommits window = new RecentCommits(Zxid.ZERO, 100, isPinned -> Long.MAX_VALUE);
        addThree(window, (int) (RecentCommits.MAX_BYTES / 2));
        assertThat(window.base()).isEqualTo(z(1, 1));
    }

    @Test
    void entriesAreRetainedUntilTheLastPinIsReleased() {
        RecentCommits window = new RecentCommits(Zxid.ZERO, 1, isPinned -> Long.MAX_VALUE);
        window.pin();
        window.pin();
        addThree(window, 1);
        window.unpin();
        assertThat(window.base()).isEqualTo(Zxid.ZERO);
        window.unpin();
        assertThat(window.base()).isEqualTo(z(1, 2));
    }

    @ParameterizedTest
    @CsvSource({"25000, 1", "0, 3"})
    void theHeapLimitAppliesToAPinnedWindow(long maxHeapBytes, int evicted) {
        RecentCommits window = new RecentCommits(Zxid.ZERO, 100, isPinned -> maxHeapBytes);
        window.pin();
        addThree(window, 10_000);
        assertThat(window.base()).isEqualTo(z(1, evicted));
    }

    private static List<LogEntry> between(RecentCommits window, Zxid after, Zxid upTo) {
        List<LogEntry> visited = new ArrayList<>();
        window.visitAfter(after, entry -> !entry.zxid().isAfter(upTo) && visited.add(entry));
        return visited;
    }

    @Test
    void aReplacementTakesOverThePins() {
        History history = ZabFixture.zab(effect -> {}, new Now(0, 0)).history();
        history.recentCommits().pin();
        history.release(new Now(0, 0));
        history.recentCommits().unpin();

        entries(5, 1, ReplicationConfig.DEFAULT.windowEntries() + 1).forEach(history.recentCommits()::addInBatch);
        history.recentCommits().trim();

        assertThat(history.recentCommits().base()).isEqualTo(z(5, 1));
    }

    /** An evicted entry leaves a slot, which no limit counts. */
    @Test
    void evictedSlotsNeverOutnumberTheEntries_whateverTheSizeOfAnEviction() {
        RecentCommits window = new RecentCommits(Zxid.ZERO, 10, isPinned -> Long.MAX_VALUE);
        int counter = 0;
        for (int batch = 1; batch <= 50; batch++) {
            window.pin();
            entries(1, counter + 1, counter + batch).forEach(window::add);
            window.unpin();
            counter += batch;

            assertThat(window)
                    .extracting("entries", InstanceOfAssertFactories.LIST)
                    .hasSizeLessThanOrEqualTo(2 * 10 + 1);
        }
    }
}
