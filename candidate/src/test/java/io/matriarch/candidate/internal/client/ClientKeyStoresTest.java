package io.matriarch.candidate.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.keys.internal.Der;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ZooKeeper's client connects to a TLS socket, which reports the certificate that it sees. */
@Timeout(120)
@VerifyTier
class ClientKeyStoresTest {
    private static final String REFUSED = "refused";

    private final TestIdentity ca = TestIdentity.root("ca");
    private final ZKClientConfig settings = new ZKClientConfig();

    @TempDir
    Path directory;

    @BeforeEach
    void configure() throws Exception {
        settings.setProperty("zookeeper.client.secure", "true");
        use("trustStore", "ca.pem", ca.certificatePem());
        use("keyStore", "client.pem", ca.issue("first", 10).pem());
    }

    private void use(String store, String name, String text) throws IOException {
        settings.setProperty(
                "zookeeper.ssl." + store + ".location",
                Files.writeString(directory.resolve(name), text).toString());
    }

    private SSLServerSocket listen(String names) throws Exception {
        SSLServerSocket server =
                (SSLServerSocket) KeyStores.context(ca.issue("server", 10, Extension.alternativeNames(names)), ca)
                        .getServerSocketFactory()
                        .createServerSocket(0, 5, InetAddress.getLoopbackAddress());
        server.setNeedClientAuth(true);
        server.setSoTimeout(60_000);
        return server;
    }

    private static ZooKeeper connect(SSLServerSocket server, ZKClientConfig config) throws IOException {
        InetAddress named =
                InetAddress.getByAddress("localhost", server.getInetAddress().getAddress());
        ServerRotation hosts = new ServerRotation(
                List.of(new InetSocketAddress(named, server.getLocalPort())), host -> new InetAddress[] {named});
        return new ZooKeeper("localhost", 60_000, event -> {}, false, hosts, config);
    }

    private static String subjectOf(Socket accepted) {
        try {
            return ((SSLSocket) accepted).getSession().getPeerPrincipal().getName();
        } catch (IOException e) {
            return REFUSED;
        }
    }

    private String handshake(String serverNames, ZKClientConfig config) throws Exception {
        SSLServerSocket server = listen(serverNames);
        ZooKeeper client = connect(server, config);
        try (server;
                Socket accepted = server.accept()) {
            return subjectOf(accepted);
        } finally {
            client.close();
        }
    }

    @Test
    void keyStoreForClients_takesPrecedence() throws Exception {
        use("client.keyStore", "separate.pem", ca.issue("separate", 10).pem());

        assertThat(handshake("dns:localhost", ClientConfigView.forClient(settings)))
                .contains("CN=separate");
    }

    @Test
    void separateFilesWithPkcs1Key_areReadAgainForEachConnection() throws Exception {
        TestIdentity rsa = ca.issue("first", TestIdentity.newKeys("RSA"), -1, 10);
        byte[] pkcs1 =
                Der.elementsOf(rsa.keys().getPrivate().getEncoded()).get(2).content();
        use("keyStore", "tls.key", TestIdentity.block("RSA PRIVATE KEY", "", pkcs1));
        use("keyStore", "tls.crt", rsa.certificatePem());
        // ZooKeeper's reader keeps only the last of two authorities with one name.
        use(
                "trustStore",
                "ca.crt",
                ca.certificatePem() + TestIdentity.root("ca").certificatePem());
        SSLServerSocket server = listen("dns:localhost");
        ZooKeeper client = connect(server, ClientConfigView.forClient(settings));
        try (server) {
            try (Socket accepted = server.accept()) {
                assertThat(subjectOf(accepted)).isEqualTo("CN=first");
                TestIdentity renewed = ca.issue("second", 10);
                Files.writeString(directory.resolve("tls.key"), renewed.keyPem());
                Files.writeString(directory.resolve("tls.crt"), renewed.certificatePem());
            }
            try (Socket accepted = server.accept()) {
                assertThat(subjectOf(accepted)).isEqualTo("CN=second");
            }
        } finally {
            client.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, dns:other",
        "false, dns:other",
        "true, ip:127.0.0.1",
        "false, ip:127.0.0.1",
        "false, dns:localhost"
    })
    void hostNames_areVerifiedAsWithZooKeepersReader(String fips, String names) throws Exception {
        settings.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        settings.setProperty("zookeeper.fips-mode", fips);
        assertThat(handshake(names, ClientConfigView.forClient(settings))).isEqualTo(handshake(names, settings));
    }

    @Test
    void wrongHostName_isRefusedUnlessVerificationIsDisabled() throws Exception {
        assertThat(handshake("dns:other", ClientConfigView.forClient(settings))).isEqualTo(REFUSED);
        settings.setProperty("zookeeper.ssl.hostnameVerification", "false");
        assertThat(handshake("dns:other", ClientConfigView.forClient(settings))).isEqualTo("CN=first");
    }

    @Test
    void serverOfAnotherAuthority_isRefused() throws Exception {
        use("trustStore", "ca.crt", TestIdentity.root("ca").certificatePem());
        assertThat(handshake("dns:localhost", ClientConfigView.forClient(settings)))
                .isEqualTo(REFUSED);
    }

    @Test
    void hiddenKeyStore_isNotPresented() throws Exception {
        assertThat(handshake(
                        "dns:localhost", ClientConfigView.of(settings).with("zookeeper.ssl.keyStore.location", null)))
                .isEqualTo(REFUSED);
    }

    /** Without a PEM trust store, ZooKeeper's client reads the stores itself. */
    @Test
    void hiddenKeyStore_alsoHidesTheOneForClients() throws Exception {
        use("client.keyStore", "separate.pem", ca.issue("separate", 10).pem());
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", ca.certificate());
        Path file = directory.resolve("ca.jks");
        try (OutputStream out = Files.newOutputStream(file)) {
            trusted.store(out, new char[0]);
        }
        settings.setProperty("zookeeper.ssl.trustStore.location", file.toString());
        ClientConfigView view = ClientConfigView.of(settings);

        assertThat(handshake("dns:localhost", view)).contains("CN=separate");
        assertThat(handshake("dns:localhost", view.with("zookeeper.ssl.keyStore.location", null)))
                .isEqualTo(REFUSED);
    }

    @Test
    void certificateWithoutKey_isReported() throws Exception {
        use("keyStore", "tls.crt", ca.certificatePem());
        assertThatThrownBy(() -> ClientKeyStores.context(settings))
                .hasMessageContainingAll("tls.crt", "no private key", ".key");
    }

    @Test
    void aViewKeepsItsContext_untilAStoreChanges(@TempDir Path stores) throws Exception {
        Path trusted = Files.writeString(
                stores.resolve("ca.pem"), TestIdentity.root("first").certificatePem());
        ClientConfigView view =
                ClientConfigView.of(new ZKClientConfig()).with("zookeeper.ssl.trustStore.location", trusted.toString());
        SSLContext first = ClientKeyStores.context(view);
        assertThat(ClientKeyStores.context(view)).isSameAs(first);

        Files.writeString(trusted, TestIdentity.root("second").certificatePem());
        assertThat(ClientKeyStores.context(view)).isNotSameAs(first);
    }
}
