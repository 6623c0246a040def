package io.matriarch.admin.verify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StreamDelayTest {
    private final StreamDelay delay = new StreamDelay();

    @Test
    void clocksThatDifferAndDriftForDays_areNoDelay() {
        for (long now = -5_000; now < 3 * 86_400_000L; now += 60_000) {
            assertThat(delay.millisOf(1_700_000_000_000L + now - now / 5_000, now))
                    .isZero();
        }
    }

    @Test
    void streamAtHalfSpeed_fallsBehind() {
        long last = 0;
        for (long now = 0; now <= 20_000; now += 2) {
            last = delay.millisOf(now / 2, now);
        }
        assertThat(last).isBetween(9_900L, 10_000L);
    }
}
