package io.matriarch.server.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogTextTest {
    @Test
    void whatEndsALineOrSteersATerminalIsEscaped() {
        assertThat(LogText.escape("a\nb\r\n\tc")).isEqualTo("a\\nb\\r\\n\\tc");
        assertThat(LogText.escape("\u001b[31mred\u007f")).isEqualTo("\\u001b[31mred\\u007f");
        assertThat(LogText.escape("next\u0085line\u2028paragraph\u2029"))
                .isEqualTo("next\\u0085line\\u2028paragraph\\u2029");
        assertThat(LogText.escape("moc.live\u202e")).isEqualTo("moc.live\\u202e");
    }

    @Test
    void usersTextStaysText() {
        String text = "C:\\data 'Schlüssel' 鍵 🐘 ~/x";
        assertThat(LogText.escape(text)).isSameAs(text);
    }
}
