package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the rate and the count of the warning about skipped calls. */
class LostCallsTest {
    @Test
    void warning_isRepeatedOnceAMinute_withTheTotal() {
        LostCalls calls = new LostCalls();
        long minute = TimeUnit.MINUTES.toNanos(1);
        assertThat(calls.count(0)).hasValue(1);
        assertThat(calls.count(minute - 1)).isEmpty();
        assertThat(calls.count(minute)).hasValue(3);
        assertThat(calls.count(minute + 1)).isEmpty();
    }
}
