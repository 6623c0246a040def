package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * All that ZooKeeper 3.9.5 tells operators in each role, against what ours tells in the same one. What is missing on purpose stands in
 * the manual with the reason; what stands there needlessly is a failure too.
 */
@VerifyTier
class OperatorViewAgainstApacheTest {
    private static final Path LIBRARY = Path.of("target", "apache-admin");
    private static final Duration BOUND = Duration.ofMinutes(3);

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void inEachRole() throws Exception {
        Set<String> documented = MonitorKeysTest.documented();
        Set<String> needless = new TreeSet<>(documented);
        Map<String, String> missing = new TreeMap<>();
        for (int count : List.of(1, 4)) {
            Map<String, Map<String, String>> zooKeeper = views("apache" + count, Flavor.APACHE, count);
            Map<String, Map<String, String>> matriarch = views("ours" + count, Servers.underTest(), count);
            assertThat(matriarch.keySet()).isEqualTo(zooKeeper.keySet());
            zooKeeper.forEach((role, all) -> {
                Map<String, String> own = matriarch.get(role);
                assertThat(all).as(role).hasSizeGreaterThan(500);
                all.forEach((name, type) -> {
                    String word = metricOf(name, documented);
                    if (type.equals(own.get(name))) {
                        return;
                    }
                    needless.remove(word);
                    if (!documented.contains(word)) {
                        missing.put(name, role + ": " + type + ", but here " + own.get(name));
                    }
                });
            });
        }
        assertThat(missing).as("missing or different, and not in the manual").isEmpty();
        assertThat(needless).as("in the manual as missing, and nowhere so").isEmpty();
    }

    /** As the manual calls it: a summary has more than one key. */
    private static String metricOf(String name, Set<String> documented) {
        String key = name.substring(name.lastIndexOf('/') + 1).replaceFirst("^zk_", "");
        return documented.contains(key) ? key : key.replaceFirst("_(count|sum)$", "");
    }

    /** Of one server in each role. */
    private Map<String, Map<String, String>> views(String name, Flavor flavor, int count) throws Exception {
        EnsembleProcess ensemble = SERVERS.create(
                name,
                Collections.nCopies(count, flavor),
                options -> (count == 1 ? options : options.withObservers(Set.of(count)))
                        .withApacheLibrary(LIBRARY)
                        .withSetting("admin.enableServer", "true")
                        .withSetting("admin.serverAddress", "127.0.0.1")
                        .withSetting("admin.serverPort", "0")
                        .withSetting(
                                "metricsProvider.className",
                                "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")
                        .withSetting("metricsProvider.httpHost", "127.0.0.1")
                        .withSetting("metricsProvider.httpPort", "0"));
        ensemble.startAll(BOUND);
        Map<String, Map<String, String>> views = new TreeMap<>();
        for (int sid = 1; sid <= count; sid++) {
            ServerProcess server = ensemble.server(sid);
            String role = server.status().orElseThrow().mode();
            if (!views.containsKey(role)) {
                ZooKeeper client =
                        Clients.connect("127.0.0.1:" + server.clientAddress().getPort());
                client.create("/of" + sid, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                client.getData("/of" + sid, true, null);
                views.put(role, OperatorView.of(server));
                Clients.close(client);
            }
        }
        ensemble.close();
        return views;
    }
}
