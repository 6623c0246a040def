package io.matriarch.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.cli.contact.Address;
import io.matriarch.cli.contact.FourLetterWord;
import io.matriarch.cli.contact.Network;
import io.matriarch.cli.ensemble.discovery.EnsembleDiscovery;
import io.matriarch.cli.ensemble.status.EnsembleOverview;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.testkit.TestEnsemble;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Follows a full tree to ZooKeeper's client, the metrics, the status command and the console. */
@Timeout(120)
class FullTreeTest {
    private static final MemoryBudget BUDGET = new MemoryBudget(256 << 20, 100_000);

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aFullTreeRejectsWritesAndWarnsUntilZnodesAreDeleted(int size) throws Exception {
        try (TestEnsemble ensemble =
                TestEnsemble.start(size, config -> config.memory(BUDGET).fourLetterWords(List.of("*")))) {
            String leader = ensemble.leader().connectString();
            Address address = Address.parse(leader);
            Network network = new Network(null, 10_000);
            ZooKeeper client = new ZooKeeper(leader, 30_000, event -> {});
            try {
                create(client, "/large", 85_000);

                assertThatThrownBy(() -> create(client, "/more", 20_000))
                        .isInstanceOf(KeeperException.BadArgumentsException.class);
                assertThat(status(ensemble)).contains("heap", "-Xmx");
                assertThat(consoleWarnings(network, address)).contains("heap");
                assertThat(FourLetterWord.ask(network, address, "mntr"))
                        .contains("matriarch_tree_heap_limit_bytes\t100000", "matriarch_tree_full_rejections\t1");

                client.delete("/large", -1);
                create(client, "/more", 20_000);
                assertThat(FourLetterWord.ask(network, address, "peer")).doesNotContain("heap");
            } finally {
                client.close();
            }
        }
    }

    private static void create(ZooKeeper client, String path, int bytes) throws KeeperException, InterruptedException {
        client.create(path, new byte[bytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static String status(TestEnsemble ensemble) {
        StringWriter out = new StringWriter();
        new CommandLine(new EnsembleCommand())
                .setOut(new PrintWriter(out))
                .execute("status", "--servers", ensemble.connectString());
        return out.toString();
    }

    private static String consoleWarnings(Network network, Address address) {
        return EnsembleOverview.of(new EnsembleDiscovery(network, Map.of(address, 1L)))
                .json(List.of())
                .path("warnings")
                .toString();
    }
}
