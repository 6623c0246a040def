package io.matriarch.candidate.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SuspendAwareClockTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private long monotonic = Long.MAX_VALUE - SECOND;
    private long wallMillis = 1_000_000;

    private final SuspendAwareClock clock = new SuspendAwareClock(() -> monotonic, () -> wallMillis);

    private void pass(long seconds) {
        monotonic += seconds * SECOND;
        wallMillis += seconds * 1000;
    }

    @Test
    void time_passesAsOnTheMonotonicClock() {
        long start = clock.nanos();
        pass(5);
        assertThat(clock.nanos() - start).isEqualTo(5 * SECOND);
        monotonic += SECOND; // the wall clock is slow, or was set back
        assertThat(clock.nanos() - start).isEqualTo(6 * SECOND);
    }

    @Test
    void sleepThatOnlyTheWallClockSaw_isCounted_eachTime() {
        long start = clock.nanos();
        wallMillis += 10_000;
        assertThat(clock.nanos() - start).isBetween(10 * SECOND - SECOND / 100, 10 * SECOND);
        pass(1);
        wallMillis += 10_000;
        assertThat(clock.nanos() - start).isBetween(21 * SECOND - SECOND / 50, 21 * SECOND);
    }

    @Test
    void wallClockThatIsSetBack_changesNothing_andHidesNoLaterSleep() {
        long start = clock.nanos();
        wallMillis -= 3_600_000;
        assertThat(clock.nanos()).isEqualTo(start);
        wallMillis += 10_000;
        assertThat(clock.nanos() - start).isBetween(10 * SECOND - SECOND / 100, 10 * SECOND);
    }

    /** A thread may be kept waiting between its looks at the two clocks. */
    @Test
    void delayBetweenTheClocks_isNoSleep() {
        SuspendAwareClock slow = new SuspendAwareClock(() -> monotonic, () -> {
            pass(1);
            long seen = wallMillis;
            pass(1);
            return seen;
        });
        long start = slow.nanos();
        assertThat(slow.nanos() - start).isEqualTo(2 * SECOND);
        assertThat(slow.nanos() - start).isEqualTo(4 * SECOND);
    }
}
