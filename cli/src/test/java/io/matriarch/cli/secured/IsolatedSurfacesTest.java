package io.matriarch.cli.secured;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.LeaderTransfer;
import io.matriarch.cli.Launchers;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.log.AuditLog;
import io.matriarch.server.link.PeerCertificate;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests that the four-letter words, the admin port, the metrics port and the console obey the isolation policy. */
@Timeout(240)
@VerifyTier
class IsolatedSurfacesTest {
    private static final String NAME = "ledger7f3a";
    private static final String DATA = "payroll9c1d";
    private static final String PATH = "/billing/" + NAME;
    private static final String API = "/console/api/v1";
    private static final String END_OF_EVENTS = "/end-of-events";
    private static final String DIGEST_MONITOR = "Authorization: digest prometheus:pw";

    /** The requests that name a znode for a caller without restrictions. */
    private static final List<String> WITH_PATHS = List.of(
            "word dump",
            "word wchc",
            "word wchp",
            "word busy",
            "admin /commands/dump",
            "admin /commands/watches",
            "admin /commands/watches_by_path",
            "admin /commands/session_history",
            "admin /commands/snapshot",
            "console GET /znodes",
            "console GET /history",
            "console GET /sessions",
            "console GET /events",
            "past data");

    private static final List<String> WITH_CLIENTS = List.of(
            "word cons",
            "word stat",
            "word dump",
            "word busy",
            "admin /commands/connections",
            "admin /commands/stats",
            "admin /commands/dump",
            "admin /commands/session_record",
            "console GET /sessions");

    private static final List<String> WITH_NAMESPACES =
            List.of("word mntr", "admin /commands/monitor", "admin /metrics");

    @TempDir
    Path directory;

    private final TestIdentity ca = TestIdentity.root("ca");
    private final TestIdentity root = ca.issue("root", 100);
    private final TestIdentity ann = ca.issue("ann", 100);
    private final TestIdentity monitor = ca.issue("monitor", 100);
    private final TestIdentity billing = ca.issue("billing", 100);
    private final TestIdentity shop = ca.issue("shop", 100);
    private final int metricsPort = FreePorts.next();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private MatriarchServer server;
    private ZooKeeper superuser;
    private long session;
    private long createdZxid;
    private String policy;
    private boolean isAudited;

    @AfterEach
    void stop() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Test
    void nothingShowsAnApplicationToAnother() throws Exception {
        start(true);

        assertThat(showing(sweep(ann, false), NAME, DATA)).containsAll(WITH_PATHS);
        assertThat(showing(sweep(billing, false), NAME, DATA))
                .contains(
                        "word dump",
                        "word wchc",
                        "word wchp",
                        "word busy",
                        "admin /commands/dump",
                        "console GET /history",
                        "past data");

        Map<String, String> ofMonitor = sweep(monitor, true);
        assertThat(showing(ofMonitor, NAME, DATA)).isEmpty();
        assertThat(showing(ofMonitor, clientMarks())).containsAll(WITH_CLIENTS);
        assertThat(showing(ofMonitor, "billing")).containsAll(WITH_NAMESPACES);
        assertThat(ofMonitor.get("admin /commands/hash")).contains("digests");
        assertThat(scrape(DIGEST_MONITOR)).contains("billing");

        Map<String, String> ofShop = sweep(shop, true);
        assertThat(showing(ofShop, NAME, DATA)).isEmpty();
        assertThat(showing(ofShop, clientMarks())).isEmpty();
        // The console repeats the path of a request.
        assertThat(showing(ofShop, "billing"))
                .allMatch(request -> request.startsWith("console") || request.equals("past data"));
        assertThat(ofShop.get("admin /commands/session_history")).startsWith("403");
        assertThat(ofShop.get("word hash")).contains("not executed");
        assertThat(ofShop.get("admin /commands/hash")).startsWith("403");
        assertThat(ofShop.get("word mntr")).contains("zk_server_state\tleader", "zk_znode_count");
        assertThat(ofShop.get("word stat")).contains("Mode: leader");
        assertThat(ofShop.get("word conf")).contains("serverId=1");
        assertThat(ofShop.get("word ruok")).isEqualTo("imok");
        assertThat(ofShop.get("admin /readyz")).startsWith("200");
        assertThat(ofShop.get("console GET /overview")).contains("\"state\":\"complete\"");
        assertThat(scrape()).contains("znode_count").doesNotContain("billing");
    }

    @Test
    void withoutIsolationTheSameRequestsShowEverything() throws Exception {
        start(false);

        Map<String, String> ofShop = sweep(shop, false);

        assertThat(showing(ofShop, NAME, DATA)).containsAll(WITH_PATHS);
        assertThat(showing(ofShop, clientMarks())).containsAll(WITH_CLIENTS);
        assertThat(showing(ofShop, "billing")).containsAll(WITH_NAMESPACES);
        assertThat(scrape()).contains("billing");
    }

    @Test
    void onlyAdministratorsChangeTheServer_andTheAuditLogNamesThem() throws Exception {
        List<String> audit = auditLines();
        start(true);
        superuser.setACL(
                "/",
                Arrays.asList(
                        new ACL(ZooDefs.Perms.ALL, new Id("x509", "CN=shop")), ZooDefs.Ids.OPEN_ACL_UNSAFE.get(0)),
                -1);
        List<String> changes = List.of(
                "GET /commands/srst",
                "GET /commands/crst",
                "GET /commands/orst",
                "GET /commands/stmk?traceMask=1",
                "GET /commands/snap?rate_limit=false",
                "POST /commands/restore?wait=end",
                "POST /commands/shed",
                "DELETE " + API + "/sessions?session=" + Hex.of(session));
        String[] body = {"Content-Length: 16", "", "{\"percentage\":0}"};

        for (TestIdentity other : List.of(shop, monitor)) {
            for (String change : changes) {
                assertThat(http(other, change)).as(change).startsWith("403").contains("administrator");
            }
            assertThat(http(other, "PUT /stopping?state=no&successor=1")).startsWith("403");
            for (String word : List.of("srst", "crst", "stmk00000000", "lead 1\n")) {
                assertThat(word(other, word)).as(word).contains("administrator");
            }
            assertThat(LeaderTransfer.request(network(other), address(), 1)).contains("only an administrator");
        }
        for (String change : changes) {
            assertThat(change.endsWith("shed") ? http(ann, change, body) : http(ann, change))
                    .as(change)
                    .startsWith("200");
        }
        assertThat(word(ann, "srst")).contains("reset");
        assertThat(word(ann, "lead 1\n")).contains("already the leader");
        assertThat(LeaderTransfer.request(network(shop, Credentials.of("digest", "bob:pw")), address(), 1))
                .contains("already the leader");

        for (String operation :
                List.of("stat_reset", "snapshot", "restore", "shed_connections", "close_session " + Hex.of(session))) {
            await().until(() -> hasLine(audit, "CN=ann", "operation=" + operation + "\tresult=success"));
            await().until(() -> hasLine(audit, "CN=shop", "operation=" + operation + "\tresult=failure"));
        }
        await().until(() -> hasLine(audit, "bob", "operation=transfer_leadership"));
    }

    @Test
    void revokedCredentialsAreRefusedEverywhere() throws Exception {
        start(true);
        long issued = ann.certificate().getNotBefore().toInstant().getEpochSecond();
        TestIdentity renewed = ca.issue("ann", TestIdentity.newKeys("EC"), 0, 100);
        try (Socket stream = send(ann, "GET " + API + "/events?path=/billing");
                Socket idle = network(ann)
                        .access()
                        .httpsContext()
                        .getSocketFactory()
                        .createSocket("127.0.0.1", server.adminPort())) {
            assertThat(readUntil(stream, "event: begin")).contains("event: begin");
            Bytes request = Bytes.utf8("GET /readyz HTTP/1.1\r\nHost: localhost\r\n\r\n");
            idle.setSoTimeout(60_000);
            idle.getOutputStream().write(request.toByteArray());
            assertThat(readUntil(idle, "leads")).contains(" 200 ");

            setPolicy(policy + "revoked " + issued + " x509:CN=ann\nrevoked all digest:" + digest("bob:pw") + "\n");
            superuser.create("/billing/later", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

            idle.getOutputStream().write(request.toByteArray());
            assertThat(readUntil(idle, "}")).contains(" 403 ", "revoked");
            assertThat(readUntil(stream, "later")).doesNotContain("later");
        }

        assertThat(sweep(ann, true))
                .allSatisfy((route, response) -> assertThat(response).as(route).contains("revoked"));
        assertThat(http(ann, "GET /metrics", "Origin: https://other.invalid")).startsWith("403");
        assertThat(http(shop, "GET /commands/ruok", "Authorization: digest bob:pw"))
                .contains("revoked");
        assertThat(http(shop, "GET " + API + "/overview", "X-ZooKeeper-Auth: digest:bob:pw"))
                .contains("revoked");
        assertThat(scrape("Authorization: digest bob:pw")).contains("revoked");
        assertThat(http(renewed, "GET " + API + "/znode?path=" + PATH)).contains(DATA);
        assertThat(word(renewed, "dump")).contains(NAME);
    }

    @Test
    void theHistoryFollowsTheCurrentPolicy() throws Exception {
        start(true);
        String history = "GET " + API + "/history?path=" + PATH;

        setPolicy(policy + "grant r " + PATH + " x509:CN=shop\n");
        assertThat(http(shop, history)).contains("create");
        setPolicy(policy);
        assertThat(http(shop, history)).startsWith("200").doesNotContain("create");
    }

    @Test
    void theConsoleHidesAPrivateRootBelowAMissingZnode() throws Exception {
        start(true);
        setPolicy(policy + "private /missing/root x509:CN=billing\n");
        ZooKeeper owner = connect(billing);
        owner.exists("/missing/root/" + NAME, true);
        owner.exists("/missing/open", true);

        assertThat(http(monitor, "GET " + API + "/sessions?watches=true"))
                .contains("/missing/open")
                .doesNotContain(NAME);
    }

    @Test
    void statusReportsAnInvalidPolicy_andQuotesItOnlyToAdministrators() throws Exception {
        start(false);
        setPolicy(policy + "grant r /" + NAME + " x509:CN=shop\n");
        stop();
        startServer(true);

        assertThat(word(ann, "peer")).contains("without effect", NAME);
        StringWriter output = new StringWriter();
        int exitCode = Launchers.commandLine()
                .setOut(new PrintWriter(output, true))
                .execute(
                        "status",
                        "--servers",
                        address().toString(),
                        "--client-configuration",
                        properties(shop).toString());
        assertThat(output.toString())
                .contains("Applications are isolated", "/zookeeper/isolation")
                .doesNotContain(NAME);
        assertThat(exitCode).isOne();
    }

    @Test
    void isolationWithoutASuperuserCausesAWarning() throws Exception {
        String base = "dataDir=" + directory + "\nclientPort=0\nmatriarch.isolation=true\n";
        Path file = directory.resolve("plain.cfg");

        assertThat(ServerConfig.load(Files.writeString(file, base)).warnings())
                .anyMatch(text -> text.contains("no superuser"));
        assertThat(ServerConfig.load(Files.writeString(
                                file, base + "DigestAuthenticationProvider.superDigest=" + digest("super:pw")))
                        .warnings())
                .noneMatch(text -> text.contains("no superuser"));
    }

    @Test
    void statusSaysThatAStandaloneServerWithoutASecretIsIncomplete() throws Exception {
        String settings =
                "clientPortAddress=127.0.0.1\nclientPort=0\nadmin.enableServer=false\nmatriarch.isolation=true\n"
                        + "matriarch.session.secretFile="
                        + Files.writeString(directory.resolve("derivable"), "zookeeper") + "\n";
        server = MatriarchServer.start(ServerConfig.load(
                Files.writeString(directory.resolve("plain.cfg"), settings + "dataDir=" + directory)));
        opened.push(server);
        assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        StringWriter output = new StringWriter();

        int exitCode = Launchers.commandLine()
                .setOut(new PrintWriter(output, true))
                .execute("status", "--json", "--servers", "127.0.0.1:" + server.clientPort());

        assertThat(output.toString()).contains("\"state\":\"incomplete\"", "no session secret", "secretFile");
        assertThat(exitCode).isOne();
    }

    /** Sends every word and every route that the product has, with parameters that aim at the application. */
    private Map<String, String> sweep(TestIdentity caller, boolean withWrites) throws Exception {
        Map<String, String> responses = new TreeMap<>();
        for (String word : Inventory.fourLetterWords()) {
            responses.put(
                    "word " + word,
                    word(caller, word.equals("lead") ? "lead 1\n" : word.equals("stmk") ? "stmk00000000" : word));
        }
        for (String route : Inventory.adminRoutes()) {
            responses.put(
                    route, http(caller, "GET " + route.split(" ")[1] + "?rate_limit=false&id=" + Hex.of(session)));
        }
        for (String route : Inventory.consoleRoutes()) {
            String[] words = route.split(" ");
            String request = words[1] + " " + API + words[2];
            if (words[2].equals("/events")) {
                try (Socket stream = send(caller, request + "?path=/&from=" + Hex.of(createdZxid - 1))) {
                    responses.put(route, readUntil(stream, END_OF_EVENTS));
                }
            } else if (withWrites || words[1].equals("GET")) {
                responses.put(
                        route,
                        http(
                                caller,
                                request + "?path=/billing&data=true&watches=true&sort=watches&version=-1&session="
                                        + Hex.of(session)));
            }
        }
        responses.put("console history of the root", http(caller, "GET " + API + "/history?path=/"));
        responses.put(
                "past data",
                http(caller, "GET " + API + "/history/data?path=" + PATH + "&zxid=" + Hex.of(createdZxid))
                        .replace(NAME, ""));
        return responses;
    }

    private static List<String> showing(Map<String, String> responses, String... marks) {
        return responses.entrySet().stream()
                .filter(response -> Stream.of(marks).anyMatch(response.getValue()::contains))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the session id and the address of the application's client, as responses would show them. */
    private String[] clientMarks() throws Exception {
        String line = word(root, "cons")
                .lines()
                .filter(each -> each.contains(Hex.of(session) + ","))
                .findFirst()
                .orElseThrow();
        return new String[] {
            Hex.of(session), Long.toString(session), line.substring(line.indexOf('/') + 1, line.indexOf('['))
        };
    }

    private void start(boolean isolates) throws Exception {
        startServer(isolates);
        superuser = connect(root);
        policy = """
                private /billing x509:CN=billing
                administrator x509:CN=ann
                administrator digest:%s
                monitor x509:CN=monitor
                monitor digest:%s
                """.formatted(digest("bob:pw"), digest("prometheus:pw"));
        create(superuser, "/zookeeper/isolation", policy, CreateMode.PERSISTENT);
        create(superuser, "/billing", "", CreateMode.PERSISTENT);
        ZooKeeper owner = connect(billing);
        create(owner, PATH, DATA, CreateMode.PERSISTENT);
        session = owner.getSessionId();
        createdZxid = owner.exists(PATH, true).getCzxid();
        create(owner, PATH + "-0000000001", DATA, CreateMode.EPHEMERAL);
        owner.exists(PATH + "/missing", true);
        String quota = "/zookeeper/quota" + PATH;
        create(superuser, "/zookeeper/quota/billing", "", CreateMode.PERSISTENT);
        create(superuser, quota, "", CreateMode.PERSISTENT);
        create(superuser, quota + "/zookeeper_limits", "count=100,bytes=-1", CreateMode.PERSISTENT);
        create(superuser, quota + "/zookeeper_stats", "count=0,bytes=0", CreateMode.PERSISTENT);
        create(superuser, END_OF_EVENTS, "", CreateMode.PERSISTENT);
        await().until(() -> http(root, "GET /commands/session_record").contains(Hex.of(session)));
    }

    /** Opens everything that a setting can open, and leaves the rest to the policy. */
    private void startServer(boolean isolates) throws Exception {
        Files.writeString(directory.resolve("ca.pem"), ca.certificatePem());
        Path data = Files.createDirectories(directory.resolve("data"));
        Files.writeString(data.resolve("myid"), "1");
        TestIdentity own = ca.issue("server", 100, Extension.alternativeNames("ip:127.0.0.1,dns:localhost"));
        String settings = """
                standaloneEnabled=false
                initLimit=10
                syncLimit=10
                forceSync=no
                preAllocSize=64
                clientPortAddress=127.0.0.1
                clientPort=0
                secureClientPortAddress=127.0.0.1
                secureClientPort=%d
                server.1=127.0.0.1:%d:%d
                X509AuthenticationProvider.superUser=CN=root
                4lw.commands.whitelist=*,lead
                admin.serverAddress=127.0.0.1
                admin.serverPort=0
                admin.forceHttps=true
                admin.enforceClientAccess=false
                console.enabled=true
                console.allowWrites=true
                audit.enable=%s
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                metricsProvider.httpHost=127.0.0.1
                metricsProvider.httpPort=%d
                matriarch.isolation=%s
                matriarch.session.secretFile=%s
                dataDir=%s
                """.formatted(
                        FreePorts.next(),
                        FreePorts.next(),
                        FreePorts.next(),
                        isAudited,
                        metricsPort,
                        isolates,
                        Files.writeString(directory.resolve("secrets"), "5f".repeat(32)),
                        data);
        server = MatriarchServer.start(ServerConfig.load(Files.writeString(
                data.resolve("zoo.cfg"), settings + stores("ssl.", own) + stores("ssl.quorum.", own))));
        opened.push(server);
        assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
    }

    /** Enables the audit log, and redirects it from its file to the returned list. */
    private List<String> auditLines() {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = (Logger) LoggerFactory.getLogger(AuditLog.LOGGER_NAME);
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
            }
        };
        appender.start();
        List<Appender<ILoggingEvent>> files = new ArrayList<>();
        logger.iteratorForAppenders().forEachRemaining(files::add);
        files.forEach(logger::detachAppender);
        logger.addAppender(appender);
        opened.push(() -> {
            logger.detachAppender(appender);
            files.forEach(logger::addAppender);
        });
        isAudited = true;
        return lines;
    }

    private static boolean hasLine(List<String> lines, String user, String text) {
        return lines.stream().anyMatch(line -> line.contains(user) && line.contains(text));
    }

    private void setPolicy(String text) throws Exception {
        superuser.setData("/zookeeper/isolation", text.getBytes(StandardCharsets.UTF_8), -1);
    }

    private static void create(ZooKeeper client, String path, String data, CreateMode mode) throws Exception {
        client.create(path, data.getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    private static String digest(String userAndPassword) throws Exception {
        return DigestAuthenticationProvider.generateDigest(userAndPassword);
    }

    private ZooKeeper connect(TestIdentity identity) throws Exception {
        ZooKeeper client = BatchClient.open(
                address().toString(),
                60_000,
                event -> {},
                false,
                network(identity).access().settings());
        opened.push(client);
        await().until(() -> client.getState().isConnected());
        return client;
    }

    private String word(TestIdentity caller, String word) throws Exception {
        try (Socket socket = send(caller, server.secureClientPort(), word)) {
            return readAll(socket);
        }
    }

    /** Returns the response from its status code on. */
    private String http(TestIdentity caller, String request, String... lines) throws Exception {
        try (Socket socket = send(caller, request, lines)) {
            return readAll(socket).replaceFirst("HTTP/1.1 ", "");
        }
    }

    private String scrape(String... lines) throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), metricsPort)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(head("GET /metrics", lines).getBytes(StandardCharsets.UTF_8));
            return readAll(socket);
        }
    }

    private static String head(String request, String... lines) {
        return request + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                + Stream.of(lines).map(line -> line + "\r\n").collect(Collectors.joining()) + "\r\n";
    }

    private Socket send(TestIdentity caller, String request, String... lines) throws Exception {
        return send(caller, server.adminPort(), head(request, lines));
    }

    private Socket send(TestIdentity caller, int port, String text) throws Exception {
        Socket socket =
                network(caller).access().httpsContext().getSocketFactory().createSocket("127.0.0.1", port);
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static String readAll(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    /** Reads until {@code mark} has arrived, or the server closes the connection. */
    private static String readUntil(Socket socket, String mark) throws IOException {
        StringBuilder text = new StringBuilder();
        byte[] buffer = new byte[8192];
        // A stream sends keep-alives, so the socket's timeout does not bound this loop.
        long deadlineNanos = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        for (int count = 0; count >= 0; count = socket.getInputStream().read(buffer)) {
            assertThat(deadlineNanos - System.nanoTime())
                    .as("time left to read %s", text)
                    .isPositive();
            if (text.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1))
                            .indexOf(mark)
                    >= 0) {
                break;
            }
        }
        return text.toString();
    }

    private Address address() {
        return new Address("127.0.0.1", server.secureClientPort());
    }

    private Network network(TestIdentity identity, Credentials... credentials) throws Exception {
        return new Network(
                null, 60_000, new ClientAccess(new ZKClientConfig(properties(identity)), List.of(credentials)));
    }

    private Path properties(TestIdentity identity) throws Exception {
        return Files.writeString(
                directory.resolve("client.properties"),
                stores("zookeeper.ssl.", identity) + "zookeeper.client.secure=true");
    }

    private String stores(String prefix, TestIdentity identity) throws Exception {
        Path keys = Files.writeString(
                directory.resolve(PeerCertificate.fingerprint(identity.certificate()) + ".pem"), identity.pem());
        return prefix + "keyStore.location=" + keys + "\n" + prefix + "trustStore.location="
                + directory.resolve("ca.pem") + "\n";
    }
}
