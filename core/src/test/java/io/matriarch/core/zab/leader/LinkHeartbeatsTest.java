package io.matriarch.core.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The timeout that a learner's typical latency calls for (ZAB-R29). */
class LinkHeartbeatsTest {
    private static final long MILLI = 1_000_000;

    @ParameterizedTest
    @CsvSource({"3, 30, 0", "4, 30, 240", "4, 90, 400"})
    void theTypicalTimeoutIgnoresOutliersAndNeverExceedsSyncLimit(int slowBeats, int latencyMillis, int timeoutMillis) {
        LinkHeartbeats heartbeats =
                new LinkHeartbeats(Limits.ofTicks(100, 10, 4).withHeartbeat(new HeartbeatConfig(100, 200)));
        for (int beat = 1; beat <= slowBeats; beat++) {
            heartbeats.sent(beat, beat * 100L * MILLI, 200);
            heartbeats.echoed(beat, (beat * 100L + latencyMillis) * MILLI);
        }
        assertThat(heartbeats.typicalTimeoutMillis()).isEqualTo(timeoutMillis);
    }

    /** The learner does not know the leader's settings after a restart. */
    @Test
    void aLongTimeoutDoesNotExtendTheReadLease() {
        LinkHeartbeats heartbeats =
                new LinkHeartbeats(Limits.ofTicks(2000, 10, 5).withHeartbeat(new HeartbeatConfig(2000, 4000)));
        heartbeats.sent(1, 0, 4000);
        heartbeats.roundBegun(1);
        heartbeats.roundEchoed(1);
        heartbeats.echoed(1, MILLI);
        assertThat(heartbeats.confirmedUntilNanos()).isEqualTo(600 * MILLI);
    }

    @Test
    void theLearnerStaysForOneAndAHalfTypicalLatencies() {
        LinkHeartbeats heartbeats =
                new LinkHeartbeats(Limits.ofTicks(1000, 10, 4).withHeartbeat(new HeartbeatConfig(100, 200)));
        for (int beat = 1; beat <= 4; beat++) {
            heartbeats.sent(beat, beat * 1000L * MILLI, 200);
            heartbeats.echoed(beat, (beat * 1000L + 300) * MILLI);
        }
        assertThat(heartbeats.minTimeoutMillis(1000)).isEqualTo(450);
        assertThat(heartbeats.minTimeoutMillis(400)).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({"0, 400", "50, 400", "51, 404", "100, 600", "150, 800", "151, 800"})
    void theTimeoutIsHalfTheMinimumPlusFourPeakLatencies_withinTheLimits(int peakMillis, int timeoutMillis) {
        LinkHeartbeats heartbeats =
                new LinkHeartbeats(Limits.ofTicks(1000, 10, 4).withHeartbeat(new HeartbeatConfig(400, 800)));
        // The initial peak fades.
        for (int beat = 1; beat <= 2000; beat++) {
            heartbeats.sent(beat, beat * 100L * MILLI, 800);
            heartbeats.echoed(beat, beat * 100L * MILLI);
        }
        heartbeats.delayed(peakMillis * MILLI);

        assertThat(heartbeats.timeoutMillis()).isEqualTo(timeoutMillis);
    }
}
