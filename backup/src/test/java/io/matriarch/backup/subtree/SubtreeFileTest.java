package io.matriarch.backup.subtree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubtreeFileTest {
    private static final List<ACL> MIXED =
            List.of(new ACL(5, new Id("digest", "ann:a/b=")), new ACL(0, new Id("ip", "::1")));
    private static final List<SavedZnode> ZNODES = List.of(
            SavedZnode.persistent("/app", null, Ids.OPEN_ACL_UNSAFE),
            SavedZnode.persistent("/app/empty", new byte[0], MIXED),
            SavedZnode.persistent("/app/t\u00e9xt", "a\n\"\0\ud83d\ude00".getBytes(UTF_8), MIXED),
            new SavedZnode("/app/binary", new byte[] {-1, 0, -64}, MIXED, CreateMode.CONTAINER, SavedZnode.NO_TTL),
            new SavedZnode("/app/ttl", null, MIXED, CreateMode.PERSISTENT_WITH_TTL, 5_000));

    @TempDir
    Path directory;

    private Path written() throws IOException {
        Path file = directory.resolve("app.json");
        try (SubtreeWriter writer = SubtreeWriter.create(file, "/app")) {
            for (SavedZnode znode : ZNODES) {
                writer.write(znode);
            }
            writer.commit();
        }
        return file;
    }

    private static List<SavedZnode> read(Path file) throws IOException {
        List<SavedZnode> znodes = new ArrayList<>();
        try (SubtreeReader reader = SubtreeReader.open(file)) {
            for (SavedZnode znode = reader.next(); znode != null; znode = reader.next()) {
                znodes.add(znode);
            }
        }
        return znodes;
    }

    @Test
    void readsWhatWasWritten() throws IOException {
        Path file = written();

        assertThat(read(file)).usingRecursiveComparison().isEqualTo(ZNODES);
        assertThat(Files.readAllLines(file)).hasSize(ZNODES.size() + 2);
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aWriterThatDoesNotCommitKeepsTheOldFile() throws IOException {
        Path file = written();

        SubtreeWriter.create(file, "/other").close();

        assertThat(read(file)).hasSameSizeAs(ZNODES);
        assertThat(directory.toFile().list()).containsExactly("app.json");
    }

    @Test
    void theHeaderMayFollowTheZnodes() throws IOException {
        Path file = written();
        Files.writeString(file, Files.readString(file).replaceFirst("(?s)\\{(.*?),(\"znodes.*)}", "{$2,$1}"));

        assertThat(read(file)).usingRecursiveComparison().isEqualTo(ZNODES);
    }

    @Test
    void rejectsEveryTruncation() throws IOException {
        Path file = written();
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length - 1; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> read(file)).as("%d bytes", length).isInstanceOf(InvalidSubtreeException.class);
        }
    }

    @Test
    void escapesSurrogatePairs_asEarlierReleasesDid() throws IOException {
        assertThat(Files.readString(written())).contains("\\uD83D\\uDE00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0000fffe01", "0000007b7f7f7f7f"})
    void rejectsABinaryFile(String hex) throws IOException {
        Path file = Files.write(directory.resolve("app.json"), HexFormat.of().parseHex(hex));

        assertThatThrownBy(() -> read(file))
                .isInstanceOf(InvalidSubtreeException.class)
                .hasMessageContaining("not a text file");
    }

    @Test
    void aFailedRead_isAnIoException() {
        assertThatThrownBy(() -> read(directory))
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(InvalidSubtreeException.class);
    }

    @Test
    void aFailedWrite_isAnIoException() throws IOException {
        SubtreeWriter writer = SubtreeWriter.create(directory.resolve("app.json"), "/app");
        writer.close();

        assertThatThrownBy(writer::commit).isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void aFailedWriteOfALargeZnode_isAnIoException() throws IOException {
        SubtreeWriter writer = SubtreeWriter.create(directory.resolve("app.json"), "/app");
        writer.close();

        assertThatThrownBy(() -> writer.write(SavedZnode.persistent("/app", new byte[100_000], MIXED)))
                .isInstanceOf(ClosedChannelException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "version":1 | "version":3 | line 1 | version 3
            matriarch-subtree | other | line 1 | format
            "acl" | "acls" | line 2 | acls
            "data":null, | '' | line 2 | base64
            "data":null | "data":7 | line 2 | 7
            "data":null | "data":"\\ud800" | line 2 | surrogate
            "data":null | "data":null,"data":"x" | line 2 | the field 'data' appears twice
            "cdrwa"} | "cdrwa",} | line 2 | comma after the last field
            "data":null | "data":text | line 2 | double quotes
            "data":null, | "data":null | line 2 | comma is missing
            "data":null | "data":"c:\\dir" | line 2 | backslash
            "data":null | /* no data */ "data":null | line 2 | no comments
            cdrwa | all | line 2 | all
            /app/empty | /application | line 3 | /application
            /app/empty | /app/empty/ | line 3 | /app/empty/
            "base64":" | "base64":"! | line 5 | base64
            "container":true | "container":true,"ttlMillis":1 | line 5 | ttlMillis
            5000 | 0 | line 6 | ttlMillis
            """)
    void namesTheLineAndTheProblem(String valid, String invalid, String line, String fact) throws IOException {
        Path file = written();
        Files.writeString(file, Files.readString(file).replace(valid, invalid));

        assertThatThrownBy(() -> read(file))
                .hasMessageContainingAll("app.json", line, fact)
                .hasMessageNotContainingAny("Feature", "(code ");
    }
}
