package io.matriarch.cli.ensemble;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.status.EnsembleOverview;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Follows a full tree to ZooKeeper's client, the metrics, the status command and the console. */
@Timeout(120)
@VerifyTier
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
                // The leader's limit differs slightly until the followers have reported theirs for this tree.
                await().untilAsserted(() ->
                        assertThat(status(ensemble)).contains("heap", "-Xmx", "5 znodes", "97 KB limit", "left"));
                JsonNode tree = await().until(
                                () -> overview(network, address).path("tree"),
                                found -> found.path("limitBytes").asLong() == 100_000);
                assertThat(tree.path("freeBytes").asLong()).isBetween(1L, 15_000L);
                assertThat(overview(network, address).path("warnings").toString())
                        .contains("heap");
                assertThat(await().until(
                                        () -> FourLetterWord.send(network, address, "mntr"),
                                        text -> text.contains("matriarch_tree_heap_limit_bytes\t100000")))
                        .contains("matriarch_tree_full_rejections\t1")
                        .contains(
                                "tree_full_matriarch_overload_events\t1",
                                "client_evicted_matriarch_overload_events\t0");
                assertThat(status(ensemble)).contains("Overload on", "/more");
                assertThat(overview(network, address).toString())
                        .contains("tree_full")
                        .doesNotContain("/more");

                client.delete("/large", -1);
                create(client, "/more", 20_000);
                assertThat(new EnsembleDiscovery(network, Map.of(address, 1L))
                                .report()
                                .servers())
                        .filteredOn(server -> server.address().equals(address))
                        .singleElement()
                        .satisfies(server -> assertThat(server.warnings()).noneMatch(text -> text.contains("heap")));
            } finally {
                client.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aRejectionIsCountedWithoutAWarningOrItsPath(int size) throws Exception {
        try (TestEnsemble ensemble =
                TestEnsemble.start(size, config -> config.memory(BUDGET).fourLetterWords(List.of("peer")))) {
            String leader = ensemble.leader().connectString();
            Address address = Address.parse(leader);
            Network network = new Network(null, 10_000);
            ZooKeeper client = new ZooKeeper(leader, 30_000, event -> {});
            try {
                assertThatThrownBy(() -> create(client, "/secret", 200_000))
                        .isInstanceOf(KeeperException.BadArgumentsException.class);
            } finally {
                client.close();
            }

            assertThat(status(ensemble)).contains("tree was full: 1");
            assertThat(FourLetterWord.send(network, address, "peer")).doesNotContain("/secret");
            assertThat(overview(network, address).path("warnings").toString()).doesNotContain("tree");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, 'peer',      false, true",
        "3, 'peer',      true,  false",
        "1, 'peer,busy', true,  true",
        "3, 'mntr',      false, false"
    })
    void aLargeListIsReported_andNamedOnlyIfTheCallerMayKnowIt(
            int size, String words, boolean isPrivate, boolean isNamed) throws Exception {
        try (TestEnsemble ensemble =
                TestEnsemble.start(size, config -> config.fourLetterWords(List.of(words.split(","))))) {
            ZooKeeper client = new ZooKeeper(ensemble.leader().connectString(), 30_000, event -> {});
            try {
                create(client, "/app", 0);
                create(client, "/app/queue", 0);
                create(client, "/app/queue/" + "n".repeat(600_000), 0);
                if (isPrivate) {
                    client.addAuthInfo("digest", new byte[] {'a', ':', 'b'});
                    client.setACL("/app", ZooDefs.Ids.CREATOR_ALL_ACL, -1);
                }
            } finally {
                client.close();
            }

            await().untilAsserted(() -> {
                String text = status(ensemble).replaceAll("\\s+", " ");
                assertThat(text).contains("50% of jute.maxbuffer");
                assertThat(text.contains("/app/queue")).as(text).isEqualTo(isNamed);
            });
        }
    }

    @Test
    void statusNamesTheLimitThatKeepsAMemberOut() throws Exception {
        AtomicInteger built = new AtomicInteger();
        try (TestEnsemble ensemble = TestEnsemble.start(
                3, config -> config.juteMaxBuffer(built.incrementAndGet() == 1 ? 1_000_000 : 8_000_000))) {
            ensemble.kill(1);
            ZooKeeper client =
                    new ZooKeeper(ensemble.leaderOtherThan(ensemble.server(1)).connectString(), 30_000, event -> {});
            try {
                create(client, "/large", 3_000_000);
            } finally {
                client.close();
            }

            ensemble.restart(1);

            await().until(() -> status(ensemble), text -> text.contains("jute.maxbuffer=1000000"));
        }
    }

    @Test
    void verifyComparesAParentThatIsTooWideToList() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3, config -> config.memory(MemoryBudget.of(16 << 20, 0)))) {
            ZooKeeper client = new ZooKeeper(ensemble.leader().connectString(), 30_000, event -> {});
            try {
                for (int i = 0; i < 200; i++) {
                    create(client, "/" + "n".repeat(20_000) + i, 0);
                }
                assertThatThrownBy(() -> client.getChildren("/", false))
                        .isInstanceOf(KeeperException.BadArgumentsException.class);
            } finally {
                client.close();
            }
            StringWriter out = new StringWriter();
            int exit = new CommandLine(new EnsembleCommand())
                    .setOut(new PrintWriter(out))
                    .execute("verify", "--full", "--servers", ensemble.connectString());
            assertThat(exit).as("%s", out).isZero();
            assertThat(status(ensemble)).contains("204 znodes", "no limit");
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

    private static JsonNode overview(Network network, Address address) {
        return EnsembleOverview.of(new EnsembleDiscovery(network, Map.of(address, 1L)))
                .json(List.of());
    }
}
