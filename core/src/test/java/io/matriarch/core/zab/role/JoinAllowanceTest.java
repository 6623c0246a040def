package io.matriarch.core.zab.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import org.junit.jupiter.api.Test;

/** A server whose own timers are late gives its leader more time (ELECTION-F14). */
class JoinAllowanceTest {
    @Test
    void theTimeoutGrowsByTheAllowanceForLateTimers() {
        Limits limits = Limits.ofTicks(2000, 10, 5).withHeartbeat(HeartbeatConfig.DEFAULT);
        TimerLateness lateness = new TimerLateness(limits, new StepClock(new Now(0, 0)));
        JoinTimeout timeout = new JoinTimeout(limits, lateness);
        long idleMillis = timeout.silenceMillis();

        lateness.begin();
        for (int timer = 0; timer < 4; timer++) {
            lateness.timePassed(new Now(lateness.deadlineNanos() + 30_000_000, 0));
        }

        assertThat(timeout.silenceMillis()).isEqualTo(idleMillis + 300);
    }
}
