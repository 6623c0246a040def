package io.matriarch.server;

import static io.matriarch.server.HttpsProbe.SCRAPE;
import static io.matriarch.server.HttpsProbe.connect;
import static io.matriarch.server.HttpsProbe.inPlaintext;
import static io.matriarch.server.HttpsProbe.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.server.tls.BlockingPeerTls;
import io.matriarch.server.tls.HostnameForecast;
import io.matriarch.wire.election.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Single-purpose certificates in separate stores. Each direction has its own CA, so that the use of a wrong store fails. */
@Timeout(120)
@VerifyTier
class SeparateStoresTest {
    private static final String STORES = """
            ssl.quorum.keyStore.location=DIR/server.pem
            ssl.quorum.trustStore.location=DIR/server-ca.pem
            ssl.quorum.client.keyStore.location=DIR/client.pem
            ssl.quorum.server.trustStore.location=DIR/client-ca.pem
            """;
    private static final String PLAINTEXT = "clientPort=0\nclientPortAddress=127.0.0.1\n";

    @TempDir
    Path dir;

    private final TestIdentity serverCa = TestIdentity.root("server-ca");
    private final TestIdentity clientCa = TestIdentity.root("client-ca");
    private final TestIdentity accepting = serverCa.issue("in", 100, Extension.LOOPBACK, Extension.SERVER_AUTH);
    private final TestIdentity connecting = clientCa.issue("out", 100, Extension.LOOPBACK, Extension.CLIENT_AUTH);
    private final TestIdentity ofServerCa = serverCa.issue("other", 100, Extension.LOOPBACK, Extension.CLIENT_AUTH);
    private final String ensemble = PLAINTEXT + "initLimit=10\nsyncLimit=5\nsslQuorum=true\n" + STORES + member(1, "")
            + member(2, "") + member(3, ":observer");
    private final List<MatriarchServer> servers = new ArrayList<>();

    private static String member(int id, String role) {
        return "server." + id + "=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + role + "\n";
    }

    @BeforeEach
    void writeStores() throws Exception {
        write("server-ca.pem", serverCa.certificatePem());
        write("client-ca.pem", clientCa.certificatePem());
        write("server.pem", accepting.pem());
        write("client.pem", connecting.pem());
    }

    @AfterEach
    void stop() {
        servers.forEach(MatriarchServer::kill);
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(dir.resolve(name), text);
    }

    private Path file(int id, String settings) throws IOException {
        Files.writeString(Files.createDirectories(dir.resolve("data" + id)).resolve("myid"), "" + id);
        String admin = settings.contains("admin.") ? "" : "admin.enableServer=false\n";
        String text = "dataDir=DIR/data" + id + "\nforceSync=no\n4lw.commands.whitelist=*\n" + admin + settings;
        return write(id + ".cfg", text.replace("DIR", dir.toString().replace('\\', '/')));
    }

    private MatriarchServer start(int id, String settings) throws IOException {
        MatriarchServer server = MatriarchServer.start(ServerConfig.load(file(id, settings)));
        servers.add(server);
        return server;
    }

    private void awaitServing() throws InterruptedException {
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(40))).isTrue();
        }
    }

    private DryStart dryStart() throws IOException {
        return DryStart.of(ServerConfig.load(file(1, ensemble)));
    }

    @Test
    void votersAndAnObserverOfAFollowerJoin() throws Exception {
        // Only the follower opens this port, so the servers can share the number.
        String observerPort = "observerMasterPort=" + FreePorts.next() + "\n";
        start(1, ensemble + observerPort);
        start(2, ensemble + observerPort);
        start(3, ensemble + observerPort + "peerType=observer\n");
        awaitServing();
    }

    @Test
    void toolNeedsOnlyTheOutgoingStores() throws Exception {
        MatriarchServer server = start(1, ensemble);
        start(2, ensemble);
        awaitServing();
        String elsewhere =
                ensemble.replace("DIR/server.pem", "DIR/absent.pem").replace("DIR/client-ca.pem", "DIR/absent.pem");
        QuorumTls tls = new ToolConfig.Observer(file(3, elsewhere), null).tls().orElseThrow();

        HostPort address =
                server.config().ownEntry().orElseThrow().electionAddresses().get(0);
        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), address.port());
                SSLSocket socket = new BlockingPeerTls(tls).start(plain, address)) {
            assertThat(socket.getSession().getLocalCertificates()).containsExactly(connecting.certificate());
        }
    }

    @Test
    void clientPortTrustsOnlyTheIncomingStore() throws Exception {
        MatriarchServer server = start(
                1, "secureClientPort=0\nsecureClientPortAddress=127.0.0.1\n" + STORES.replace("ssl.quorum.", "ssl."));
        awaitServing();
        assertThat(send(connect(server.secureClientPort(), connecting, serverCa), "ruok"))
                .isEqualTo("imok");
        assertThat(send(connect(server.secureClientPort(), ofServerCa, serverCa), "ruok"))
                .isEmpty();
    }

    @Test
    void adminPortKeepsTheSharedStoresAsInZooKeeper() throws Exception {
        String admin =
                "admin.serverAddress=127.0.0.1\nadmin.serverPort=0\nadmin.forceHttps=true\nadmin.needClientAuth=true\n";
        MatriarchServer server = start(1, PLAINTEXT + STORES + admin);
        awaitServing();
        assertThat(send(connect(server.adminPort(), ofServerCa, serverCa), SCRAPE))
                .contains("znode_count");
        assertThat(send(connect(server.adminPort(), connecting, serverCa), SCRAPE))
                .isEmpty();
    }

    @Test
    void selfTestAcceptsSinglePurposeCertificates() throws Exception {
        assertThat(dryStart().refusal()).isNull();
        assertThat(dryStart().notices()).noneMatch(notice -> notice.contains("TLS"));
        assertThat(HostnameForecast.of(ServerConfig.load(file(1, ensemble)))).isEmpty();
    }

    @Test
    void selfTestNamesTheStoreAtFault() throws Exception {
        write("client.pem", clientCa.issue("out", 100, Extension.SERVER_AUTH).pem());
        assertNotice("client.pem", "clientAuth");

        write("client.pem", ofServerCa.pem());
        assertNotice("client.pem", "client-ca.pem", "would reject");

        write("client.pem", clientCa.issue("out", 5, Extension.CLIENT_AUTH).pem());
        assertNotice("client.pem", "expires in");

        write("client.pem", connecting.pem());
        write("server.pem", clientCa.issue("in", 100, Extension.SERVER_AUTH).pem());
        assertNotice("server.pem", "server-ca.pem", "would reject");

        write("client.pem", accepting.keyPem() + connecting.certificatePem());
        assertThat(dryStart().refusal()).contains("client.pem", "does not match");
    }

    private void assertNotice(String... facts) throws IOException {
        assertThat(dryStart().notices()).anySatisfy(notice -> assertThat(notice).contains(facts));
    }

    @Test
    void forecastCoversTheHostOfTheOutgoingCertificate() throws Exception {
        write(
                "client.pem",
                clientCa.issue("out", 100, Extension.alternativeNames("dns:elsewhere"))
                        .pem());
        String strict = ensemble + "ssl.quorum.allowReverseDnsLookup=false\n";
        assertThat(HostnameForecast.of(ServerConfig.load(file(1, strict))))
                .singleElement()
                .satisfies(mismatch -> assertThat(mismatch.description()).contains("client.pem", "elsewhere"));
        assertThat(HostnameForecast.of(
                        ServerConfig.load(file(1, strict + "ssl.quorum.clientHostnameVerification=false\n"))))
                .isEmpty();
    }

    @Test
    void outgoingKeyIsReloadedUnlessItIsWorse() throws Exception {
        MatriarchServer server = start(1, ensemble + "sslQuorumReloadCertFiles=true\n");
        write("client.pem", ofServerCa.pem());
        Await.await("the rejected reload")
                .until(() -> inPlaintext(server.clientPort(), "peer").contains("were not reloaded"));

        // The second server trusts only the new CA, so the ensemble forms only if the first one presents the new
        // certificate.
        TestIdentity newCa = TestIdentity.root("new-ca");
        write("client-ca.pem", clientCa.certificatePem() + newCa.certificatePem());
        write("new-ca.pem", newCa.certificatePem());
        write(
                "client.pem",
                newCa.issue("renewed", 5, Extension.LOOPBACK, Extension.CLIENT_AUTH)
                        .pem());
        Await.await("the reload")
                .until(() -> inPlaintext(server.clientPort(), "peer").matches("(?s).*CN=renewed[^;]*expires in.*"));
        start(2, ensemble.replace("client-ca.pem", "new-ca.pem"));
        awaitServing();
    }
}
