package io.matriarch.candidate.internal.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The pauses between the additions to a counter, on a simulated clock. */
class LoopPacerTest {
    private static final long ATTEMPT_NANOS = 1_000_000;

    private final LoopPacer pacer = new LoopPacer();
    private int version;

    /** Adds after {@code otherWrites} by others, and returns the pause of an addition that follows at once. */
    private long add(int otherWrites, int receipts, long attemptNanos) {
        version += otherWrites;
        pacer.attempted(version, attemptNanos);
        pacer.added(version++, receipts, 0);
        return pacer.pauseNanos(0);
    }

    private long add(int otherWrites, int receipts) {
        return add(otherWrites, receipts, ATTEMPT_NANOS);
    }

    private int turnLength() {
        int additions = 1;
        while (add(0, 1) == 0 && additions < 1000) {
            additions++;
        }
        return additions;
    }

    @Test
    void firstAddition_neverPauses_howeverManyConflictsItHas() {
        for (int i = 0; i < 100; i++) {
            pacer.attempted(i, ATTEMPT_NANOS);
            assertThat(pacer.pauseNanos(0)).isZero();
        }
    }

    @Test
    void pause_growsWithTheRivals() {
        add(0, 0);
        assertThat(add(1, 2)).isEqualTo(2 * ATTEMPT_NANOS);
        assertThat(add(49, 50)).isEqualTo(194 * ATTEMPT_NANOS);
    }

    @Test
    void timeBetweenTwoAdditions_countsTowardThePause() {
        add(0, 0);
        add(5, 6);
        assertThat(pacer.pauseNanos(3 * ATTEMPT_NANOS)).isEqualTo(15 * ATTEMPT_NANOS);
        assertThat(pacer.pauseNanos(20 * ATTEMPT_NANOS)).isZero();
    }

    @Test
    void rivalThatNeverYields_doesNotProlongThePause() {
        add(0, 0);
        assertThat(add(1000, 1)).isEqualTo(2 * ATTEMPT_NANOS);
        assertThat(add(1000, 3)).isEqualTo(6 * ATTEMPT_NANOS);
    }

    @Test
    void abandonedReceipts_areNoRivals() {
        assertThat(add(5000, 1000)).isZero();
        assertThat(add(0, 1000)).isZero();
        assertThat(add(1, 1000)).isEqualTo(2 * ATTEMPT_NANOS);
    }

    @Test
    void counterThatWasReplaced_causesNoPause() {
        add(100, 0);
        assertThat(add(-50, 10)).isZero();
    }

    @Test
    void attemptThatSatOutAnOutage_hardlyProlongsThePause() {
        add(0, 0);
        assertThat(add(1, 2, Duration.ofMinutes(1).toNanos())).isLessThan(3 * ATTEMPT_NANOS);
    }

    @Test
    void pause_isBounded() {
        add(0, 0);
        assertThat(add(10_000, 10_000)).isEqualTo(LoopPacer.MAX_PAUSE_NANOS);
    }

    @Test
    void turns_growWhileNoOtherSessionWrites() {
        assertThat(turnLength()).isEqualTo(LoopPacer.MAX_TURN_ADDITIONS);
        add(1, 2);
        for (int expected : List.of(1, 2, 4, 8, 16, 16)) {
            assertThat(turnLength()).isEqualTo(expected);
        }
    }

    @Test
    void fiftyLoops_needAtMostTwoTransactionsEach_andWaitLessThanWithoutPauses() {
        Result paced = simulate(50, 0);
        Result unpaced = simulate(0, 50);
        assertThat(paced.transactionsPerAddition).isLessThan(2);
        assertThat(unpaced.transactionsPerAddition).isGreaterThan(20);
        assertThat(paced.longestWaitNanos).isLessThan(unpaced.longestWaitNanos);
    }

    @Test
    void fewLoops_waitLessThanWithoutPauses() {
        for (int loops : List.of(2, 6)) {
            long unpacedNanos = simulate(0, loops).longestWaitNanos;
            assertThat(simulate(loops, 0).longestWaitNanos).isLessThan(unpacedNanos);
        }
    }

    private record Result(double transactionsPerAddition, long longestWaitNanos) {}

    /** A session that reads at {@code readNanos} and whose write is decided at {@code dueNanos}. */
    private static final class Loop {
        final LoopPacer pacer = new LoopPacer();
        final boolean isPaced;
        long calledNanos;
        long readNanos;
        long dueNanos;
        int version = -1;

        Loop(boolean isPaced) {
            this.isPaced = isPaced;
        }
    }

    /** Each paced loop has a receipt. The seed is fixed. */
    private static Result simulate(int pacedLoops, int unpacedLoops) {
        SplittableRandom random = new SplittableRandom(1);
        List<Loop> loops = new ArrayList<>();
        for (int i = 0; i < pacedLoops + unpacedLoops; i++) {
            loops.add(new Loop(i < pacedLoops));
        }
        PriorityQueue<Loop> due = new PriorityQueue<>(Comparator.comparingLong(loop -> loop.dueNanos));
        due.addAll(loops);
        int additions = 0;
        int transactions = 0;
        long longestWaitNanos = 0;
        while (additions < 10_000) {
            Loop loop = due.remove();
            long nowNanos = loop.dueNanos;
            if (loop.version < 0) {
                loop.version = additions;
                loop.readNanos = nowNanos;
                loop.dueNanos += random.nextLong(ATTEMPT_NANOS, 2 * ATTEMPT_NANOS);
            } else {
                transactions++;
                loop.pacer.attempted(loop.version, nowNanos - loop.readNanos);
                if (loop.version == additions) {
                    loop.pacer.added(additions++, pacedLoops, nowNanos);
                    longestWaitNanos = Math.max(longestWaitNanos, nowNanos - loop.calledNanos);
                    loop.calledNanos = nowNanos;
                    loop.dueNanos += loop.isPaced ? loop.pacer.pauseNanos(nowNanos) : 0;
                }
                loop.version = -1;
            }
            due.add(loop);
        }
        return new Result((double) transactions / additions, longestWaitNanos);
    }
}
