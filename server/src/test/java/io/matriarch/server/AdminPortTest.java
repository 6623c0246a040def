package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.tls.Certificates;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The admin port beside its server: neither keeps the other from its work. */
@Timeout(180)
@VerifyTier
class AdminPortTest {
    @TempDir
    Path dir;

    private @Nullable MatriarchServer server;

    private MatriarchServer start(String... settings) throws Exception {
        MatriarchServer started = launch(settings);
        assertThat(started.awaitServing(Duration.ofSeconds(30))).isTrue();
        return started;
    }

    private MatriarchServer launch(String... settings) throws Exception {
        List<String> lines = new ArrayList<>(List.of(
                "dataDir=" + Files.createDirectories(dir.resolve("data")),
                "clientPort=0",
                "clientPortAddress=127.0.0.1",
                "admin.serverAddress=127.0.0.1"));
        lines.addAll(List.of(settings));
        MatriarchServer started = MatriarchServer.start(ServerConfig.load(Files.write(dir.resolve("zoo.cfg"), lines)));
        server = started;
        return started;
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.kill();
        }
    }

    private static HttpResponse<String> get(HttpClient client, String url) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .timeout(Duration.ofSeconds(60))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void aPortThatIsTakenStopsNothing() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(start("admin.serverPort=" + taken.getLocalPort()).adminPort())
                    .isEqualTo(-1);
        }
    }

    @Test
    void withoutKeysThereIsNoPortRatherThanOneInClearText() throws Exception {
        MatriarchServer started = start("admin.serverPort=0", "admin.forceHttps=true");
        assertThat(started.adminPort()).isEqualTo(-1);
        assertThat(started.config().warnings())
                .anyMatch(line -> line.contains("ssl.quorum.keyStore.location: is missing")
                        && line.endsWith("the admin port is disabled"));
    }

    @Test
    void oneSwitchClosesIt() throws Exception {
        assertThat(start("admin.enableServer=false").adminPort()).isEqualTo(-1);
    }

    @Test
    void onePortSpeaksHttpsAndHttp() throws Exception {
        Certificates certificates = new Certificates(dir);
        KeyStoreFile key = certificates.key("zk", "ip:127.0.0.1");
        KeyStoreFile trust = certificates.trusting("trust", key);
        int port = start(
                        "admin.serverPort=0",
                        "admin.portUnification=true",
                        "ssl.quorum.keyStore.location=" + key.location(),
                        "ssl.quorum.keyStore.password=" + key.password(),
                        "ssl.quorum.trustStore.location=" + trust.location(),
                        "ssl.quorum.trustStore.password=" + trust.password())
                .adminPort();
        HttpClient secure = HttpClient.newBuilder().sslContext(trusting(trust)).build();
        assertThat(get(secure, "https://127.0.0.1:" + port + "/readyz").statusCode())
                .isEqualTo(200);
        assertThat(get(HttpClient.newHttpClient(), "http://127.0.0.1:" + port + "/readyz")
                        .statusCode())
                .isEqualTo(200);
        assertThat(get(secure, "https://127.0.0.1:" + port + "/metrics").body()).contains("\ninsecure_admin_count 1");
    }

    private static SSLContext trusting(KeyStoreFile trust) throws Exception {
        KeyStore store =
                KeyStore.getInstance(trust.location().toFile(), trust.password().toCharArray());
        TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
        trusted.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trusted.getTrustManagers(), null);
        return context;
    }

    @Test
    void aProbeDoesNotWaitForAServerThatDoes() throws Exception {
        MatriarchServer started = start("admin.serverPort=0");
        String url = "http://127.0.0.1:" + started.adminPort();
        HttpClient client = HttpClient.newHttpClient();
        assertThat(get(client, url + "/readyz").statusCode()).isEqualTo(200);
        started.pause();
        // From what it said before: it may only be busy.
        assertThat(get(client, url + "/livez").statusCode()).isEqualTo(200);
        assertThat(get(client, url + "/commands/ruok").body()).contains("\"error\" : null");
        await().until(() -> get(client, url + "/readyz").body(), body -> body.contains("has not responded for"));
        started.resume();
        await().until(() -> get(client, url + "/readyz").body(), body -> body.startsWith("ready: "));
    }

    @Test
    void theProbeOfALookingServer_saysThatItIsNotServing() throws Exception {
        Files.writeString(Files.createDirectories(dir.resolve("data")).resolve("myid"), "1");
        MatriarchServer looking = launch(
                "admin.serverPort=0",
                "initLimit=10",
                "syncLimit=5",
                "server.1=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next(),
                "server.2=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next());
        String url = "http://127.0.0.1:" + looking.adminPort() + "/readyz";
        HttpClient client = HttpClient.newHttpClient();
        String answer = await().atMost(Duration.ofSeconds(20))
                .until(() -> get(client, url).body(), body -> body.contains("no leader for"));
        assertThat(answer).contains("is not serving: no leader for");
    }

    @Test
    void clientsAreServedWhileStrangersKeepThePortBusy() throws Exception {
        MatriarchServer started = start("admin.serverPort=0");
        List<Socket> strangers = new ArrayList<>();
        try (RawSession client = RawSession.open(started.clientPort(), 30_000)) {
            for (int i = 0; i < 1000; i++) {
                strangers.add(stranger(started.adminPort(), i));
                if (i % 20 == 0) {
                    client.call(new Request.Create(OpCode.CREATE, "/n" + i, Bytes.EMPTY, Acl.OPEN, 0, 0));
                }
            }
            assertThat(get(HttpClient.newHttpClient(), "http://127.0.0.1:" + started.adminPort() + "/readyz")
                            .statusCode())
                    .isEqualTo(200);
            client.ping();
        } finally {
            for (Socket socket : strangers) {
                socket.close();
            }
        }
    }

    /** Asks for much and reads nothing, sends headers without an end, or says nothing. */
    private static Socket stranger(int port, int i) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        String words = switch (i % 3) {
            case 0 -> "GET /commands/system_properties HTTP/1.1\r\n\r\n".repeat(3);
            case 1 -> "GET / HTTP/1.1\r\nX: " + "x".repeat(5000);
            default -> "";
        };
        socket.getOutputStream().write(words.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }
}
