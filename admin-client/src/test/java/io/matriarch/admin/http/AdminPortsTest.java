package io.matriarch.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.junit.VerifyTier;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.FutureTask;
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
            FutureTask<List<AdminUrl>> urls =
                    new FutureTask<>(() -> AdminPorts.of(List.of(server), ClientAccess.plain()));
            Thread.ofVirtual().start(urls);
            try (Socket client = port.accept()) {
                assertThat(client.getInputStream().readNBytes(4))
                        .asString(UTF_8)
                        .isEqualTo("peer");
                client.getOutputStream().write(response.getBytes(UTF_8));
            }

            assertThat(urls.get()).isEmpty();
        }
    }
}
