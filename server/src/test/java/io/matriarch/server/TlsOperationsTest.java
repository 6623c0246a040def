package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.client.Request;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Reports of TLS problems at startup, in a dry run, and in the log, warnings and metrics of a running server. */
@Timeout(90)
@VerifyTier
class TlsOperationsTest {
    private static final String PLAINTEXT = "clientPort=0\nclientPortAddress=127.0.0.1\n";
    private static final String SECURE = "secureClientPort=0\nsecureClientPortAddress=127.0.0.1\n"
            + "ssl.keyStore.location=DIR/key.pem\nssl.trustStore.location=DIR/ca.pem\n";
    private static final String QUORUM_STORES =
            "ssl.quorum.keyStore.location=DIR/key.pem\nssl.quorum.trustStore.location=DIR/ca.pem\n";
    private static final String ENSEMBLE = PLAINTEXT + QUORUM_STORES
            + "initLimit=5\nsyncLimit=5\nserver.1=127.0.0.1:2888:3888\nserver.2=127.0.0.1:2889:3889\n";
    private static final String HTTPS = QUORUM_STORES
            + "admin.enableServer=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort=0\nadmin.forceHttps=true\n";

    @TempDir
    Path dir;

    private final Logger log = (Logger) LoggerFactory.getLogger("io.matriarch.server.internal.host.TlsMonitor");
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getLevel() + " " + event.getFormattedMessage());
        }
    };
    private TestIdentity ca;
    private TestIdentity own;
    private MatriarchServer server;

    @BeforeEach
    void issue() throws Exception {
        ca = TestIdentity.root("ca");
        own = ca.issue("zk", 100);
        Files.writeString(dir.resolve("ca.pem"), ca.certificatePem());
        Files.writeString(dir.resolve("key.pem"), own.pem());
        Files.writeString(Files.createDirectory(dir.resolve("data")).resolve("myid"), "1");
        appender.start();
        log.setLevel(ch.qos.logback.classic.Level.INFO);
        log.addAppender(appender);
    }

    @AfterEach
    void stop() {
        log.detachAppender(appender);
        log.setLevel(null);
        if (server != null) {
            server.kill();
        }
    }

    private ServerConfig config(String settings) throws IOException {
        String admin = settings.contains("admin.") ? "" : "admin.enableServer=false\n";
        String text = "dataDir=DIR/data\nforceSync=no\n4lw.commands.whitelist=*\n" + admin + settings;
        return ServerConfig.load(Files.writeString(
                dir.resolve("zoo.cfg"), text.replace("DIR", dir.toString().replace('\\', '/'))));
    }

    private void start(String settings) throws Exception {
        server = MatriarchServer.start(config(settings));
        assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
    }

    private void installWrongKey() throws Exception {
        Files.writeString(dir.resolve("key.pem"), ca.issue("zk", 100).keyPem() + own.certificatePem());
    }

    private Certificate presentedOn(int port, String protocol) throws Exception {
        try (SSLSocket socket = (SSLSocket)
                KeyStores.context(own, ca).getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setEnabledProtocols(new String[] {protocol});
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    private String query(String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.clientPort())) {
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String nextLine() throws InterruptedException {
        return String.valueOf(lines.poll(20, TimeUnit.SECONDS));
    }

    @Test
    void clientPortOffersTls12And13() throws Exception {
        start(SECURE);
        assertThat(presentedOn(server.secureClientPort(), "TLSv1.2")).isEqualTo(own.certificate());
        assertThat(presentedOn(server.secureClientPort(), "TLSv1.3")).isEqualTo(own.certificate());
        assertThat(lines).isEmpty();
    }

    @Test
    void genericProtocolNameMeansTheDefaultVersions() throws Exception {
        assertThat(config(SECURE + "ssl.protocol=TLS\n")
                        .clientTls()
                        .orElseThrow()
                        .keys()
                        .protocols())
                .containsExactly("TLSv1.3", "TLSv1.2");
    }

    @Test
    void serverThatCouldServeNoClientDoesNotStart() throws Exception {
        installWrongKey();
        assertThat(DryStart.of(config(SECURE)).refusal()).contains("key.pem", "does not match", "CN=zk");
        assertThat(DryStart.of(config(ENSEMBLE + "sslQuorum=true\n")).refusal()).contains("does not match");
        assertThatThrownBy(() -> start(SECURE))
                .isInstanceOf(ServerStartException.class)
                .hasMessageContaining("does not match");
    }

    @Test
    void dryRunOnlyWarnsIfPlaintextStillWorks() throws Exception {
        installWrongKey();
        for (String settings :
                new String[] {PLAINTEXT + SECURE, PLAINTEXT + HTTPS, ENSEMBLE + "portUnification=true\n"}) {
            DryStart start = DryStart.of(config(settings));
            assertThat(start.refusal()).isNull();
            assertThat(start.notices()).as(settings).anyMatch(notice -> notice.contains("does not match"));
        }
    }

    @Test
    void dryRunReportsAnAdminPortThatWouldStayClosed() throws Exception {
        Files.writeString(dir.resolve("key.pem"), own.certificatePem());
        assertThat(DryStart.of(config(PLAINTEXT + HTTPS)).notices())
                .anyMatch(notice -> notice.contains("admin port") && notice.contains("no private key"));
    }

    @ParameterizedTest
    @CsvSource({
        "2281, 127.0.0.1, false",
        "127.0.0.1:2281, 0.0.0.0, false",
        "127.0.0.1:2281, 127.0.0.1, false",
        "localhost:2281, 127.0.0.1, false",
        "127.0.0.2:2281, 127.0.0.1, true",
        "2181, 127.0.0.1, true"
    })
    void serverLineOpensNoPlaintextPortAtTheTlsAddress(String part, String host, boolean isOpened) throws Exception {
        String members = ENSEMBLE.replace(PLAINTEXT, "").replace(":3888", ":3888;" + part);
        String secure = SECURE.replace("Port=0", "Port=2281").replace("127.0.0.1", host);

        assertThat(config(members + secure).clientAddress().isPresent()).isEqualTo(isOpened);
    }

    @Test
    void expiredCertificateIsAWarningWithAMetric() throws Exception {
        TestIdentity expired = ca.issue("zk", -1);
        Files.writeString(dir.resolve("key.pem"), expired.pem());
        assertThat(DryStart.of(config(SECURE)).notices()).anyMatch(notice -> notice.contains("expired"));
        start(PLAINTEXT + SECURE);
        assertThat(nextLine()).contains("WARN", "CN=zk", "expired");
        assertThat(query("peer")).contains("CN=zk", "expired");
        assertThat(query("mntr"))
                .contains("client_matriarch_certificate_expiry_timestamp_seconds\t"
                        + expired.certificate().getNotAfter().toInstant().getEpochSecond());
    }

    private Socket connect(int port, TestIdentity client) throws Exception {
        Socket socket =
                KeyStores.context(client, ca).getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(15_000);
        return socket;
    }

    /** Sends a request on a connection that stays open, and returns the status line. */
    private static String probe(Socket socket) throws IOException {
        socket.getOutputStream().write("HEAD /livez HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList()
                .get(0);
    }

    @Test
    void removedCa_closesOnlyTheConnectionsThatDependOnIt() throws Exception {
        TestIdentity removed = TestIdentity.root("removed");
        Files.writeString(dir.resolve("ca.pem"), ca.certificatePem() + removed.certificatePem());
        start(SECURE + HTTPS + "admin.needClientAuth=true\n");
        TestIdentity ann = removed.issue("ann", 10);
        try (Socket ofAnn = connect(server.secureClientPort(), ann);
                Socket ofAnnOverHttps = connect(server.adminPort(), ann);
                RawSession bob = RawSession.open(connect(server.secureClientPort(), own), 40_000);
                Socket ofBobOverHttps = connect(server.adminPort(), own)) {
            RawSession.open(ofAnn, 40_000).call(new Request.GetData("/", false));
            assertThat(List.of(probe(ofAnnOverHttps), probe(ofBobOverHttps))).allMatch(line -> line.contains(" 200 "));

            Files.writeString(dir.resolve("ca.pem"), ca.certificatePem());

            assertThat(ofAnn.getInputStream().read()).isEqualTo(-1);
            assertThat(ofAnnOverHttps.getInputStream().read()).isEqualTo(-1);
            assertThat(new String[] {nextLine(), nextLine()}).allMatch(line -> line.contains("reloaded"));
            assertThat(bob.call(new Request.GetData("/", false)).body()).isNotNull();
            assertThat(probe(ofBobOverHttps)).contains(" 200 ");
        }
    }

    @Test
    void expiringClientCertificate_isReportedWithoutItsSubjectToStrangers() throws Exception {
        start(SECURE + "admin.enableServer=true\nadmin.serverPort=0\nadmin.serverAddress=127.0.0.1\n");
        TestIdentity ann = ca.issue("ann", TestIdentity.newKeys("EC"), -360, 5);
        try (RawSession client = RawSession.open(connect(server.secureClientPort(), ann), 40_000)) {
            client.call(new Request.GetData("/", false));
            URI metrics = URI.create("http://127.0.0.1:" + server.adminPort() + "/metrics");
            assertThat(HttpClient.newHttpClient()
                            .send(HttpRequest.newBuilder(metrics).build(), BodyHandlers.ofString())
                            .body())
                    .contains(
                            "\nmatriarch_client_certificate_expiring 1",
                            "\nmatriarch_certificate_expiry_timestamp_seconds{")
                    .doesNotContain("CN=ann");
        }
    }

    @Test
    void failedRenewalKeepsTheKeysOfClientAndAdminPortsUntilItIsCorrected() throws Exception {
        start(PLAINTEXT + SECURE + HTTPS);
        int[] ports = {server.secureClientPort(), server.adminPort()};
        installWrongKey();
        for (int port : ports) {
            assertThat(nextLine()).contains("WARN", "does not match", "previous");
            assertThat(presentedOn(port, "TLSv1.3")).isEqualTo(own.certificate());
        }
        assertThat(query("peer")).contains("does not match");
        assertThat(query("mntr")).contains("client_matriarch_tls_failing\t1", "admin_matriarch_tls_failing\t1");

        TestIdentity renewed = ca.issue("zk", 200);
        Files.writeString(dir.resolve("key.pem"), renewed.pem());
        assertThat(new String[] {nextLine(), nextLine()}).allMatch(line -> line.matches("INFO .*reloaded.*"));
        for (int port : ports) {
            assertThat(presentedOn(port, "TLSv1.3")).isEqualTo(renewed.certificate());
        }
        assertThat(query("peer")).doesNotContain("does not match");
        assertThat(query("mntr")).contains("client_matriarch_tls_failing\t0");
    }
}
