package io.matriarch.core.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time until which the leader relies on one learner, and the timeout that it gives that learner (ZAB-R29). */
class HeartbeatGuaranteeTest {
    private static final long MILLI = 1_000_000;

    private final LinkHeartbeats heartbeats =
            new LinkHeartbeats(Limits.ofTicks(1000, 10, 4).withHeartbeat(new HeartbeatConfig(100, 800)));

    @Test
    void anUnansweredHeartbeatCanShortenTheGuaranteeButNotExtendIt() {
        heartbeats.heardSince(0);
        heartbeats.sent(1, 0, 400);
        assertThat(heartbeats.boundNanos()).isEqualTo(300 * MILLI);
        heartbeats.sent(2, 0, 800);
        assertThat(heartbeats.boundNanos()).isEqualTo(300 * MILLI);
    }

    @ParameterizedTest
    @CsvSource({"400, 800", "800, 400"})
    void aResponseGuaranteesOnlyTheShortestTimeoutThatTheLearnerMayHaveReceived(int answered, int inFlight) {
        heartbeats.sent(1, 0, answered);
        heartbeats.sent(2, 0, inFlight);
        heartbeats.echoed(1, MILLI);
        assertThat(heartbeats.boundNanos()).isEqualTo(300 * MILLI);
    }

    @Test
    void afterManyUnansweredHeartbeatsOnlyARecentOneRestoresTheGuarantee() {
        heartbeats.heardSince(0);
        for (int beat = 1; beat <= 1000; beat++) {
            heartbeats.sent(beat, 0, 400);
        }
        heartbeats.echoed(1, MILLI);
        assertThat(heartbeats.isBound()).isFalse();
        heartbeats.echoed(1000, MILLI);
        assertThat(heartbeats.isBound()).isTrue();
    }

    @Test
    void theTimeoutDecaysOnAFastLinkAndRisesAfterOneDelay() {
        assertThat(heartbeats.timeoutMillis()).isEqualTo(800);
        for (int beat = 1; beat <= 1000; beat++) {
            heartbeats.sent(beat, beat * MILLI, 400);
            heartbeats.echoed(beat, beat * MILLI);
        }
        assertThat(heartbeats.timeoutMillis()).isEqualTo(100);
        heartbeats.delayed(100 * MILLI);
        assertThat(heartbeats.timeoutMillis()).isStrictlyBetween(200, 800);
    }
}
