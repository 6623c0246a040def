package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The keys of {@code mntr} beside those of a ZooKeeper server that runs: each is there, with a value of the same kind, or the
 * manual says why not.
 */
@VerifyTier
class MonitorKeysTest {
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private enum Kind {
        WHOLE,
        DECIMAL,
        TEXT
    }

    @Test
    void standalone() throws IOException {
        ServerProcess zooKeeper =
                SERVERS.start("apache", List.of(Flavor.APACHE)).server(1);
        ServerProcess own = SERVERS.start("own", List.of(Servers.underTest())).server(1);
        compare(keys(own), keys(zooKeeper), documented());
    }

    @Test
    void followersOfTheSameLeader() throws IOException {
        List<Flavor> flavors = List.of(Flavor.APACHE, Servers.underTest(), Servers.underTest());
        EnsembleProcess mixed = SERVERS.create("mixed", flavors, UnaryOperator.identity());
        mixed.startAll(Duration.ofMinutes(3));
        Map<String, Kind> zooKeeper = keys(mixed.server(1));
        Map<String, Kind> own = keys(mixed.server(2));
        assertThat(own).containsKeys("zk_peer_state", "zk_quorum_size", "zk_synced_observers");
        compare(own, zooKeeper, documented());
    }

    private static void compare(Map<String, Kind> own, Map<String, Kind> zooKeeper, Set<String> documented) {
        assertThat(zooKeeper).hasSizeGreaterThan(300);
        Set<String> missing = new TreeSet<>();
        Set<String> different = new TreeSet<>();
        zooKeeper.forEach((key, kind) -> {
            if (!own.containsKey(key)) {
                // Which znodes have a figure depends on what was written.
                if (!key.endsWith("_per_namespace") && documented.stream().noneMatch(key::endsWith)) {
                    missing.add(key);
                }
            } else if (own.get(key) != kind) {
                different.add(key + " is " + own.get(key) + " and should be " + kind);
            }
        });
        assertThat(missing).as("keys that are missing, and not in the manual").isEmpty();
        assertThat(different).isEmpty();
    }

    private static Map<String, Kind> keys(ServerProcess server) throws IOException {
        Map<String, Kind> keys = new TreeMap<>();
        for (String line : FourLetterWord.send(server.clientAddress(), "mntr", Clients.SERVING_BOUND)
                .lines()
                .toList()) {
            String[] parts = line.split("\t", 2);
            keys.put(
                    parts[0],
                    parts[1].matches("-?\\d+")
                            ? Kind.WHOLE
                            : parts[1].matches("-?\\d+\\.\\d+(E\\d+)?") ? Kind.DECIMAL : Kind.TEXT);
        }
        return keys;
    }

    /** Names that are missing on purpose, by the manual. */
    static Set<String> documented() throws IOException {
        String page = Files.readString(Path.of("../../docs/reference/compatibility.md"));
        Set<String> names = new TreeSet<>();
        for (String row : page.substring(page.indexOf("## Unsupported metrics"))
                .lines()
                .filter(line -> line.startsWith("| `"))
                .toList()) {
            Matcher name = NAME.matcher(row.substring(0, row.indexOf('|', 1)));
            while (name.find()) {
                names.add(name.group(1));
            }
        }
        return names;
    }
}
