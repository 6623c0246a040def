package io.matriarch.cli.restore;

import static io.matriarch.cli.restore.Restores.address;
import static io.matriarch.cli.restore.Restores.auth;
import static io.matriarch.cli.restore.Restores.get;
import static io.matriarch.cli.restore.Restores.put;
import static io.matriarch.cli.restore.Restores.restore;
import static io.matriarch.cli.restore.Restores.set;
import static io.matriarch.cli.restore.Restores.superuser;
import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.backup.archive.WrittenHistory;
import io.matriarch.cli.backup.BackupCommand;
import io.matriarch.cli.restore.Restores.Outcome;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.storage.NewDataDirectory;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@SuppressWarnings("try") // ZooKeeper.close can be interrupted
@VerifyTier
class DatabaseRestoreTest {
    @TempDir
    private Path directory;

    private Path source;
    private Zxid point;

    @BeforeEach
    void writeSource() throws IOException {
        source = directory.resolve("source");
        WrittenHistory history = new WrittenHistory(source);
        history.snapshot();
        point = history.create("/app", "old");
        history.epoch(7).set("/app", "new");
        history.roll();
    }

    private static Supplier<SnapshotPiece> piecesOf(DataTree tree) {
        FrozenTree view = tree.freeze();
        return () -> view.next(1 << 10);
    }

    private static String adminOf(MatriarchServer server) {
        return "http://127.0.0.1:" + server.adminPort();
    }

    private Outcome online(Path from, Object at, String servers, String admin, Object... more) {
        return restore(
                "--from",
                from,
                "--at",
                at,
                "--servers",
                servers,
                "--admin",
                admin,
                "--save-dir",
                directory.resolve("saved"),
                List.of(more));
    }

    @Test
    void online_findsTheLeader_savesTheDatabase_andExpiresSessions() throws Exception {
        AdminSettings at = AdminSettings.at("127.0.0.1", 0);
        AdminSettings unlimited = new AdminSettings(
                true,
                at.host(),
                0,
                true,
                at.commandUrl(),
                at.idleMillis(),
                null,
                new AdminSettings.Limits(true, true, 0),
                false);
        try (TestEnsemble ensemble = TestEnsemble.builder()
                .servers(3)
                .directConnections()
                .directory(directory.resolve("ensemble"))
                .settings(config -> config.admin(unlimited).superDigest(Restores.superDigest()))
                .start()) {
            String servers = ensemble.connectString();
            String admins = ensemble.servers().stream()
                    .map(one -> adminOf(one.server().orElseThrow()))
                    .collect(Collectors.joining(","));
            Path from = ensemble.leader().dataDir();
            Zxid wanted;
            Zxid last;
            String text;
            try (ZooKeeper client = superuser(servers)) {
                client.create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                wanted = put(client, "/app", "old");
                set(client, "/app", "new");
                last = put(client, "/later", "");
                assertThat(online(from, wanted, servers, admins).succeeded().text())
                        .contains("/app", "/later", "/lock", "--yes");
                assertThat(get(client, "/app")).isEqualTo("new");
                // Only the ensemble ID shows that this source is foreign: its zxids and times fit.
                Path foreign = directory.resolve("foreign");
                NewDataDirectory.write(
                        new RealFileSystem(),
                        foreign.toString(),
                        Zxid.ZERO,
                        new EnsembleId(1),
                        piecesOf(new DataTree()));
                online(foreign, "latest", servers, admins, "--yes").failedWith("another ensemble");
                text = online(from, wanted, servers, admins, "--yes", "--no-wait")
                        .succeeded()
                        .text();
                assertThat(text).doesNotContain("accept no new session");
            }
            try (ZooKeeper client = superuser(servers)) {
                assertThat(put(client, "/after", "").epoch()).isBetween(last.epoch() + 1, last.epoch() + 100);
                assertThat(client.getChildren("/", false)).containsExactlyInAnyOrder("app", "after", "zookeeper");
                assertThat(get(client, "/app")).isEqualTo("old");
            }
            String undo = text.lines()
                    .filter(line -> line.startsWith("  matriarch restore "))
                    .findFirst()
                    .orElseThrow();
            restore(
                            List.of(undo.substring("  matriarch restore ".length())
                                    .split(" ")),
                            "--admin",
                            admins,
                            "--save-dir",
                            directory.resolve("saved"))
                    .succeeded();
            try (ZooKeeper client = superuser(servers)) {
                client.sync("/");
                assertThat(client.getChildren("/", false)).containsExactlyInAnyOrder("app", "later", "zookeeper");
            }
        }
    }

    @Test
    @Smoke
    void backupRestoresASubtree_unlessItIsTruncatedOrIncomplete() throws Exception {
        Path backup = directory.resolve("backup");
        try (TestEnsemble ensemble = TestEnsemble.builder()
                        .servers(3)
                        .directConnections()
                        .directory(directory.resolve("ensemble"))
                        .start();
                ZooKeeper client = superuser(ensemble.connectString())) {
            put(client, "/app", "saved");
            assertThat(new CommandLine(new BackupCommand())
                            .execute("--servers", ensemble.connectString(), "--to", backup.toString()))
                    .isZero();
            client.delete("/app", -1);
            List<Object> args = List.of(
                    "--from",
                    backup,
                    "--at",
                    "0s ago",
                    "--path",
                    "/app",
                    "--servers",
                    ensemble.connectString(),
                    "--yes");
            for (Path file : List.of(
                    Path.of(Archive.open(backup).snapshots().get(0).path()),
                    backup.resolve(BackupManifest.FILE_NAME))) {
                byte[] whole = Files.readAllBytes(file);
                Files.write(file, Arrays.copyOf(whole, whole.length / 2));
                restore(args).failedWith(file.getFileName().toString());
                Files.delete(file);
                restore(args).failedWith(file.getFileName().toString());
                restore("--from", backup, "--at", "latest", "--data-dir", directory.resolve("new"), "--yes")
                        .failedWith(file.getFileName().toString());
                Files.write(file, whole);
            }
            assertThat(directory.resolve("new")).doesNotExist();
            assertThat(restore(args).succeeded().text()).contains("1 created").doesNotContain("Nothing shows");
            client.sync("/");
            assertThat(get(client, "/app")).isEqualTo("saved");
        }
    }

    @Test
    void online_intoANewEnsemble_raisesTheEpoch_andSurvivesALostResponse() throws Exception {
        try (MatriarchServer server =
                        Restores.server(directory.resolve("new"), "admin.rateLimiterIntervalInMS=100000");
                ClientProxy proxy =
                        RestoreFaults.onAdminResponse(server.adminPort(), text -> text.contains("\"last_zxid\""))) {
            assertThat(online(source, point, address(server), "http://" + proxy.connectString(), "--yes")
                            .succeeded()
                            .text())
                    .contains("did not confirm");
            try (ZooKeeper client = superuser(address(server))) {
                assertThat(get(client, "/app")).isEqualTo("old");
                assertThat(put(client, "/after", "").epoch()).isGreaterThan(1_000);
            }
        }
    }

    @Test
    void online_killedAtARandomStep_changesAllOrNothing() throws Exception {
        List<String> responses = List.of("snapshot_size", "100 Continue", "\"last_zxid\"");
        String fatal = responses.get(
                Integer.getInteger("matriarch.restore.step", Restores.random().nextInt(responses.size())));
        CompletableFuture<Process> process = new CompletableFuture<>();
        try (MatriarchServer server = Restores.server(directory.resolve("new"));
                ClientProxy proxy = RestoreFaults.onAdminResponse(
                        server.adminPort(),
                        text -> text.contains(fatal)
                                && !process.join()
                                        .destroyForcibly()
                                        .onExit()
                                        .join()
                                        .isAlive())) {
            List<Object> args = List.of(
                    "--from",
                    source,
                    "--at",
                    point,
                    "--servers",
                    address(server),
                    "--epoch",
                    8,
                    "--save-dir",
                    directory.resolve("saved"),
                    "--yes");
            process.complete(Restores.start(
                    directory.resolve("output"), List.of(), args, "--admin", "http://" + proxy.connectString()));
            assertThat(process.join().waitFor()).as(fatal).isNotIn(0, 1, 2);
            try (ZooKeeper client = superuser(address(server))) {
                assertThat(client.exists("/app", false) != null).as(fatal).isEqualTo(fatal.contains("last_zxid"));
            }
            restore(args, "--admin", adminOf(server)).succeeded();
            try (ZooKeeper client = superuser(address(server))) {
                assertThat(get(client, "/app")).isEqualTo("old");
            }
        }
    }

    @Test
    void bothOnlineModesWorkOverTls() throws Exception {
        TestIdentity identity =
                TestIdentity.selfSigned("test", Extension.alternativeNames("ip:127.0.0.1,dns:localhost"));
        String stores =
                "ssl.quorum.keyStore.location=%s\nssl.quorum.keyStore.password=%3$s\nssl.quorum.trustStore.location=%s\nssl.quorum.trustStore.password=%3$s\n"
                        .formatted(
                                KeyStores.writeKeyStore(directory.resolve("keys.p12"), identity),
                                KeyStores.writeTrustStore(directory.resolve("trust.p12"), identity.certificate()),
                                KeyStores.PASSWORD);
        int port = FreePorts.next();
        String settings = stores + stores.replace("ssl.quorum.", "ssl.")
                + "admin.forceHttps=true\nadmin.needClientAuth=true\nsecureClientPortAddress=127.0.0.1\nsecureClientPort="
                + port;
        Path client = Files.writeString(
                directory.resolve("client.properties"),
                stores.replace("ssl.quorum.", "zookeeper.ssl.") + "zookeeper.client.secure=true\n");
        try (MatriarchServer server = Restores.server(directory.resolve("tls"), settings.split("\n"))) {
            online(
                            source,
                            point,
                            "127.0.0.1:" + port,
                            adminOf(server).replace("http", "https"),
                            "--client-configuration",
                            client,
                            "--epoch",
                            8,
                            "--yes")
                    .succeeded();
            restore(
                            "--from",
                            source,
                            "--at",
                            "latest",
                            "--servers",
                            "127.0.0.1:" + port,
                            "--client-configuration",
                            client,
                            "--path",
                            "/app",
                            "--to",
                            "/copy",
                            "--yes")
                    .succeeded();
            try (ZooKeeper plain = superuser(address(server))) {
                assertThat(get(plain, "/app") + get(plain, "/copy")).isEqualTo("oldnew");
            }
        }
    }

    @Test
    void online_rejections_changeNothing() throws Exception {
        try (MatriarchServer server = Restores.server(directory.resolve("data"), "admin.restore.enabled=false");
                MatriarchServer neighbor = Restores.server(directory.resolve("neighbor"));
                ZooKeeper client = superuser(address(server))) {
            put(client, "/public", "");
            put(client, "/private", "", ZooDefs.Ids.CREATOR_ALL_ACL);
            List<Object> forced = List.of("--allow-foreign", "--epoch", 9, "--yes");

            online(source, point, address(server), adminOf(server), "--yes", auth(directory, Restores.SUPERUSER))
                    .failedWith("another ensemble", "--allow-foreign");
            online(source, point, address(server), adminOf(neighbor), forced).failedWith("another ensemble", "--admin");
            for (List<String> mode : List.of(List.<String>of(), List.of("--no-wait"), List.of("--yes"))) {
                Outcome refused =
                        online(source, point, address(server), adminOf(server), "--allow-foreign", "--epoch", 9, mode);
                refused.failedWith("refuse");
                assertThat(refused.text())
                        .containsOnlyOnce("HTTP 403")
                        .contains("--auth")
                        .doesNotContain("Add --yes", "--admin");
            }
            assertThat(directory.resolve("saved")).doesNotExist();
            online(source, point, address(server), adminOf(server), forced, auth(directory, Restores.SUPERUSER))
                    .failedWith("HTTP 503", "admin.restore.enabled");
            assertThat(directory.resolve("saved")).isEmptyDirectory();
            assertThat(client.getChildren("/", false)).containsExactlyInAnyOrder("public", "private", "zookeeper");
        }
    }

    @Test
    @Smoke
    void dataDir_startsThreeServers_andASecondRestoreGetsAHigherEpoch() throws Exception {
        Path first = directory.resolve("first");
        restore("--from", source, "--at", point, "--data-dir", first, "--epoch", 8)
                .succeeded();
        restore("--from", source, "--at", point, "--data-dir", first, "--epoch", 7, "--yes")
                .failedWith("epoch 7");
        assertThat(first).doesNotExist();
        restore("--from", source, "--at", point, "--data-dir", first, "--yes", "--no-wait")
                .succeeded();
        restore("--from", source, "--at", point, "--data-dir", first, "--yes").failedWith("already holds data");
        Path second = directory.resolve("second");
        restore("--from", source, "--at", point, "--data-dir", second, "--yes").succeeded();
        long epoch = Archive.open(first).highestEpoch();
        assertThat(Files.getPosixFilePermissions(
                        Path.of(Archive.open(first).snapshots().get(0).path())))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Archive.open(first).ensemble().recoveryEpoch()).isEqualTo(epoch);
        assertThat(Archive.open(second).highestEpoch()).isGreaterThan(epoch);
        assertThat(Archive.open(second)
                        .ensemble()
                        .conflictsWith(Archive.open(first).ensemble()))
                .isTrue();

        try (TestEnsemble ensemble = TestEnsemble.builder()
                .servers(3)
                .directConnections()
                .directory(directory.resolve("ensemble"))
                .build()) {
            for (TestServer server : ensemble.servers()) {
                Path target = Files.createDirectories(server.dataDir().resolve("version-2"));
                for (String name :
                        new RealFileSystem().list(first.resolve("version-2").toString())) {
                    Files.copy(first.resolve("version-2").resolve(name), target.resolve(name));
                }
                server.start();
            }
            ensemble.awaitServing(Duration.ofSeconds(60));
            try (ZooKeeper client = superuser(ensemble.connectString())) {
                assertThat(get(client, "/app")).isEqualTo("old");
                assertThat(put(client, "/after", "").epoch()).isGreaterThan(epoch);
            }
        }
    }

    @Test
    void dataDir_killedWhileItWrites_leavesNoPartialDatabase() throws Exception {
        Path target = directory.resolve("new");
        Path staged = target.resolve("restore.tmp/version-2");
        List<Object> args = List.of("--from", source, "--at", point, "--data-dir", target, "--epoch", 8, "--yes");
        int files = Restores.random().nextInt(4);
        Process process = Restores.start(directory.resolve("output"), List.of(), args);
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> !process.isAlive()
                        || Objects.requireNonNullElse(staged.toFile().list(), new String[0]).length > files);
        process.destroyForcibly().waitFor();

        if (!Files.exists(target.resolve("version-2"))) {
            restore(args).succeeded();
            assertThat(staged.getParent()).doesNotExist();
        }
        Archive restored = Archive.open(target);
        assertThat(restored.ensemble().isKnown())
                .as("killed after %d files", files)
                .isTrue();
        assertThat(restored.load(Zxid.of(8, 0)).find("/app")).isNotNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --data-dir new                                        | --at
            --at latest --before latest --data-dir new            | --before
            --at latest                                           | --servers
            --at tomorrow --data-dir new                          | tomorrow
            --at latest --servers localhost:1 --path /a --no-wait | --no-wait
            --at latest --data-dir new --path /a                  | --path
            --at latest --servers localhost:1 --overwrite         | --path
            --at latest --servers localhost:1/chroot              | chroot
            --at latest --servers localhost:x --path /a           | localhost:x
            --at latest --servers localhost:1 --path a/b          | a/b
            --at latest --servers localhost:1 --path /zookeeper   | /zookeeper
            --at latest --servers localhost:1 --admin localhost:1 | http://
            """)
    void invalidArguments_areUsageErrors(String args, String fact) {
        Outcome outcome = restore("--from", directory.resolve("missing"), List.of(args.split(" ")));
        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.text().lines().findFirst().orElseThrow()).contains(fact);
    }
}
