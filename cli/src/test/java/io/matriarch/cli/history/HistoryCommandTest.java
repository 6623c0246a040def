package io.matriarch.cli.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.backup.archive.ApacheDirectory;
import io.matriarch.cli.Main;
import io.matriarch.cli.restore.RestoreCommand;
import io.matriarch.core.session.SessionRules;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(180)
@VerifyTier
class HistoryCommandTest {
    private final List<ZooKeeper> clients = new ArrayList<>();
    private TestEnsemble ensemble;
    private String out;
    private String err;

    @TempDir
    Path directory;

    private TestServer start(int size, SessionRules sessions) throws Exception {
        AdminSettings admin = new AdminSettings(
                true,
                "127.0.0.1",
                0,
                true,
                "/commands",
                30_000,
                null,
                new AdminSettings.Limits(true, true, 1),
                new AdminSettings.Console(false, false, null),
                false);
        String superDigest = DigestAuthenticationProvider.generateDigest("super:secret");
        ensemble = TestEnsemble.start(
                size, settings -> settings.admin(admin).superDigest(superDigest).sessionRules(sessions));
        return ensemble.server(1);
    }

    @AfterEach
    void stop() throws Exception {
        for (ZooKeeper client : clients) {
            client.close();
        }
        if (ensemble != null) {
            ensemble.close();
        }
    }

    private ZooKeeper connect(TestServer server) throws IOException {
        clients.add(new ZooKeeper(server.connectString(), 30_000, event -> {}));
        return clients.get(clients.size() - 1);
    }

    private static void create(ZooKeeper client, String path, String data, CreateMode mode) throws Exception {
        client.create(path, data.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, mode);
    }

    private static String url(TestServer server) {
        return "http://127.0.0.1:" + server.server().orElseThrow().adminPort();
    }

    private int run(Object... arguments) {
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        int exit = new CommandLine(new HistoryCommand())
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(errors, true))
                .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        out = output.toString();
        err = errors.toString();
        return exit;
    }

    /** Runs the command with --json, and returns the given fields of each object of one type. */
    private List<String> json(String type, String fields, Object... arguments) throws IOException {
        int exitCode =
                run(Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray());
        assertThat(exitCode).as(() -> err).isEqualTo(out.contains("\"type\":\"gap\"") ? 2 : 0);
        List<String> found = new ArrayList<>();
        for (String line : out.lines().toList()) {
            JsonNode node = new JsonMapper().readTree(line);
            if (node.path("type").asString().equals(type)) {
                found.add(String.join(
                                " ",
                                Stream.of(fields.split(" "))
                                        .map(field -> node.at("/" + field).asString(""))
                                        .toList())
                        .strip());
            }
        }
        return found;
    }

    @Test
    void listsEveryKindOfChange() throws Exception {
        TestServer server = start(1, SessionRules.DEFAULT);
        ZooKeeper client = connect(server);
        create(client, "/app", "one\u001b[2J\nforged", CreateMode.PERSISTENT);
        create(client, "/apple", "", CreateMode.PERSISTENT);
        client.addAuthInfo("digest", "ann:secret".getBytes(UTF_8));
        client.multi(List.of(Op.setData("/app", "two".getBytes(UTF_8), -1), Op.setData("/app", new byte[] {-1}, -1)));
        assertThatThrownBy(() -> client.multi(List.of(Op.setData("/app", null, -1), Op.check("/none", 0))))
                .isInstanceOf(KeeperException.class);
        create(client, "/app/closed", "", CreateMode.EPHEMERAL);
        ZooKeeper lost = new ZooKeeper(server.connectString(), 4_000, event -> {});
        clients.add(lost);
        create(lost, "/app/expired", "", CreateMode.EPHEMERAL);
        CountDownLatch expired = new CountDownLatch(1);
        client.exists("/app/expired", event -> expired.countDown());
        lost.getTestable().injectSessionExpiration(); // the client stops without closing its session
        expired.await();
        client.setACL("/app", Ids.CREATOR_ALL_ACL, -1);
        client.close();
        server.stop();
        Path from = server.dataDir();

        assertThat(json("change", "operation path detail", "/app", "--from", from))
                .containsExactly(
                        "create /app",
                        "setData /app",
                        "setData /app",
                        "create /app/closed ephemeral",
                        "create /app/expired ephemeral",
                        "delete /app/expired session expired",
                        "setAcl /app",
                        "delete /app/closed session closed");
        assertThat(out).doesNotContain("deletion");
        assertThat(json(
                        "change",
                        "address users/0 previousData base64",
                        "/app",
                        "--from",
                        from,
                        "--diff",
                        "--no-descendants"))
                .containsExactly(
                        "127.0.0.1",
                        "127.0.0.1 digest:ann one\u001b[2J\nforged",
                        "127.0.0.1 digest:ann two /w==",
                        "127.0.0.1 digest:ann");

        run("/app", "--from", from.resolve("version-2"), "--diff");
        assertThat(out)
                .contains(
                        "+one\\u001b[2J\n",
                        "+forged",
                        "from 127.0.0.1 as digest:ann",
                        "-world:anyone:cdrwa",
                        "+digest:ann:***:cdrwa")
                .doesNotContain("\u001b", DigestAuthenticationProvider.generateDigest("ann:secret"));

        List<String> zxids = json("change", "zxid", "/app", "--from", from);
        assertThat(json("change", "zxid", "/app", "--from", from, "--since", zxids.get(3), "--until", zxids.get(4)))
                .isEqualTo(zxids.subList(3, 5));
        assertThat(json("change", "zxid", "/app", "--from", from, "--since", "1h ago"))
                .isEqualTo(zxids);
        assertThat(json("change", "zxid", "/app", "--from", from, "--until", "1h ago"))
                .isEmpty();
        assertThat(run("/typo", "--from", from)).isZero();
        assertThat(err).contains("/typo does not exist");
    }

    @Test
    void mergesTheRecordsOfOtherServers_forResumedAndUpgradedSessions() throws Exception {
        start(3, new SessionRules(true, true, false));
        TestServer leader = ensemble.leader();
        TestServer follower = ensemble.follower();
        ZooKeeper first = connect(follower);
        first.addAuthInfo("digest", "ann:secret".getBytes(UTF_8));
        first.create("/local", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        create(first, "/upgraded", "", CreateMode.EPHEMERAL);
        follower.stop();
        ZooKeeper resumed = new ZooKeeper(
                leader.connectString(), 30_000, event -> {}, first.getSessionId(), first.getSessionPasswd());
        clients.add(resumed);
        resumed.addAuthInfo("digest", "bob:secret".getBytes(UTF_8));
        create(resumed, "/resumed", "", CreateMode.PERSISTENT);
        first.close();
        resumed.close();
        leader.stop();
        follower.start();
        ensemble.leaderOtherThan(leader);
        Path from = leader.dataDir();
        Path password = Files.writeString(directory.resolve("auth"), "super:secret\n");

        assertThat(json("change", "path users/0", "/", "--from", from))
                .startsWith("/local", "/upgraded", "/resumed digest:bob");
        assertThat(err).contains("--clients-from");
        String[] merged = {"/local digest:ann", "/upgraded digest:ann", "/resumed digest:bob"};
        assertThat(json("change", "path users/0", "/", "--from", from, "--clients-from", follower.dataDir()))
                .startsWith(merged);
        assertThat(json(
                        "change",
                        "path users/0",
                        "/",
                        "--from",
                        from,
                        "--clients-from",
                        url(follower),
                        "--auth",
                        "digest:" + password))
                .startsWith(merged);
        assertThat(json("change", "path users/0", "/", "--from", from, "--clients-from", url(follower)))
                .startsWith("/local");
        assertThat(err).contains("401", "--auth");
    }

    @Test
    void printsTheRestoreCommandForTheWholeDeletion_andMarksAnOnlineRestore() throws Exception {
        TestServer server = start(1, SessionRules.DEFAULT);
        HttpClient http = HttpClient.newHttpClient();
        ZooKeeper client = connect(server);
        List<String> paths = List.of("/it's $x", "/it's $x/a", "/it's $x/b");
        for (String path : paths) {
            create(client, path, "", CreateMode.PERSISTENT);
        }
        for (int i = paths.size() - 1; i >= 0; i--) {
            client.delete(paths.get(i), -1);
        }
        client.close();
        byte[] snapshot = http.send(admin(server, "snapshot").build(), BodyHandlers.ofByteArray())
                .body();
        HttpRequest restore = admin(server, "restore")
                .POST(HttpRequest.BodyPublishers.ofByteArray(snapshot))
                .build();
        assertThat(http.send(restore, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
        server.stop();
        Path from = server.dataDir().resolve("version-2/former.1");
        run("/", "--from", server.dataDir());
        assertThat(err).contains("restore", "former");
        String lastDelete = json("change", "zxid", paths.get(0), "--from", from, "--no-descendants")
                .get(1);
        String firstDelete =
                json("change", "zxid", paths.get(2), "--from", from).get(1);

        assertThat(json("deletion", "znodes restoreCommand", paths.get(1), "--from", from, "--servers", "zk:2181"))
                .containsExactly("3 matriarch restore --from " + from + " --before " + firstDelete
                        + " --path '/it'\\''s $x' --servers zk:2181 --deleted-until " + lastDelete);
        assertThat(json("deletion", "address", "/", "--from", from)).containsExactly("127.0.0.1");
    }

    @Test
    void thePrintedCommandRestoresTheSubtree() throws Exception {
        TestServer server = start(1, SessionRules.DEFAULT);
        ZooKeeper client = connect(server);
        for (String path : List.of("/app", "/app/a", "/app/a/b", "/app/c")) {
            create(client, path, path, CreateMode.PERSISTENT);
        }
        ZKUtil.deleteRecursive(client, "/app", 2);

        String command = json(
                        "deletion",
                        "restoreCommand",
                        "/app/c",
                        "--from",
                        server.dataDir(),
                        "--servers",
                        server.connectString())
                .get(0);
        String[] arguments =
                (command.substring("matriarch restore ".length()) + " --yes --save-dir " + directory).split(" ");
        assertThat(new CommandLine(new RestoreCommand()).execute(arguments)).isZero();

        assertThat(ZKUtil.listSubTreeBFS(client, "/app")).hasSize(4);
        assertThat(client.getData("/app/a/b", false, null)).asString(UTF_8).isEqualTo("/app/a/b");
    }

    private static HttpRequest.Builder admin(TestServer server, String command) {
        return HttpRequest.newBuilder(URI.create(url(server) + "/commands/" + command))
                .header("Authorization", "digest super:secret");
    }

    @Test
    void readsAZooKeeperDataDirectory_andMarksAGap() throws Exception {
        ApacheDirectory.copy("plain", directory);

        assertThat(json("change", "operation detail", "/", "--from", directory))
                .contains("create container", "delete session closed", "setAcl");
        assertThat(out).doesNotContain("\"gap\"");

        Files.delete(directory.resolve("version-2/log.37"));
        assertThat(json("gap", "afterZxid", "/", "--from", directory)).containsExactly("0x36");
        assertThat(json("range", "lastZxid", "/", "--from", directory)).hasSize(2);
    }

    @Test
    void aDataDirWithoutItsLog_isAnError() throws Exception {
        TestServer server = start(1, SessionRules.DEFAULT);
        create(connect(server), "/app", "", CreateMode.PERSISTENT);
        Path copy = Files.createDirectory(directory.resolve("version-2"));
        Files.copy(server.dataDir().resolve("version-2/snapshot.0"), copy.resolve("snapshot.0"));

        assertThat(run("/app", "--from", directory)).isEqualTo(1);
        assertThat(err).contains("dataLogDir", "--log-dir").doesNotContain("does not exist");
        assertThat(run("/app", "--from", directory, "--log-dir", server.dataDir()))
                .isZero();
    }

    @Test
    void dataWithoutMembers_usesTheDefaultContext_onlyIfItsServersHaveThatHistory(@TempDir Path foreign)
            throws Exception {
        ensemble = TestEnsemble.start(2, settings -> settings.admin(AdminSettings.at("127.0.0.1", FreePorts.next())));
        ZooKeeper client = connect(ensemble.server(2));
        create(client, "/app", "precious", CreateMode.PERSISTENT);
        client.delete("/app", -1);
        Path context = Files.writeString(
                directory.resolve("context.properties"), "matriarch.servers=" + ensemble.connectString());
        Files.writeString(
                Files.createDirectory(directory.resolve("matriarch")).resolve("default-context"), context.toString());
        ApacheDirectory.copy("plain", foreign);

        assertThat(withDefaultContext(ensemble.server(1).dataDir()))
                .contains("--context " + context, "from 127.0.0.1")
                .doesNotContain("HOST:PORT");
        assertThat(withDefaultContext(foreign)).contains("HOST:PORT").doesNotContain(context.toString());
    }

    private String withDefaultContext(Path from) {
        try (ChildProcess history = ProcessCommand.java(Main.class)
                .arguments("history", "/", "--all", "--summary", "--from", from.toString())
                .env("XDG_CONFIG_HOME", directory.toString())
                .outputTo(directory.resolve("output"))
                .start()) {
            assertThat(history.awaitExit()).isZero();
            return history.output();
        }
    }

    @Test
    void invalidInputGetsAnErrorThatNamesIt() {
        assertThat(run("app", "--from", directory)).isEqualTo(2);
        assertThat(err).contains("'app'");
        assertThat(run("/app", "--from", directory, "--since", "0x5", "--until", "0x4"))
                .isEqualTo(2);
        assertThat(run("/app", "--from", directory)).isEqualTo(1);
        assertThat(err).contains(directory.toString(), "no snapshot");
        ApacheDirectory.copy("plain", directory);
        assertThat(run("/app", "--from", directory, "--clients-from", "zk2:8080"))
                .isEqualTo(2);
        assertThat(err).contains("zk2:8080", "http://");
    }
}
