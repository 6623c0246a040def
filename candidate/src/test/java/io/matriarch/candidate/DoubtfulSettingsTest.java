package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A session does not start with a file that ZooKeeper's reader turns into plaintext. */
class DoubtfulSettingsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "UTF-8,          '',    yes",
        "UTF-8,          '',    true # TLS",
        "UTF-8,          MARK,  true",
        "UTF-16,         '',    true",
        "UTF-16LE,       MARK,  true",
        "UTF-16LE,       '',    true",
        "x-UTF-16LE-BOM, LINE,  true"
    })
    void misreadSwitch_isRejected(String charset, String start, String value) throws Exception {
        String text = start.replace("MARK", "\uFEFF").replace("LINE", "a=b\r\n") + "zookeeper.client.secure=" + value;
        Path file = Files.writeString(directory.resolve("client"), text, Charset.forName(charset));
        ElectionSession.Builder builder = ElectionSession.builder("127.0.0.1:1").clientConfig(new ZKClientConfig(file));
        assertThatThrownBy(() -> builder.start().close())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("zookeeper.client.secure");
    }
}
