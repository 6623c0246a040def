package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.internal.host.CoreSetup;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the configurations that Matriarch rejects with those that ZooKeeper's parser rejects. */
class ZooKeeperConfigComparisonTest {
    private static final String ENSEMBLE = "clientPort=2181\ninitLimit=10\nsyncLimit=5\nserver.1=127.0.0.1:2888:3888\n"
            + "server.2=127.0.0.2:2888:3888\nserver.3=127.0.0.3:2888:3888\n";

    /** Matriarch's own keys, and hosts, which ZooKeeper's parser would look up. */
    private static final Pattern SKIPPED =
            Pattern.compile("matriarch.*|console.*|treeHeapPercent|testingonly.*|.*Address|data(Log)?Dir|.*\\.");

    /** Values that pass ZooKeeper's parser, but fail when the server uses them. */
    private static final Pattern FAILS_LATER =
            Pattern.compile("(tickTime|initLimit|syncLimit)=-5|observerMasterPort=4000000|datadir.autocreate=.*"
                    + "|connection_throttle_(drop|decrease)_.*");

    @TempDir
    private Path dir;

    @Test
    void everyValueThatOnlyMatriarchRejects_belongsToARestriction() throws IOException {
        List<String> unlisted = new ArrayList<>();
        for (Key<?> key : ConfigKeys.all()) {
            if (SKIPPED.matcher(key.name()).matches()) {
                continue;
            }
            for (String value : List.of("", "0", "-5", "4M", "4000000", "no")) {
                String line = key.name() + "=" + value;
                ConfigCheck check = check(line);
                if (check.exitCode() != 0
                        && restrictionsOf(check.file()).isEmpty()
                        && !FAILS_LATER.matcher(line).matches()
                        && zooKeeperAccepts()) {
                    unlisted.add(line);
                }
            }
        }
        assertThat(unlisted).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server.3=127.0.0.4:2888:3888",
                "server.4=127.0.0.1:2888:3889",
                "clientPortAddress=127.0.0.1\nserver.1=127.0.0.1:2888:3888;localhost:2181",
                "group.1=1:2:3:\nweight.9=1\nweight.1=2000000",
                "server.4=127.0.0.4:2888:3888:observer\ngroup.1=1:2:3:4\nweight.4=0",
                "secureClientPort=0",
                "enforce.auth.enabled=",
                "sessionRequireClientSASLAuth=no",
                "DigestAuthenticationProvider.enabled=off"
            })
    void harmlessOddity_isAcceptedByBoth(String lines) throws IOException {
        ServerConfig config = check(lines).config().orElseThrow();
        assertThat(CoreSetup.configuration(config).members()).hasSameSizeAs(config.members());
        assertThat(zooKeeperAccepts()).isTrue();
    }

    @Test
    void numbers_areReadAsInZooKeeper() throws IOException {
        assertThat(check("snapCount=0x100").config().orElseThrow().snapCount()).isEqualTo(256);
        ServerConfig config = check("snapCount=10k").config().orElseThrow();
        assertThat(config.snapCount()).isEqualTo(100_000);
        assertThat(config.warnings()).singleElement().asString().contains("10k", "100000");
    }

    @Test
    void staleOwnAddress_isAcceptedIfTheServerRetries() throws IOException {
        LocalHosts stale = host -> host.equals("127.0.0.1") ? "192.0.2.1" : null;
        for (int attempts : new int[] {0, 3, 100}) {
            check("electionPortBindRetry=" + attempts);
            assertThat(new ConfigReader(dir.resolve("zoo.cfg"), name -> null, stale)
                            .check()
                            .exitCode())
                    .isEqualTo(attempts == 3 ? 2 : 0);
        }
    }

    /** A record pattern in a user's program lists every component. */
    @Test
    void configCheck_keepsItsReleasedComponents() {
        assertThat(ConfigCheck.class.getRecordComponents())
                .extracting(RecordComponent::getName)
                .containsExactly("file", "lines", "options", "defaults", "problems", "warnings", "config", "exitCode");
    }

    private static List<String> restrictionsOf(Path file) {
        List<String> ids = new ArrayList<>();
        new ConfigReader(file, name -> null).check((id, errors) -> ids.add(id));
        return ids;
    }

    private ConfigCheck check(String lines) throws IOException {
        Files.writeString(dir.resolve("myid"), "1");
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\n" + ENSEMBLE + lines);
        return new ConfigReader(file, name -> null).check();
    }

    /** The parser copies unknown keys into the system properties. */
    private boolean zooKeeperAccepts() {
        Properties before = System.getProperties();
        System.setProperties((Properties) before.clone());
        try {
            new QuorumPeerConfig().parse(dir.resolve("zoo.cfg").toString());
            return true;
        } catch (QuorumPeerConfig.ConfigException e) {
            return false;
        } finally {
            System.setProperties(before);
        }
    }
}
