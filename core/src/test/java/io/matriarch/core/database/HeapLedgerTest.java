package io.matriarch.core.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Now;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.wire.Bytes;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The ledger, its reservations and its correction. */
class HeapLedgerTest {
    private static final long MB = 1 << 20;
    private static final MemoryBudget BUDGET = MemoryBudget.of(128 * MB, MemoryBudget.DEFAULT_TREE_PERCENT);

    private long treeBytes;
    private final MemoryLimits limits = new MemoryLimits(BUDGET, () -> treeBytes);
    private final HeapLedger ledger = limits.ledger();
    private final Reservation watches = ledger.watches();
    private final LiveHeapCheck check = new LiveHeapCheck(limits);

    @Test
    void stateAndBuffersNeverExceedTheHeap() {
        Random random = new Random(1);
        for (int second = 0; second < 10_000; second++) {
            treeBytes = random.nextBoolean() ? ledger.treeLimitBytes() : random.nextLong(ledger.treeLimitBytes());
            Reservation reservation = random.nextBoolean() ? watches : ledger.connections();
            long acceptedBytes = reservation.usedBytes();
            if (!reservation.use(random.nextLong(60 * MB))) {
                assertThat(reservation.use(acceptedBytes)).isTrue();
            }
            tick(second);

            long bufferBytes = Stream.of(HeapLedger.Buffer.values())
                    .mapToLong(ledger::limitBytes)
                    .sum();
            assertThat(bufferBytes).isBetween(BUDGET.minBufferBytes(), BUDGET.usableBytes() - ledger.stateBytes());
            assertThat(ledger.treeLimitBytes()).isGreaterThanOrEqualTo(treeBytes);
        }
    }

    @Test
    void holdsTwoThirdsOfTheHeapInLargeZnodes() {
        for (int size : new int[] {10_000, 100_000, 1_000_000}) {
            long count =
                    ledger.treeLimitBytes() / HeapEstimate.ofZnode("/data/n1000", Bytes.wrap(new byte[size]), false);
            assertThat(count * size).isGreaterThan(BUDGET.heapBytes() * 2 / 3);
        }
    }

    @Test
    void keepsAnExplicitTreeLimit() {
        for (int percent : new int[] {0, 10, 33, 65, 90}) {
            MemoryBudget budget = MemoryBudget.of(64 * MB, percent);
            assertThat(new HeapLedger(budget, () -> 0).treeLimitBytes()).isEqualTo(budget.treeLimitBytes());
        }
    }

    @Test
    void aReservationOutlastsItsUseByAFullPeriod() {
        watches.use(40 * MB);
        watches.use(0);
        tick(60);
        assertThat(limits.treeLimitBytes()).isLessThan(BUDGET.treeLimitBytes() - 35 * MB);
        tick(120);
        assertThat(limits.treeLimitBytes()).isEqualTo(BUDGET.treeLimitBytes());
    }

    @Test
    void aReleasedReservationShrinksAtOnce() {
        watches.use(40 * MB);
        watches.use(0);
        watches.releaseAbove(0);

        assertThat(limits.treeLimitBytes()).isEqualTo(BUDGET.treeLimitBytes());
    }

    @Test
    void theOverdraftOnAFullTreeIsBounded() {
        treeBytes = ledger.treeLimitBytes();

        assertThat(watches.use(6 * MB)).isFalse();
        assertThat(watches.overdraw()).isTrue();
        assertThat(watches.use(16 * MB)).isFalse();
        assertThat(watches.overdraw()).isFalse();
    }

    @Test
    void watchesLeaveTheLastPartOfTheOverdraftToConnections() {
        treeBytes = ledger.treeLimitBytes();
        long bytes = 0;
        while (watches.use(bytes) || watches.overdraw()) {
            bytes += 1000;
        }

        assertThat(ledger.connections().use(ledger.connections().reservedBytes() + 1))
                .isFalse();
        assertThat(ledger.connections().overdraw()).isTrue();
    }

    @Test
    void garbageAndSinglePeaksCauseNoCorrection() {
        for (int i = 0; i < 3; i++) {
            check.sampled(127 * MB, 0);
            check.collected(120 * MB, 0);
            assertThat(ledger.correctionBytes()).isZero();
            check.sampled(20 * MB, 0);
        }
    }

    @Test
    void aCorrectionEndsWhenTheHeapUseFalls() {
        leak();
        check.sampled(90 * MB, 0);

        assertThat(limits.treeLimitBytes()).isEqualTo(BUDGET.treeLimitBytes());
    }

    @Test
    void aCorrectionEndsWithoutAnyCollection() {
        leak();
        for (int second = 0; second < 180; second++) {
            check.sampled(127 * MB, second * 1000L);
        }

        assertThat(limits.treeLimitBytes()).isEqualTo(BUDGET.treeLimitBytes());
    }

    @Test
    void borrowedProposalMemoryCausesNoCorrection() {
        treeBytes = 90 * MB;
        ledger.proposed(10 * MB);
        check.collected(119 * MB, 0);
        check.collected(119 * MB, 0);

        assertThat(ledger.correctionBytes()).isZero();
    }

    private void leak() {
        treeBytes = 80 * MB;
        check.collected(122 * MB, 0);
        check.collected(122 * MB, 0);
        assertThat(limits.treeLimitBytes()).isLessThan(treeBytes);
    }

    private void tick(long second) {
        ledger.tick(new Now(second * 1_000_000_000, 0));
    }
}
