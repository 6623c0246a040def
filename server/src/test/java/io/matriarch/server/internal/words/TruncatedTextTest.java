package io.matriarch.server.internal.words;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.internal.inspection.ReportLimit;
import org.junit.jupiter.api.Test;

class TruncatedTextTest {
    private static final ReportLimit AMPLE = new ReportLimit(Long.MAX_VALUE);

    @Test
    void beyondTheBoundLinesAreOnlyCounted() {
        TruncatedText answer = new TruncatedText(AMPLE);
        for (int i = 0; i < AMPLE.entries(); i++) {
            answer.line("x");
        }
        assertThat(answer.toString()).hasSize(2 * AMPLE.entries()).endsWith("x\nx\n");

        answer.line("y");
        answer.line("z");
        assertThat(answer.toString()).endsWith("x\nx\n(2 more lines are left out)\n");
    }

    @Test
    void longLinesStayWithinTheMemoryLimit() {
        TruncatedText answer = new TruncatedText(new ReportLimit(1 << 20));
        for (int i = 0; i < 100; i++) {
            answer.line("x".repeat(100_000));
        }
        assertThat(answer.toString()).endsWith("(98 more lines are left out)\n");
    }
}
