package io.matriarch.compat.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.compat.Servers;
import io.matriarch.compat.TreeDump;
import io.matriarch.compat.clickhouse.EmbeddedClickHouse.Outcome;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.wire.client.OpCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs ClickHouse's client against servers with {@code matriarch.keeper.enabled}, and prints the operations that it sent.
 *
 * <p>It kills the leader of three servers during inserts, checks the acknowledged rows, and compares the tree that ZooKeeper reads from the
 * same files. It also follows the migration steps of docs/reference/packages.md, and tries the unsupported handshakes.
 *
 * <p>{@code -Dmatriarch.chdb=DIR} names the npm prefix of {@code chdb}, and {@code -Dfaults.kills=N} sets the number of leader kills.
 */
@Timeout(900)
class ClickHouseMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final int KILLS = Integer.getInteger("faults.kills", 3);
    private static final int ROWS = 20;
    private static final int INSERTS = 3;
    private static final String DATABASE = "CREATE DATABASE d ENGINE=Atomic";
    private static final String MAP = "CREATE TABLE d.m (k UInt32, v UInt32) ENGINE=KeeperMap('/m') PRIMARY KEY k";

    private final TrafficRecorder traffic = new TrafficRecorder();
    private final AtomicReference<ServerProcess> victim = new AtomicReference<>();
    private final AtomicReference<ServerProcess> connected = new AtomicReference<>();
    private final List<Integer> acknowledged = new ArrayList<>();
    private int inserts;

    @TempDir
    Path directory;

    @BeforeAll
    static void requireChdb() {
        assumeTrue(
                System.getProperty(EmbeddedClickHouse.PROPERTY) != null,
                "set -D" + EmbeddedClickHouse.PROPERTY + " to the directory in which npm installed chdb");
    }

    private static EnsembleProcess start(String name, int size) throws Exception {
        EnsembleProcess ensemble = SERVERS.create(
                name,
                Collections.nCopies(size, Flavor.MATRIARCH),
                options -> options.withSetting("matriarch.keeper.enabled", "true"));
        ensemble.startAll(BOUND);
        for (ServerProcess server : ensemble.servers()) {
            TreeDump.synced(server); // the sync follows the leader's list of members with the setting
            assertThat(FourLetterWord.send(server.clientAddress(), "ftfl", BOUND))
                    .contains("multi_read\t1");
        }
        return ensemble;
    }

    @Test
    void acknowledgedRowsSurviveLeaderKills_andZooKeeperServesTheSameTree() throws Exception {
        EnsembleProcess ensemble = start("kills", 3);
        List<ClientProxy> proxies = ensemble.servers().stream().map(this::proxy).toList();
        List<String> addresses =
                proxies.stream().map(ClientProxy::connectString).toList();
        try (EmbeddedClickHouse clickHouse = new EmbeddedClickHouse(directory, addresses, "")) {
            System.out.println("ClickHouse " + clickHouse.query("SELECT version()"));
            clickHouse.query(DATABASE);
            clickHouse.query(MAP);
            useOtherFeatures(clickHouse, "before");
            for (int kill = 1; kill <= KILLS; kill++) {
                killDuringInsert(ensemble.leader(), ensemble, clickHouse);
                // A follower keeps its connections during an election, so only this kill is sure to end the session.
                killDuringInsert(connected.get(), ensemble, clickHouse);
            }
            useOtherFeatures(clickHouse, "after");
            assertThat(clickHouse.log())
                    .contains("GET_CHILDREN_RECURSIVE: enabled")
                    .doesNotContain("MULTI_READ: disabled");
            System.out.println(inserts + " inserts, " + acknowledged.size() + " acknowledged; sent: " + traffic.counts);
            assertThat(traffic.mismatches).isEmpty();
            assertThat(traffic.counts)
                    .containsKeys("4 /keeper/feature_flags", "22/3", "22/4", "14/502", "503")
                    .doesNotContainKey("resumed session");

            List<String> tree = TreeDump.synced(ensemble.leader());
            ensemble.servers().forEach(ServerProcess::stop);
            ensemble.servers().forEach(server -> server.startAs(Flavor.APACHE));
            ensemble.awaitServing(BOUND);
            for (ServerProcess server : ensemble.servers()) {
                assertThat(TreeDump.synced(server)).as("%s", server).isEqualTo(tree);
            }
            insert(clickHouse);
            assertRows(clickHouse);
            assertThat(clickHouse.log()).contains("MULTI_READ: disabled");
        } finally {
            proxies.forEach(ClientProxy::close);
            ensemble.close();
        }
    }

    /** The steps of docs/reference/packages.md. */
    @Test
    void serversAreReplacedOneByOne_andBack() throws Exception {
        try (EnsembleProcess ensemble =
                SERVERS.create("rolling", Collections.nCopies(3, Flavor.APACHE), options -> options)) {
            ensemble.startAll(BOUND);
            List<String> addresses = List.of(ensemble.connectString().split(",", -1));
            try (EmbeddedClickHouse clickHouse = new EmbeddedClickHouse(directory, addresses, "")) {
                clickHouse.query(DATABASE);
                clickHouse.query(MAP);
                restartEach(ensemble, Flavor.MATRIARCH, clickHouse);
                assertThat(hasFlags(clickHouse)).isFalse();
                for (ServerProcess server : ensemble.servers()) {
                    Files.writeString(
                            server.directory().resolve("zoo.cfg"),
                            "\nmatriarch.keeper.enabled=true\n",
                            StandardOpenOption.APPEND);
                }
                restartEach(ensemble, Flavor.MATRIARCH, clickHouse);
                // A session from before the last restart has no flags. Restarting every server again replaces it.
                restartEach(ensemble, Flavor.MATRIARCH, clickHouse);
                assertThat(hasFlags(clickHouse)).isTrue();
                useOtherFeatures(clickHouse, "keeper");
                restartEach(ensemble, Flavor.APACHE, clickHouse);
                assertThat(hasFlags(clickHouse)).isFalse();
                useOtherFeatures(clickHouse, "zookeeper");
            }
        }
    }

    /** Restarts the followers and then the leader, and inserts rows after each. */
    private void restartEach(EnsembleProcess ensemble, Flavor flavor, EmbeddedClickHouse clickHouse)
            throws IOException {
        ServerProcess leader = ensemble.leader();
        for (ServerProcess server : ensemble.servers().stream()
                .sorted(Comparator.comparing(leader::equals))
                .toList()) {
            server.stop();
            server.startAs(flavor);
            ensemble.awaitServing(BOUND);
            insert(clickHouse);
            assertRows(clickHouse);
        }
    }

    /** Whether the latest session has the feature flags. */
    private static boolean hasFlags(EmbeddedClickHouse clickHouse) throws IOException {
        String log = clickHouse.log();
        return log.lastIndexOf("MULTI_READ: enabled") > log.lastIndexOf("MULTI_READ: disabled");
    }

    private void killDuringInsert(ServerProcess server, EnsembleProcess ensemble, EmbeddedClickHouse clickHouse)
            throws IOException {
        victim.set(server);
        insert(clickHouse);
        assertThat(victim).hasNullValue();
        server.kill();
        server.start();
        ensemble.awaitServing(BOUND);
        insert(clickHouse);
        assertRows(clickHouse);
    }

    /** Records the traffic to a server, and signals the victim while ClickHouse has a multi in flight. */
    private ClientProxy proxy(ServerProcess server) {
        return new ClientProxy(server.clientAddress().getPort(), new ClientProxy.Interceptor() {
            @Override
            public boolean admits(long sessionId) {
                return traffic.admits(sessionId);
            }

            @Override
            public ClientProxy.Cut on(ClientProxy.Request request) {
                connected.set(server);
                ServerProcess target = request.operation() == OpCode.MULTI ? victim.getAndSet(null) : null;
                if (target != null) {
                    target.signalKill();
                }
                return traffic.on(request);
            }
        });
    }

    /** Inserts blocks of new rows until ClickHouse has acknowledged enough of them. */
    private void insert(EmbeddedClickHouse clickHouse) throws IOException {
        int wanted = acknowledged.size() + INSERTS;
        long deadlineNanos = System.nanoTime() + BOUND.toNanos();
        while (acknowledged.size() < wanted) {
            int block = inserts++;
            Outcome outcome = clickHouse.attempt(
                    "INSERT INTO d.m SELECT number, " + block + " FROM numbers(" + block * ROWS + ", " + ROWS + ")");
            if (outcome.isOk()) {
                acknowledged.add(block);
            }
            assertThat(deadlineNanos - System.nanoTime()).as(outcome.text()).isPositive();
        }
    }

    /** Every acknowledged block is there, and no block is there in part. */
    private void assertRows(EmbeddedClickHouse clickHouse) throws IOException {
        assertThat(clickHouse.query("SELECT v, count() FROM d.m GROUP BY v").split(" ", -1))
                .allMatch(row -> row.endsWith("," + ROWS))
                .containsAll(
                        acknowledged.stream().map(block -> block + "," + ROWS).toList());
    }

    private static void useOtherFeatures(EmbeddedClickHouse clickHouse, String name) throws IOException {
        String table = "d." + name;
        clickHouse.query(
                "CREATE TABLE " + table + " (k UInt32, v UInt32) ENGINE=KeeperMap('/a/b/" + name + "') PRIMARY KEY k");
        clickHouse.query("INSERT INTO " + table + " SELECT number, number FROM numbers(50)");
        assertThat(clickHouse.query("SELECT v FROM " + table + " WHERE k IN (7, 99)"))
                .isEqualTo("7");
        clickHouse.query("ALTER TABLE " + table + " DELETE WHERE v < 5");
        clickHouse.query("ALTER TABLE " + table + " UPDATE v = 1 WHERE k >= 5");
        assertThat(clickHouse.query("SELECT count(), sum(v) FROM " + table)).isEqualTo("45,45");
        clickHouse.query("TRUNCATE TABLE " + table);
        assertThat(clickHouse.query("SELECT count() FROM " + table)).isEqualTo("0");
        clickHouse.query("INSERT INTO " + table + " SELECT number, number FROM numbers(50)");
        clickHouse.query("DROP TABLE " + table + " SYNC");
        assertThat(clickHouse.query("SELECT generateSerialID('" + name + "') FROM numbers(3)"))
                .isEqualTo("0 1 2");
        clickHouse.query("CREATE TABLE " + table + " (k UInt32) ENGINE=ReplicatedMergeTree('/tables/" + name
                + "', 'r1') ORDER BY k");
        clickHouse.query("DROP TABLE " + table + " SYNC");
    }

    @Test
    void otherHandshakesAreRefusedByName_andOnlyCompressionFallsBack() throws Exception {
        try (EnsembleProcess ensemble = start("handshakes", 1)) {
            List<String> settings = List.of("use_compression", "use_xid_64", "pass_opentelemetry_tracing_context");
            for (String setting : settings) {
                try (EmbeddedClickHouse clickHouse = new EmbeddedClickHouse(
                        directory.resolve(setting),
                        List.of(ensemble.connectString()),
                        "<" + setting + ">true</" + setting + ">")) {
                    Outcome outcome = clickHouse.attempt("SELECT generateSerialID('id')");
                    System.out.println(setting + ": " + outcome);
                    assertThat(outcome.isOk()).as("%s", outcome).isEqualTo(setting.equals("use_compression"));
                }
            }
            ensemble.server(1).stop(); // flushes the log
            assertThat(Files.readString(ensemble.server(1).log())).contains(settings);
        }
    }
}
