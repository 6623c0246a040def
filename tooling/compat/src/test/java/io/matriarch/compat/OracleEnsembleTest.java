package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** ELECTION-3.9 with Apache's server as the other one: each of two goes on alone when its file says so. */
@Timeout(240)
@VerifyTier
class OracleEnsembleTest {
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final String FILE = "mastership";

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    static Stream<Arguments> pairs() {
        return Stream.of(
                Arguments.of("ours first", List.of(Servers.underTest(), Flavor.APACHE)),
                Arguments.of("Apaches first", List.of(Flavor.APACHE, Servers.underTest())));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pairs")
    void eachGoesOnAloneWhenItsFileSaysSoAndTheOtherCatchesUp(String name, List<Flavor> flavors) throws Exception {
        EnsembleProcess pair = SERVERS.create(
                name.replace(' ', '-'), flavors, options -> options.withSetting("oraclePath", "./" + FILE));
        for (ServerProcess server : pair.servers()) {
            say(server, '0');
        }
        pair.startAll(BOUND);
        write(pair.server(1), "/together");
        goesOnWithout(pair, pair.server(1), pair.server(2), "/without-2");
        goesOnWithout(pair, pair.server(2), pair.server(1), "/without-1");
        List<String> first = TreeDump.synced(pair.server(1));
        assertThat(first).anyMatch(line -> line.startsWith("/together "));
        assertThat(first).anyMatch(line -> line.startsWith("/without-2 "));
        assertThat(first).anyMatch(line -> line.startsWith("/without-1 "));
        assertThat(TreeDump.synced(pair.server(2))).isEqualTo(first);
        pair.close();
    }

    private static void goesOnWithout(EnsembleProcess pair, ServerProcess left, ServerProcess gone, String path)
            throws Exception {
        gone.kill();
        await(left + " does not serve alone while its file says 0")
                .atMost(BOUND)
                .until(() -> left.status().isEmpty());
        say(left, '1');
        left.awaitServing(BOUND);
        write(left, path);
        gone.start();
        pair.awaitServing(BOUND);
        say(left, '0');
        write(gone, path + "-together");
    }

    private static void say(ServerProcess server, char word) throws IOException {
        Files.writeString(server.directory().resolve(FILE), word + "\n");
    }

    private static void write(ServerProcess server, String path) throws Exception {
        ZooKeeper client = Clients.connect(server.connectString());
        try {
            client.create(
                    path, path.getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        } finally {
            Clients.close(client);
        }
    }
}
