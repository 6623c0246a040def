package io.matriarch.bench.minority;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WriteScheduleTest {
    private static final long MILLI = 1_000_000;

    private final WriteSchedule schedule = new WriteSchedule(10, 0);

    @Test
    void stall_countsForUnfinishedAndUnsentWrites() {
        schedule.acknowledge(schedule.claim(), 5 * MILLI);
        schedule.claim();
        assertThat(schedule.latenciesMillis(350 * MILLI)).containsExactly(5.0, 250.0, 150.0, 50.0);
        assertThat(schedule.acknowledged()).isEqualTo(1);
    }

    @Test
    void newPhase_skipsOverdueWrites() {
        schedule.acknowledge(schedule.claim(), 5 * MILLI);
        schedule.startPhase(950 * MILLI);
        assertThat(schedule.acknowledged()).isZero();
        assertThat(schedule.claim()).isEqualTo(1000 * MILLI);
    }

    @Test
    void newPhase_includesWritesThatWereClaimedInAdvance() {
        schedule.claim();
        long second = schedule.claim();
        schedule.startPhase(50 * MILLI);
        schedule.acknowledge(second, 107 * MILLI);
        assertThat(schedule.latenciesMillis(150 * MILLI)).containsExactly(7.0);
        assertThat(schedule.claim()).isEqualTo(200 * MILLI);
    }
}
