package io.matriarch.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeSpanTest {
    @Test
    void everyValue_survivesFormattingAndFractions() {
        Random random = new Random(1);
        long[] units = {1, 1000, 60_000, 3_600_000, 86_400_000};
        for (int i = 0; i < 2000; i++) {
            long millis = random.nextInt(10_000_000) * units[i % units.length];
            String seconds = BigDecimal.valueOf(millis, 3).toPlainString();
            assertThat(new TimeSpan().convert(TimeSpan.format(millis))).isEqualTo(millis);
            assertThat(new TimeSpan().convert(seconds + "S")).isEqualTo(millis);
            assertThat(new TimeSpan.OrSeconds().convert(seconds)).isEqualTo(millis);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2147483648, too long",
        "50d, too long",
        "18446744073709551617s, too long",
        "0.5, too precise",
        "1.0001s, too precise",
        "-1, not a duration",
        "'', not a duration",
        "5us, not a duration",
        "., not a duration"
    })
    void valueThatDoesNotFit_isRejected(String text, String reason) {
        assertThatThrownBy(() -> new TimeSpan.OrIntMillis().convert(text))
                .hasMessageContainingAll("'" + text + "'", reason);
    }
}
