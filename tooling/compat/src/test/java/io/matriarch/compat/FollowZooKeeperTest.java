package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code ensemble verify --for} follows ZooKeeper servers whose leaders are killed under writes, and counts what was written. */
@Timeout(240)
@VerifyTier
class FollowZooKeeperTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final int KILLS = 2;
    private static final int ROUNDS = 20;

    /** Fewer than the 500 transactions that a ZooKeeper leader keeps in memory, so that it can always send a difference. */
    private static final int IN_FLIGHT = 200;

    @Test
    void countsMatchTheWrites_acrossLeaderKills(@TempDir Path directory) throws Exception {
        EnsembleProcess ensemble = SERVERS.start("followed", Collections.nCopies(3, Flavor.APACHE));
        try (ChildProcess verify = ProcessCommand.of(Installation.launcher().toString())
                .arguments("ensemble", "verify", "--servers", ensemble.connectString(), "--for", "3d", "--json")
                .outputTo(directory.resolve("out"))
                .errorsTo(directory.resolve("err"))
                .start()) {
            await().until(verify::output, text -> text.contains("joined"));
            for (int kill = 0; kill < KILLS; kill++) {
                ServerProcess leader = ensemble.leader();
                killUnderWrites(ensemble, leader);
                leader.start();
                ensemble.awaitServing(Clients.SERVING_BOUND);
                awaitJoined(verify, kill + 1);
            }
            long created = countChildren(ensemble) - 1;
            // After the last leader has gone, the command has applied everything that it has received.
            long losses = count(verify, "lost the leader");
            ensemble.leader().kill();
            await().until(() -> count(verify, "lost the leader") > losses);
            assertThat(verify.terminate().awaitExit()).isEqualTo(143);

            List<String> lines = verify.output().lines().toList();
            assertThat(lines.get(lines.size() - 1)).contains("\"kind\":\"result\"", "\"equal\":null");
            JsonNode summary = CommandRun.JSON.readTree(lines.get(lines.size() - 2));
            assertCounts(summary, created);
        }
    }

    private static void assertCounts(JsonNode summary, long created) {
        assertThat(summary.path("gaps").asLong(-1)).as("%s", summary).isZero();
        assertThat(summary.at("/operations/create").asLong()).as("%s", summary).isEqualTo(created);
        for (String count : List.of(
                "/operations/setData",
                "/operations/multi",
                "/inMulti/create",
                "/inMulti/delete",
                "/failed/NoNode",
                "/failed/multi")) {
            assertThat(summary.at(count).asLong())
                    .as("%s in %s", count, summary)
                    .isEqualTo(KILLS * ROUNDS);
        }
        assertThat(summary.path("leaderChanges").asLong()).isGreaterThanOrEqualTo(KILLS);
        // Compat: ZooKeeper logs no digest with a failed operation outside a multi.
        assertThat(summary.path("withoutDigest").asLong()).isEqualTo(KILLS * ROUNDS);
        assertThat(summary.path("compared").asLong())
                .isEqualTo(summary.path("transactions").asLong() - KILLS * ROUNDS);
        assertThat(summary.path("matched").asLong())
                .isEqualTo(summary.path("compared").asLong());
        assertThat(summary.path("maxZnodes").asLong()).isGreaterThanOrEqualTo(created + 4);
    }

    /** Completes writes of each kind, and then kills the leader with creates in flight. The tree shows which of those took effect. */
    private static void killUnderWrites(EnsembleProcess ensemble, ServerProcess leader) throws Exception {
        ZooKeeper client = Clients.connect(ensemble.connectString());
        try {
            Op create = Op.create("/brief", new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            for (int i = 0; i < ROUNDS; i++) {
                String path =
                        client.create("/n", new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                client.setData(path, new byte[2], -1);
                client.multi(List.of(create, Op.delete("/brief", -1)));
                assertThatThrownBy(() -> client.delete("/none", -1))
                        .isInstanceOf(KeeperException.NoNodeException.class);
                assertThatThrownBy(() -> client.multi(List.of(Op.check(path, 9))))
                        .isInstanceOf(KeeperException.BadVersionException.class);
            }
            CountDownLatch some = new CountDownLatch(IN_FLIGHT / 10);
            for (int i = 0; i < IN_FLIGHT; i++) {
                client.create(
                        "/n",
                        new byte[1],
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT_SEQUENTIAL,
                        (code, path, context, name) -> some.countDown(),
                        null);
            }
            some.await();
            leader.kill();
        } finally {
            Clients.close(client);
        }
    }

    private static void awaitJoined(ChildProcess verify, int losses) {
        await().until(
                        verify::output,
                        text -> count(verify, "lost the leader") >= losses
                                && text.lastIndexOf("joined") > text.lastIndexOf("lost"));
    }

    private static long countChildren(EnsembleProcess ensemble) throws Exception {
        ZooKeeper client = Clients.connect(ensemble.leader().connectString());
        try {
            return client.getChildren("/", false).size();
        } finally {
            Clients.close(client);
        }
    }

    private static long count(ChildProcess verify, String text) {
        return verify.output().lines().filter(line -> line.contains(text)).count();
    }
}
