package io.matriarch.cli.restore;

import static io.matriarch.cli.restore.Restores.address;
import static io.matriarch.cli.restore.Restores.get;
import static io.matriarch.cli.restore.Restores.printed;
import static io.matriarch.cli.restore.Restores.put;
import static io.matriarch.cli.restore.Restores.restore;
import static io.matriarch.cli.restore.Restores.run;
import static io.matriarch.cli.restore.Restores.set;
import static io.matriarch.cli.restore.Restores.superuser;
import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.history.HistoryCommand;
import io.matriarch.cli.restore.Restores.Outcome;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.Zxid;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that reach the wrong ensemble, or more of the right one than was intended. */
@Timeout(180)
@SuppressWarnings("try") // ZooKeeper.close can be interrupted
@VerifyTier
class EnsembleMistakesTest {
    @TempDir
    private Path directory;

    private static List<Object> target(MatriarchServer server) {
        return List.of("--servers", address(server), "--admin", "http://127.0.0.1:" + server.adminPort());
    }

    private MatriarchServer member(String name, String... more) throws Exception {
        Path data = Files.createDirectories(directory.resolve(name));
        Files.writeString(data.resolve("myid"), "1");
        int port = FreePorts.next();
        return Restores.server(
                data,
                Stream.concat(
                                Stream.of(more),
                                Stream.of(
                                        "clientPort=" + port,
                                        "initLimit=10",
                                        "syncLimit=5",
                                        "standaloneEnabled=false",
                                        "server.1=127.0.0.1:%d:%d;127.0.0.1:%d"
                                                .formatted(FreePorts.next(), FreePorts.next(), port)))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyNeitherNamesNorChangesProduction(boolean isStandalone) throws Exception {
        Path copy = directory.resolve("staging");
        try (MatriarchServer production = member("production");
                ZooKeeper real = superuser(address(production))) {
            put(real, "/app", "real");
            assertThat(restore(
                                    "--from",
                                    directory.resolve("production/zoo.cfg"),
                                    "--at",
                                    "latest",
                                    "--data-dir",
                                    copy,
                                    "--yes",
                                    "--no-wait")
                            .succeeded()
                            .text())
                    .doesNotContain("committed");
            try (MatriarchServer staging = isStandalone ? Restores.server(copy) : member("staging");
                    ZooKeeper test = superuser(address(staging))) {
                put(test, "/app/flag", "test");
                test.delete("/app/flag", -1);
                assertThat(get(test, "/zookeeper/config")).doesNotContain(address(production));
                assertThat(run(new HistoryCommand(), "/app", "--from", copy)
                                .succeeded()
                                .text())
                        .doesNotContain(address(production));

                List<String> misdirected = printed(
                                "restore",
                                run(new HistoryCommand(), "/app", "--from", copy, "--servers", address(production))
                                        .text())
                        .get(0);
                restore(misdirected, "--yes").failedWith("--allow-foreign");
                assertThat(real.exists("/app/flag", false)).isNull();
                restore(
                                "--from",
                                directory.resolve("production"),
                                "--at",
                                "latest",
                                "--path",
                                "/app",
                                "--servers",
                                address(staging))
                        .failedWith("--allow-foreign");
                restore("--from", copy, "--at", "latest", "--path", "/app", "--servers", address(staging))
                        .succeeded();
            }
        }
    }

    @Test
    void aStandaloneServerOnAPlainCopyAnnouncesNoMembers() throws Exception {
        try (MatriarchServer production = member("data", "snapCount=2");
                ZooKeeper client = superuser(address(production))) {
            for (int i = 0; i < 20; i++) {
                put(client, "/n" + i, "");
            }
        }
        try (MatriarchServer alone = Restores.server(directory.resolve("data"));
                ZooKeeper client = superuser(address(alone))) {
            assertThat(get(client, "/zookeeper/config")).isEmpty();
            put(client, "/test", "");
            client.delete("/test", -1);
            assertThat(run(new HistoryCommand(), "/test", "--from", directory.resolve("data"))
                            .text())
                    .contains("--servers HOST:PORT");
        }
    }

    @Test
    void aCopyThatHidesItsIdIsStillAnotherEnsemble() throws Exception {
        Path source = directory.resolve("production");
        try (MatriarchServer production = member("production");
                ZooKeeper real = superuser(address(production))) {
            put(real, "/app", "real");
            restore(
                            "--from",
                            source,
                            "--at",
                            "latest",
                            "--data-dir",
                            directory.resolve("staging"),
                            "--yes",
                            "--no-wait")
                    .succeeded();
        }
        try (MatriarchServer staging = member("staging", "4lw.commands.whitelist=srvr")) {
            restore("--from", source, "--at", "latest", "--path", "/app", "--servers", address(staging))
                    .failedWith("peer", "--allow-foreign");
        }
    }

    @Test
    void aForgottenPathIsUndoneAtOnce_andARefusedRunOffersNoUndo() throws Exception {
        Path saved = directory.resolve("saved");
        try (MatriarchServer server = member(
                "data",
                "snapCount=4",
                "admin.rateLimiterIntervalInMS=300000000",
                "dataLogDir=" + directory.resolve("logs"))) {
            Zxid point;
            try (ZooKeeper client = superuser(address(server))) {
                point = put(client, "/old", "");
                put(client, "/new", "x");
                for (int i = 0; i < 50; i++) {
                    set(client, "/old", "v" + i);
                }
            }
            List<Object> mistake = List.of(
                    "--from", directory.resolve("data/zoo.cfg"), "--at", point, target(server), "--save-dir", saved);
            assertThat(restore(mistake).succeeded().text())
                    .contains("WHOLE DATABASE")
                    .doesNotContain("committed");
            List<String> undo = printed(
                            "restore", restore(mistake, "--yes").succeeded().text())
                    .get(0);

            Path former = directory.resolve("data/version-2/former.1");
            Outcome refused = restore("--from", former, "--at", point, target(server), "--save-dir", saved, "--yes");
            refused.failedWith("429", "--ignore-rate-limit");
            assertThat(printed("restore", refused.text())).isEmpty();
            assertThat(saved.toFile().list()).hasSize(1);
            assertThat(run(new HistoryCommand(), "/new", "--from", former, "--log-dir", directory.resolve("logs"))
                            .text())
                    .contains("create");

            restore(undo).succeeded();
            try (ZooKeeper client = superuser(address(server))) {
                assertThat(get(client, "/new")).isEqualTo("x");
            }
        }
    }

    /** The first command is stopped while the servers wait for a lease of half an hour. */
    @Test
    void anUndoOutlastsTheWaitOfTheRestoreBeforeIt() throws Exception {
        Path output = directory.resolve("output");
        try (MatriarchServer server = member("data", "minSessionTimeout=1800000", "maxSessionTimeout=1800000");
                ZooKeeper owner = superuser(address(server))) {
            Zxid point = put(owner, "/old", "");
            put(owner, "/new", "x");
            owner.create("/lock", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            Process mistake = Restores.start(
                    output,
                    List.of(),
                    "--from",
                    directory.resolve("data"),
                    "--at",
                    point,
                    target(server),
                    "--save-dir",
                    directory,
                    "--yes");
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> !mistake.isAlive() || Files.readString(output).contains("--end-wait --servers"));
            mistake.destroyForcibly().waitFor();

            List<List<String>> commands = printed("restore", Files.readString(output));
            Process undo = Restores.start(output, List.of(), commands.get(0));
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> !undo.isAlive() || Files.readString(output).contains("continues after that wait"));
            restore(commands.get(1)).succeeded();
            assertThat(undo.waitFor()).as(Files.readString(output)).isZero();
            assertThat(output).content().contains("continues after that wait").doesNotContain("no transaction logs");
            try (ZooKeeper client = superuser(address(server))) {
                assertThat(get(client, "/new")).isEqualTo("x");
            }
        }
    }

    @Test
    void historyAsksEveryServerForTheClient() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.builder()
                .servers(2)
                .directConnections()
                .settings(config -> config.admin(AdminSettings.at("127.0.0.1", FreePorts.next())))
                .start()) {
            try (ZooKeeper client = superuser(ensemble.follower().connectString())) {
                put(client, "/app", "");
                client.delete("/app", -1);
            }
            assertThat(run(
                                    new HistoryCommand(),
                                    "/app",
                                    "--from",
                                    ensemble.leader().dataDir(),
                                    "--servers",
                                    ensemble.connectString())
                            .text())
                    .containsPattern("^Deletion of 1 znode in /app .* from 127.0.0.1 as digest:super")
                    .doesNotContain("unknown");
        }
    }
}
