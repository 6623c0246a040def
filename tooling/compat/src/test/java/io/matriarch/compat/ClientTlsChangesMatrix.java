package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.TlsSetup;
import io.matriarch.harness.tls.Extension;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What operators change about TLS while clients write: the certificate of a server, and clear text for TLS (CLIENT-18). */
@Timeout(300)
class ClientTlsChangesMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final Duration REST = Duration.ofMillis(5);

    private static TlsSetup certificates;
    private static ZKClientConfig alice;

    @BeforeAll
    static void makeCertificates() {
        certificates = new TlsSetup(Path.of("target", "compat", "ClientTlsChangesMatrix-keys"));
        alice = certificates.client(certificates.issue("alice"));
    }

    /** The new certificate is shown to whoever comes next; whoever is connected notices nothing. */
    @ParameterizedTest
    @EnumSource
    void certificateIsRenewedUnderLoad(Flavor flavor) throws Exception {
        int port = FreePorts.next();
        Path key = certificates.issue("server-" + flavor, TlsSetup.LOOPBACK);
        EnsembleProcess alone = SERVERS.start(
                "renewed-" + flavor,
                List.of(flavor),
                options -> certificates.serving(options, port, key).withSetting("client.certReload", "true"));
        // ZooKeeper opens its secure port after the plaintext port has started to serve.
        String before = await("the secure port")
                .atMost(BOUND)
                .ignoreException(ConnectException.class)
                .until(() -> shownOn(port), shown -> true);
        try (Writer writer = new Writer("127.0.0.1:" + port, alice, "/written", REST)) {
            certificates.issue("server-" + flavor, TlsSetup.LOOPBACK);
            await("another certificate")
                    .atMost(BOUND)
                    .until(() -> !shownOn(port).equals(before));
            int count = writer.count();
            await("writes go on").atMost(BOUND).until(() -> writer.count() > count + 20);
            staysOutWhereTheNameIsWrong(flavor, port);
            writer.stopWriting();
            assertThat(writer.losses()).isZero();
            assertThat(writer.reconnects()).isZero();
        }
        alone.close();
    }

    private static void staysOutWhereTheNameIsWrong(Flavor flavor, int port) throws Exception {
        String before = shownOn(port);
        certificates.issue("server-" + flavor, Extension.alternativeNames("dns:elsewhere.example"));
        await("a certificate for another name")
                .atMost(BOUND)
                .until(() -> !shownOn(port).equals(before));
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, Clients.SESSION_TIMEOUT_MILLIS, event -> {}, alice);
        try {
            await("several attempts")
                    .during(Duration.ofSeconds(4))
                    .atMost(BOUND)
                    .until(() -> client.getState() == ZooKeeper.States.CONNECTING);
        } finally {
            client.close(1000);
        }
    }

    private static String shownOn(int port) throws Exception {
        try (ClientX509Util tls = new ClientX509Util()) {
            SSLContext context = tls.createSSLContext(alice);
            try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
                socket.setSoTimeout((int) BOUND.toMillis());
                return socket.getSession().getPeerCertificates()[0].toString();
            }
        }
    }

    /** Clients move from clear text to TLS one by one on the port that they know, and then nobody speaks clear text. */
    @ParameterizedTest
    @EnumSource
    void clientsMoveOverToTlsOneByOne(Flavor flavor) throws Exception {
        Path key = certificates.issue("unified-" + flavor, TlsSetup.LOOPBACK);
        EnsembleProcess ensemble =
                SERVERS.create("moved-" + flavor, List.of(flavor), options -> certificates.withKey(options, key));
        ServerProcess server = ensemble.server(1);
        ensemble.startAll(Clients.SERVING_BOUND);
        String address = ensemble.connectString();
        try (Writer first = new Writer(address, "/first", REST)) {
            PeerSecurity.rollOut(ensemble, Map.of("client.portUnification", "true"));
            try (Writer second = new Writer(address, alice, "/second", REST)) {
                int written = first.count();
                await("both write").atMost(BOUND).until(() -> first.count() > written + 20 && second.count() > 20);
                first.stopWriting();
                second.stopWriting();
                assertThat(first.hasKeptSession()).isTrue();
                assertThat(second.losses()).isZero();
            }
        }
        if (flavor == Flavor.MATRIARCH) {
            assertThat(Files.readString(server.log())).contains("a client at 127.0.0.1 uses plaintext; set");
        }
        ensemble.close();
    }
}
