package io.matriarch.server.internal.words;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TruncatedTextTest {
    @Test
    void beyondTheBoundLinesAreOnlyCounted() {
        TruncatedText answer = new TruncatedText();
        for (int i = 0; i < TruncatedText.MAX_LINES; i++) {
            answer.line("x");
        }
        assertThat(answer.toString()).hasSize(2 * TruncatedText.MAX_LINES).endsWith("x\nx\n");

        answer.line("y");
        answer.line("z");
        assertThat(answer.toString()).endsWith("x\nx\n(2 more lines are left out)\n");
    }
}
