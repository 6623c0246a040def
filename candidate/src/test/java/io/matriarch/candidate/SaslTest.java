package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that log in by SASL, each with a section of its own in the JAAS configuration. */
@Timeout(120)
@Isolated("sets system properties and the JAAS configuration")
@VerifyTier
class SaslTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final String SECTIONS = """
            Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_billing="secret"; };
            Billing { org.apache.zookeeper.server.auth.DigestLoginModule required username="billing" password="secret"; };
            Wrong { org.apache.zookeeper.server.auth.DigestLoginModule required username="billing" password="wrong"; };
            """;

    @TempDir
    private Path directory;

    private Map<String, String> properties;
    private ApacheServer server;

    @BeforeEach
    void start() throws Exception {
        Path file = directory.resolve("jaas.conf");
        Files.writeString(file, SECTIONS);
        properties = Map.of(
                "java.security.auth.login.config",
                file.toString(),
                "zookeeper.authProvider.1",
                "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                // It would not allow DIGEST-MD5.
                "zookeeper.fips-mode",
                "false");
        properties.forEach(System::setProperty);
        forgetSettings();
        server = ApacheServer.start(directory);
    }

    @AfterEach
    void stop() {
        server.close();
        properties.keySet().forEach(System::clearProperty);
        forgetSettings();
    }

    /** What is read once for a JVM. */
    private static void forgetSettings() {
        Configuration.setConfiguration(null);
        ProviderRegistry.reset();
    }

    private ElectionSession sessionAs(String section) {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, section);
        return ElectionSession.builder(server.address())
                .clientConfig(settings)
                .acl(ZooDefs.Ids.CREATOR_ALL_ACL)
                .onWarning(what -> {})
                .start();
    }

    @Test
    void rightPassword_makesZnodesOfItsOwn() throws Exception {
        try (ElectionSession session = sessionAs("Billing");
                HeldLock held = session.lock("/locks/a").acquire()) {
            assertThat(held.isHeld()).isTrue();
        }
    }

    @Test
    void fipsMode_isReportedAtStart() {
        ElectionSession.Builder builder =
                ElectionSession.builder(server.address()).clientConfig(inFipsMode());
        assertThatThrownBy(() -> builder.start().close())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("Billing", "zookeeper.fips-mode=false");
    }

    @Test
    void fipsModeOfAClientFactory_isReportedToTheListener() throws Exception {
        CompletableFuture<String> denial = new CompletableFuture<>();
        ElectionSession session = ElectionSession.builder(server.address())
                .clientFactory((servers, timeoutMillis, watcher) ->
                        new ZooKeeper(servers, timeoutMillis, watcher, inFipsMode()))
                .denied(denial::complete)
                .start();
        try (session) {
            assertThat(denial.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).contains("zookeeper.fips-mode=false");
        }
    }

    private static ZKClientConfig inFipsMode() {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, "Billing");
        settings.setProperty("zookeeper.fips-mode", "true");
        return settings;
    }

    @ParameterizedTest
    @CsvSource({
        "Wrong,   rejected the client's credentials",
        "Missing, requires an authenticated client",
    })
    void sectionThatLetsNobodyIn_endsTheWaitingWithTheReason(String section, String reason) {
        try (ElectionSession session = sessionAs(section)) {
            assertThatThrownBy(() -> session.lock("/locks/a").tryAcquire(TIMEOUT))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining(reason);
        }
    }
}
