package io.matriarch.cli.ensemble;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.cli.Launchers;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.text.Hex;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests {@code top}, {@code sessions} and {@code close-session} on servers with the TLS, isolation and whitelist of {@code init}. */
@Timeout(240)
@VerifyTier
class IncidentCommandsTest {
    private static final String POLICY = """
            private /billing x509:CN=billing
            administrator x509:CN=ann
            monitor x509:CN=monitor
            """;

    @TempDir
    Path directory;

    private final TestIdentity ca = TestIdentity.root("ca");
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<MatriarchServer> servers = new ArrayList<>();
    private final List<String> addresses = new ArrayList<>();
    private final StringWriter out = new StringWriter();
    private ZooKeeper root;

    @AfterEach
    void stop() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Test
    void topWorksForAnAdministrator_andIsUnknownForARestrictedView() throws Exception {
        start(1, "");
        connect("billing", 0).exists("/billing/hot", true);

        assertThat(run("ann", "top --duration 1s --sort watches --json"))
                .as("%s", out)
                .isZero();
        assertThat(json().path("outcome").asString()).isEqualTo("done");
        assertThat(json().at("/paths/0/name").asString()).isEqualTo("/billing/hot");

        assertThat(run("monitor", "top --duration 1s --sort watches")).isEqualTo(2);
        assertThat(out.toString())
                .contains("Applications are isolated", "Unknown: ")
                .doesNotContain("/billing/hot");

        assertThat(run("billing", "top --duration 1s")).isEqualTo(2);
        assertThat(out.toString()).contains("4lw.commands.whitelist");
    }

    @Test
    void anAdministratorFindsAndClosesALeakingSession() throws Exception {
        start(3, "");
        ZooKeeper small = connect("billing", 0);
        leak(small, 1);
        ZooKeeper leaking = connect("billing", 1);
        leak(leaking, 1500);
        ZooKeeper watcher = connect("shop", 2);
        watcher.exists("/a", true);
        watcher.exists("/b", true);
        String id = Hex.of(leaking.getSessionId());

        assertThat(run("ann", "sessions --json")).as("%s", out).isZero();
        JsonNode sessions = json().path("sessions");
        assertThat(sessions.valueStream()
                        .limit(3)
                        .map(row -> row.path("session").asString()))
                .containsExactly(id, Hex.of(small.getSessionId()), Hex.of(watcher.getSessionId()));
        assertThat(sessions.at("/0/ephemerals").asInt()).isEqualTo(1500);
        assertThat(sessions.at("/0/identities/0").asString()).isEqualTo("x509:CN=billing");
        assertThat(sessions.at("/0/client").asString()).startsWith("127.0.0.1:");
        assertThat(sessions.at("/0/server").asString()).isEqualTo(addresses.get(1));
        assertThat(sessions.at("/2/watches").asInt()).isEqualTo(2);
        assertThat(admin("ann", 1).sessions(null).fields().toString())
                .as("the response does not grow with the znodes")
                .hasSizeLessThan(1500);
        assertThat(admin("ann", 1)
                        .get("monitor")
                        .fields()
                        .path("matriarch_session_ephemerals_max")
                        .asInt())
                .isEqualTo(1500);

        assertThat(run("ann", "sessions --limit 1")).isZero();
        assertThat(out.toString())
                .containsPattern("1,500 +0 +" + id + " +127\\S+ +x509:CN=billing")
                .containsPattern("matriarch ensemble close-session .*--client-configuration .* " + id + "\n")
                .doesNotContain(Hex.of(small.getSessionId()));

        assertThat(run("ann", "close-session " + id)).as("%s", out).isZero();
        assertThat(out.toString()).contains("Closed session " + id, "1,500 ephemeral znodes");
        assertThat(small.getChildren("/billing", false)).hasSize(1);
        await().until(() -> !leaking.getState().isAlive());

        assertThat(run("ann", "close-session --json " + id)).isOne();
        assertThat(json().path("outcome").asString()).isEqualTo("not_done");
    }

    @Test
    void aServerThatIsDownMakesBothResultsUnknown() throws Exception {
        start(3, "");
        int down = IntStream.of(1, 2).filter(index -> !leads(index)).findFirst().orElseThrow();
        ZooKeeper leaking = connect("billing", 0);
        leak(leaking, 3);
        String id = Hex.of(leaking.getSessionId());
        servers.get(down).close();

        assertThat(run("ann", "sessions --json")).isEqualTo(2);
        assertThat(json().path("outcome").asString()).isEqualTo("unknown");
        assertThat(json().at("/missing/0/server").asString()).isEqualTo(addresses.get(down));
        assertThat(json().at("/sessions/0/session").asString()).isEqualTo(id);

        assertThat(run("ann", "close-session " + id)).isEqualTo(2);
        assertThat(out.toString()).contains("WARNING: " + addresses.get(down), "Unknown: closed session " + id);
        assertThat(root.getChildren("/billing", false)).isEmpty();

        assertThat(run("ann", "close-session 0x123")).isEqualTo(2);
        assertThat(out.toString()).contains("not all servers were read", "Nothing was changed");
    }

    @Test
    void otherCallersGetNoSuccess_andCloseNothing() throws Exception {
        start(1, "");
        ZooKeeper leaking = connect("billing", 0);
        leak(leaking, 3);
        String id = Hex.of(leaking.getSessionId());

        assertThat(run("monitor", "sessions")).as("%s", out).isZero();
        assertThat(out.toString()).contains(id);
        assertThat(run("shop", "sessions")).isEqualTo(2);
        assertThat(out.toString()).contains("Unknown: ", "administrator").doesNotContain(id, "billing");
        for (String caller : List.of("monitor", "shop", "billing")) {
            assertThat(run(caller, "close-session " + id)).as(caller).isOne();
            assertThat(out.toString()).contains("administrator", "Nothing was changed");
            assertThat(admin(caller, 0).closeSession(leaking.getSessionId()).status())
                    .isEqualTo(403);
        }
        AdminClient ann = admin("ann", 0);
        assertThat(ann.get("close_session?id=" + id).status()).isEqualTo(405);
        assertThat(ann.get("sessions?id=12").toString()).contains("Invalid id '12'");
        assertThat(ann.closeSession(LeaseWait.SESSION_ID).status()).isEqualTo(404);
        assertThat(leaking.getChildren("/billing", false)).hasSize(3);
    }

    @Test
    void aViewOfOnlyTheCallersOwnSessionsIsUnknown() throws Exception {
        start(1, "clientPortAddress=127.0.0.1\nclientPort=" + FreePorts.next());
        String other = Hex.of(connect("billing", 0).getSessionId());
        String own = Hex.of(connect("shop", 0).getSessionId());

        assertThat(run("shop", "sessions")).isEqualTo(2);
        assertThat(out.toString())
                .contains(own, "only the caller's own sessions")
                .doesNotContain(other);
        assertThat(run("shop", "close-session " + other)).isOne();
        assertThat(out.toString()).doesNotContain("does not exist");
    }

    @Test
    void withoutAnAdminPort_theClientsComeFromCons() throws Exception {
        start(1, "admin.enableServer=false");
        String id = Hex.of(connect("billing", 0).getSessionId());

        assertThat(run("ann", "sessions")).isEqualTo(2);
        assertThat(out.toString()).containsPattern("\\? +\\? +" + id + " +127").contains("admin.enableServer");
        assertThat(run("ann", "close-session " + id)).isOne();
        assertThat(out.toString()).contains("admin.enableServer", "Nothing was changed");
    }

    @Test
    void aLocalSessionIsClosedOnItsOwnServer() throws Exception {
        start(3, "localSessionsEnabled=true\nlocalSessionsUpgradingEnabled=true");
        ZooKeeper local = connect("shop", 2);
        String id = Hex.of(local.getSessionId());

        assertThat(run("ann", "sessions")).isZero();
        assertThat(out.toString()).contains(id);
        assertThat(run("ann", "close-session " + id)).as("%s", out).isZero();
        await().until(() -> !local.getState().isAlive());
    }

    @Test
    void invalidArgumentsAreRejected() throws Exception {
        addresses.add("127.0.0.1:" + FreePorts.next());
        Files.writeString(directory.resolve("ca.pem"), ca.certificatePem());

        assertThat(run("ann", "sessions --limit 0")).isEqualTo(2);
        assertThat(out.toString()).contains("--limit", "0");
        assertThat(run("ann", "close-session 0xzz")).isEqualTo(2);
        assertThat(out.toString()).contains("0xzz");
    }

    private boolean leads(int index) {
        try {
            return admin("ann", index).get("leader").fields().path("is_leader").asBoolean();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static void leak(ZooKeeper client, int count) throws Exception {
        client.multi(IntStream.range(0, count)
                .mapToObj(_ ->
                        Op.create("/billing/w-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL))
                .toList());
    }

    private int run(String caller, String command) throws Exception {
        out.getBuffer().setLength(0);
        List<String> words = new ArrayList<>(List.of(("ensemble " + command + " --timeout 60s").split(" ", -1)));
        words.addAll(List.of("--servers", String.join(",", addresses)));
        words.addAll(List.of("--client-configuration", properties(caller).toString()));
        return Launchers.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(words.toArray(String[]::new));
    }

    private JsonNode json() {
        return new JsonMapper().readTree(out.toString());
    }

    private AdminClient admin(String caller, int index) throws Exception {
        return new AdminClient(
                URI.create("https://127.0.0.1:" + servers.get(index).adminPort()),
                new Network(null, 60_000, new ClientAccess(new ZKClientConfig(properties(caller)), List.of())));
    }

    private ZooKeeper connect(String caller, int index) throws Exception {
        ZooKeeper client =
                BatchClient.open(addresses.get(index), 120_000, _ -> {}, false, new ZKClientConfig(properties(caller)));
        opened.push(client);
        await().until(() -> client.getState().isConnected());
        client.sync("/");
        return client;
    }

    private void start(int size, String extraSettings) throws Exception {
        Files.writeString(directory.resolve("ca.pem"), ca.certificatePem());
        Path keys = Files.writeString(
                directory.resolve("server.pem"),
                ca.issue("server", 100, Extension.alternativeNames("ip:127.0.0.1,dns:localhost"))
                        .pem());
        StringBuilder members = new StringBuilder();
        for (int sid = 1; sid <= size; sid++) {
            members.append("server.%d=127.0.0.1:%d:%d\n".formatted(sid, FreePorts.next(), FreePorts.next()));
        }
        for (int sid = 1; sid <= size; sid++) {
            Path data = Files.createDirectories(directory.resolve("data" + sid));
            Files.writeString(data.resolve("myid"), Integer.toString(sid));
            int port = FreePorts.next();
            String settings = """
                    standaloneEnabled=false
                    tickTime=6000
                    initLimit=10
                    syncLimit=10
                    forceSync=no
                    preAllocSize=64
                    4lw.commands.whitelist=srvr,mntr,ruok,isro,conf,jrnl,peer
                    X509AuthenticationProvider.superUser=CN=root
                    matriarch.isolation=true
                    secureClientPortAddress=127.0.0.1
                    secureClientPort=%d
                    admin.serverAddress=127.0.0.1
                    admin.serverPort=%d
                    admin.forceHttps=true
                    admin.needClientAuth=true
                    dataDir=%s
                    """.formatted(port, FreePorts.next(), data);
            MatriarchServer server = MatriarchServer.start(ServerConfig.load(Files.writeString(
                    data.resolve("zoo.cfg"),
                    settings + members + stores("ssl.", keys) + stores("ssl.quorum.", keys) + extraSettings)));
            opened.push(server);
            servers.add(server);
            addresses.add("127.0.0.1:" + port);
        }
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        }
        root = connect("root", 0);
        root.create(
                "/zookeeper/isolation",
                POLICY.getBytes(StandardCharsets.UTF_8),
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                CreateMode.PERSISTENT);
        root.create("/billing", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int index = 1; index < size; index++) {
            // Its sync makes the server apply the policy.
            connect("root", index).close();
        }
    }

    private Path properties(String caller) throws Exception {
        Path keys = directory.resolve(caller + ".pem");
        if (!Files.exists(keys)) {
            Files.writeString(keys, ca.issue(caller, 100).pem());
        }
        return Files.writeString(
                directory.resolve(caller + ".properties"),
                stores("zookeeper.ssl.", keys) + "zookeeper.client.secure=true");
    }

    private String stores(String prefix, Path keys) {
        return prefix + "keyStore.location=" + keys + "\n" + prefix + "trustStore.location="
                + directory.resolve("ca.pem") + "\n";
    }
}
