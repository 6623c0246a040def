package io.matriarch.core.zab.role;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The delay estimate that extends failure detection timeouts under load. */
class TypicalDelayTest {
    private final TypicalDelay delay = new TypicalDelay();

    private long after(int samples, long nanos) {
        for (int i = 0; i < samples; i++) {
            delay.add(nanos);
        }
        return delay.nanos();
    }

    @Test
    void theEstimateDecaysSlowlyAfterTheLoadEnds() {
        long loadedNanos = 100_000_000;
        assertThat(after(50, loadedNanos)).isEqualTo(loadedNanos);
        assertThat(after(100, 0)).isStrictlyBetween(loadedNanos / 2, loadedNanos);
        assertThat(after(2_000, 0)).isLessThan(loadedNanos / 100);
    }
}
