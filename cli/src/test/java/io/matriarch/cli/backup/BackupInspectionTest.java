package io.matriarch.cli.backup;

import static io.matriarch.backup.agent.TestDisk.contentOf;
import static io.matriarch.cli.backup.BackupRun.expect;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.agent.ScriptedHistory;
import io.matriarch.backup.agent.TestDisk;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code --list} and {@code --verify} on a backup with two ranges, and on damaged versions of it. */
@VerifyTier
class BackupInspectionTest {
    @TempDir
    private Path directory;

    private Path root;
    private BackupManifest manifest;

    @BeforeEach
    void write() throws IOException {
        root = directory.resolve("backup");
        ScriptedHistory history = new ScriptedHistory(5, 1000);
        history.stream(root, TestDisk.healthy(), 8, () -> {});
        history.stream(root, TestDisk.healthy(), 4, () -> {});
        history.next();
        manifest = history.stream(root, TestDisk.healthy(), 3, () -> {});
    }

    @Test
    void intactBackup_isListedAndVerifiedWithoutAChange() throws Exception {
        var before = contentOf(root);

        assertThat(expect(0, "--verify", root))
                .contains("0x300000004", "15 digests")
                .doesNotContain("warning");
        assertThat(expect(0, "--list", root))
                .containsPattern("2023-11-14T22:14:20Z +2023-11-14T22:26:20Z +0x100000001 +0x200000004 +12")
                .containsPattern("0x300000001 +0x300000004 +3");
        JsonNode first = new ObjectMapper()
                .readTree(
                        expect(0, "--list", root, "--json").lines().findFirst().orElseThrow());
        assertThat(first.path("last").asString()).isEqualTo("0x200000004");
        assertThat(contentOf(root)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"delete", "empty", "halve", "dropLastRecord", "flipMiddle", "flipEnd"})
    void damageToAnyFile_isReportedWithItsName(String damage) throws Exception {
        for (Path file : contentOf(root).keySet()) {
            String name = file.getFileName().toString();
            boolean isRedundant = damage.equals("delete")
                    && name.startsWith("snapshot")
                    && !List.of("snapshot.100000001", "snapshot.300000001").contains(name);
            if (!BackupManifest.isDataFile(name)) {
                continue;
            }
            byte[] intact = Files.readAllBytes(file);
            byte[] changed = intact.clone();
            switch (damage) {
                case "empty" -> changed = new byte[0];
                case "halve" -> changed = Arrays.copyOf(intact, intact.length / 2);
                case "dropLastRecord" -> changed = Arrays.copyOf(intact, intact.length - recordBytes());
                case "flipMiddle" -> changed[intact.length / 2] ^= 1;
                default -> changed[intact.length - 7] ^= 1;
            }
            Files.write(file, changed);
            if (damage.equals("delete")) {
                Files.delete(file);
            }
            assertThat(expect(isRedundant ? 0 : 1, "--verify", root)).contains(name);
            Files.write(file, intact);
        }
    }

    /** The writer creates a marker only hourly, so the newest records of a running backup usually have none. */
    @ParameterizedTest
    @CsvSource({"--verify", "--list"})
    void logThatLostRecordsAfterTheLastMarker_isIncompleteButStillOpens(String option) throws Exception {
        Files.delete(root.resolve("version-2/complete.300000004"));
        Path log = root.resolve("version-2").resolve(manifest.logs().getLast().name());
        byte[] intact = Files.readAllBytes(log);
        Files.write(log, Arrays.copyOf(intact, intact.length - recordBytes()));

        assertThat(expect(1, option, root, "--json"))
                .contains("incomplete", "0x300000004", "\"outcome\":\"not_done\"")
                .doesNotContain("verified");
        assertThat(Archive.open(root).ranges().getLast().last()).hasToString("0x300000003");
    }

    private int recordBytes() {
        return (int) (manifest.logs().get(manifest.logs().size() - 1).sizeBytes() - 16) / 3;
    }

    @ParameterizedTest
    @CsvSource({
        "'\"format\" : 1', '\"format\" : 2', format 2",
        "'\"logs\"', '\"gols\"', logs",
        "0x100000001, 0x900000001, out of order",
        "'\"expired\" : [ ]', '\"expired\" : [{\"file\":\"../x\",\"timeMillis\":1}]', ../x",
        "'\"expired\" : [ ]', '\"expired\" : [', JSON",
    })
    void invalidManifest_isReportedAndNothingChanges(String from, String to, String fact) throws Exception {
        Path file = root.resolve("manifest.json");
        Files.writeString(file, Files.readString(file).replace(from, to));
        var before = contentOf(root);

        assertThat(expect(1, "--verify", root)).contains("manifest.json", fact);
        assertThat(expect(1, "--to", root, "--servers", "127.0.0.1:1")).contains("manifest.json", fact);
        assertThat(contentOf(root)).isEqualTo(before);
    }

    @Test
    void incompleteBackup_isNotContinuedButCanBeSalvaged() throws Exception {
        Files.delete(root.resolve("version-2/log.100000002"));
        var before = contentOf(root);

        assertThat(expect(1, "--to", root, "--servers", "127.0.0.1:1")).contains("log.100000002", "new directory");
        assertThat(expect(0, "--list", root.resolve("version-2"))).contains("0x300000004");
        assertThat(contentOf(root)).isEqualTo(before);
    }

    @Test
    void backupWithoutItsManifest_isIncomplete() throws Exception {
        Files.delete(root.resolve("manifest.json"));

        assertThat(expect(1, "--verify", root)).contains("manifest.json", "missing");
        assertThat(expect(1, "--to", root, "--servers", "127.0.0.1:1")).contains("not a backup");
    }

    @Test
    void plainCopy_mustStartAServer() throws Exception {
        Path copy = Files.move(root.resolve("version-2"), directory.resolve("copy"));
        Files.delete(copy.resolve("snapshot.300000001"));
        Files.delete(copy.resolve("log.300000002"));
        assertThat(expect(0, "--verify", copy)).contains("0x200000004");

        for (BackupManifest.Snapshot newer :
                manifest.snapshots().subList(1, manifest.snapshots().size())) {
            Files.deleteIfExists(copy.resolve(newer.name()));
        }
        Files.delete(copy.resolve("log.100000002"));
        assertThat(expect(1, "--verify", copy))
                .contains("cannot start", "0x100000001")
                .doesNotContain("restart the server");
    }

    @Test
    void directoryThatIsNoBackup_isRejected() throws Exception {
        Path other = Files.createDirectory(directory.resolve("other"));
        assertThat(expect(1, "--verify", other)).contains("no snapshot");
        assertThat(expect(1, "--list", other.resolve("missing"))).contains("not a directory");

        Files.writeString(other.resolve("myid"), "1");
        assertThat(expect(1, "--to", other, "--servers", "127.0.0.1:1")).contains("myid");
        assertThat(other.toFile().list()).containsExactly("myid");
    }

    @ParameterizedTest
    @CsvSource({
        "--json, --to",
        "--list a --verify b, --list",
        "--list a --follow, --follow",
        "--to a, --servers",
        "--to a --servers localhost:1 --metrics localhost:2, --follow",
        "--to a --servers localhost:1 --retain 7, 7d",
        "--to a --config missing.cfg, missing.cfg",
    })
    void invalidArguments_exitWith2(String arguments, String fact) throws Exception {
        assertThat(expect(2, (Object[]) arguments.split(" "))).contains(fact);
    }
}
