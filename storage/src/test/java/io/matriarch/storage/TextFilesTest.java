package io.matriarch.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
    private static final String TEXT = "dataDir=/srv/caf\u00e9\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkOverridesTheUsualEncoding(Charset charset) throws IOException {
        assertThat(TextFiles.decode(("\uFEFF" + TEXT).getBytes(charset), ISO_8859_1))
                .isEqualTo(TEXT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
    void aFileWithoutAMarkHasTheUsualEncoding(Charset charset) throws IOException {
        assertThat(TextFiles.decode(TEXT.getBytes(charset), charset)).isEqualTo(TEXT);
        assertThat(TextFiles.decode(new byte[0], charset)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAMarkIsRefused(Charset charset) {
        assertThatIOException()
                .isThrownBy(() -> TextFiles.decode(TEXT.getBytes(charset), ISO_8859_1))
                .withMessageContaining("UTF-16");
    }

    @Test
    void aPasswordInAnotherEncodingIsRefusedInsteadOfMisread() {
        assertThatIOException()
                .isThrownBy(() -> TextFiles.decode(TEXT.getBytes(ISO_8859_1), UTF_8))
                .withMessageContaining("save it as UTF-8");
    }
}
