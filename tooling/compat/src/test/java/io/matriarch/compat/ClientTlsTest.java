package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.TlsSetup;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Apache's client over TLS comes to the same at our server as at Apache's, whatever certificate is shown (CLIENT-18). */
@Timeout(240)
@VerifyTier
class ClientTlsTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    /** Enough for several attempts of each client. */
    private static final Duration REFUSED = Duration.ofSeconds(4);

    private static TlsSetup certificates;
    private static Path server;
    private static Path alice;
    private static Path root;
    private static Path late;
    private static TlsSetup strangers;
    private static Path strangersAlice;

    @BeforeAll
    static void makeCertificates() {
        certificates = new TlsSetup(Path.of("target", "compat", "ClientTlsTest-keys"));
        server = certificates.issue("server", TlsSetup.LOOPBACK);
        alice = certificates.issue("alice");
        root = certificates.issue("root");
        late = certificates.issue("late", -6);
        strangers = new TlsSetup(Path.of("target", "compat", "ClientTlsTest-strangers"));
        strangersAlice = strangers.issue("alice");
    }

    private static List<String> script(Flavor flavor) throws Exception {
        int port = FreePorts.next();
        EnsembleProcess alone = SERVERS.start(
                flavor.name(),
                List.of(flavor),
                options -> certificates
                        .serving(options, port, server)
                        .withSetting("X509AuthenticationProvider.superUser", "CN=root"));
        String secure = "127.0.0.1:" + port;
        List<String> outcomes = new ArrayList<>();
        outcomes.add("owner: " + access(secure, alone.connectString()));
        outcomes.add("word: " + word(port));
        outcomes.addAll(refused(secure, alone.connectString()));
        if (flavor == Flavor.MATRIARCH) {
            assertThat(Files.readString(alone.server(1).log()))
                    .contains(
                            "its certificate CN=late is expired or not yet valid",
                            "not signed by a CA in the trust store")
                    .contains("it uses plaintext; set zookeeper.client.secure=true")
                    // The client's JDK chooses the alert.
                    .containsPattern("it rejected the handshake .*fatal alert: (certificate_unknown|bad_certificate)");
        }
        alone.close();
        return outcomes;
    }

    /** All at once, while somebody else is served. */
    private static List<String> refused(String secure, String clear) throws Exception {
        ZKClientConfig clearText = new ZKClientConfig();
        clearText.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNIO");
        Map<String, ZooKeeper> clients = new LinkedHashMap<>();
        clients.put("expired", client(secure, certificates.client(late)));
        clients.put("unknown", client(secure, certificates.client(strangersAlice)));
        clients.put("none", client(secure, certificates.client(null)));
        clients.put("server unknown to the client", client(secure, strangers.client(alice)));
        clients.put("clear text to the port for TLS", client(secure, clearText));
        clients.put("TLS to the port for clear text", client(clear, certificates.client(alice)));
        ZooKeeper served = connect(secure, certificates.client(alice));
        try {
            long end = System.nanoTime() + REFUSED.toNanos();
            for (int reads = 0; reads <= 100 || System.nanoTime() < end; reads++) {
                assertThat(served.exists("/", false)).isNotNull();
            }
            return clients.entrySet().stream()
                    .map(entry -> entry.getKey() + ": " + entry.getValue().getState())
                    .toList();
        } finally {
            Clients.close(served);
            for (ZooKeeper client : clients.values()) {
                client.close(1000);
            }
        }
    }

    /** Who creates with a certificate owns by it; the super user may do everything, and others nothing. */
    private static String access(String secure, String clear) throws Exception {
        ZooKeeper client = connect(secure, certificates.client(alice));
        ZooKeeper stranger = Clients.connect(clear);
        ZooKeeper mighty = connect(secure, certificates.client(root));
        try {
            client.create("/own", new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            client.setData("/own", new byte[1], -1);
            String list = client.getACL("/own", new Stat()).stream()
                    .map(entry ->
                            entry.getId().getScheme() + ":" + entry.getId().getId())
                    .collect(Collectors.joining());
            String others;
            try {
                stranger.getData("/own", false, null);
                others = "may read";
            } catch (KeeperException e) {
                others = e.code().name();
            }
            mighty.setData("/own", new byte[2], -1);
            return list + ", others: " + others;
        } finally {
            Clients.close(client);
            Clients.close(stranger);
            Clients.close(mighty);
        }
    }

    private static String word(int port) throws Exception {
        try (ClientX509Util tls = new ClientX509Util()) {
            String answer = FourLetterWordMain.send4LetterWord(
                    "127.0.0.1", port, "srvr", true, 10_000, tls.createSSLContext(certificates.client(alice)));
            return answer.lines()
                    .filter(line -> line.startsWith("Mode"))
                    .findFirst()
                    .orElse("none");
        }
    }

    private static ZooKeeper connect(String address, ZKClientConfig config) {
        return Clients.connect(address, config, event -> {});
    }

    private static ZooKeeper client(String address, ZKClientConfig config) throws IOException {
        return new ZooKeeper(address, Clients.SESSION_TIMEOUT_MILLIS, event -> {}, config);
    }

    @Test
    void everyCertificateComesToTheSame() throws Exception {
        List<String> expected = script(Flavor.APACHE);
        assertThat(expected)
                .startsWith("owner: x509:CN=alice, others: NOAUTH", "word: Mode: standalone")
                .hasSize(8);
        assertThat(expected.subList(2, 8)).allMatch(line -> line.endsWith(": CONNECTING"));
        assertThat(script(Servers.underTest())).isEqualTo(expected);
    }
}
