package io.matriarch.bench.minority;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BandwidthTest {
    private static final long SECOND = 1_000_000_000;

    private final Bandwidth link = new Bandwidth();

    @Test
    void senders_shareTheLimit_andCannotSaveIdleTime() {
        link.limit(1000);
        long first = link.reserve(1000, 0);
        assertThat(link.reserve(2000, 0)).isEqualTo(first + 2 * SECOND);
        assertThat(link.reserve(1000, 60 * SECOND)).isEqualTo(first + 60 * SECOND);
        assertThat(link.busyNanos()).isEqualTo(4 * SECOND);
    }

    @Test
    void linkWithoutLimit_neitherDelaysNorCounts() {
        link.limit(1000);
        link.reserve(1000, 0);
        link.removeLimit();
        assertThat(link.reserve(1000, 5)).isEqualTo(5);
        assertThat(link.busyNanos()).isEqualTo(SECOND);
    }
}
