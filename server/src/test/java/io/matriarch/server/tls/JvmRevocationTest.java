package io.matriarch.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JVM's revocation properties. The JDK reads them once, so the server runs in a process of its own. */
@VerifyTier
class JvmRevocationTest {
    @TempDir
    Path dir;

    @Test
    void explicitFalseOverridesThePropertyExceptOnHttpPorts() throws Exception {
        String output = ProcessCommand.java(Trial.class, "-Dcom.sun.net.ssl.checkRevocation=true")
                .arguments(dir.toString().replace('\\', '/'))
                .run(Duration.ofSeconds(90))
                .output();

        assertThat(output.lines())
                .filteredOn(line -> line.startsWith("RESULT"))
                .as(output)
                .containsExactly(
                        "RESULT crl=: client false, admin false", "RESULT crl=false: client true, admin false");
    }

    /** Reports which ports accept a certificate whose revocation status is unknown, because it names no URL. */
    static final class Trial {
        private Trial() {}

        public static void main(String[] arguments) throws Exception {
            Path dir = Path.of(arguments[0]);
            TestIdentity ca = TestIdentity.root("ca");
            TestIdentity own = ca.issue("zk", 100);
            Files.writeString(dir.resolve("ca.pem"), ca.certificatePem());
            Files.writeString(dir.resolve("key.pem"), own.pem());
            // The client trusts the server's certificate itself, so only the server checks revocation.
            SSLContext client = KeyStores.context(ca.issue("client", 100), own);
            for (String crl : new String[] {"", "false"}) {
                String stores = "ssl.keyStore.location=DIR/key.pem\nssl.trustStore.location=DIR/ca.pem\n"
                        + (crl.isEmpty() ? "" : "ssl.crl=" + crl + "\n");
                String text = stores + stores.replace("ssl.", "ssl.quorum.") + """
                        dataDir=DIR/data
                        4lw.commands.whitelist=ruok
                        secureClientPort=0
                        secureClientPortAddress=127.0.0.1
                        admin.serverAddress=127.0.0.1
                        admin.serverPort=0
                        admin.forceHttps=true
                        admin.needClientAuth=true
                        """;
                Path file = Files.writeString(dir.resolve("zoo.cfg"), text.replace("DIR", arguments[0]));
                try (MatriarchServer server = MatriarchServer.start(ServerConfig.load(file))) {
                    assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
                    System.out.println("RESULT crl=" + crl + ": client "
                            + responds(client, server.secureClientPort(), "ruok") + ", admin "
                            + responds(client, server.adminPort(), "GET /commands/ruok HTTP/1.0\r\n\r\n"));
                }
            }
        }

        private static boolean responds(SSLContext client, int port, String request) throws IOException {
            Socket socket = client.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
            try (socket) {
                socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                return socket.getInputStream().read() >= 0;
            } catch (IOException rejected) {
                return false;
            }
        }
    }
}
