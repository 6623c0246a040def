package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.admin.http.AdminUrl;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A connection to one address of a name verifies the certificate against that name. */
@VerifyTier
class SelectedAddressTlsTest {
    @Test
    void certificate_mustHaveTheName(@TempDir Path directory) throws Exception {
        TestIdentity authority = TestIdentity.root("authority");
        Path keys = Files.writeString(
                directory.resolve("server.pem"), authority.issue("zk.test", 1).pem());
        Path trusted = Files.writeString(directory.resolve("ca.pem"), authority.certificatePem());
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        settings.setProperty("zookeeper.ssl.keyStore.location", keys.toString());
        settings.setProperty("zookeeper.ssl.trustStore.location", trusted.toString());
        Network network = new Network(null, 60_000, new ClientAccess(settings, List.of()));
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(network.access().httpsContext()));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        try {
            int port = server.getAddress().getPort();
            assertThat(get(network, "zk.test", port).status()).isEqualTo(200);
            assertThatThrownBy(() -> get(network, "other.test", port)).hasMessageContaining("other.test");
            network.connect(new Address("zk.test", port, loopback("zk.test"))).close();
            assertThatThrownBy(() -> network.connect(new Address("other.test", port, loopback("other.test"))))
                    .hasMessageContaining("other.test");
        } finally {
            server.stop(0);
        }
    }

    private static AdminClient.Reply get(Network network, String name, int port) throws IOException {
        return new AdminClient(new AdminUrl(URI.create("https://" + name + ":" + port), loopback(name)), network)
                .get("ruok");
    }

    private static InetAddress loopback(String name) throws IOException {
        return InetAddress.getByAddress(name, new byte[] {127, 0, 0, 1});
    }
}
