package io.matriarch.candidate.internal.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pauses of the additions to a counter, on a simulated clock. */
class LoopPacerTest {
    private static final long ATTEMPT_NANOS = 1_000_000;
    private static final long TURN_NANOS = LoopPacer.ATTEMPTS_PER_RIVAL * ATTEMPT_NANOS;

    private final LoopPacer pacer = new LoopPacer();
    private int nextReceipt;

    /** Adds at time 0, and returns the longest pause of the next addition after a conflict at {@code nowNanos}. */
    private long pauseAt(long nowNanos, int receipts, long attemptNanos) {
        pacer.lost(newReceipts(receipts), 1, 0);
        pacer.added(0);
        pacer.attempted(attemptNanos);
        return pacer.lost(newReceipts(receipts), 1, nowNanos);
    }

    private List<String> newReceipts(int count) {
        return Stream.generate(() -> "receipt-" + nextReceipt++).limit(count).toList();
    }

    @Test
    void receiptsOfCrashedProcesses_areNoRivals() {
        List<String> abandoned = newReceipts(40);
        pacer.added(0);
        assertThat(pacer.lost(abandoned, 1, 0)).isEqualTo(TURN_NANOS);
        pacer.added(0);
        List<String> all =
                Stream.concat(abandoned.stream(), newReceipts(3).stream()).toList();
        assertThat(pacer.lost(all, 1, 0)).isEqualTo(2 * TURN_NANOS);
        pacer.added(0);
        assertThat(pacer.lost(all, 1, 0)).as("the rivals have crashed too").isEqualTo(TURN_NANOS);
    }

    @Test
    void shortestPause_isHalfOfTheLongest() {
        pacer.added(0);
        assertThat(pacer.lost(newReceipts(2), 0, 0)).isEqualTo(TURN_NANOS / 2);
    }

    @Test
    void pause_startsANewTurn() {
        for (int i = 1; i < LoopPacer.MAX_TURN_ADDITIONS; i++) {
            pacer.added(0);
        }
        pacer.lost(newReceipts(2), 1, 0);
        pacer.added(0);
        assertThat(pacer.gapNanos(0)).isZero();
    }

    @Test
    void firstAddition_neverPauses() {
        pacer.attempted(ATTEMPT_NANOS);
        assertThat(pacer.mayPause()).isFalse();
        assertThat(pacer.lost(newReceipts(50), 1, 0)).isZero();
    }

    @Test
    void addition_pausesOnce_howeverManyConflictsItHas() {
        assertThat(pauseAt(0, 2, ATTEMPT_NANOS)).isPositive();
        for (int i = 0; i < 100; i++) {
            pacer.attempted(ATTEMPT_NANOS);
            assertThat(pacer.lost(newReceipts(50), 1, 0)).isZero();
        }
    }

    @Test
    void pause_growsWithTheRivals_upToItsBound() {
        assertThat(pauseAt(0, 0, ATTEMPT_NANOS)).isEqualTo(TURN_NANOS);
        assertThat(pauseAt(0, 6, ATTEMPT_NANOS)).isEqualTo(5 * TURN_NANOS);
        assertThat(pauseAt(0, 10_000, ATTEMPT_NANOS)).isEqualTo(LoopPacer.MAX_PAUSE_NANOS);
    }

    @Test
    void fewSessionsOnSlowServers_pauseBriefly() {
        for (int i = 0; i < 100; i++) {
            pacer.attempted(100 * ATTEMPT_NANOS);
        }
        assertThat(pauseAt(0, 3, 100 * ATTEMPT_NANOS)).isEqualTo(2 * LoopPacer.MAX_NANOS_PER_RIVAL);
    }

    @Test
    void timeSinceTheLastAddition_countsTowardThePause() {
        assertThat(pauseAt(TURN_NANOS, 4, ATTEMPT_NANOS)).isEqualTo(2 * TURN_NANOS);
        assertThat(pauseAt(3 * TURN_NANOS, 4, ATTEMPT_NANOS)).isZero();
    }

    @Test
    void attemptThatSatOutAnOutage_hardlyProlongsThePause() {
        assertThat(pauseAt(0, 2, Duration.ofMinutes(1).toNanos())).isLessThan(2 * TURN_NANOS);
    }

    @Test
    void winner_leavesAGapAfterEachTurn() {
        for (int i = 1; i <= 3 * LoopPacer.MAX_TURN_ADDITIONS; i++) {
            pacer.added(0);
            assertThat(pacer.gapNanos(0)).isEqualTo(i % LoopPacer.MAX_TURN_ADDITIONS == 0 ? ATTEMPT_NANOS : 0);
        }
    }
}
