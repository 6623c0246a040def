package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * ZooKeeper leaders execute random requests, for some of which they log wrong digests (DISK-R18). A cold migration, a move back and a
 * rolling migration must then keep serving and keep every znode. {@code -Dmatriarch.seeds=N} runs more and longer histories.
 */
@Timeout(300)
@VerifyTier
class RandomHistoryMigrationTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    /** Beyond initLimit: a ZooKeeper election can stall that long (ELECTION-6.3). */
    private static final Duration BOUND = Duration.ofSeconds(60);

    private static final int SEEDS = Integer.getInteger("matriarch.seeds", 1);
    private static final int REQUESTS = SEEDS == 1 ? 400 : 3_000;

    private EnsembleProcess ensemble;
    private RandomRequests requests;

    static LongStream seeds() {
        return LongStream.range(0, SEEDS).map(offset -> Long.getLong("matriarch.seed", 1) + offset);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void coldAndRollingMigrationKeepEveryZnode(long seed) throws Exception {
        requests = new RandomRequests(seed);
        ensemble = SERVERS.create(
                "seed-" + seed,
                Collections.nCopies(3, Flavor.APACHE),
                options -> options.withSetting("extendedTypesEnabled", "true")
                        .withSetting("snapCount", "" + REQUESTS)
                        .withJvmFlag("-Dznode.container.checkIntervalMs=3600000")
                        .withJvmFlag(Flavor.APACHE, "-Dfile.encoding=" + (seed % 2 == 0 ? "US-ASCII" : "UTF-8")));
        try {
            ensemble.startAll(BOUND);
            List<String> expected = write();
            assertThat(log(ensemble.leader()))
                    .as("ZooKeeper has logged a wrong digest")
                    .contains("digest mismatch");

            restartAllAs(Servers.underTest());
            assertAllHave(expected);
            expected = write();
            restartAllAs(Flavor.APACHE);
            assertAllHave(expected);

            migrateOneAtATime();
            CommandRun verify = CommandRun.of("ensemble", "verify", "--servers", ensemble.connectString());
            assertThat(verify.exit()).as(verify.text()).isZero();
            for (ServerProcess server : ensemble.servers()) {
                assertThat(log(server)).as("no dispute on %s", server).doesNotContain("has another tree after");
            }
        } finally {
            ensemble.close();
        }
    }

    /** While the second follower is down, the ZooKeeper leader depends on the first one, which runs Matriarch. */
    private void migrateOneAtATime() throws Exception {
        List<ServerProcess> inOrder = new ArrayList<>(ensemble.servers());
        ServerProcess leader = ensemble.leader();
        inOrder.remove(leader);
        inOrder.add(leader);
        for (ServerProcess server : inOrder) {
            server.kill();
            ensemble.awaitServing(BOUND);
            List<String> expected = write();
            server.startAs(Servers.underTest());
            ensemble.awaitServing(BOUND);
            assertAllHave(expected);
        }
    }

    private void restartAllAs(Flavor flavor) {
        ensemble.servers().forEach(ServerProcess::kill);
        ensemble.servers().forEach(server -> server.startAs(flavor));
        ensemble.awaitServing(BOUND);
    }

    /** Sends requests to the leader, and returns its tree after their session has ended. */
    private List<String> write() throws Exception {
        ZooKeeper client = Clients.connect(ensemble.leader().connectString());
        try {
            requests.send(client, REQUESTS);
            assertAllHave(tree(ensemble.leader())); // with the ephemeral znodes
        } finally {
            Clients.close(client);
        }
        return tree(ensemble.leader());
    }

    private void assertAllHave(List<String> expected) throws Exception {
        for (ServerProcess server : ensemble.running()) {
            assertThat(tree(server)).as("the tree of %s", server).containsExactlyElementsOf(expected);
        }
    }

    /** Every znode except the usage of quotas, which each server counts without transactions (DISK-8). */
    private static List<String> tree(ServerProcess server) throws Exception {
        ZooKeeper client = Clients.connect(server.connectString());
        try {
            new RecordingWatcher().drain(client);
            return TreeDump.withBuiltIn(client).stream()
                    .filter(line -> !line.contains("/zookeeper_stats "))
                    .toList();
        } finally {
            Clients.close(client);
        }
    }

    private static String log(ServerProcess server) throws IOException {
        return Files.readString(server.log(), StandardCharsets.ISO_8859_1);
    }
}
