package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ConfigCheck;
import io.matriarch.server.config.QuorumSasl;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests JAAS reloading and the authentication counters on a running server, with ZooKeeper's client. */
@Timeout(60)
@VerifyTier
class ClientAuthenticationTest {
    private static final String CLASSES = "org.apache.zookeeper.server.auth.";
    private static final String FIPS_MODE = "zookeeper.fips-mode";
    private static final String REQUIRED =
            "authProvider.1=" + CLASSES + "SASLAuthenticationProvider\nsessionRequireClientSASLAuth=true\n";

    @TempDir
    Path dir;

    private MatriarchServer server;

    @AfterEach
    void stop() {
        Configuration.setConfiguration(null);
        server.close();
    }

    @Test
    void runningServerReloadsTheFile_andReportsAnInvalidOne() throws Exception {
        start(REQUIRED);
        writeUsers("user_ann=old alternate_ann=new");
        await().until(() -> !((QuorumSasl.Passwords)
                        server.config().clientAccess().sasl().reloadable().current())
                .alternatesByUser()
                .isEmpty());
        Files.writeString(dir.resolve("jaas.conf"), "Server {");
        await().until(() -> query("peer").contains("jaas.conf"));
        assertThat(login("new")).isEqualTo(KeeperState.SaslAuthenticated);
        assertThat(login("old")).isEqualTo(KeeperState.SaslAuthenticated);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"user_bob=his", "user_bob=his user_ann=new", "user_bob=his user_ann=next alternate_ann=new"})
    void withdrawnPassword_closesOnlyTheConnectionsThatUsedIt(String users) throws Exception {
        start(REQUIRED, "user_ann=old user_bob=former alternate_bob=his");
        BlockingQueue<KeeperState> ofAnn = new LinkedBlockingQueue<>();
        BlockingQueue<KeeperState> ofBob = new LinkedBlockingQueue<>();
        ZooKeeper bob = connect("bob", "his", ofBob);
        assertThat(ofBob.take()).isEqualTo(KeeperState.SaslAuthenticated);
        ZooKeeper ann = connect("ann", "old", ofAnn);
        try {
            assertThat(ofAnn.take()).isEqualTo(KeeperState.SaslAuthenticated);

            writeUsers(users);

            assertThat(ofAnn.poll(15, TimeUnit.SECONDS)).isEqualTo(KeeperState.Disconnected);
            assertThat(bob.exists("/", false)).isNotNull();
            assertThat(ofBob).isEmpty();
        } finally {
            ann.close();
            bob.close();
        }
    }

    @Test
    void fipsModeRefusesPasswords_andSaysSo() throws Exception {
        start("fips-mode=true\n");

        assertThat(login("old")).isNotEqualTo(KeeperState.SaslAuthenticated);
        assertThat(server.config().warnings())
                .anyMatch(text -> text.contains("fips-mode") && text.contains("DIGEST-MD5"));
    }

    @Test
    void ensembleNamesAreCounted() throws Exception {
        start("authProvider.1=" + CLASSES + "EnsembleAuthenticationProvider\nensembleAuthName=east\n");
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.clientPort(), 20_000, event -> {}, settings);
        try {
            // Connect first, because the client sends credentials twice if they are added while it connects.
            client.exists("/", false);
            for (String name : List.of("east", "", "")) {
                client.addAuthInfo("ensemble", name.getBytes(StandardCharsets.UTF_8));
            }
            client.exists("/", false);
            assertThat(metric("ensemble_auth_success")).isEqualTo(1);
            assertThat(metric("ensemble_auth_skip")).isEqualTo(2);
            assertThat(metric("ensemble_auth_fail")).isZero();
            client.addAuthInfo("ensemble", "west".getBytes(StandardCharsets.UTF_8));
            assertThatThrownBy(() -> client.exists("/", false))
                    .isInstanceOf(KeeperException.ConnectionLossException.class);
            assertThat(metric("ensemble_auth_fail")).isPositive();
        } finally {
            client.close();
        }
    }

    @Test
    void failedLoginIsCounted_andJmxResetsTheCounts() throws Exception {
        start(REQUIRED);
        assertThat(login("wrong")).isNotEqualTo(KeeperState.SaslAuthenticated);
        assertThat(metric("auth_failed_count")).isPositive();

        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        ObjectName name =
                new ObjectName("org.apache.ZooKeeperService:name0=StandaloneServer_port" + server.clientPort());
        await().until(() -> beans.isRegistered(name));
        assertThat((Long) beans.getAttribute(name, "AuthFailedCount")).isPositive();
        assertThat((Long) beans.getAttribute(name, "NonMTLSLocalConnCount")).isPositive();
        assertThat(beans.getAttribute(name, "NonMTLSRemoteConnCount")).isEqualTo(0L);
        beans.invoke(name, "resetAuthFailedCount", null, null);
        assertThat(metric("auth_failed_count")).isZero();
        assertThat(metric("non_mtls_local_conn_count")).isGreaterThan(1);
        beans.invoke(name, "resetNonMTLSConnCount", null, null);
        assertThat(metric("non_mtls_local_conn_count")).isLessThanOrEqualTo(1);
    }

    private long metric(String name) throws IOException {
        String prefix = "zk_" + name + "\t";
        return query("mntr")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(prefix.length())))
                .findFirst()
                .orElseThrow();
    }

    private void writeUsers(String options) throws IOException {
        Files.writeString(
                dir.resolve("jaas.conf"), "Server { " + CLASSES + "DigestLoginModule required " + options + "; };");
    }

    private void start(String lines) throws Exception {
        start(lines, "user_ann=old");
    }

    private void start(String lines, String users) throws Exception {
        writeUsers(users);
        Path file = Files.writeString(
                dir.resolve("zoo.cfg"),
                "dataDir=" + dir + "\nclientPort=0\nclientPortAddress=127.0.0.1\n"
                        + "admin.enableServer=false\npreAllocSize=64\n4lw.commands.whitelist=*\n" + lines);
        Map<String, String> options = Map.of(
                "java.security.auth.login.config", dir.resolve("jaas.conf").toString());
        ServerConfig config = ConfigCheck.of(file, options, Map.of()).config().orElseThrow();
        server = MatriarchServer.start(config);
        assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
    }

    private String query(String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.clientPort())) {
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private KeeperState login(String password) throws Exception {
        BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
        ZooKeeper client = connect("ann", password, states);
        try {
            return states.take();
        } finally {
            client.close();
        }
    }

    /** Connects a client that reports each of its states except SyncConnected. */
    private ZooKeeper connect(String user, String password, BlockingQueue<KeeperState> states) throws IOException {
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {
                    new AppConfigurationEntry(
                            CLASSES + "DigestLoginModule",
                            AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
                            Map.of("username", user, "password", password))
                };
            }
        });
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(FIPS_MODE, "false");
        return new ZooKeeper(
                "127.0.0.1:" + server.clientPort(),
                20_000,
                event -> {
                    if (event.getState() != KeeperState.SyncConnected) {
                        states.add(event.getState());
                    }
                },
                settings);
    }
}
