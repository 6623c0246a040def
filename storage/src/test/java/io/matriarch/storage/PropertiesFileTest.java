package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.matriarch.storage.PropertiesFile.Entry;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PropertiesFileTest {
    @Test
    void entriesKnowTheirFirstLine() {
        assertThat(PropertiesFile.parse("# c\\\na=1\\\n  2\n\nb : q\\u0041 \nc\\=d=e\nz=\\uZZ\n"))
                .extracting(Entry::type, Entry::line, Entry::key, Entry::value)
                .containsExactly(
                        tuple(PropertiesFile.Type.COMMENT, 1, "", ""),
                        tuple(PropertiesFile.Type.SETTING, 2, "a", "12"),
                        tuple(PropertiesFile.Type.COMMENT, 4, "", ""),
                        tuple(PropertiesFile.Type.SETTING, 5, "b", "qA"),
                        tuple(PropertiesFile.Type.SETTING, 6, "c=d", "e"),
                        tuple(PropertiesFile.Type.MALFORMED, 7, "", ""));
    }

    /** ZooKeeper loads the whole file with {@link Properties}. */
    @Test
    void generatedFilesMeanTheSameAsInZooKeeper() throws IOException {
        List<String> parts =
                List.of("a", "b", "=", ":", " ", "\t", "#", "!", "\n", "\r\n", "\r", "\\\\", "x\\\n", "x\\\r\n", "\\=");
        Random random = new Random(1);
        for (int round = 0; round < 5000; round++) {
            String text = random.ints(12, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            Properties expected = new Properties();
            expected.load(new StringReader(text));
            expected.replaceAll((key, value) -> value.toString().strip());

            Properties actual = new Properties();
            PropertiesFile.parse(text).stream()
                    .filter(entry -> entry.type() == PropertiesFile.Type.SETTING)
                    .forEach(entry -> actual.put(entry.key(), entry.value()));

            assertThat(actual).as(text).isEqualTo(expected);
        }
    }
}
