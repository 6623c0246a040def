package io.matriarch.cli.backup;

import static io.matriarch.backup.agent.TestDisk.contentOf;
import static io.matriarch.cli.backup.BackupRun.expect;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.agent.TestDisk;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.backup.archive.LimitedVolume;
import io.matriarch.cli.ensemble.StatusCommand;
import io.matriarch.cli.restore.RestoreCommand;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Backs up in-process servers. */
@Timeout(240)
@VerifyTier
class BackupCommandTest {
    private final Map<Integer, MatriarchServer> servers = new TreeMap<>();
    private final int adminPort = FreePorts.next();

    @TempDir
    private Path directory;

    private Path root;
    private String settings;
    private String addresses;

    @BeforeEach
    void name() {
        root = directory.resolve("backup");
    }

    @AfterEach
    void stop() {
        servers.values().forEach(MatriarchServer::kill);
    }

    @Test
    @Smoke
    void singleBackups_areCompletePrivateAndIncremental() throws Exception {
        startEnsemble(1, "");
        create(3);
        Path metrics = directory.resolve("backup.prom");
        long startMillis = System.currentTimeMillis();
        expect(0, "--servers", addresses, "--to", root, "--metrics-file", metrics);
        assertThat(currentMillisIn(Files.readString(metrics))).isBetween(startMillis, System.currentTimeMillis());
        assertThat(Files.readString(metrics)).containsPattern("matriarch_backup_max_age_seconds\\{.*} 90000");

        Zxid last = create(3);
        assertThat(expect(0, "--servers", addresses, "--to", root, "--json")).contains("\"kind\":\"resumed\"");
        assertRestorable(1, last, 6);
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo(Files.isDirectory(file) ? "rwx------" : "rw-------");
            }
        }
        assertThat(expect(0, "--verify", directory.resolve("data1"))).contains("valid");
    }

    /** A backup of ZooKeeper servers has no ensemble ID, so only the digest shows that the transactions continue its snapshot. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void snapshotWithoutAnEnsembleId_isContinuedOnlyByItsOwnEnsemble(boolean isOwn) throws Exception {
        startEnsemble(1, "");
        create(2);
        expect(0, "--servers", addresses, "--to", root);
        forgetEnsembleId();
        if (!isOwn) {
            servers.remove(1).kill();
            Files.move(directory.resolve("data1"), directory.resolve("lost"));
            startServer(1);
        }
        Zxid last = create(10);

        expect(isOwn ? 0 : 3, "--servers", addresses, "--to", root);
        if (isOwn) {
            assertRestorable(1, last, 12);
        }
    }

    @Test
    void limitedVolume_warnsOnceButRealErrorsFail() throws Exception {
        startEnsemble(1, "");
        Object[] arguments = {"--servers", addresses, "--to", root};
        assertThat(new BackupRun(new LimitedVolume(LimitedVolume.BROKEN), arguments).awaitExit(1))
                .contains(LimitedVolume.BROKEN);
        assertThat(new BackupRun(new LimitedVolume(LimitedVolume.UNSUPPORTED), arguments).awaitExit(0))
                .containsOnlyOnce("fsync of a directory")
                .containsOnlyOnce("file locks");
        Zxid last = create(3);
        new BackupRun(new LimitedVolume(LimitedVolume.UNSUPPORTED), arguments).awaitExit(0);
        assertRestorable(1, last, 3);
    }

    @Test
    void follow_hasNoGapAcrossLeadersRolloversAndItsOwnRestart() throws Exception {
        startEnsemble(3, "testingonly.lastCounter=100");
        try (BackupRun run = follow("--snapshot-every", "1ms")) {
            awaitListed(run, create(3));
            StringWriter status = new StringWriter();
            new CommandLine(new StatusCommand()).setOut(new PrintWriter(status)).execute("--servers", addresses);
            assertThat(status.toString()).contains("of 3 voters").doesNotContainPattern("\\b1\\d{9}\\b|observer");

            int leader = servers.keySet().stream()
                    .filter(id -> servers.get(id).status().role() == PeerState.LEADING)
                    .findFirst()
                    .orElseThrow();
            servers.remove(leader).kill();
            awaitListed(run, create(3));
            awaitListed(run, create(120));
        }
        Zxid last = create(3);
        try (BackupRun run = follow()) {
            awaitListed(run, last);
        }
        assertThat(last.epoch()).isGreaterThan(2);
        assertThat(BackupManifest.read(root).snapshots()).hasSizeGreaterThan(1);
        assertRestorable(1, last, 129);
    }

    @Test
    void idleEnsemble_keepsTheBackupFreshAndLocked() throws Exception {
        startEnsemble(1, "");
        String address = "127.0.0.1:" + FreePorts.next();
        try (BackupRun run = follow("--metrics", address)) {
            long idleMillis = System.currentTimeMillis();
            assertThat(expect(1, "--servers", addresses, "--to", root)).contains("backup.lock");

            HttpClient http = HttpClient.newHttpClient();
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/metrics"))
                    .build();
            run.await(() -> currentMillisIn(http.send(request, HttpResponse.BodyHandlers.ofString())
                            .body())
                    > idleMillis + 1000);
        }
    }

    @Test
    void readiness_succeedsOnceTheBackupIsCurrent() throws Exception {
        startEnsemble(1, "");
        String address = "127.0.0.1:" + FreePorts.next();
        HttpClient http = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/readyz"))
                .build();
        try (BackupRun run = follow("--metrics", address)) {
            run.await(() ->
                    http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200);
        }
    }

    @Test
    void onlineRestore_startsANewRangeAndKeepsTheOld() throws Exception {
        startEnsemble(1, "admin.enableServer=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort=" + adminPort);
        create(2);
        try (BackupRun run = follow()) {
            Zxid before = create(3);
            awaitListed(run, before);
            Path snapshot = root.resolve("version-2")
                    .resolve(BackupManifest.read(root).snapshots().get(0).name());
            HttpResponse<String> response = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + adminPort + "/commands/restore"))
                                    .header("Authorization", "digest user:password")
                                    .POST(HttpRequest.BodyPublishers.ofFile(snapshot))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(response.body()).contains("last_zxid");
            awaitListed(run, create(1));

            assertRestorable(2, BackupManifest.read(root).lastZxid(), 3);
            assertRestorable(2, before, 5);
            assertThat(run.text()).contains("cannot be restored");
        }
    }

    @Test
    void anotherEnsembleAtTheSameAddress_isRefused() throws Exception {
        startEnsemble(1, "");
        create(2);
        expect(0, "--servers", addresses, "--to", root);
        create(1);
        expect(0, "--servers", addresses, "--to", root);
        servers.remove(1).kill();
        Files.move(directory.resolve("data1"), directory.resolve("lost"));
        startServer(1);
        create(20);

        var before = contentOf(root);
        assertThat(expect(3, "--servers", addresses, "--to", root, "--follow"))
                .contains(BackupManifest.read(root).ensemble().toString());
        assertThat(contentOf(root)).isEqualTo(before);

        // A backup of ZooKeeper servers has no ID, and the leader offers transactions with the zxids that it lacks.
        forgetEnsembleId();
        before = contentOf(root);
        assertThat(expect(3, "--servers", addresses, "--to", root)).contains("another ensemble");
        assertThat(contentOf(root)).isEqualTo(before);
    }

    @Test
    void serversThatLostTransactions_areRefusedUntilTheirEpochIsHigher() throws Exception {
        startEnsemble(1, "");
        create(2);
        Path data = directory.resolve("data1");
        servers.remove(1).close();
        Path old = Files.createDirectories(directory.resolve("old/version-2"));
        for (Path file : contentOf(data.resolve("version-2")).keySet()) {
            Files.copy(file, old.resolve(file.getFileName()));
        }
        startServer(1);
        expect(0, "--servers", addresses, "--to", root);
        Zxid lost = create(9);
        expect(0, "--servers", addresses, "--to", root);
        servers.remove(1).kill();
        Files.move(data, directory.resolve("lost"));
        Files.move(old.getParent(), data);
        startServer(1);
        assertThat(expect(3, "--servers", addresses, "--to", root)).contains("lost data");

        // The leader of the next epoch responds to the backup's last zxid with TRUNC.
        servers.remove(1).close();
        startServer(1);
        create(1);
        expect(0, "--servers", addresses, "--to", root);
        assertRestorable(2, lost, 11);
        assertRestorable(2, BackupManifest.read(root).lastZxid(), 3);
    }

    @Test
    void backupThatEndsWithTheFirstTransactionOfAnEpoch_resumesWithoutAGap() throws Exception {
        startEnsemble(1, "");
        create(2);
        expect(0, "--servers", addresses, "--to", root);
        servers.remove(1).close();
        startServer(1);
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper idle = new ZooKeeper(addresses, 40_000, event -> connected.countDown());
        try {
            connected.await();
            // With --servers, the command would open a session of its own.
            expect(0, "--config", directory.resolve("data1/zoo.cfg"), "--to", root);
            assertThat(BackupManifest.read(root).lastZxid().counter()).isEqualTo(1);
            Zxid last = create(2);

            expect(0, "--servers", addresses, "--to", root);

            assertRestorable(1, last, 4);
        } finally {
            idle.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoredClone_isRefusedUnlessAllowed(boolean hasId) throws Exception {
        startEnsemble(1, "");
        create(2);
        expect(0, "--servers", addresses, "--to", root);
        Zxid last = BackupManifest.read(root).lastZxid();
        restartRestored(root, "latest");
        if (!hasId) {
            forgetEnsembleId();
        }
        var before = contentOf(root);

        assertThat(expect(3, "--servers", addresses, "--to", root)).contains("--allow-restored");
        assertThat(contentOf(root)).isEqualTo(before);

        expect(0, "--servers", addresses, "--to", root, "--allow-restored");
        Zxid next = create(1);
        expect(0, "--servers", addresses, "--to", root);
        assertRestorable(2, last, 2);
        assertRestorable(2, next, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoredTreeWithoutZnodes_isRefusedUnlessAllowed(boolean hasId) throws Exception {
        startEnsemble(1, "");
        expect(0, "--servers", addresses, "--to", root);
        Zxid empty = BackupManifest.read(root).lastZxid();
        Zxid last = create(2);
        expect(0, "--servers", addresses, "--to", root);
        restartRestored(root, empty.toString());
        if (!hasId) {
            forgetEnsembleId();
        }
        var before = contentOf(root);

        assertThat(expect(3, "--servers", addresses, "--to", root))
                .contains("none of the backup's znodes", "--allow-restored");
        assertThat(contentOf(root)).isEqualTo(before);

        expect(0, "--servers", addresses, "--to", root, "--allow-restored");
        Zxid next = create(1);
        expect(0, "--servers", addresses, "--to", root);
        assertRestorable(2, last, 2);
        assertRestorable(2, next, 1);
    }

    @Test
    void serversWithoutThisHistory_areRefusedEvenIfRestoredOnesAreAllowed() throws Exception {
        startEnsemble(1, "");
        create(2);
        expect(0, "--servers", addresses, "--to", root);
        var before = contentOf(root);
        servers.remove(1).kill();
        Files.move(directory.resolve("data1"), directory.resolve("lost"));
        startServer(1);
        create(1);
        Path other = directory.resolve("other");
        expect(0, "--servers", addresses, "--to", other);
        assertThat(expect(3, "--servers", addresses, "--to", root, "--allow-restored"))
                .contains("belong to another ensemble:");

        restartRestored(other, "latest");
        assertThat(expect(3, "--servers", addresses, "--to", root, "--allow-restored"))
                .contains("belong to another ensemble:");
        assertThat(contentOf(root)).isEqualTo(before);
    }

    /** Replaces the data of the only server with a state from a backup. */
    private void restartRestored(Path backup, String at) throws Exception {
        servers.remove(1).kill();
        Path data = directory.resolve("data1");
        Files.move(data, directory.resolve("original"));
        assertThat(new CommandLine(new RestoreCommand())
                        .setOut(new PrintWriter(new StringWriter()))
                        .execute(
                                "--from=" + backup,
                                "--at=" + at,
                                "--data-dir=" + data,
                                "--epoch=9",
                                "--yes",
                                "--no-wait"))
                .isZero();
        startServer(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ensembleOfOneThatGrows_continuesItsBackupWithoutAGap(boolean endsWithLog) throws Exception {
        startEnsemble(1, "");
        create(2);
        expect(0, "--servers", addresses, "--to", root);
        Zxid alone = create(1);
        if (endsWithLog) {
            expect(0, "--servers", addresses, "--to", root);
        }
        EnsembleId before = BackupManifest.read(root).ensemble();
        servers.remove(1).close();
        startEnsemble(2, "");
        Zxid grown = create(1);

        expect(0, "--servers", addresses, "--to", root);

        assertThat(BackupManifest.read(root).ensemble()).isNotEqualTo(before);
        assertRestorable(1, alone, 3);
        assertRestorable(1, grown, 4);
    }

    /** Retention would delete the last copy of the data. */
    @Test
    void emptyServersInAHigherEpoch_areRefusedWithoutAnEnsembleId() throws Exception {
        startEnsemble(1, "");
        expect(0, "--servers", addresses, "--to", root);
        create(2);
        expect(0, "--servers", addresses, "--to", root);
        forgetEnsembleId();
        servers.remove(1).kill();
        Files.move(directory.resolve("data1"), directory.resolve("lost"));
        startServer(1);
        servers.remove(1).close();
        startServer(1);
        create(1);
        var before = contentOf(root);

        assertThat(expect(3, "--servers", addresses, "--to", root, "--allow-restored"))
                .contains("another ensemble");
        assertThat(contentOf(root)).isEqualTo(before);
    }

    /** Makes the backup look like one of ZooKeeper servers. */
    private void forgetEnsembleId() throws IOException {
        Path manifest = root.resolve("manifest.json");
        Files.writeString(
                manifest,
                Files.readString(manifest)
                        .replace(BackupManifest.read(root).ensemble().toString(), "0"));
    }

    @Test
    void fullDisk_isReportedAndTheBackupCatchesUpAfterward() throws Exception {
        startEnsemble(1, "");
        AtomicBoolean isFull = new AtomicBoolean();
        TestDisk disk = new TestDisk(needsSpace -> {
            if (needsSpace && isFull.get()) {
                throw new IOException("No space left on device");
            }
        });
        try (BackupRun run = new BackupRun(disk, "--servers", addresses, "--to", root, "--follow")) {
            run.await(() -> run.text().contains("wrote"));
            Zxid before = create(2);
            awaitListed(run, before);
            isFull.set(true);
            Zxid last = create(2);
            run.await(() -> run.text().contains("No space left"));
            assertRestorable(1, before, 2);

            isFull.set(false);
            awaitListed(run, last);
            assertRestorable(1, last, 4);
        }
    }

    @Test
    void damagedLog_isNoticedAtTheNextSnapshotAndTheLeadersTreeIsTaken() throws Exception {
        startEnsemble(1, "");
        expect(0, "--servers", addresses, "--to", root);
        create(5);
        expect(0, "--servers", addresses, "--to", root);
        Path log = root.resolve("version-2")
                .resolve(BackupManifest.read(root).logs().get(0).name());
        byte[] bytes = Files.readAllBytes(log);
        bytes[bytes.length / 2] ^= 1;
        Files.write(log, bytes);

        assertThat(expect(0, "--servers", addresses, "--to", root, "--snapshot-every", "1ms"))
                .contains("warning");
        assertThat(Archive.open(root)
                        .load(BackupManifest.read(root).lastZxid())
                        .find("/")
                        .childCount())
                .isEqualTo(6);
    }

    @Test
    void ensembleWithoutALeader_failsASingleBackup() throws Exception {
        startEnsemble(1, "");
        servers.remove(1).kill();

        assertThat(expect(1, "--config", directory.resolve("data1/zoo.cfg"), "--to", root))
                .contains("no leader");
        assertThat(expect(1, "--verify", root)).contains("incomplete");
    }

    private BackupRun follow(String... options) throws Exception {
        BackupRun run = BackupRun.start(
                Stream.concat(Stream.of("--servers", addresses, "--to", root, "--follow"), Stream.of(options))
                        .toArray());
        run.await(() -> run.text().contains("wrote") || run.text().contains("resumed"));
        return run;
    }

    private void awaitListed(BackupRun run, Zxid zxid) throws Exception {
        run.await(() -> !zxid.isAfter(BackupManifest.read(root).lastZxid()));
    }

    private void assertRestorable(int ranges, Zxid zxid, int znodes) throws Exception {
        assertThat(expect(0, "--verify", root)).doesNotContain("warning");
        Archive archive = Archive.open(root);
        assertThat(archive.ranges()).hasSize(ranges);
        assertThat(archive.load(zxid).find("/").childCount() - 1).isEqualTo(znodes);
    }

    private static long currentMillisIn(String metrics) {
        Matcher value = Pattern.compile("matriarch_backup_current_timestamp_seconds\\{.*} (\\S+)")
                .matcher(metrics);
        assertThat(value.find()).as(metrics).isTrue();
        return Math.round(Double.parseDouble(value.group(1)) * 1000);
    }

    /** Creates znodes through leader changes, and returns the zxid of the last. */
    @SuppressWarnings("try")
    private Zxid create(int count) throws Exception {
        String prefix = "/n" + System.nanoTime() + "-";
        Stat stat = null;
        for (int done = 0; done < count; ) {
            try (ZooKeeper client = new ZooKeeper(addresses, 30_000, event -> {})) {
                for (; done < count; done++) {
                    if (client.exists(prefix + done, false) == null) {
                        client.create(prefix + done, new byte[10], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                    }
                    stat = client.exists(prefix + done, false);
                }
            } catch (KeeperException.ConnectionLossException | KeeperException.NodeExistsException e) {
                // The next session finds out whether the znode exists.
            }
        }
        return new Zxid(stat.getCzxid());
    }

    private void startEnsemble(int size, String extra) throws Exception {
        StringBuilder lines = new StringBuilder(
                "initLimit=10\nsyncLimit=5\nforceSync=no\nstandaloneEnabled=false\nadmin.enableServer=false\n");
        addresses = "";
        for (int id = 1; id <= size; id++) {
            String client = "127.0.0.1:" + FreePorts.next();
            lines.append("server.%d=127.0.0.1:%d:%d;%s\n".formatted(id, FreePorts.next(), FreePorts.next(), client));
            addresses += (id == 1 ? "" : ",") + client;
        }
        settings = (extra.contains("admin.enableServer")
                        ? lines.toString().replace("admin.enableServer=false\n", "")
                        : lines)
                + extra;
        for (int id = 1; id <= size; id++) {
            startServer(id);
        }
        for (MatriarchServer server : servers.values()) {
            assertThat(server.awaitServing(BackupRun.BOUND)).isTrue();
        }
    }

    private void startServer(int id) throws Exception {
        Path data = Files.createDirectories(directory.resolve("data" + id));
        Files.writeString(data.resolve("myid"), id + "\n");
        Path zooCfg = Files.writeString(data.resolve("zoo.cfg"), settings + "\ndataDir=" + data + "\n");
        MatriarchServer server = MatriarchServer.start(ServerConfig.load(zooCfg));
        servers.put(id, server);
        if (!addresses.contains(",")) {
            assertThat(server.awaitServing(BackupRun.BOUND)).isTrue();
        }
    }
}
