package io.matriarch.server.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FsyncLatenciesTest {
    private final FsyncLatencies times = new FsyncLatencies(1000);

    @Test
    void withoutAForceThereIsNoLatency() {
        assertThat(times.latency()).isEqualTo(new FsyncLatencies.Latency(0, 0, 0, 0));
    }

    @Test
    void medianAndMaximumAreOfTheLast256() {
        assertThat(times.record(9_000_000_000L)).as("slow").isTrue();
        assertThat(times.record(1_000_000_000L)).as("as long as allowed").isFalse();
        for (int i = 1; i <= FsyncLatencies.KEPT; i++) {
            times.record(i * 1000L);
        }

        assertThat(times.latency()).isEqualTo(new FsyncLatencies.Latency(258, 129, 256, 1));
    }
}
