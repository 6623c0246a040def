package io.matriarch.admin.verify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PacerTest {
    private static final long SECOND = 1_000_000_000L;

    private final Pacer pacer = new Pacer(600_000);

    @Test
    void workInALoop_slowsDownToTheLongestPause_andRecoversAfterAQuietTime() {
        long now = 0;
        int runs = 0;
        for (; now < 86_400 * SECOND; now += SECOND) {
            if (pacer.isReady(now)) {
                pacer.ran(now, now);
                runs++;
            }
        }
        assertThat(runs).isBetween(144, 160);
        now += 3_600 * SECOND;
        pacer.ran(now, now);
        assertThat(pacer.isReady(now)).isTrue();
    }

    @Test
    void longWork_getsALongerPause() {
        for (long i = 0; i < 3; i++) {
            assertThat(pacer.isReady(i * 100 * SECOND)).isTrue();
            pacer.ran(i * 100 * SECOND, (i + 1) * 100 * SECOND);
        }
        assertThat(pacer.isReady(1_299 * SECOND)).isFalse();
        assertThat(pacer.isReady(1_300 * SECOND)).isTrue();
    }
}
