package io.matriarch.cli.disk;

import static io.matriarch.cli.disk.Outcome.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.archive.ApacheDirectory;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ConfigCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code log}, {@code snapshot} and {@code purge} for a server that has a dataLogDir. */
@VerifyTier
class SeparateLogDirectoryTest {
    @TempDir
    private Path root;

    private Path data;
    private Path logs;
    private Path zooCfg;

    @BeforeEach
    void separate() throws IOException {
        data = root.resolve("data");
        logs = root.resolve("logs");
        Path target = Files.createDirectories(logs.resolve("version-2"));
        for (Path log : logsIn(ApacheDirectory.copy("plain", data).version2())) {
            Files.move(log, target.resolve(log.getFileName()));
        }
        zooCfg = Files.writeString(
                root.resolve("zoo.cfg"),
                "dataDir=" + data + "\ndataLogDir=" + logs
                        + "\nclientPortAddress=127.0.0.1\nclientPort=0\nadmin.enableServer=false\n");
    }

    private static List<Path> logsIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith("log."))
                    .toList();
        }
    }

    @Test
    void configuration_verifiesDigestsAcrossBothDirectories() throws IOException {
        // Settings that only a running server needs must not matter.
        Files.writeString(zooCfg, Files.readString(zooCfg) + "sslQuorum=true\ndynamicConfigFile=/missing\n");
        Outcome log = run(new LogCommand(), "--summary", zooCfg);
        assertThat(log.exit()).as(log.toString()).isZero();
        assertThat(log.out())
                .filteredOn(line -> line.contains("records"))
                .hasSize(7)
                .noneMatch(line -> line.contains(" 0 digests"));
        Outcome snapshot = run(new SnapshotCommand(), "--summary", zooCfg);
        assertThat(snapshot.exit()).as(snapshot.toString()).isZero();
        assertThat(snapshot.out())
                .filteredOn(line -> line.contains("znodes"))
                .hasSize(7)
                .allMatch(line -> line.endsWith("log"));
    }

    @Test
    void oneDirectory_saysWhatIsNotVerifiedAndSuggestsTheConfiguration() {
        assertThat(run(new LogCommand(), "--summary", logs).out())
                .anyMatch(line -> line.startsWith("note:") && line.contains("zoo.cfg"));
        assertThat(run(new SnapshotCommand(), "--summary", data).out())
                .anyMatch(line -> line.startsWith("note:") && line.contains("zoo.cfg"));
        assertThat(run(new LogCommand(), data).err()).contains("no transaction logs", "zoo.cfg");
        assertThat(run(new SnapshotCommand(), logs).err()).contains("no snapshots", "zoo.cfg");
    }

    @Test
    void logCheckWithoutSnapshots_isUnknown_butPrintingSucceeds() {
        for (Path place : List.of(logs, logs.resolve("version-2/log.37"))) {
            assertThat(run(new LogCommand(), "--summary", place).exit()).isEqualTo(2);
            assertThat(run(new LogCommand(), "--snapshots", logs, place).exit()).isEqualTo(2);
            assertThat(run(new LogCommand(), "--summary", "--snapshots", data, place)
                            .exit())
                    .isZero();
            assertThat(run(new LogCommand(), place).exit()).isZero();
        }
    }

    @Test
    void snapshotCheckThatNeedsTheMissingLog_isUnknown_butPrintingSucceeds() throws IOException {
        // Under an earlier name, the snapshot is fuzzy: its trailer describes a later state.
        Path fuzzy = Files.move(data.resolve("version-2/snapshot.59"), data.resolve("version-2/snapshot.58"));
        for (Path place : List.of(data, fuzzy)) {
            assertThat(run(new SnapshotCommand(), "--summary", place).exit()).isEqualTo(2);
            assertThat(run(new SnapshotCommand(), "--logs", data, place).exit()).isEqualTo(2);
            assertThat(run(new SnapshotCommand(), "--summary", "--logs", logs, place)
                            .exit())
                    .isZero();
            assertThat(run(new SnapshotCommand(), place).exit()).isZero();
        }
    }

    @Test
    void missingDirectories_areUsageErrors() throws IOException {
        Path missing = root.resolve("missing");
        assertThat(run(new LogCommand(), "--snapshots", missing, logs).exit()).isEqualTo(2);
        assertThat(run(new SnapshotCommand(), "--logs", missing, data).exit()).isEqualTo(2);
        Files.writeString(zooCfg, "dataDir=" + data + "\ndataLogDir=" + missing + "\n");
        Outcome unmounted = run(new SnapshotCommand(), zooCfg);
        assertThat(unmounted.exit()).isEqualTo(2);
        assertThat(unmounted.err()).contains(missing.toString());
        Files.writeString(zooCfg, "clientPort=2181\n");
        Outcome incomplete = run(new LogCommand(), zooCfg);
        assertThat(incomplete.exit()).isEqualTo(2);
        assertThat(incomplete.err()).contains("dataDir");
    }

    @Test
    void serverWithOnlyASnapshot_passesTheLogCheck() throws IOException {
        for (Path log : logsIn(logs.resolve("version-2"))) {
            Files.delete(log);
        }
        Outcome outcome = run(new LogCommand(), "--summary", zooCfg);
        assertThat(outcome.exit()).as(outcome.toString()).isZero();
        assertThat(outcome.out()).singleElement().asString().startsWith("note:");
    }

    @Test
    void idleServerWhoseSnapshotCoversItsOnlyLog_passesTheLogCheck() throws IOException {
        Path idle = Files.createDirectories(root.resolve("idle/version-2"));
        Files.copy(logs.resolve("version-2/log.1"), idle.resolve("log.1"));
        Files.copy(data.resolve("version-2/snapshot.35"), idle.resolve("snapshot.35"));
        assertThat(run(new LogCommand(), "--summary", idle).exit()).isZero();
        assertThat(run(new LogCommand(), "--summary", idle.resolve("log.1")).exit())
                .isEqualTo(2);
    }

    @Test
    void purge_findsTheLogs() {
        Outcome outcome = run(new PurgeCommand(), "--dry-run", zooCfg);
        assertThat(outcome.exit()).as(outcome.toString()).isZero();
        assertThat(outcome.out()).anyMatch(line -> line.startsWith("would remove " + logs));
    }

    @Test
    void logThatEndsBeforeTheHighWaterMark_isNotATornWrite() throws IOException {
        MatriarchServer.start(ConfigCheck.of(zooCfg).config().orElseThrow()).close();
        assertThat(run(new LogCommand(), "--summary", zooCfg).exit()).isZero();
        Path newest = logs.resolve("version-2/log.82");
        Files.write(newest, Arrays.copyOf(Files.readAllBytes(newest), 30));
        Outcome outcome = run(new LogCommand(), "--summary", zooCfg);
        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.wrong()).last().asString().contains("0x85", "fsynced");
        assertThat(outcome.out()).noneMatch(line -> line.contains("harmless"));
    }
}
