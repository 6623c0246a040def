package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A thousand connections to the admin port that ask badly, read nothing or say nothing. */
@Timeout(120)
@VerifyTier
class CrowdedAdminPortTest {
    private static final int CONNECTIONS = 1_000;

    private static final List<String> WORDS = List.of(
            "",
            "GET /commands/nothing HTTP/1.1\r\nHost: a\r\n\r\n",
            "GET /commands/monitor HTTP/1.1\r\nX: " + "y".repeat(20_000),
            "GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n".repeat(20),
            "POST /commands/restore HTTP/1.1\r\nContent-Length: 1000000000\r\n\r\n",
            "\0\1\2\3\r\n\r\n");

    @TempDir
    Path dir;

    private final List<Socket> crowd = new ArrayList<>();
    private MatriarchServer server;

    @BeforeEach
    void start() throws InterruptedException {
        server = MatriarchServer.start(ServerConfig.builder()
                .dataDir(dir)
                .preAllocBytes(0)
                .clientAddress("127.0.0.1", 0)
                .admin(AdminSettings.at("127.0.0.1", 0))
                .build());
        assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : crowd) {
            socket.close();
        }
        server.kill();
    }

    private HttpResponse<String> get(String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + server.adminPort() + path);
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(uri)
                                .timeout(Duration.ofSeconds(60))
                                .build(),
                        BodyHandlers.ofString());
    }

    @Test
    void clientsNoticeNothingAndProbesGetIn() throws Exception {
        try (RawSession client = RawSession.open(server.clientPort(), 20_000)) {
            for (int i = 0; i < CONNECTIONS; i++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.adminPort());
                crowd.add(socket);
                socket.getOutputStream().write(WORDS.get(i % WORDS.size()).getBytes(StandardCharsets.US_ASCII));
                if (i % 10 == 0) {
                    client.call(new Request.Create(
                            OpCode.CREATE, "/n" + i, Bytes.EMPTY, Acl.OPEN, 0, Request.Create.NO_TTL));
                }
            }
            assertThat(get("/livez").statusCode()).isEqualTo(200);
            assertThat(get("/metrics").body()).contains("znode_count ");
            assertThat(get("/commands/nothing").body()).contains("Unknown command: nothing");
            client.call(new Request.GetData("/n0", false));
        }
    }
}
