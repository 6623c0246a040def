package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With nothing on the class path but what this library brings, its client speaks TLS. */
@Timeout(120)
@Isolated("sets system properties")
@VerifyTier
class TlsTest {
    private static final String PASSWORD = KeyStores.PASSWORD;

    @TempDir
    private Path directory;

    private Map<String, String> serverProperties;
    private ServerCnxnFactory connections;

    @BeforeEach
    void start() throws Exception {
        TestIdentity identity = TestIdentity.selfSigned("localhost", Extension.LOOPBACK);
        String store = KeyStores.writeKeyStore(directory.resolve("store.p12"), identity)
                .toString();
        String trusted = KeyStores.writeTrustStore(directory.resolve("trusted.p12"), identity.certificate())
                .toString();
        serverProperties = Map.of(
                ServerCnxnFactory.ZOOKEEPER_SERVER_CNXN_FACTORY,
                "org.apache.zookeeper.server.NettyServerCnxnFactory",
                "zookeeper.ssl.keyStore.location",
                store,
                "zookeeper.ssl.keyStore.password",
                PASSWORD,
                "zookeeper.ssl.trustStore.location",
                trusted,
                "zookeeper.ssl.trustStore.password",
                PASSWORD,
                "zookeeper.ssl.clientAuth",
                "none");
        serverProperties.forEach(System::setProperty);
        ZooKeeperServer server = new ZooKeeperServer(directory.toFile(), directory.toFile(), 500);
        connections = ServerCnxnFactory.createFactory();
        connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100, -1, true);
        connections.startup(server);
    }

    @AfterEach
    void stop() {
        connections.shutdown();
        serverProperties.keySet().forEach(System::clearProperty);
    }

    private static ZKClientConfig secured() {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty("zookeeper.client.secure", "true");
        return settings;
    }

    private CandidacyBuilder candidacy(ZKClientConfig settings) {
        return Candidacy.builder("127.0.0.1:" + connections.getLocalPort(), "/race")
                .clientConfig(settings);
    }

    @Test
    void candidateLeadsOverTls() throws Exception {
        try (Candidacy candidacy = candidacy(secured()).start()) {
            assertThat(candidacy.awaitLeadership(Duration.ofSeconds(40))).isPresent();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper.ssl.trustStore.location, '',        the server's certificate is not accepted",
        "zookeeper.ssl.keyStore.location,   /no/store, invalid TLS settings",
        "zookeeper.client.secure,           false,     the port requires TLS",
    })
    void settingThatLetsNobodyIn_isToldWithinSeconds(String key, String value, String reason) throws Exception {
        ZKClientConfig settings = secured();
        settings.setProperty(key, value);
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        Candidacy candidacy = candidacy(settings)
                .listener(event -> {
                    if (event instanceof CandidacyEvent.Warning warning) {
                        told.add(warning.message());
                    }
                })
                .start();
        try (candidacy) {
            assertThat(told.poll(30, TimeUnit.SECONDS)).contains(reason);
        }
    }
}
