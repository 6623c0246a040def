package io.matriarch.server.config;

import static io.matriarch.server.ZooKeeperJar.PROCEDURE;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.ZooKeeperJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each setting of the newest ZooKeeper release is implemented, or is listed by its full name with a reason. */
class IgnoredZooKeeperKeysTest {
    /** The names in the jar that are no keys of ZooKeeper, by the reason. */
    private static final Map<String, String> NO_KEYS = Map.of(
            "they are prefixes or values of keys",
            "group metricsProvider. server. ssl. ssl.quorum. weight observer participant true x509",
            "they are fields of the environment report",
            """
            host.name java.class.path java.compiler java.home java.io.tmpdir java.library.path java.vendor java.version jvm.memory.free
            jvm.memory.max jvm.memory.total os.arch os.name os.version user.dir user.home user.name""",
            "they are settings of the JVM, which Matriarch's JVM has too",
            """
            com.sun.net.ssl.checkRevocation com.sun.security.onlyCheckRevocationOfEECert java.security.auth.login.config
            jdk.tls.rejectClientInitiatedRenegotiation line.separator ocsp.enable sun.security.jgss.native""",
            "they name a class, a file or an attribute, or occur only in a message",
            """
            com.sun.management.UnixOperatingSystemMXBean currentEpoch.tmp jakarta.servlet.request.X509Certificate
            java.security.login.auth.config""");

    /** The ignored keys that the jar lacks, by the reason to list them anyway. */
    private static final Map<String, String> ELSEWHERE = Map.of(
            "older releases have them", "requestTraceFile traceFile",
            "they are in another jar of the release", "jute.maxbuffer.extrasize");

    private static Set<String> inJar;

    @TempDir
    Path dir;

    @BeforeAll
    static void readJar() throws IOException {
        inJar = ZooKeeperJar.newest().keys();
    }

    /** Returns the keys of the newest release. */
    static Set<String> zooKeeperKeys() throws IOException {
        Set<String> keys = ZooKeeperJar.newest().keys();
        keys.removeAll(namesIn(NO_KEYS));
        keys.removeIf(key -> key.endsWith("."));
        return keys;
    }

    @Test
    void everyKeyIsImplementedOrListed() {
        Set<String> unknown = new TreeSet<>(inJar);
        unknown.removeAll(namesIn(NO_KEYS));
        unknown.removeAll(IgnoredZooKeeperKeys.names());
        unknown.removeIf(IgnoredZooKeeperKeysTest::isImplemented);

        assertThat(unknown)
                .as(
                        "New settings of ZooKeeper. Implement each, or list its full name in IgnoredZooKeeperKeys with what Matriarch does"
                                + " instead. A protective setting must not be ignored. Put a name that is no setting in NO_KEYS."
                                + PROCEDURE)
                .isEmpty();
    }

    @Test
    void noListedKeyIsImplemented() {
        assertThat(IgnoredZooKeeperKeys.names().stream().filter(IgnoredZooKeeperKeysTest::isImplemented))
                .as("Implemented settings. Remove them from IgnoredZooKeeperKeys." + PROCEDURE)
                .isEmpty();
    }

    @Test
    void noListedKeyIsGone() {
        assertThat(IgnoredZooKeeperKeys.names().stream().filter(key -> !inJar.contains(key)))
                .as(
                        "Ignored keys that the jar lacks. They must be those in ELSEWHERE, because users of older releases still set them."
                                + PROCEDURE)
                .containsExactlyInAnyOrderElementsOf(namesIn(ELSEWHERE));
        assertThat(namesIn(NO_KEYS).stream().filter(name -> !inJar.contains(name)))
                .as("Names that the jar lacks. Remove them from NO_KEYS." + PROCEDURE)
                .isEmpty();
    }

    @Test
    void noKeyIsReportedAsMisspelled() throws IOException {
        Path file = dir.resolve("zoo.cfg");
        for (String key : zooKeeperKeys()) {
            Files.writeString(file, "dataDir=" + dir + "\nclientPort=2181\n" + key + "=x\n");

            assertThat(findings(file)).noneMatch(line -> line.contains("unknown") || line.contains("did you mean"));
        }
    }

    /** The prefix of the server lines would match any key that starts with "server.". */
    private static boolean isImplemented(String key) {
        return ConfigKeys.find(key) != null && !ConfigKeys.isMembership(key);
    }

    private static Set<String> namesIn(Map<String, String> byReason) {
        return byReason.values().stream()
                .flatMap(names -> Stream.of(names.split("\\s+")))
                .collect(Collectors.toSet());
    }

    private static List<String> findings(Path file) {
        try {
            return new ConfigReader(file, property -> null).read().warnings();
        } catch (ConfigException refused) {
            return refused.problems();
        }
    }
}
