package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.tls.Certificates;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The TLS port in a server line, as in ZooKeeper 3.10. */
@Timeout(60)
@VerifyTier
class SecurePortInLineTest {
    private static final int TIMEOUT_MILLIS = 20_000;

    @TempDir
    static Path keys;

    private static KeyStoreFile key;
    private static KeyStoreFile trust;

    @TempDir
    Path dir;

    private final String member = "server.1=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + ":participant;";
    private final int plainPort = FreePorts.next();
    private final int securePort = FreePorts.next();
    private final String plain = "127.0.0.1:" + plainPort;
    private final String secure = "127.0.0.1:" + securePort;
    private MatriarchServer server;

    @BeforeAll
    static void createCertificates() throws Exception {
        Certificates certificates = new Certificates(keys);
        key = certificates.key("zk", "ip:127.0.0.1");
        trust = certificates.trusting("trust", key);
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void aLineWithOnlyASecurePortOpensNoPlaintextPort() throws Exception {
        start(configure(member + ";" + secure + "\n" + stores()));

        assertThat(server.clientPort()).isEqualTo(-1);
        assertThat(overTls(securePort)
                        .call(new Request.GetData("/zookeeper/config", false), Response.Data.class)
                        .data()
                        .asUtf8())
                .contains(member + ";" + secure + "\n");
    }

    @Test
    void aSecurePortNeedsKeys_andMustAgreeWithTheStaticPort() {
        assertThatThrownBy(() -> ServerConfig.load(configure(member + plain + ";" + secure)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("ssl.keyStore.location");
        assertThatThrownBy(() -> ServerConfig.load(
                        configure(member + ";" + secure + "\nsecureClientPort=" + plainPort + "\n" + stores())))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("server.1", "conflicts with secureClientPort");
    }

    @Test
    void reconfigurationMovesTheSecurePort_andClosesThePlaintextPort() throws Exception {
        Path file = configure(member + plain + ";" + secure + "\nsecureClientPort=" + securePort + "\n" + stores());
        start(file);
        RawSession plaintext = RawSession.open(plainPort, TIMEOUT_MILLIS);
        int movedPort = FreePorts.next();

        overTls(securePort).call(new Request.Reconfig(member + ";127.0.0.1:" + movedPort, null, null, -1));

        await().until(() -> isOpen(movedPort) && !isOpen(securePort) && !isOpen(plainPort));
        assertThatThrownBy(() -> plaintext.call(new Request.Exists("/", false))).isInstanceOf(IOException.class);
        server.close();
        start(file);
        assertThat(server.secureClientPort()).isEqualTo(movedPort);
        assertThat(server.clientPort()).isEqualTo(-1);
    }

    private Path configure(String lines) throws IOException {
        Files.writeString(dir.resolve("myid"), "1");
        return Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + """

                initLimit=10
                syncLimit=5
                standaloneEnabled=false
                reconfigEnabled=true
                skipACL=yes
                forceSync=no
                admin.enableServer=false
                """ + lines);
    }

    private static String stores() {
        return "ssl.keyStore.location=" + key.location() + "\nssl.keyStore.password=" + key.password()
                + "\nssl.trustStore.location=" + trust.location() + "\nssl.trustStore.password=" + trust.password()
                + "\n";
    }

    private void start(Path file) throws Exception {
        server = MatriarchServer.start(ServerConfig.load(file));
        assertThat(server.awaitServing(Duration.ofSeconds(20))).isTrue();
    }

    private static RawSession overTls(int port) throws Exception {
        return RawSession.open(
                Certificates.context(key, trust)
                        .getSocketFactory()
                        .createSocket(InetAddress.getLoopbackAddress(), port),
                TIMEOUT_MILLIS);
    }

    private static boolean isOpen(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }
}
