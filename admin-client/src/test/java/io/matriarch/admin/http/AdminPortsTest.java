package io.matriarch.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@VerifyTier
class AdminPortsTest {
    @ParameterizedTest
    @ValueSource(strings = {"state: standalone\n", "{\"adminUrl\":{}}"})
    void serverWithoutAUrlInItsResponse_isOmitted(String response) throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Address server = new Address("127.0.0.1", port.getLocalPort());
            FutureTask<AdminPorts> urls =
                    new FutureTask<>(() -> AdminPorts.of(List.of(), List.of(server), new Network(null, 50_000)));
            Thread.ofVirtual().start(urls);
            try (Socket client = port.accept()) {
                assertThat(client.getInputStream().readNBytes(4))
                        .asString(UTF_8)
                        .isEqualTo("peer");
                client.getOutputStream().write(response.getBytes(UTF_8));
            }

            assertThat(urls.get()).isEqualTo(new AdminPorts(List.of(), List.of()));
        }
    }

    @Test
    void serverThatMayBeRunning_isReportedAsMissed() {
        Network network = new Network(null, 1000, new Network(null, 1000).access(), (server, word) -> {
            if (server.port() == 1 && word.equals("srvr")) {
                return "Zookeeper version: 3.9.5\n";
            }
            throw switch (server.port()) {
                case 2 -> new ConnectException("Connection refused");
                case 3 -> new SocketTimeoutException("timed out");
                default -> new IOException("closed");
            };
        });
        List<Address> servers = IntStream.rangeClosed(1, 4)
                .mapToObj(port -> new Address("127.0.0.1", port))
                .toList();

        assertThat(AdminPorts.of(List.of(), servers, network).missed())
                .containsExactly("127.0.0.1:3: timed out", "127.0.0.1:4: closed");
    }
}
