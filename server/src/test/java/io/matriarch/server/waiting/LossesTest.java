package io.matriarch.server.waiting;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import org.junit.jupiter.api.Test;

class LossesTest {
    @Test
    void theHeadlineStatesThePeriodOfTheConsecutiveLosses() {
        Losses losses = new Losses();
        for (long second : new long[] {50, 100, 108, 116, 124}) {
            losses.traced(SECONDS.toNanos(second), new TraceEvent.LeaderLost(new ServerId(3), 0, "Connection reset"));
        }
        assertThat(losses.headline(3)).startsWith("no lasting leader for 3 s: the leader was lost 4 times in 24 s;");
    }
}
