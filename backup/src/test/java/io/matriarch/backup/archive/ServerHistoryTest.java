package io.matriarch.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.report.Progress;
import io.matriarch.junit.VerifyTier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@VerifyTier
class ServerHistoryTest {
    private final List<ServerSocket> ports = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (ServerSocket port : ports) {
            port.close();
        }
    }

    @Test
    void follower_doesNotStandInForAServerThatCouldNotBeRead() throws IOException {
        Address follower = server("follower");
        Address closing = listen("");

        assertThatThrownBy(() -> download(follower, closing))
                .isInstanceOf(ArchiveException.class)
                .hasMessageContainingAll("leader", closing.toString(), "maxClientCnxns");
        download(follower);
        download(follower, closing, server("leader"));
    }

    @Test
    void follower_doesNotStandInForAServerWhoseAdminPortFails() throws IOException {
        Address failing = listen(
                "{\"adminUrl\":\"http://" + listen("HTTP/1.1 500 Error\r\nContent-Length: 0\r\n\r\n") + "/commands\"}");

        assertThatThrownBy(() -> download(server("follower"), failing))
                .isInstanceOf(ArchiveException.class)
                .hasMessageContainingAll("leader", "500");
    }

    private static void download(Address... servers) throws IOException {
        ServerHistory.download(List.of(servers), List.of(), ClientAccess.plain(), Progress.NONE)
                .close();
    }

    private Address server(String state) throws IOException {
        String body = "{\"files\":[],\"server_stats\":{\"server_state\":\"" + state + "\"}}";
        Address admin =
                listen("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: "
                        + body.length() + "\r\n\r\n" + body);
        return listen("{\"adminUrl\":\"http://" + admin + "/commands\"}");
    }

    private Address listen(String response) throws IOException {
        ServerSocket port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        ports.add(port);
        Thread.ofVirtual().start(() -> {
            while (!port.isClosed()) {
                try (Socket client = port.accept()) {
                    respond(client, response);
                } catch (IOException e) {
                    // The client has left, or the test has ended.
                }
            }
        });
        return new Address("127.0.0.1", port.getLocalPort());
    }

    private static void respond(Socket client, String response) throws IOException {
        if (response.startsWith("HTTP")) {
            BufferedReader request = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            String line;
            do {
                line = request.readLine();
            } while (line != null && !line.isEmpty());
        } else {
            client.getInputStream().skipNBytes(4);
        }
        client.getOutputStream().write(response.getBytes(UTF_8));
    }
}
