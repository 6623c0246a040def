package io.matriarch.core.zab.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimerLatenessTest {
    private static final long MILLI = 1_000_000;

    private final StepClock clock = new StepClock(new Now(0, 0));
    private final TimerLateness lateness =
            new TimerLateness(Limits.ofTicks(2_000, 10, 5).withHeartbeat(HeartbeatConfig.DEFAULT), clock);

    /** Runs a follower that gets a heartbeat every 100 ms and has a CPU every {@code stepMillis}. Returns the number of timers. */
    private int run(int millis, int stepMillis) {
        int timers = 0;
        for (int passed = stepMillis; passed <= millis; passed += stepMillis) {
            clock.set(new Now(clock.now().plusMillis(stepMillis), 0));
            timers += clock.now().isAtOrAfter(lateness.deadlineNanos()) ? 1 : 0;
            if (passed % 100 < stepMillis) {
                lateness.postponeUntil(clock.now().plusMillis(120));
            }

            lateness.timePassed(clock.now());
        }
        return timers;
    }

    @BeforeEach
    void settle() {
        lateness.begin();
        run(2_000, 1);
    }

    @Test
    void punctualHeartbeatsNeedNoTimer() {
        assertThat(run(10_000, 1)).isZero();
    }

    @Test
    void fourLateTimersStillExtendTheTimeoutsUntilTheOverloadEnds() {
        assertThat(run(800, 200)).isEqualTo(4);
        assertThat(lateness.allowanceMillis()).isEqualTo(800);
        run(30_000, 1);
        assertThat(lateness.allowanceMillis()).isZero();
        assertThat(run(1_000, 1)).isZero();
    }

    @Test
    void theTypicalDelayIsTheDecayingFourthLongestSample() {
        Random random = new Random(1);
        TypicalDelay delay = new TypicalDelay();
        long[] recent = new long[TypicalDelay.REMEMBERED];
        long expected = 0;
        for (int i = 0; i < 5_000; i++) {
            recent[i % recent.length] = random.nextInt(1 << random.nextInt(10)) * MILLI;
            delay.add(recent[i % recent.length]);
            expected = Math.max(
                    expected - expected / 256, Arrays.stream(recent).sorted().toArray()[recent.length - 4]);
            assertThat(delay.nanos()).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, TimerLateness.STALL_MILLIS, TimerLateness.STALL_MILLIS + 1, 1_000})
    void oneLateTimerRestoresTheFullRate(int lateMillis) {
        clock.set(new Now(lateness.deadlineNanos() + lateMillis * MILLI, 0));
        long nextHeartbeatNanos = clock.now().plusMillis(120);
        lateness.postponeUntil(nextHeartbeatNanos);

        assertThat(lateness.deadlineNanos() < nextHeartbeatNanos).isEqualTo(lateMillis > TimerLateness.STALL_MILLIS);
        assertThat(lateness.allowanceMillis()).isZero();
    }
}
