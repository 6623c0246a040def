package io.matriarch.core.zab.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import java.util.List;
import org.junit.jupiter.api.Test;

/** ELECTION-F14, with the default limits. */
class JoinTimeoutTest {
    private final JoinTimeout timeout = with(HeartbeatConfig.DEFAULT);

    private static JoinTimeout with(HeartbeatConfig heartbeat) {
        Limits limits = Limits.ofTicks(2_000, 10, 5).withHeartbeat(heartbeat);
        return new JoinTimeout(limits, new TimerLateness(limits, new StepClock(new Now(0, 0))));
    }

    private long expire() {
        long millis = timeout.failoverMillis();
        timeout.failed(millis);
        return millis;
    }

    @Test
    void f14_theTimeoutGrowsToInitLimitAndIsResetBySuccess() {
        timeout.served();
        assertThat(List.of(expire(), expire(), expire(), expire(), expire()))
                .containsExactly(800L, 3_200L, 12_800L, 20_000L, 20_000L);
        timeout.served();
        assertThat(timeout.failoverMillis()).isEqualTo(800);
        assertThat(timeout.standardMillis()).isEqualTo(4_000);
    }

    @Test
    void f14_aStartingServerWaitsTwoTicks() {
        assertThat(List.of(expire(), expire())).containsExactly(4_000L, 16_000L);
    }

    @Test
    void f14_refusalsExtendItOnlyToTwoTicks() {
        timeout.served();
        timeout.refused(3_200);
        assertThat(timeout.failoverMillis()).isEqualTo(4_000);
    }

    @Test
    void f14_withoutFastHeartbeatsItStartsAtTwoTicks() {
        JoinTimeout standard = with(HeartbeatConfig.OFF);
        standard.served();
        assertThat(standard.failoverMillis()).isEqualTo(4_000);
    }
}
