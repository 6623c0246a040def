package io.matriarch.console;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the console's certificate and SASL login serve only reads that carry no credentials. */
@Timeout(240)
@VerifyTier
class ConsoleIdentityTest {
    private static final String JAAS = "java.security.auth.login.config";
    private static final String[] ANN = {Api.CREDENTIALS, "digest:ann:secret"};

    @TempDir
    Path directory;

    private final TestIdentity ca = TestIdentity.root("ca");
    private MatriarchServer server;

    @AfterEach
    void stop() {
        server.close();
        System.clearProperty(JAAS);
        Configuration.setConfiguration(null);
    }

    @ParameterizedTest
    @CsvSource({"want, false", "need, true"})
    void usersDoNotGetTheCertificate(String clientAuth, boolean hasUserSettings) throws Exception {
        start("ssl.clientAuth=" + clientAuth);

        assertSeparate(hasUserSettings ? client("user") : null);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void usersDoNotGetTheSaslLogin(boolean hasUserSettings, boolean isRequired) throws Exception {
        System.setProperty(
                JAAS, Files.writeString(directory.resolve("jaas.conf"), """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_console="a" user_guest="b"; };
                Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="console" password="a"; };
                Guest { org.apache.zookeeper.server.auth.DigestLoginModule required username="guest" password="b"; };
                """).toString());
        Configuration.setConfiguration(null);
        start("ssl.clientAuth=none\nauthProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n"
                + "sessionRequireClientSASLAuth=" + isRequired);
        ZKClientConfig users = client("user");
        if (isRequired) {
            users.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, "Guest");
        }

        assertSeparate(hasUserSettings ? users : null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMissingCertificateForUsersIsExplained(boolean repeatsOwnKeyStore) throws Exception {
        start("ssl.clientAuth=need");

        Files.copy(keyStore("console"), directory.resolve("copy.pem"));

        try (RunningConsole console = console(repeatsOwnKeyStore ? client("copy") : null)) {
            HttpResponse<String> response = send(console, "PUT", "znode?path=/db&version=-1", "changed");

            assertThat(response.statusCode()).isEqualTo(403);
            assertThat(response.body()).contains("--user-configuration");
            assertThat(send(console, "GET", "znode?path=/db", "").body()).contains("original");
        }
    }

    @Test
    void usersDoNotGetASharedKeyStoreForClients() throws Exception {
        start("ssl.clientAuth=want");
        ZKClientConfig users = client("user");
        users.setProperty(
                "zookeeper.ssl.client.keyStore.location", keyStore("console").toString());

        assertSeparate(users);
    }

    private void assertSeparate(ZKClientConfig userSettings) throws Exception {
        try (RunningConsole console = console(userSettings)) {
            for (String[] headers : List.of(new String[0], ANN)) {
                assertThat(List.of(
                                send(console, "PUT", "znode?path=/db&version=-1", "changed", headers),
                                send(console, "POST", "znode?path=/db/child", "", headers),
                                send(console, "POST", "multi", "[{\"op\":\"create\",\"path\":\"/db/x\"}]", headers),
                                send(
                                        console,
                                        "PUT",
                                        "acl?path=/db&version=-1",
                                        "[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":\"r\"}]",
                                        headers),
                                send(console, "POST", "leader/step-down?path=/db", "", headers)))
                        .allSatisfy(response -> assertThat(response.body()).contains("NOAUTH"));
            }
            assertThat(send(console, "GET", "znode?path=/db", "", ANN).statusCode())
                    .isEqualTo(403);
            assertThat(send(console, "GET", "znode?path=/db", "").body()).contains("original");
            assertThat(send(console, "POST", "znode?path=/open", "", ANN).statusCode())
                    .isEqualTo(200);
        }
    }

    /** The console responds with 503 while a session is still connecting. */
    private static HttpResponse<String> send(
            RunningConsole console, String method, String target, String body, String... headers) {
        return await().until(
                        () -> console.send(method, "/api/v1/" + target, body, headers),
                        response -> response.statusCode() != 503);
    }

    private RunningConsole console(ZKClientConfig userSettings) throws Exception {
        String address = "127.0.0.1:" + server.secureClientPort();
        ZKClientConfig own = client("console");
        ZooKeeper owner = new ZooKeeper(address, 30_000, event -> {}, own);
        try {
            owner.create(
                    "/db", "original".getBytes(StandardCharsets.UTF_8), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        } finally {
            owner.close();
        }
        return new RunningConsole(address, null, true, new ClientAccess(own, List.of()), userSettings);
    }

    private ZKClientConfig client(String name) throws Exception {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        settings.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        settings.setProperty("zookeeper.fips-mode", "false");
        settings.setProperty("zookeeper.ssl.keyStore.location", keyStore(name).toString());
        settings.setProperty(
                "zookeeper.ssl.trustStore.location", directory.resolve("ca.pem").toString());
        return settings;
    }

    private Path keyStore(String name) throws Exception {
        Path file = directory.resolve(name + ".pem");
        Extension names = Extension.alternativeNames("ip:127.0.0.1,dns:localhost");
        return Files.exists(file)
                ? file
                : Files.writeString(file, ca.issue(name, 100, names).pem());
    }

    private void start(String settings) throws Exception {
        server = MatriarchServer.start(ServerConfig.load(Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory.resolve("data"),
                        "forceSync=no",
                        "admin.enableServer=false",
                        "secureClientPort=0",
                        "secureClientPortAddress=127.0.0.1",
                        "ssl.keyStore.location=" + keyStore("server"),
                        "ssl.trustStore.location="
                                + Files.writeString(directory.resolve("ca.pem"), ca.certificatePem()),
                        settings))));
        assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
    }
}
