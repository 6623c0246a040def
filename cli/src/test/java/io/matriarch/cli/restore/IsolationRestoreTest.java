package io.matriarch.cli.restore;

import static io.matriarch.cli.restore.Restores.address;
import static io.matriarch.cli.restore.Restores.auth;
import static io.matriarch.cli.restore.Restores.dump;
import static io.matriarch.cli.restore.Restores.get;
import static io.matriarch.cli.restore.Restores.put;
import static io.matriarch.cli.restore.Restores.restore;
import static io.matriarch.cli.restore.Restores.set;
import static io.matriarch.cli.restore.Restores.shell;
import static io.matriarch.cli.restore.Restores.superuser;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.WrittenHistory;
import io.matriarch.cli.restore.Restores.Outcome;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.tree.DataTree;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.ServerProcess;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores keep the isolation policy, and work for the identities that it names. */
@SuppressWarnings("try") // ZooKeeper.close can be interrupted
@Timeout(180)
@VerifyTier
class IsolationRestoreTest {
    private static final String POLICY = IsolationPolicy.PATH;
    private static final String PRIVATE = "private /app digest:app:hash\n";
    private static final String GRANT = "grant r /app digest:reports:hash\n";
    private static final String REVOKED = "revoked all digest:former:hash\n";
    private static final String REVOKED_LATER = "revoked all digest:thief:hash\n";
    private static final String ANN = "ann:secret";
    private static final String BILLING = "billing:secret";

    @TempDir
    private Path directory;

    private static String identity(String login) throws NoSuchAlgorithmException {
        return "digest:" + DigestAuthenticationProvider.generateDigest(login) + "\n";
    }

    private Outcome toDataDir(Path source, Object at) {
        return restore("--from", source, "--at", at, "--data-dir", directory.resolve("restored"), "--yes")
                .succeeded();
    }

    private DataTree restored() throws IOException {
        Archive archive = Archive.open(directory.resolve("restored"));
        return archive.load(archive.ranges().get(0).last());
    }

    @Test
    void dataDir_getsThePolicyAtTheEndOfEachLaterRange() throws IOException {
        Path source = directory.resolve("source");
        WrittenHistory history = new WrittenHistory(source);
        history.snapshot();
        history.create(POLICY, PRIVATE + GRANT);
        Zxid point = history.create("/app", "old");
        history.set(POLICY, PRIVATE + REVOKED);
        history.roll();
        history.set(POLICY, PRIVATE + REVOKED_LATER);
        Files.delete(history.roll());
        history.set("/app", "new");
        history.snapshot();
        Zxid end = history.set("/app", "newer");
        history.roll();
        assertThat(Archive.open(source).ranges()).hasSize(2);

        assertThat(toDataDir(source, point).text())
                .contains(
                        "does not go back", "after zxid " + end + " are unknown", "matriarch deploy", "administrator");
        assertThat(restored().isolation().encode().asUtf8()).isEqualTo(PRIVATE + REVOKED_LATER + REVOKED);
        assertThat(restored().find("/app").data().asUtf8()).isEqualTo("old");
    }

    @Test
    void dataDir_fromBeforeThePolicy_getsIt_evenIfLaterDigestsDiffer() throws IOException {
        Path source = directory.resolve("source");
        WrittenHistory history = new WrittenHistory(source);
        history.snapshot();
        history.create("/other", "");
        history.create("/more", "");
        Zxid point = history.create("/app", "old");
        history.epoch(2).withDigestError(1).create(POLICY, PRIVATE + REVOKED);
        history.set("/app", "new");
        history.roll();

        assertThat(toDataDir(source, point).text()).contains("are unknown");
        assertThat(restored().isolation().encode().asUtf8()).isEqualTo(PRIVATE + REVOKED);
    }

    @Test
    void dataDir_followsOnlyTheMultisThatSucceeded() throws Exception {
        Path source = directory.resolve("source");
        Zxid point;
        try (MatriarchServer server = Restores.server(source, "matriarch.isolation=true");
                ZooKeeper client = superuser(address(server))) {
            point = put(client, POLICY, PRIVATE);
            client.multi(List.of(Op.setData(POLICY, (PRIVATE + REVOKED).getBytes(UTF_8), -1)));
            assertThatThrownBy(
                            () -> client.multi(List.of(Op.setData(POLICY, new byte[0], -1), Op.check("/missing", -1))))
                    .hasMessageContaining("NoNode");
        }
        toDataDir(source, point);
        assertThat(restored().isolation().encode().asUtf8()).isEqualTo(PRIVATE + REVOKED);
    }

    @Test
    void dataDir_withoutAPolicy_mentionsNone() throws IOException {
        Path source = directory.resolve("source");
        WrittenHistory history = new WrittenHistory(source);
        history.snapshot();
        Zxid point = history.create("/app", "old");
        history.set("/app", "new");
        history.roll();

        assertThat(toDataDir(source, point).text()).doesNotContain("isolation");
        assertThat(restored().find(POLICY)).isNull();
    }

    /** The heap of the server is so small that the larger upload stays on disk. */
    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void online_keepsTheCurrentPolicy_andANamedAdministratorCanUndoIt(int largeZnodes) throws Exception {
        Path source = directory.resolve("source");
        WrittenHistory history = new WrittenHistory(source);
        history.snapshot();
        for (int i = 0; i < largeZnodes; i++) {
            history.create("/large" + i, "x".repeat(100_000));
        }
        history.create(POLICY, PRIVATE + GRANT);
        Zxid point = history.create("/app", "old");
        history.set(POLICY, PRIVATE + GRANT + REVOKED);
        history.roll();
        String servers = "127.0.0.1:" + FreePorts.next();
        int adminPort = FreePorts.next();
        String current = PRIVATE + "administrator " + identity(ANN) + REVOKED_LATER;
        try (ChildProcess server = smallServer(servers, adminPort)) {
            try (ZooKeeper client = superuser(servers)) {
                put(client, POLICY, current);
                put(client, "/app", "current");
            }
            List<Object> command = List.of(
                    List.of("--from", source, "--at", point, "--servers", servers, "--allow-foreign", "--no-wait"),
                    List.of("--admin", "http://127.0.0.1:" + adminPort, "--save-dir", directory.resolve("saved")),
                    auth(directory, ANN));
            assertThat(restore(command).succeeded().text())
                    .contains("keeps the current one", "/app")
                    .doesNotContain(POLICY, "are unknown");

            // Only an upload that stays on disk replaces and deletes this file.
            Path spool = Files.createFile(directory.resolve("data/version-2/incoming.znodes.tmp"));
            String text = restore(command, "--yes").succeeded().text();
            assertThat(Files.notExists(spool)).as(server::output).isEqualTo(largeZnodes > 0);
            assertHolds(servers, "old", current + REVOKED);

            restore(Restores.printed("restore", text).get(0)).succeeded();
            assertHolds(servers, "current", current + REVOKED);
        }
    }

    private ChildProcess smallServer(String address, int adminPort) throws IOException {
        Path config = Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory.resolve("data"),
                        "clientPortAddress=127.0.0.1",
                        "clientPort=" + address.substring(address.indexOf(':') + 1),
                        "admin.serverAddress=127.0.0.1",
                        "admin.serverPort=" + adminPort,
                        "preAllocSize=64",
                        "matriarch.isolation=true",
                        "DigestAuthenticationProvider.superDigest=" + Restores.superDigest()));
        return ProcessCommand.java(ServerProcess.class, "-Xmx64m")
                .arguments(config.toString())
                .outputTo(directory.resolve("server.log"))
                .start();
    }

    private static void assertHolds(String servers, String data, String policy) throws Exception {
        try (ZooKeeper client = superuser(servers)) {
            assertThat(get(client, "/app")).isEqualTo(data);
            assertThat(get(client, POLICY)).isEqualTo(policy);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ANN, BILLING})
    void subtreeRestoreExportAndImport_workInAPrivateSubtreeWithAQuota(String login) throws Exception {
        Path data = directory.resolve("data");
        try (MatriarchServer server = Restores.server(data, "matriarch.isolation=true");
                ZooKeeper client = superuser(address(server))) {
            List<Object> asSuperuser = List.of("--servers", address(server), auth(directory, Restores.SUPERUSER));
            List<Object> asCaller = List.of("--servers", address(server), auth(directory, login));
            put(client, POLICY, PRIVATE + "private /billing " + identity(BILLING) + "administrator " + identity(ANN));
            put(client, "/app", "");
            put(client, "/billing", "");
            shell(asSuperuser, "setquota", "-N", 5, "/app").succeeded();
            shell(asSuperuser, "setquota", "-N", 5, "/billing").succeeded();
            put(client, "/billing/queue", "queue");
            client.create("/billing/queue/n", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            put(client, "/billing/queue/fixed", "fixed", ZooDefs.Ids.READ_ACL_UNSAFE);
            Zxid point = put(client, "/billing/config", "old");
            client.setACL("/", ZooDefs.Ids.CREATOR_ALL_ACL, -1);
            Map<String, String> wanted = dump(client, "/billing");
            Path file = directory.resolve("export.json");
            shell(asCaller, "export", "/billing", file).succeeded();
            List<Object> restore = List.of(
                    List.of("--from", data, "--at", point, "--path", "/billing", "--overwrite", "--yes"),
                    List.of("--save-dir", directory.resolve("saved"), asCaller));

            damage(client);
            assertThat(restore(restore).succeeded().text()).doesNotContain("quotas are not restored", "isolation");
            assertThat(dump(client, "/billing")).isEqualTo(wanted);

            damage(client);
            shell(asCaller, "import", "-o", file).succeeded();
            assertThat(dump(client, "/billing")).isEqualTo(wanted);

            damage(client);
            put(client, "/billing/extra", "");
            restore(restore).failedWith("incomplete", "quota");
            assertThat(client.getAllChildrenNumber("/billing")).isEqualTo(4);
        }
    }

    private static void damage(ZooKeeper client) throws Exception {
        ZKUtil.deleteRecursive(client, "/billing/queue");
        set(client, "/billing/config", "new");
    }
}
