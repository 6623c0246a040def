package io.matriarch.server;

import static io.matriarch.server.HttpsProbe.SCRAPE;
import static io.matriarch.server.HttpsProbe.connect;
import static io.matriarch.server.HttpsProbe.inPlaintext;
import static io.matriarch.server.HttpsProbe.presentedOn;
import static io.matriarch.server.HttpsProbe.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Metrics over HTTPS, on the Prometheus port and on the admin port. */
@Timeout(90)
@VerifyTier
class MetricsTlsTest {
    private static final String METRIC = "znode_count";
    private static final String SUITE = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
    private static final String KEY = "metricsProvider.ssl.keyStore.location=DIR/key.pem\n";
    private static final String STORES = KEY + "metricsProvider.ssl.trustStore.location=DIR/ca.pem\n";

    @TempDir
    Path dir;

    private final int port = FreePorts.next();
    private final String https = "admin.enableServer=false\nmetricsProvider.httpHost=127.0.0.1\n"
            + "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider\n"
            + "metricsProvider.httpsPort=" + port + "\n";
    private final TestIdentity ca = TestIdentity.root("ca");
    private final TestIdentity own = ca.issue("zk", 100, Extension.LOOPBACK, Extension.SERVER_AUTH);
    private final TestIdentity scraper = ca.issue("prometheus", 100, Extension.CLIENT_AUTH);
    private final TestIdentity stranger = TestIdentity.root("other").issue("stranger", 100);
    private MatriarchServer server;

    @BeforeEach
    void writeStores() throws Exception {
        Files.writeString(dir.resolve("ca.pem"), ca.certificatePem());
        Files.writeString(dir.resolve("key.pem"), own.pem());
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.kill();
        }
    }

    private ServerConfig config(String settings) throws IOException {
        String text = "dataDir=DIR/data\nforceSync=no\nclientPort=0\nclientPortAddress=127.0.0.1\n" + settings;
        return ServerConfig.load(Files.writeString(
                dir.resolve("zoo.cfg"), text.replace("DIR", dir.toString().replace('\\', '/'))));
    }

    private void start(String settings) throws Exception {
        server = MatriarchServer.start(config(settings));
        assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
        Await.await("the port is open").until(() -> isOpen(port));
    }

    private static boolean isOpen(int port) {
        try {
            inPlaintext(port, SCRAPE);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private String scrapeAs(TestIdentity identity) throws Exception {
        return send(connect(port, identity, ca), SCRAPE);
    }

    private String scrapeWith(String protocol, String suite) throws Exception {
        SSLSocket socket = connect(port, scraper, ca);
        socket.setEnabledProtocols(new String[] {protocol});
        socket.setEnabledCipherSuites(new String[] {suite});
        return send(socket, SCRAPE);
    }

    @Test
    void onlyTrustedCertificatesGetMetrics() throws Exception {
        start(https + STORES);
        assertThat(scrapeAs(scraper)).contains(METRIC);
        assertThat(scrapeAs(stranger)).isEmpty();
        assertThat(inPlaintext(port, SCRAPE)).doesNotContain(METRIC);
        assertThat(server.config().warnings()).noneMatch(warning -> warning.contains("metricsProvider"));
    }

    @Test
    void theDefaultAdminPortDoesNotServeThemInPlaintext() throws Exception {
        start(https.replace("admin.enableServer=false", "admin.serverPort=0\nadmin.serverAddress=127.0.0.1") + STORES);

        assertThat(inPlaintext(server.adminPort(), SCRAPE))
                .contains("404", "httpsPort")
                .doesNotContain(METRIC);
        assertThat(server.config().warnings()).anyMatch(warning -> warning.contains("admin.enableServer=false"));
    }

    @Test
    void optionalCertificatesNeedNoTrustStore() throws Exception {
        start(https + KEY + "metricsProvider.ssl.need.client.auth=false\n");
        assertThat(scrapeAs(stranger)).contains(METRIC);
    }

    @Test
    void differentPortsServeOneProtocolEach() throws Exception {
        int plaintext = FreePorts.next();
        start(https + STORES + "metricsProvider.httpPort=" + plaintext + "\n");
        Await.await("the plaintext port is open").until(() -> isOpen(plaintext));
        assertThat(scrapeAs(scraper)).contains(METRIC);
        assertThat(inPlaintext(plaintext, SCRAPE)).contains(METRIC);
        assertThat(inPlaintext(port, SCRAPE)).doesNotContain(METRIC);
    }

    @Test
    void equalPortsServeBothProtocols() throws Exception {
        start(https + STORES + "metricsProvider.httpPort=" + port + "\n");
        assertThat(scrapeAs(scraper)).contains(METRIC);
        assertThat(scrapeAs(stranger)).isEmpty();
        assertThat(inPlaintext(port, SCRAPE)).contains(METRIC);
    }

    @ParameterizedTest
    @ValueSource(strings = {"metricsProvider.ssl.", "ssl.quorum."})
    void protocolsAndCipherSuitesGovernThePort(String prefix) throws Exception {
        String admin = "admin.serverAddress=127.0.0.1\nadmin.forceHttps=true\nadmin.serverPort=" + port + "\n";
        start((prefix.equals("ssl.quorum.") ? admin : https)
                + STORES.replace("metricsProvider.ssl.", prefix)
                + prefix + "enabledProtocols=TLSv1.2\n"
                + prefix + "ciphersuites=TLS_AES_128_GCM_SHA256," + SUITE + "\n");
        assertThat(scrapeWith("TLSv1.2", SUITE)).contains(METRIC);
        assertThat(scrapeWith("TLSv1.2", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"))
                .isEmpty();
        assertThat(scrapeWith("TLSv1.3", "TLS_AES_128_GCM_SHA256")).isEmpty();
    }

    @Test
    void certificateIsReloadedAndItsExpiryIsReported() throws Exception {
        start(https + STORES);
        TestIdentity renewed = ca.issue("zk", 5);
        Files.writeString(dir.resolve("key.pem"), renewed.pem());

        Await.await("the reload").until(() -> presentedOn(port, scraper, ca).equals(renewed.certificate()));
        assertThat(scrapeAs(scraper))
                .contains("matriarch_certificate_expiry_timestamp_seconds{key=\"metrics\"")
                .contains("matriarch_tls_failing{key=\"metrics\"");
        assertThat(inPlaintext(server.clientPort(), "peer")).contains("TLS on the metrics port", "expires in");
    }

    @Test
    void unusableKeyPreventsStartup() throws Exception {
        Files.writeString(dir.resolve("key.pem"), scraper.keyPem() + own.certificatePem());
        assertThat(DryStart.of(config(https + STORES)).refusal()).contains("metrics port", "does not match");
        assertThatThrownBy(() -> start(https + STORES)).isInstanceOf(ServerStartException.class);
    }
}
