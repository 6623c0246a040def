package io.matriarch.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** zoo.cfg, the dynamic file and myid as editors save them, line ends of other systems included. */
class SavedFilesTest {
    private static final String MEMBERS =
            "server.1=a:2888:3888;a:2181\r\nserver.2=b:2888:3888;b:2181\r\nserver.3=c:2888:3888;c:2181";

    /** How a text may be written, and whether a byte order mark comes first. */
    private record Saved(Charset charset, boolean isMarked) {
        byte[] bytes(String text) {
            return ((isMarked ? "\uFEFF" : "") + text).getBytes(charset);
        }
    }

    @TempDir
    Path dir;

    @TestFactory
    Stream<DynamicTest> everyFileMeansTheSameHoweverItIsSaved() {
        return Stream.of(
                        new Saved(ISO_8859_1, false),
                        new Saved(UTF_8, true),
                        new Saved(UTF_16LE, true),
                        new Saved(UTF_16BE, true))
                .map(saved -> DynamicTest.dynamicTest(saved.toString(), () -> check(saved)));
    }

    private void check(Saved saved) throws IOException {
        Path home = Files.createTempDirectory(dir, "c");
        Files.write(home.resolve("myid"), saved.bytes("2\r\n"));
        Files.write(home.resolve("members"), saved.bytes(MEMBERS));
        Path file = home.resolve("zoo.cfg");
        Files.write(
                file,
                saved.bytes("initLimit=7\r\ndataDir=" + home + "\r\nsyncLimit=5\r\ndynamicConfigFile=" + home
                        + "/members\r\n"));

        ServerConfig config = new ConfigReader(file, property -> null).read();

        assertThat(config.initLimit()).isEqualTo(7);
        assertThat(config.self()).isEqualTo(new ServerId(2));
        assertThat(config.members()).hasSize(3);
        assertThat(config.warnings()).isEqualTo(List.of());
    }

    @Test
    void utf16WithoutAMark_isRefusedWithTheCause() throws IOException {
        Path file = Files.write(dir.resolve("zoo.cfg"), new Saved(UTF_16LE, false).bytes("dataDir=" + dir));

        assertThat(new ConfigReader(file, property -> null).check().problems())
                .singleElement()
                .asString()
                .contains("UTF-16");
    }

    @Test
    void secretFile_canHaveALatin1Comment() throws IOException {
        Path secrets = Files.writeString(dir.resolve("secrets"), "# ge\u00e4ndert\n" + "a".repeat(32), ISO_8859_1);
        Path file = Files.writeString(
                dir.resolve("zoo.cfg"), "dataDir=" + dir + "\nmatriarch.session.secretFile=" + secrets);

        assertThat(new ConfigReader(file, property -> null).read().get(IsolationKeys.SESSION_SECRETS))
                .isPresent();
    }

    @Test
    void lettersBeyondAsciiAreWhatTheEditorShows() {
        String asLatin1 = new String("/daten/zoé".getBytes(UTF_8), ISO_8859_1);

        assertThat(PathSyntax.asUtf8(asLatin1)).isEqualTo("/daten/zoé");
        assertThat(PathSyntax.asUtf8("/daten/zoé")).isEqualTo("/daten/zoé");
        assertThat(PathSyntax.asUtf8("/daten/zoo")).isEqualTo("/daten/zoo");
    }
}
