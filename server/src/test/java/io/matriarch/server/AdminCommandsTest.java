package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.admin.JsonValue;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every command in every role, beside what Apache's 3.9 answered there: the same fields with the same types (SURFACE-4). */
@Timeout(120)
@VerifyTier
class AdminCommandsTest {
    private static final String HOST = "127.0.0.1";
    private static final List<String> ROLES = List.of("leader", "follower", "observer");

    /** What is missing on purpose; docs/reference/compatibility.md has the reasons. */
    private static final Set<String> MISSING = Set.of("observers.observers[].queued_packets");

    @TempDir
    static Path dir;

    private static final List<MatriarchServer> SERVERS = new ArrayList<>();
    private static MatriarchServer alone;
    private static final List<RawSession> CLIENTS = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        Path file = dir.resolve("zoo.cfg");
        Files.writeString(file, """
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                admin.serverAddress=127.0.0.1
                admin.serverPort=0
                ssl.quorum.keyStore.password=secret
                """.formatted(Files.createDirectory(dir.resolve("alone"))));
        alone = MatriarchServer.start(ServerConfig.load(file));
        List<MemberConfig> members = members(4);
        for (MemberConfig member : members) {
            SERVERS.add(MatriarchServer.start(config("server" + member.sid())
                    .ensemble(member.sid(), members)
                    .build()));
        }
        for (MatriarchServer server : SERVERS) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        }
        assertThat(alone.awaitServing(Duration.ofSeconds(60))).isTrue();
        clientAt(alone);
        clientAt(inRole("follower"));
        clientAt(inRole("leader"));
    }

    @AfterAll
    static void stop() throws IOException {
        for (RawSession client : CLIENTS) {
            client.close();
        }
        SERVERS.forEach(MatriarchServer::kill);
        alone.kill();
    }

    private static ServerConfig.Builder config(String name) throws IOException {
        return ServerConfig.builder()
                .dataDir(Files.createDirectory(dir.resolve(name)))
                .clientAddress(HOST, 0)
                .admin(AdminSettings.at(HOST, 0));
    }

    /** The last one observes. */
    private static List<MemberConfig> members(int count) {
        List<MemberConfig> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int quorumPort = FreePorts.next();
            int electionPort = FreePorts.next();
            members.add(new MemberConfig(
                    new ServerId(i + 1L), HOST, quorumPort, electionPort, i + 1 < count, (HostPort) null));
        }
        return members;
    }

    /** With an ephemeral znode and watches. */
    private static void clientAt(MatriarchServer server) throws IOException {
        RawSession client = RawSession.open(server.clientPort(), 30_000);
        CLIENTS.add(client);
        String path = "/of" + client.id();
        client.call(new Request.Create(OpCode.CREATE, path, Bytes.EMPTY, Acl.OPEN, 1, 0));
        client.call(new Request.GetData(path, true));
    }

    private static MatriarchServer inRole(String role) {
        return SERVERS.stream()
                .filter(server ->
                        server.status().role().name().toLowerCase(Locale.ROOT).startsWith(role.substring(0, 4)))
                .findFirst()
                .orElseThrow();
    }

    private static HttpResponse<String> get(MatriarchServer server, String path) throws Exception {
        URI uri = URI.create("http://" + HOST + ":" + server.adminPort() + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static Map<String, @Nullable Object> command(MatriarchServer server, String name) throws Exception {
        HttpResponse<String> response = get(server, "/commands/" + name);
        assertThat(response.headers().firstValue("content-type")).contains("application/json");
        return JsonValue.object(response.body());
    }

    private static Map<String, @Nullable Object> recorded(String role, String name) throws IOException {
        try (InputStream in = AdminCommandsTest.class.getResourceAsStream("admin/" + role + "/" + name + ".json")) {
            return JsonValue.object(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static List<String> recordings(String role) throws Exception {
        Path directory =
                Path.of(AdminCommandsTest.class.getResource("admin/" + role).toURI());
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString().replace(".json", ""))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void everyFieldIsThereWithItsType() throws Exception {
        Set<String> different = new TreeSet<>();
        for (String name : recordings("standalone")) {
            String question = name.equals("set_trace_mask") ? name + "?traceMask=2" : name;
            compare(name, recorded("standalone", name), command(alone, question), different);
        }
        for (String role : ROLES) {
            for (String name : recordings(role)) {
                compare(name, recorded(role, name), command(inRole(role), name), different);
            }
        }
        assertThat(MISSING)
                .containsAll(different.stream()
                        .map(name -> name.replaceFirst("^stats\\.", "server_stats."))
                        .toList());
    }

    @Test
    void theEnvironmentHasTheMemoryUnderTheNamesOfEveryRelease() throws Exception {
        assertThat(command(alone, "environment"))
                .containsKeys("os.memory.max", "jvm.memory.free", "jvm.memory.max", "jvm.memory.total");
    }

    @Test
    void anAnswerSaysWhatItWasAskedForAndWhetherSomethingIsWrong() throws Exception {
        assertThat(command(alone, "conf"))
                .containsEntry("command", "configuration")
                .containsEntry("error", null);
        assertThat(command(alone, "nothing")).containsEntry("error", "Unknown command: nothing");
        assertThat(command(alone, "stmk"))
                .containsEntry("error", "setTraceMask requires long traceMask argument")
                .containsEntry("command", "set_trace_mask");
        assertThat(get(alone, "/commands").body())
                .startsWith("<a href=\"/commands/close_session\">close_session</a>\n<br/>\n<a href=")
                .contains("<a href=\"/commands/configuration\">configuration</a>\n<br/>\n");
        assertThat(get(alone, "/elsewhere").statusCode()).isEqualTo(404);
    }

    @Test
    void passwordsAreNotTold() throws Exception {
        assertThat(get(alone, "/commands/icfg").body())
                .contains("keyStore.password=***")
                .doesNotContain("secret");
        System.setProperty("zookeeper.test.password", "secret");
        try {
            assertThat(command(alone, "sysp")).containsEntry("zookeeper.test.password", "***");
        } finally {
            System.clearProperty("zookeeper.test.password");
        }
    }

    @Test
    void probesAreAnsweredByRole() throws Exception {
        for (String role : ROLES) {
            MatriarchServer server = inRole(role);
            assertThat(get(server, "/livez").statusCode()).isEqualTo(200);
            assertThat(get(server, "/readyz").statusCode()).isEqualTo(200);
            assertThat(get(server, "/leader").statusCode()).isEqualTo(role.equals("leader") ? 200 : 503);
        }
        assertThat(get(inRole("follower"), "/leader").body())
                .isEqualTo("not the leader: this server is up to date; server "
                        + inRole("leader").config().self() + " leads\n");
        assertThat(get(alone, "/leader").statusCode()).isEqualTo(200);
    }

    @Test
    void theLeaderTellsOfItsObservers() throws Exception {
        MatriarchServer observer = inRole("observer");
        clientAt(observer);
        Map<?, ?> told = firstObserver();
        assertThat(told.get("sid")).isEqualTo(observer.config().self().value());
        assertThat((Long) told.get("requests")).isPositive();
        assertThat((Long) told.get("last_zxid")).isPositive();
        command(inRole("leader"), "orst");
        assertThat(firstObserver().get("requests")).isEqualTo(0L);
        assertThat(command(inRole("follower"), "observers"))
                .containsEntry("synced_observers", 0L)
                .containsEntry("observers", List.of());
    }

    private static Map<?, ?> firstObserver() throws Exception {
        return (Map<?, ?>) ((List<?>) command(inRole("leader"), "observers").get("observers")).get(0);
    }

    @Test
    void whoeverFailsToProveWhoTheyAreIsCounted() throws Exception {
        Object before = command(alone, "monitor").get("auth_failed_count");
        try (RawSession stranger = RawSession.open(alone.clientPort(), 30_000)) {
            assertThatThrownBy(() -> stranger.call(new Request.Auth(0, "nonesuch", Bytes.EMPTY)))
                    .hasMessageContaining("AuthFailed");
        }
        Map<String, @Nullable Object> after = command(alone, "monitor");
        assertThat(before).isEqualTo(0L);
        assertThat(after).containsEntry("auth_failed_count", 1L).containsEntry("non_mtls_remote_conn_count", 0L);
        assertThat((Long) after.get("non_mtls_local_conn_count")).isPositive();
    }

    @Test
    void monitorHasTheFieldsOfMntr() throws Exception {
        assertThat(command(inRole("leader"), "monitor"))
                .containsEntry("server_state", "leader")
                .containsKeys(
                        "peer_state", "znode_count", "max_jvm_pause_time_ms", "synced_followers", "packets_received");
        assertThat(get(alone, "/metrics").body()).contains("# TYPE znode_count gauge\nznode_count ");
    }

    /** Names the fields of {@code theirs} that {@code ours} lacks or has with another type. */
    private static void compare(String at, @Nullable Object theirs, @Nullable Object ours, Set<String> different) {
        if (theirs instanceof Map<?, ?> fields && ours instanceof Map<?, ?> known) {
            boolean isTable =
                    fields.keySet().stream().anyMatch(key -> key.toString().matches("\\d+|/.*"));
            if (isTable && !known.isEmpty()) {
                // By session, server or path: every entry is like the others.
                compare(
                        at + ".*",
                        fields.values().iterator().next(),
                        known.values().iterator().next(),
                        different);
            } else if (!isTable) {
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    String name = at + "." + field.getKey();
                    if (known.containsKey(field.getKey())) {
                        compare(name, field.getValue(), known.get(field.getKey()), different);
                    } else {
                        different.add(name);
                    }
                }
            }
        } else if (theirs instanceof List<?> list && ours instanceof List<?> known) {
            if (!list.isEmpty() && !known.isEmpty()) {
                compare(at + "[]", list.get(0), known.get(0), different);
            }
        } else if (theirs != null && (ours == null || !theirs.getClass().equals(ours.getClass()))) {
            different.add(at + " is " + ours + ", not like " + theirs);
        }
    }
}
