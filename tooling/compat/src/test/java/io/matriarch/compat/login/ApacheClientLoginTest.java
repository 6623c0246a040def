package io.matriarch.compat.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Apache's own client, with its SASL, is told the same by our server as by Apache's. */
@Timeout(180)
@VerifyTier
class ApacheClientLoginTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Path FILES = Path.of("target", "compat", "ApacheClientLoginTest-files");
    private static final int BOUND_SECONDS = 5;

    /** Sections of the clients' JAAS file: a user and a password. */
    private static final Map<String, List<String>> LOGINS = new TreeMap<>(Map.of(
            "right", List.of("ann", "secret of ann"),
            "wrong", List.of("ann", "secret of bob"),
            "unknown", List.of("zoe", "secret of zoe")));

    @BeforeAll
    static void knowLogins() {
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                List<String> login = LOGINS.get(name);
                return login == null
                        ? null
                        : new AppConfigurationEntry[] {
                            new AppConfigurationEntry(
                                    DigestLoginModule.class.getName(),
                                    AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
                                    Map.of("username", login.get(0), "password", login.get(1)))
                        };
            }
        });
    }

    @AfterAll
    static void forgetLogins() {
        Configuration.setConfiguration(null);
    }

    /** What a client hears of its connection, and what becomes of a znode of its own. */
    private static String login(String hosts, String section) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, section);
        config.setProperty("zookeeper.fips-mode", "false");
        List<KeeperState> heard = new CopyOnWriteArrayList<>();
        CountDownLatch certain = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(
                hosts,
                Clients.SESSION_TIMEOUT_MILLIS,
                event -> {
                    if (event.getState() == KeeperState.SaslAuthenticated
                            || event.getState() == KeeperState.AuthFailed) {
                        heard.add(event.getState());
                        certain.countDown();
                    }
                },
                config);
        try {
            boolean isCertain = certain.await(BOUND_SECONDS, TimeUnit.SECONDS);
            return own(client, "/" + section) + (isCertain ? " " + heard.get(0) : "");
        } finally {
            Clients.close(client);
        }
    }

    private static String own(ZooKeeper client, String path) throws InterruptedException {
        try {
            client.create(path, new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            return client.getACL(path, null).toString();
        } catch (KeeperException e) {
            return e.code().name();
        }
    }

    private static Map<String, String> play(String name, Flavor flavor, UnaryOperator<EnsembleOptions> settings)
            throws Exception {
        try (EnsembleProcess alone = SERVERS.create(name + "-" + flavor, List.of(flavor), settings)) {
            alone.startAll(Clients.SERVING_BOUND);
            Map<String, String> outcomes = new TreeMap<>();
            for (String section : List.of("right", "wrong", "unknown", "none")) {
                outcomes.put(section, login(alone.connectString(), section));
            }
            return outcomes;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"users", "required", "nobody"})
    void receivesTheSameResponses(String name) throws Exception {
        UnaryOperator<EnsembleOptions> settings = options -> name.equals("nobody")
                ? options
                : Passwords.knownTo(options, FILES)
                        .withSetting("sessionRequireClientSASLAuth", String.valueOf(name.equals("required")));
        Map<String, String> expected = play(name, Flavor.APACHE, settings);
        assertThat(expected).hasSize(4);
        assertThat(play(name, Servers.underTest(), settings)).isEqualTo(expected);
    }
}
