package io.matriarch.candidate.internal.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The windows of a counter's pauses, on a simulated clock. */
class BackoffTest {
    private static final long ATTEMPT_NANOS = 1_000_000;

    /** Chooses the end of each window. */
    private static final RandomGenerator LONGEST = new RandomGenerator() {
        @Override
        public long nextLong() {
            throw new UnsupportedOperationException();
        }

        @Override
        public long nextLong(long bound) {
            return bound;
        }
    };

    private final Backoff backoff = new Backoff();
    private long nowNanos;

    /** Returns the window in attempts. */
    private long conflict() {
        long pauseNanos = backoff.nextNanos(nowNanos, ATTEMPT_NANOS, LONGEST);
        nowNanos += pauseNanos + ATTEMPT_NANOS;
        return pauseNanos / ATTEMPT_NANOS;
    }

    private long conflictAfter(int additions, int gapAttempts) {
        for (int i = 0; i < additions; i++) {
            backoff.additionEnded(nowNanos);
            nowNanos += gapAttempts * ATTEMPT_NANOS;
            backoff.additionStarted(nowNanos);
            nowNanos += ATTEMPT_NANOS;
        }
        return conflict();
    }

    private void saturate() {
        assertThat(conflict()).isEqualTo(8);
        assertThat(conflictAfter(3, 0)).isEqualTo(64);
        assertThat(conflictAfter(3, 0)).isEqualTo(512);
        assertThat(conflictAfter(3, 0)).isEqualTo(1024);
    }

    @Test
    void sessionThatHasWaited_pausesLessThanOneThatHasHadItsTurn() {
        saturate();
        assertThat(conflict()).isEqualTo(128);
        assertThat(conflict()).isEqualTo(128);
        assertThat(conflictAfter(1, 0)).isEqualTo(1024);
    }

    @Test
    void longTurn_shrinksTheWindow() {
        saturate();
        assertThat(conflictAfter(100, 0)).isEqualTo(128);
    }

    @Test
    void sessionThatDoesNotAddInALoop_startsWithTheShortestWindow() {
        saturate();
        assertThat(conflictAfter(1, 2)).isEqualTo(8);
    }

    @Test
    void pauseInWhichTheCounterWasMostlyIdle_shrinksTheWindow() {
        saturate();
        backoff.resumed(1000);
        assertThat(conflictAfter(3, 0)).isEqualTo(1024);
        backoff.resumed(100);
        assertThat(conflictAfter(3, 0)).isEqualTo(128);
    }

    @Test
    void attemptThatSatOutAnOutage_causesNoLongPause() {
        assertThat(backoff.nextNanos(0, Duration.ofMinutes(1).toNanos(), LONGEST))
                .isEqualTo(Duration.ofMillis(320).toNanos());
    }
}
