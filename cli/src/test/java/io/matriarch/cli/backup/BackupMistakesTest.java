package io.matriarch.cli.backup;

import static io.matriarch.backup.agent.TestDisk.contentOf;
import static io.matriarch.cli.backup.BackupRun.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.cli.disk.PurgeCommand;
import io.matriarch.cli.restore.RestoreCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.DryStart;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Ordinary mistakes with a backup, which holds one snapshot for each of five runs. */
@Timeout(240)
@VerifyTier
class BackupMistakesTest {
    private static final long DAY_MILLIS = 86_400_000;

    @TempDir
    private Path directory;

    private Path root;
    private TestEnsemble ensemble;

    @BeforeEach
    void start() throws Exception {
        root = directory.resolve("backup");
        ensemble = TestEnsemble.builder().servers(2).directConnections().start();
        for (int run = 0; run < 5; run++) {
            backUp("--retain", "90d", "--snapshot-every", "1ms");
        }
    }

    @AfterEach
    void stop() {
        ensemble.close();
    }

    /** Each run opens a session, and so finds new transactions. */
    private String backUp(Object... options) throws Exception {
        return expect(
                0,
                Stream.concat(Stream.of("--servers", ensemble.connectString(), "--to", root), Stream.of(options))
                        .toArray());
    }

    private String oldest() throws IOException {
        return BackupManifest.read(root).snapshots().get(0).zxid().toString();
    }

    /** Moves the times of all files but the last log into the past, and optionally removes the fields that the first release lacked. */
    private void age(int days, boolean isOfFirstRelease) throws Exception {
        backUp();
        Path file = root.resolve("manifest.json");
        ObjectNode manifest = (ObjectNode) new ObjectMapper().readTree(file.toFile());
        List<JsonNode> entries = new ArrayList<>();
        manifest.path("snapshots").forEach(entries::add);
        manifest.path("logs").forEach(entries::add);
        for (JsonNode entry : entries.subList(0, entries.size() - 1)) {
            for (String time : List.of("timeMillis", "takenMillis", "modifiedMillis", "lastMillis")) {
                if (entry.has(time)) {
                    ((ObjectNode) entry).put(time, entry.path(time).asLong() - days * DAY_MILLIS);
                }
            }
            ((ObjectNode) entry).remove(isOfFirstRelease ? List.of("takenMillis", "modifiedMillis") : List.of());
        }
        manifest.remove(isOfFirstRelease ? List.of("retainMillis") : List.of());
        Files.writeString(file, manifest.toString());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAnExplicitPeriodShortensTheBackup(boolean isOfFirstRelease) throws Exception {
        String first = oldest();
        age(10, isOfFirstRelease);

        backUp("--allow-restored");
        assertThat(backUp().contains("--retain")).isEqualTo(isOfFirstRelease);
        assertThat(oldest()).isEqualTo(first);

        assertThat(backUp("--retain", "5d")).contains("expired", first, oldest());
        assertThat(oldest()).isNotEqualTo(first);
        assertThat(expect(0, "--verify", root)).contains("5d");
    }

    @Test
    void toolsForDataDirectoriesLeaveItAlone() throws Exception {
        var before = contentOf(root);
        Path zooCfg = Files.writeString(
                directory.resolve("zoo.cfg"), "clientPort=0\nclientPortAddress=127.0.0.1\ndataDir=" + root);

        assertThat(run(new PurgeCommand(), root)).contains("is a backup", "--retain");
        assertThat(run(new RestoreCommand(), "--from", root, "--at", "latest", "--data-dir", root, "--yes"))
                .contains("is a backup");
        assertThat(DryStart.of(ServerConfig.load(zooCfg)).toString()).contains("is a backup");
        assertThatThrownBy(
                        () -> MatriarchServer.start(ServerConfig.load(zooCfg)).kill())
                .hasMessageContaining("restore --data-dir");
        assertThat(contentOf(root)).isEqualTo(before);

        // A server that has run on a copy of a backup keeps its directory.
        Files.writeString(root.resolve("version-2/currentEpoch"), "1");
        assertThat(run(new PurgeCommand(), root)).contains("removing");
    }

    private static String run(Object command, Object... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        new CommandLine(command)
                .setOut(out)
                .setErr(out)
                .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
        return text.toString();
    }

    @Test
    void aBackupThatAnotherProgramHasPurgedContinues() throws Exception {
        BackupManifest manifest = BackupManifest.read(root);
        for (String name : List.of(
                manifest.snapshots().get(0).name(),
                manifest.snapshots().get(1).name(),
                manifest.logs().get(0).name())) {
            Files.delete(root.resolve("version-2").resolve(name));
        }

        assertThat(backUp()).contains("warning", manifest.snapshots().get(0).name());
        assertThat(expect(0, "--verify", root)).doesNotContain("warning");
        assertThat(oldest()).isEqualTo(manifest.snapshots().get(2).zxid().toString());
    }

    @Test
    void aRunAsRootLeavesEveryFileToTheOwner() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
        UserPrincipal owner =
                root.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
        Files.setOwner(root.resolve("version-2"), owner);
        for (Path file : contentOf(root).keySet()) {
            Files.setOwner(file, owner);
        }

        backUp("--snapshot-every", "1ms");
        for (Path file : contentOf(root).keySet()) {
            assertThat(Files.getOwner(file)).as("%s", file).isEqualTo(owner);
        }
    }

    @Test
    void snapshotsWithoutLogsAreValidOnlyIfNothingFollowsThem() throws Exception {
        Path copy = Files.createDirectories(directory.resolve("copy/version-2"));
        String name = BackupManifest.read(root).snapshots().get(0).name();
        Files.copy(root.resolve("version-2").resolve(name), copy.resolve(name));
        assertThat(expect(1, "--verify", copy.getParent())).contains("no transaction log", "--log-dir");
        expect(0, "--verify", copy, "--log-dir", copy);

        run(new RestoreCommand(), "--from", root, "--at", "latest", "--data-dir", directory.resolve("new"), "--yes");
        expect(0, "--verify", directory.resolve("new"));
    }
}
