package io.matriarch.wire.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFormatsTest {
    private static final String TEXT = "\"\\\n\u001b\u009bé";

    @Test
    void printable_escapesOnlyControlCharacters() {
        assertThat(Escapes.printable(TEXT)).isEqualTo("\"\\\\u000a\\u001b\\u009bé");
    }

    @Test
    void shellWords_areQuotedWhereNeeded() {
        assertThat(ShellWords.line(List.of("--at=1", "", "it's", "$x"))).isEqualTo("--at=1 '' 'it'\\''s' '$x'");
    }

    @ParameterizedTest
    @CsvSource({
        "1023, 0 KB, 1 KB, 1023 bytes, 1023 B",
        "1024, 1 KB, 1 KB, 1 KiB, 1.0 KiB",
        "10485759, 10239 KB, 10240 KB, 10485759 bytes, 10.0 MiB",
        "10485760, 10 MB, 10 MB, 10 MiB, 10.0 MiB",
        "1099511627776, 1048576 MB, 1048576 MB, 1024 GiB, 1.0 TiB"
    })
    void sizes_changeTheirUnitAtTheBoundaries(long bytes, String memory, String required, String exact, String scaled) {
        assertThat(List.of(
                        Sizes.memory(bytes),
                        Sizes.requiredMemory(bytes),
                        Sizes.exact(bytes),
                        Sizes.scaled((double) bytes, "B")))
                .containsExactly(memory, required, exact, scaled);
    }
}
