package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.tls.Certificates;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.election.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole servers whose clients speak TLS, with the JDK's sockets as clients (CLIENT-18). */
@Timeout(60)
@VerifyTier
class ClientTlsTest {
    private static final int TIMEOUT_MILLIS = 20_000;

    @TempDir
    static Path keys;

    private static KeyStoreFile own;
    private static KeyStoreFile alice;
    private static KeyStoreFile stranger;
    private static KeyStoreFile trust;

    @TempDir
    Path dir;

    private final BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
    private final List<Socket> sockets = new ArrayList<>();
    private MatriarchServer server;

    @BeforeAll
    static void makeCertificates() throws Exception {
        Certificates certificates = new Certificates(keys);
        own = certificates.key("zk", "ip:127.0.0.1");
        alice = certificates.key("alice", "");
        stranger = certificates.key("stranger", "");
        trust = certificates.trusting("trust", own, alice);
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        server.kill();
    }

    private void start(ClientTlsSettings tls, UnaryOperator<ServerConfig.Builder> adjust) throws InterruptedException {
        ServerConfig.Builder config = ServerConfig.builder()
                .dataDir(dir.resolve("data"))
                .fsyncsLog(false)
                .clientTls(tls);
        server = MatriarchServer.start(adjust.apply(config).build(), event -> {
            if (event instanceof TraceEvent.Warning warning) {
                warnings.add(warning.text());
            }
        });
        assertThat(server.awaitServing(Duration.ofSeconds(20))).isTrue();
    }

    private static ClientTlsSettings ofItsOwn() {
        return ClientTlsSettings.at("127.0.0.1", 0, Certificates.forClients(own, trust, false));
    }

    private Socket clear(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        sockets.add(socket);
        return socket;
    }

    private SSLSocket tls(int port, KeyStoreFile key) throws Exception {
        SSLSocket socket = (SSLSocket) Certificates.context(key, trust)
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        sockets.add(socket);
        return socket;
    }

    private String warning() throws InterruptedException {
        String text = warnings.poll(10, TimeUnit.SECONDS);
        return text == null ? "no warning" : text;
    }

    /** Its certificate is who the client is, and much may be under way at a time. */
    @Test
    void portForTlsIsEnoughForAServer() throws Exception {
        start(ofItsOwn(), config -> config);
        assertThat(server.clientPort()).isEqualTo(-1);
        RawSession client = RawSession.open(tls(server.secureClientPort(), alice), TIMEOUT_MILLIS);
        List<Acl> creator = List.of(new Acl(31, new Id("auth", "")));
        client.call(new Request.Create(OpCode.CREATE, "/own", Bytes.wrap(new byte[300_000]), creator, 0, 0));
        for (int i = 0; i < 20; i++) {
            client.send(new Request.GetData("/own", false));
        }
        for (int i = 0; i < 20; i++) {
            assertThat(client.receiveOk().body())
                    .isInstanceOfSatisfying(
                            Response.Data.class,
                            reply -> assertThat(reply.data()).isEqualTo(Bytes.wrap(new byte[300_000])));
        }
        assertThat(client.call(new Request.GetAcl("/own"), Response.AclList.class)
                        .acl())
                .containsExactly(new Acl(31, new Id("x509", "CN=alice")));
    }

    @Test
    void whoeverIsUnknownIsHungUpOnWithAReason() throws Exception {
        start(ofItsOwn(), config -> config);
        assertThatThrownBy(() -> RawSession.open(tls(server.secureClientPort(), stranger), TIMEOUT_MILLIS))
                .isInstanceOf(IOException.class);
        assertThat(warning())
                .startsWith("no TLS with a client at 127.0.0.1: it presented no certificate signed by a CA in the"
                        + " trust")
                .contains("add its issuer to the trust store", "ssl.keyStore.location");
        assertThatThrownBy(() -> RawSession.open(clear(server.secureClientPort()), TIMEOUT_MILLIS))
                .isInstanceOf(IOException.class);
        assertThat(warning()).contains("it uses plaintext; set zookeeper.client.secure=true");
    }

    private static ClientTlsSettings with(QuorumTls.ClientAuth clientAuth, boolean verifiesClients) {
        QuorumTls keys = new QuorumTls(
                QuorumTls.Use.CLIENTS,
                true,
                false,
                own,
                trust,
                List.of("TLSv1.3"),
                List.of(),
                clientAuth,
                true,
                verifiesClients,
                false,
                QuorumTls.Revocation.UNCHECKED,
                300,
                false);
        return ClientTlsSettings.at("127.0.0.1", 0, keys);
    }

    @Test
    void certificateOfAClientMayHaveToNameItsAddress() throws Exception {
        start(with(QuorumTls.ClientAuth.NEED, true), config -> config);
        assertThatThrownBy(() -> RawSession.open(tls(server.secureClientPort(), alice), TIMEOUT_MILLIS))
                .isInstanceOf(IOException.class);
        assertThat(warning())
                .startsWith("certificate of the client at 127.0.0.1 is for ")
                .endsWith("ssl.clientHostnameVerification=false");
        RawSession.open(tls(server.secureClientPort(), own), TIMEOUT_MILLIS).ping();
    }

    @Test
    void whoNeedNotShowACertificateIsNobodyWithoutOne() throws Exception {
        start(with(QuorumTls.ClientAuth.WANT, false), config -> config);
        RawSession client = RawSession.open(tls(server.secureClientPort(), stranger), TIMEOUT_MILLIS);
        List<Acl> creator = List.of(new Acl(31, new Id("auth", "")));
        assertThatThrownBy(() -> client.call(new Request.Create(OpCode.CREATE, "/own", Bytes.EMPTY, creator, 0, 0)))
                .hasMessageContaining("InvalidACL");
        RawSession.open(tls(server.secureClientPort(), alice), TIMEOUT_MILLIS)
                .call(new Request.Create(OpCode.CREATE, "/own", Bytes.EMPTY, creator, 0, 0));
    }

    /** Of one address and of all together. */
    @Test
    void connectionsOfBothPortsCount() throws Exception {
        start(ofItsOwn(), config -> config.clientAddress("127.0.0.1", 0).maxConnections(2, 0));
        RawSession.open(clear(server.clientPort()), TIMEOUT_MILLIS).ping();
        RawSession.open(tls(server.secureClientPort(), alice), TIMEOUT_MILLIS).ping();
        assertThatThrownBy(() -> RawSession.open(tls(server.secureClientPort(), alice), TIMEOUT_MILLIS))
                .isInstanceOf(IOException.class);
        assertThat(warning()).contains("maxClientCnxns");
        assertThatThrownBy(() -> RawSession.open(clear(server.clientPort()), TIMEOUT_MILLIS))
                .isInstanceOf(IOException.class);
    }

    /** Four-letter words are asked by probes, which may stay as they are. */
    @Test
    void onePortTakesBothAndTellsOfClientsInClearText() throws Exception {
        ClientTlsSettings unified =
                new ClientTlsSettings(null, true, Certificates.forClients(own, trust, true), -1, "CN=alice");
        // An ephemeral port may have belonged to another test, whose clients still try to reconnect in plaintext.
        start(unified, config -> config.clientAddress("127.0.0.1", FreePorts.next()));
        int port = server.clientPort();
        assertThat(server.secureClientPort()).isEqualTo(-1);
        assertThat(asked(clear(port))).contains("Mode: standalone");
        Socket brief = clear(port);
        brief.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
        brief.shutdownOutput();
        assertThat(new String(brief.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("Mode");
        assertThat(asked(tls(port, alice))).contains("Mode: standalone");
        RawSession.open(tls(port, alice), TIMEOUT_MILLIS).ping();
        assertThat(warnings).isEmpty();
        RawSession.open(clear(port), TIMEOUT_MILLIS).ping();
        assertThat(warning())
                .isEqualTo("a client at 127.0.0.1 uses plaintext; set zookeeper.client.secure=true on the client"
                        + " before you disable client.portUnification");
    }

    private static String asked(Socket socket) throws IOException {
        socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void whoComesWhileTooManyShakeHandsIsTurnedAwayWithAReason() throws Exception {
        ClientTlsSettings one = new ClientTlsSettings(
                new HostPort("127.0.0.1", 0), false, Certificates.forClients(own, trust, false), 1, null);
        start(one, config -> config);
        int port = server.secureClientPort();
        Socket slow = clear(port);
        // The beginning of a handshake.
        slow.getOutputStream().write(new byte[] {22, 3, 1});
        assertThatThrownBy(() -> RawSession.open(tls(port, alice), TIMEOUT_MILLIS))
                .isInstanceOf(IOException.class);
        assertThat(warning()).startsWith("1 client TLS handshakes are in progress");
        slow.close();
        // Sooner than a handshake may take: that of whoever hangs up is over at once.
        await().atMost(Duration.ofSeconds(5)).until(() -> isServed(port));
    }

    private boolean isServed(int port) throws Exception {
        try {
            RawSession.open(tls(port, alice), TIMEOUT_MILLIS).ping();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    @Test
    void handshakesAreDoneBesideTheThreadThatServesTheOthers() throws Exception {
        start(ofItsOwn(), config -> config);
        RawSession.open(tls(server.secureClientPort(), alice), TIMEOUT_MILLIS).ping();
        assertThat(Thread.getAllStackTraces().keySet())
                .anyMatch(thread -> thread.getName().startsWith("matriarch-client-tls"));
    }
}
