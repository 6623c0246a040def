package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command snapshot: who may, how often, and what comes (SURFACE-4). */
@Timeout(60)
@VerifyTier
class AdminSnapshotTest {
    private static final String ANYBODY = "digest somebody:secret";

    @TempDir
    Path dir;

    private MatriarchServer server;
    private RawSession client;

    @BeforeEach
    void start() throws Exception {
        server = start(300_000);
    }

    private MatriarchServer start(int intervalMillis) throws Exception {
        Path file = Files.writeString(dir.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                admin.serverAddress=127.0.0.1
                admin.serverPort=0
                admin.rateLimiterIntervalInMS=%d
                """.formatted(dir.resolve("data"), intervalMillis));
        Files.createDirectories(dir.resolve("data"));
        MatriarchServer started = MatriarchServer.start(ServerConfig.load(file));
        assertThat(started.awaitServing(Duration.ofSeconds(30))).isTrue();
        client = RawSession.open(started.clientPort(), 30_000);
        return started;
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.kill();
    }

    private HttpResponse<byte[]> ask(String method, String command, @Nullable String proof) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.adminPort() + "/commands/" + command))
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (proof != null) {
            request.header("Authorization", proof);
        }
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private void create(String path, int bytes) throws Exception {
        client.call(new Request.Create(OpCode.CREATE, path, Bytes.wrap(new byte[bytes]), Acl.OPEN, 0, 0));
    }

    @Test
    void aSnapshotHoldsAllThatWasWrittenBeforeAndStartsAServer() throws Exception {
        for (int i = 0; i < 20; i++) {
            create("/n" + i, 100_000);
        }
        HttpResponse<byte[]> answer = ask("GET", "snapshot", ANYBODY);
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("snapshot_size")).contains(Integer.toString(answer.body().length));
        String zxid = answer.headers().firstValue("last_zxid").orElseThrow().substring(2);
        Path other = Files.createDirectories(dir.resolve("other/version-2"));
        Files.write(other.resolve("snapshot." + zxid), answer.body());
        ServerConfig config = ServerConfig.builder()
                .dataDir(other.getParent())
                .clientAddress("127.0.0.1", 0)
                .admin(AdminSettings.at("127.0.0.1", 0))
                .build();
        try (MatriarchServer restored = MatriarchServer.start(config)) {
            assertThat(restored.awaitServing(Duration.ofSeconds(30))).isTrue();
            assertThat(restored.treeDigest()).isEqualTo(server.treeDigest());
        }
    }

    @Test
    void whoeverAsksMustBeSomebodyWithAllRightsOnTheRoot() throws Exception {
        assertThat(ask("GET", "snapshot", null).statusCode()).isEqualTo(401);
        assertThat(ask("GET", "snap", "sasl somebody").statusCode()).isEqualTo(401);
        assertThat(ask("GET", "snap", "digest a b").statusCode()).isEqualTo(401);
        assertThat(ask("POST", "rest", null).statusCode()).isEqualTo(401);
        // Of user "owner" with the password "secret".
        String owner = "owner:" + sha1("owner:secret");
        client.call(new Request.SetAcl(
                "/",
                List.of(new Acl(Permission.ALL, new Id("digest", owner)), new Acl(Permission.READ, Id.ANYONE)),
                -1));
        assertThat(ask("GET", "snapshot", "ip").statusCode()).isEqualTo(403);
        assertThat(ask("GET", "snapshot", "digest owner:wrong").statusCode()).isEqualTo(403);
        assertThat(ask("GET", "snapshot", "digest owner:secret").statusCode()).isEqualTo(200);
    }

    private static String sha1(String text) throws Exception {
        byte[] hash = MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder().encodeToString(hash);
    }

    @Test
    void oneIsTakenAtATime() throws Exception {
        server.kill();
        server = start(100_000_000);
        HttpResponse<byte[]> named = ask("GET", "snapshot?streaming=false", "ip");
        assertThat(named.statusCode()).isEqualTo(200);
        assertThat(new String(named.body(), StandardCharsets.UTF_8))
                .isEqualTo("{\n  \"command\" : \"snapshot\",\n  \"error\" : null\n}");
        assertThat(ask("GET", "snapshot", "ip").statusCode()).isEqualTo(429);
        assertThat(new String(ask("GET", "monitor", null).body(), StandardCharsets.UTF_8))
                .contains("\"snapshot_rate_limited_count\" : 1,", "\"snapshot_error_count\" : 0,");
    }
}
