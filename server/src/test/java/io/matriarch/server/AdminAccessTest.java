package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.admin.JsonValue;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.tls.Certificates;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The admin port never gives a caller more than the client port would (SURFACE-4). */
@Timeout(60)
@VerifyTier
class AdminAccessTest {
    private static final String STRANGER = "digest nobody:wrong";
    private static final String SUPER = "digest super:secret";
    private static final String OWNER = "digest owner:secret";
    private static final String REQUIRED = "enforce.auth.enabled=true\nenforce.auth.schemes=digest";
    private static final String BEHIND_PROXY = "IPAuthenticationProvider.usexforwardedfor=true";
    private static final int EPHEMERAL = 1;
    private static final List<String> OPERATOR_COMMANDS =
            List.of("envi", "sysp", "icfg", "srst", "crst", "orst", "stmk?traceMask=1");
    private static final List<String> MONITORING_COMMANDS =
            List.of("ruok", "mntr", "srvr", "stat", "conf", "dirs", "isro", "lead", "wchs", "zabstate", "hash", "lsnp");

    @TempDir
    Path dir;

    private final HttpClient http = HttpClient.newHttpClient();
    private final BlockingFileSystem disk = new BlockingFileSystem();
    private final List<RawSession> clients = new ArrayList<>();
    private MatriarchServer server;
    private @Nullable String forwardedFor;
    private int intervalMillis;

    private void start(String... lines) throws Exception {
        startWith("clientPort=0\nclientPortAddress=127.0.0.1\n" + String.join("\n", lines));
    }

    private void startWith(String lines) throws Exception {
        Path file = Files.writeString(dir.resolve("zoo.cfg"), """
                dataDir=%s
                admin.serverAddress=127.0.0.1
                admin.serverPort=0
                admin.rateLimiterIntervalInMS=%d
                DigestAuthenticationProvider.superDigest=%s
                %s
                """.formatted(
                        Files.createDirectories(dir.resolve("data")),
                        intervalMillis,
                        digest("super").id(),
                        lines));
        server = MatriarchServer.startOn(disk, null, ServerConfig.load(file));
        assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
    }

    @AfterEach
    void stop() throws Exception {
        disk.letGo();
        for (RawSession client : clients) {
            client.close();
        }
        server.kill();
    }

    private static Id digest(String user) throws Exception {
        byte[] hash = MessageDigest.getInstance("SHA-1").digest((user + ":secret").getBytes(StandardCharsets.UTF_8));
        return new Id("digest", user + ":" + Base64.getEncoder().encodeToString(hash));
    }

    private static Acl owner(int permissions) throws Exception {
        return new Acl(permissions, digest("owner"));
    }

    private static Acl world(int permissions) {
        return new Acl(permissions, Id.ANYONE);
    }

    private RawSession connect(String user) throws Exception {
        RawSession client = RawSession.open(server.clientPort(), 30_000);
        clients.add(client);
        client.call(new Request.Auth(0, "digest", Bytes.utf8(user + ":secret")));
        return client;
    }

    private static Request create(String path, int flags, Acl... acl) {
        return new Request.Create(OpCode.CREATE, path, Bytes.utf8("confidential"), List.of(acl), flags, 0);
    }

    private HttpRequest.Builder request(String path, @Nullable String authorization) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.adminPort() + path));
        if (forwardedFor != null) {
            forwardedFor.lines().forEach(line -> request.header("X-Forwarded-For", line));
        }
        return authorization == null ? request : request.header("Authorization", authorization);
    }

    private HttpResponse<String> get(String command, @Nullable String authorization) throws Exception {
        return http.send(request("/commands/" + command, authorization).build(), BodyHandlers.ofString());
    }

    private int status(String command, @Nullable String authorization) throws Exception {
        return get(command, authorization).statusCode();
    }

    private byte[] backup() throws Exception {
        HttpResponse<byte[]> response =
                http.send(request("/commands/snapshot", SUPER).build(), BodyHandlers.ofByteArray());
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }

    private int restore(byte[] backup, String authorization) throws Exception {
        HttpRequest upload = request("/commands/restore?wait=false", authorization)
                .POST(BodyPublishers.ofByteArray(backup))
                .build();
        return http.send(upload, BodyHandlers.ofString()).statusCode();
    }

    @Test
    void aRestrictedZnodeReservesSnapshotAndRestoreForAdministrators() throws Exception {
        start();
        byte[] empty = backup();
        RawSession owner = connect("owner");
        owner.call(create("/private", 0, owner(Permission.ALL)));
        HttpResponse<String> refused = get("snapshot", STRANGER);
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.body()).contains("superDigest", "admin.enforceClientAccess");
        assertThat(List.of(status("snap", "ip"), status("snap", OWNER), restore(empty, STRANGER)))
                .containsOnly(403);
        assertThat(get("snapshot", SUPER).body()).contains("confidential");

        owner.call(new Request.SetAcl("/", List.of(world(Permission.ALL), owner(Permission.READ)), -1));
        assertThat(status("snapshot", OWNER)).isEqualTo(403);
        owner.call(new Request.SetAcl("/", List.of(world(Permission.ALL), owner(Permission.ALL)), -1));
        assertThat(status("snapshot", STRANGER)).isEqualTo(403);
        assertThat(status("snapshot", OWNER)).isEqualTo(200);
        assertThat(restore(empty, OWNER)).isEqualTo(200);
    }

    @Test
    void aClientThatNamesItselfInTheRootsAclGainsNoOtherZnode() throws Exception {
        start();
        byte[] empty = backup();
        RawSession other = connect("other");
        other.call(create("/private", EPHEMERAL, new Acl(Permission.ALL, digest("other"))));
        connect("owner").call(new Request.SetAcl("/", List.of(world(Permission.READ), owner(Permission.ALL)), -1));

        assertThat(get("snapshot", OWNER).body()).contains("superDigest").doesNotContain("confidential");
        assertThat(get("dump", OWNER).body()).contains("hidden_entries").doesNotContain("/private");
        assertThat(restore(empty, OWNER)).isEqualTo(403);

        other.call(new Request.SetAcl(
                "/private", List.of(new Acl(Permission.ALL, digest("other")), owner(Permission.READ)), -1));
        assertThat(get("dump", OWNER).body()).contains("/private");
        assertThat(status("snapshot", OWNER)).as("the ACL hides a hash").isEqualTo(403);
        other.call(new Request.SetAcl("/private", List.of(owner(Permission.READ | Permission.ADMIN)), -1));
        assertThat(get("snapshot", OWNER).body()).contains("confidential");
        assertThat(restore(empty, OWNER)).isEqualTo(403);
        assertThat(restore(empty, SUPER)).isEqualTo(200);
    }

    @Test
    void theSessionRecordSurvivesARestartAndIsGuardedLikeASnapshot() throws Exception {
        start();
        RawSession owner = connect("owner");
        owner.call(create("/public", 0, world(Permission.ALL)));
        assertThat(status("session_record", null)).isEqualTo(200);
        owner.call(create("/private", 0, owner(Permission.ALL)));
        server.close();
        start();

        assertThat(status("session_record", null)).isEqualTo(401);
        assertThat(status("session_record", OWNER)).isEqualTo(403);
        assertThat(get("session_record", SUPER).body())
                .contains("0x" + Long.toHexString(owner.id()), "127.0.0.1", "\"digest:owner\"")
                .doesNotContain("secret", digest("owner").id());
        assertThat(get("session_record?from=x", SUPER).body()).contains("Invalid from");
    }

    @Test
    void aSizeOfZeroDisablesTheSessionRecord() throws Exception {
        start("matriarch.sessionRecordSizeInKb=0");
        connect("owner").call(create("/public", 0, world(Permission.ALL)));
        server.close();

        assertThat(dir.resolve("data/session-record")).doesNotExist();
    }

    @Test
    void aReadOnlyZnodeCanBeCopiedButNotReplacedAndPasswordHashesStayHidden() throws Exception {
        start();
        byte[] empty = backup();
        RawSession owner = connect("owner");
        owner.call(create("/readable", 0, world(Permission.READ)));
        assertThat(status("snapshot", STRANGER)).isEqualTo(200);
        assertThat(restore(empty, STRANGER)).isEqualTo(403);
        owner.call(create("/hashed", 0, world(Permission.READ), owner(Permission.ALL)));
        assertThat(status("snapshot", STRANGER)).isEqualTo(403);
        owner.call(new Request.Delete("/hashed", -1));
        owner.call(new Request.Delete("/readable", -1));
        assertThat(status("snapshot", STRANGER)).isEqualTo(200);
        assertThat(restore(empty, STRANGER)).isEqualTo(200);
    }

    @Test
    void oneSettingRestoresZooKeepersBehavior() throws Exception {
        start(REQUIRED, "admin.enforceClientAccess=false");
        byte[] empty = backup();
        RawSession owner = connect("owner");
        owner.call(create("/private", EPHEMERAL, owner(Permission.ALL)));
        assertThat(get("snapshot", STRANGER).body()).contains("confidential");
        assertThat(get("dump", null).body()).contains("/private");
        assertThat(status("sysp", null)).isEqualTo(200);
        assertThat(restore(empty, STRANGER)).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheSuperUserReadsPastStates(boolean isEnforced) throws Exception {
        start("admin.enforceClientAccess=" + isEnforced);
        assertThat(status("snapshot", STRANGER)).isEqualTo(200);
        assertThat(status("history_files", STRANGER)).isEqualTo(403);
        assertThat(status("history_files?name=log.1", STRANGER)).isEqualTo(403);
        assertThat(status("history_files", SUPER)).isEqualTo(200);
    }

    @Test
    void aclsThatTheClientPortSkipsRestrictNothing() throws Exception {
        start("skipACL=yes");
        connect("owner").call(create("/private", 0, owner(Permission.ALL)));
        assertThat(restore(backup(), STRANGER)).isEqualTo(200);
    }

    @Test
    void requiredAuthenticationLeavesOnlyMonitoringOpenEvenIfAclsAreSkipped() throws Exception {
        start(REQUIRED, "skipACL=yes");
        connect("owner");
        assertOnlyMonitoringIsOpen();
        assertThat(get("cons", SUPER).body()).contains("session_id");
    }

    private String word(String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.clientPort())) {
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private List<String> metrics(@Nullable String authorization) throws Exception {
        return List.of(
                http.send(request("/metrics", authorization).build(), BodyHandlers.ofString())
                        .body(),
                get("mntr", authorization).body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "login", "unreadable root"})
    void monitoringNamesOnlyTheZnodesAndClientsThatTheCallerCouldLearnOf(String kind) throws Exception {
        start(kind.equals("login") ? REQUIRED : "", "4lw.commands.whitelist=mntr,stat");
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.clientPort());
        RawSession owner = RawSession.open(socket, 30_000);
        clients.add(owner);
        owner.call(new Request.Auth(0, "digest", Bytes.utf8("owner:secret")));
        owner.call(create("/merger", 0, world(Permission.ALL)));
        owner.call(new Request.GetData("/merger", false));
        if (kind.equals("unreadable root")) {
            owner.call(new Request.SetAcl("/", List.of(owner(Permission.ALL)), -1));
        }
        String address = "127.0.0.1:" + socket.getLocalPort();

        List<String> anonymous = new ArrayList<>(metrics(null));
        anonymous.add(word("mntr"));
        assertThat(anonymous).allSatisfy(page -> {
            assertThat(page).contains("znode_count");
            assertThat(page.contains("merger")).as("names the znode").isEqualTo(kind.equals("open"));
        });
        assertThat(List.of(get("cons", null).body(), get("stat", null).body(), word("stat")))
                .allMatch(page -> page.contains(address) != kind.equals("login"));
        assertThat(metrics(kind.equals("login") ? SUPER : OWNER)).allMatch(page -> page.contains("merger"));
        assertThat(get("stat", SUPER).body()).contains(address);
    }

    @Test
    void requiredClientCertificatesLeaveOnlyMonitoringOpenDespiteTheWhitelist() throws Exception {
        startWith(tlsPort("need") + "4lw.commands.whitelist=*");
        assertOnlyMonitoringIsOpen();
    }

    @Test
    void aTlsPortThatAdmitsEveryoneRestrictsNothing() throws Exception {
        startWith(tlsPort("want"));
        assertThat(status("snapshot", STRANGER)).isEqualTo(200);
    }

    @Test
    void aClientPortOnLoopbackLeavesOnlyMonitoringOpenToOtherHosts() throws Exception {
        start(BEHIND_PROXY, "4lw.commands.whitelist=*");
        assertThat(status("snapshot", STRANGER)).isEqualTo(200);
        forwardedFor = "192.0.2.7";
        assertOnlyMonitoringIsOpen();
    }

    @Test
    void anotherHostNeedsAnAdministratorToCopyOrReplaceEvenAnOpenDatabase() throws Exception {
        startWith("clientPort=0\n" + BEHIND_PROXY);
        byte[] backup = backup();
        assertThat(status("snapshot", STRANGER)).isEqualTo(200);

        forwardedFor = "192.0.2.7";
        for (String caller : List.of(STRANGER, "ip")) {
            assertThat(get("snapshot", caller).body()).contains("own host", "192.0.2.7", "superDigest");
            assertThat(status("snap", caller)).isEqualTo(403);
            assertThat(status("restore?wait=forecast", caller)).isEqualTo(403);
            assertThat(restore(backup, caller)).isEqualTo(403);
        }
        connect("owner").call(new Request.SetAcl("/", List.of(world(Permission.ALL), owner(Permission.ALL)), -1));
        assertThat(status("snapshot", OWNER)).isEqualTo(200);
        assertThat(restore(backup, SUPER)).isEqualTo(200);
    }

    private String tlsPort(String clientAuth) throws Exception {
        return "secureClientPort=0\nsecureClientPortAddress=127.0.0.1\nssl.clientAuth=" + clientAuth + "\n"
                + stores("ssl.");
    }

    private String stores(String prefix) throws Exception {
        Certificates certificates = new Certificates(dir);
        KeyStoreFile key = certificates.key("zk", "ip:127.0.0.1");
        KeyStoreFile trust = certificates.trusting("trust", key);
        return """
                %1$skeyStore.location=%2$s
                %1$skeyStore.password=%3$s
                %1$strustStore.location=%4$s
                %1$strustStore.password=%5$s
                """.formatted(prefix, key.location(), key.password(), trust.location(), trust.password());
    }

    private void assertOnlyMonitoringIsOpen() throws Exception {
        assertThat(status("snapshot", STRANGER)).isEqualTo(403);
        assertThat(restore(backup(), "ip")).isEqualTo(403);
        List<String> closed = new ArrayList<>(OPERATOR_COMMANDS);
        closed.addAll(List.of("cons", "dump", "wchc", "wchp"));
        for (String command : closed) {
            assertThat(List.of(status(command, null), status(command, STRANGER), status(command, SUPER)))
                    .as(command)
                    .containsExactly(401, 403, 200);
        }
        for (String command : MONITORING_COMMANDS) {
            assertThat(status(command, null)).as(command).isEqualTo(200);
        }
        for (String path : List.of("/livez", "/readyz", "/leader", "/metrics")) {
            assertThat(http.send(request(path, null).build(), BodyHandlers.discarding())
                            .statusCode())
                    .as(path)
                    .isEqualTo(200);
        }
    }

    @Test
    void aProtectedRootReservesOperatorCommandsUnlessTheyAreWhitelisted() throws Exception {
        start("4lw.commands.whitelist=srst");
        connect("owner").call(new Request.SetAcl("/", List.of(world(Permission.READ), owner(Permission.ALL)), -1));
        for (String command : OPERATOR_COMMANDS) {
            assertThat(status(command, null)).as(command).isEqualTo(command.equals("srst") ? 200 : 401);
            assertThat(status(command, OWNER)).as(command).isEqualTo(200);
        }
    }

    private HttpResponse<String> shed(String body, @Nullable String authorization) throws Exception {
        HttpRequest post = request("/commands/shed", authorization)
                .POST(BodyPublishers.ofString(body))
                .build();
        return http.send(post, BodyHandlers.ofString());
    }

    @Test
    void sheddingNeedsAllPermissionsOnTheRoot() throws Exception {
        start();
        RawSession owner = connect("owner");
        String all = "{\"percentage\":100}";
        assertThat(shed(all, null).statusCode()).isEqualTo(401);

        for (int missing = 1; missing < Permission.ALL; missing <<= 1) {
            owner.call(new Request.SetAcl("/", List.of(world(Permission.ALL - missing), owner(Permission.ALL)), -1));
            assertThat(shed(all, STRANGER).statusCode()).isEqualTo(403);
        }

        owner.ping();
        assertThat(shed(all, OWNER).body()).contains("\"connections_shed\" : 1,");
    }

    @Test
    void sheddingIsClosedToCallersThatTheClientPortWouldReject() throws Exception {
        start(REQUIRED);

        assertThat(shed("{\"percentage\":0}", "ip").statusCode()).isEqualTo(403);
        assertThat(shed("{\"percentage\":0}", SUPER).statusCode()).isEqualTo(200);
    }

    @Test
    void sheddingClosesItsShareOfTheConnectionsAndKeepsTheirSessions() throws Exception {
        start("maxClientCnxns=0");
        for (int i = 0; i < 300; i++) {
            connect("owner").call(create("/e" + i, EPHEMERAL, world(Permission.ALL)));
        }

        assertThat(JsonValue.object(shed("{ \"why\": \"a, b\", \"percentage\" : 90 }\n", "ip")
                        .body()))
                .containsEntry("command", "shed_connections")
                .containsEntry("error", null)
                .hasEntrySatisfying(
                        "connections_shed", count -> assertThat(count).hasToString("270"))
                .hasEntrySatisfying(
                        "percentage_requested", share -> assertThat(share).hasToString("90"));

        int closed = 0;
        for (int i = 0; i < 300; i++) {
            try {
                clients.get(i).ping();
            } catch (IOException shed) {
                closed++;
                try (RawSession resumed = clients.get(i).resume()) {
                    resumed.call(new Request.GetData("/e" + i, false));
                }
            }
        }
        assertThat(closed).isEqualTo(270);
    }

    @Test
    void sheddingRejectsBadInputAndClosesNothing() throws Exception {
        start();
        RawSession client = connect("owner");

        for (String value : List.of("-1", "101", "99999999999", "\"all\"", "null", "true", "[100]", "100,", "")) {
            assertThat(shed("{\"percentage\":" + value + "}", SUPER).statusCode())
                    .as(value)
                    .isEqualTo(400);
        }
        for (String body : List.of("", "100", "{}", "{\"percent\":100}", "{\"percentage\":100", " ".repeat(100_000))) {
            HttpResponse<String> response = shed(body, SUPER);
            assertThat(response.statusCode()).as(body).isEqualTo(400);
            assertThat(response.body()).contains("percentage");
        }
        assertThat(status("shed_connections", SUPER)).isEqualTo(405);
        assertThat(shed("{\"percentage\":\"0\"}", SUPER).body()).contains("\"connections_shed\" : 0,");
        client.ping();
    }

    @Test
    void forwardedAddressesCountOnlyIfTheProxyIsTrusted() throws Exception {
        start();
        Acl office = new Acl(Permission.ALL, new Id("ip", "192.0.2.0/24"));
        connect("owner").call(new Request.SetAcl("/", List.of(office), -1));
        forwardedFor = "192.0.2.7";
        assertThat(status("snapshot", "ip")).isEqualTo(403);
        server.kill();
        start(BEHIND_PROXY);
        assertThat(status("snapshot", "ip")).isEqualTo(200);
    }

    /** A proxy appends to the client's header, or adds a header of its own. */
    @ParameterizedTest
    @ValueSource(strings = {", ", "\n"})
    void onlyTheAddressThatTheProxyAddedCounts(String separator) throws Exception {
        start(BEHIND_PROXY);
        Acl office = new Acl(Permission.ALL, new Id("ip", "192.0.2.0/24"));
        connect("owner").call(new Request.SetAcl("/", List.of(office), -1));

        forwardedFor = "192.0.2.7" + separator + "198.51.100.7";
        assertThat(status("snapshot", "ip")).isEqualTo(403);
        forwardedFor = "198.51.100.7" + separator + "192.0.2.7";
        assertThat(status("snapshot", "ip")).isEqualTo(200);
    }

    @Test
    void listingsOmitPathsThatTheCallerCannotReadUnlessTheyAreWhitelisted() throws Exception {
        start("4lw.commands.whitelist=wchp");
        RawSession owner = connect("owner");
        owner.call(create("/private", 0, owner(Permission.ALL)));
        owner.call(create("/private/open", 0, world(Permission.ALL)));
        for (String path : List.of("/public", "/private/open/lock")) {
            owner.call(create(path, EPHEMERAL, world(Permission.ALL)));
            owner.call(new Request.Exists(path, true));
        }
        for (String command : List.of("dump", "watches")) {
            assertThat(get(command, null).body())
                    .contains("/public", "\"hidden_entries\" : 1", "\"error\" : null")
                    .doesNotContain("/private");
            assertThat(get(command, OWNER).body())
                    .contains("/private/open/lock")
                    .doesNotContain("hidden_entries");
        }
        assertThat(get("watches_by_path", null).body()).contains("/private/open/lock");
    }

    @Test
    void aZnodeThatIsRestrictedOnlyWhileTheSnapshotIsTakenIsNotDisclosed() throws Exception {
        intervalMillis = 1_000_000_000;
        start();
        RawSession owner = connect("owner");
        // A blocked fsync holds the snapshot back, and the writes queue up behind it.
        disk.hold();
        owner.enqueue(create("/private", 0, owner(Permission.ALL)));
        owner.enqueue(new Request.Delete("/private", -1));
        owner.flush();
        disk.awaitForce();
        HttpRequest request = request("/commands/snapshot", STRANGER).build();
        CompletableFuture<HttpResponse<String>> first = http.sendAsync(request, BodyHandlers.ofString());
        CompletableFuture<HttpResponse<String>> second = http.sendAsync(request, BodyHandlers.ofString());
        // One request hits the rate limit, which shows that the other one has passed its first check.
        assertThat(first.applyToEither(second, HttpResponse::statusCode).get()).isEqualTo(429);
        disk.letGo();
        assertThat(List.of(first.get().statusCode(), second.get().statusCode())).containsExactlyInAnyOrder(403, 429);
    }

    @Test
    void aZnodeThatIsRestrictedDuringTheUploadIsNotReplaced() throws Exception {
        start();
        byte[] empty = backup();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.adminPort())) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            socket.getOutputStream()
                    .write(
                            ("POST /commands/restore HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nAuthorization: ip\r\n"
                                            + "Content-Length: " + empty.length + "\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            assertThat(in.readLine()).contains(" 100 ");
            connect("owner").call(create("/private", 0, owner(Permission.ALL)));
            socket.getOutputStream().write(empty);
            assertThat(in.lines().filter(line -> line.startsWith("HTTP/")).findFirst())
                    .hasValueSatisfying(line -> assertThat(line).contains(" 403 "));
        }
    }

    /** This module lacks the console, so a request that passes the admin port's checks gets 501. */
    private int consoleStatus() throws Exception {
        return http.send(request("/console/api/v1/znode", null).build(), BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void theConsoleDoesNotLendTheServersAddressToARemoteCaller() throws Exception {
        Path password = Files.writeString(dir.resolve("password"), "secret");
        start(BEHIND_PROXY, "console.enabled=true", "console.passwordPath=" + password);
        RawSession owner = connect("owner");
        owner.call(create("/office", 0, new Acl(Permission.ALL, new Id("ip", "198.51.100.0/24"))));
        forwardedFor = "192.0.2.7";
        assertThat(consoleStatus()).isEqualTo(501);
        owner.call(create("/local", 0, new Acl(Permission.ALL, new Id("ip", "127.0.0.1"))));
        assertThat(consoleStatus()).isEqualTo(403);
        forwardedFor = null;
        assertThat(consoleStatus()).isEqualTo(501);
        owner.call(new Request.Delete("/local", -1));
        forwardedFor = "192.0.2.7";
        assertThat(consoleStatus()).isEqualTo(501);
    }

    @Test
    void aUnifiedPortDoesNotOpenTheConsoleToRemotePlaintext() throws Exception {
        start(
                BEHIND_PROXY,
                "console.enabled=true",
                "admin.portUnification=true",
                "admin.needClientAuth=true",
                stores("ssl.quorum."));
        assertThat(consoleStatus()).isEqualTo(501);
        forwardedFor = "192.0.2.7";
        assertThat(consoleStatus()).isEqualTo(403);
    }

    @Test
    void aRestoreCannotGrantThePermissionToReconfigure() throws Exception {
        start("reconfigEnabled=true");
        RawSession administrator = connect("super");
        administrator.call(new Request.SetAcl("/zookeeper/config", Acl.OPEN, -1));
        byte[] reconfigurable = backup();
        administrator.call(new Request.SetAcl("/zookeeper/config", Acl.READ, -1));
        assertThat(restore(reconfigurable, STRANGER)).isEqualTo(403);
        assertThat(restore(backup(), STRANGER)).isEqualTo(200);
    }
}
