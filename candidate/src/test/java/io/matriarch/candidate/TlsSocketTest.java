package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@VerifyTier
class TlsSocketTest {
    @TempDir
    private Path directory;

    /** Some ZooKeeper releases accept only TLS 1.3 by default, and others only TLS 1.2. */
    @ParameterizedTest
    @CsvSource({
        "TLSv1.3,         ,                               ,        TLSv1.3",
        "TLSv1.2,         ,                               ,        TLSv1.2",
        "TLSv1.3 TLSv1.2, zookeeper.ssl.protocol,         TLSv1.2, TLSv1.2",
        "TLSv1.3 TLSv1.2, zookeeper.ssl.enabledProtocols, TLSv1.2, TLSv1.2"
    })
    void offersBothProtocols_unlessTheSettingsChoose(String accepted, String key, String value, String expected)
            throws Exception {
        TestIdentity identity = TestIdentity.selfSigned("localhost", Extension.LOOPBACK);
        Path keys = KeyStores.writeKeyStore(directory.resolve("keys.p12"), identity);
        Path trust = KeyStores.writeTrustStore(directory.resolve("trust.p12"), identity.certificate());
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty("zookeeper.ssl.trustStore.location", trust.toString());
        settings.setProperty("zookeeper.ssl.trustStore.password", KeyStores.PASSWORD);
        if (key != null) {
            settings.setProperty(key, value);
        }
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (SSLServerSocket server = (SSLServerSocket) KeyStores.contexts("TLS", keys, trust)
                .get()
                .getServerSocketFactory()
                .createServerSocket(0, 1, loopback)) {
            server.setEnabledProtocols(accepted.split(" "));
            CompletableFuture<Integer> served =
                    CompletableFuture.supplyAsync(() -> readOneByte(server), task -> new Thread(task).start());
            try (SSLSocket socket =
                    TlsSocket.over(new Socket(loopback, server.getLocalPort()), "127.0.0.1", settings)) {
                assertThat(socket.getSession().getProtocol()).isEqualTo(expected);
                socket.getOutputStream().write(7);
                assertThat(served.get()).isEqualTo(7);
            }
        }
    }

    /** A server that rejects the certificate can close the connection while the client still writes its part of the handshake. */
    @Test
    void aResetDuringTheHandshakeIsExplained() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = new ServerSocket(0, 1, loopback);
                Socket client = new Socket(loopback, server.getLocalPort())) {
            try (Socket accepted = server.accept()) {
                accepted.setSoLinger(true, 0);
            }
            assertThat(TlsSocket.whyNot(client, "127.0.0.1", new ZKClientConfig()))
                    .contains("the server refuses TLS with this client", "without TLS");
        }
    }

    private static int readOneByte(SSLServerSocket server) {
        try (Socket socket = server.accept()) {
            return socket.getInputStream().read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
