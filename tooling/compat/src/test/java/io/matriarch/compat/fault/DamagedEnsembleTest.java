package io.matriarch.compat.fault;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.compat.TreeDump;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Repair, scrub and ensemble IDs on servers with real sockets and files (DISK-12, ZAB-20). */
@Timeout(120)
@VerifyTier
class DamagedEnsembleTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    @TempDir
    Path directory;

    private TestEnsemble start(int servers) {
        return TestEnsemble.builder()
                .servers(servers)
                .directory(directory)
                .settings(settings -> settings.preAllocBytes(1 << 14).fsyncsLog(true))
                .start();
    }

    private static List<String> write(TestServer server, String prefix, int znodes, int bytes) throws Exception {
        ZooKeeper zk = Clients.connect(server.connectString());
        try {
            for (int i = 0; i < znodes; i++) {
                zk.create(prefix + i, new byte[bytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            return TreeDump.of(zk);
        } finally {
            Clients.close(zk);
        }
    }

    private static List<String> dump(TestServer server) throws Exception {
        await().atMost(LIMIT)
                .until(() -> server.status().filter(PeerStatus::isServing).isPresent());
        return write(server, "", 0, 0);
    }

    private static void stopWhenInSync(TestEnsemble ensemble) {
        Zxid last = ensemble.leader().status().orElseThrow().lastCommitted();
        await().atMost(LIMIT)
                .until(() -> ensemble.servers().stream()
                        .allMatch(server ->
                                !last.isAfter(server.status().orElseThrow().lastCommitted())));
        ensemble.servers().forEach(TestServer::stop);
    }

    private static void corrupt(TestServer server, int record) throws IOException {
        DataDirectory files = DataDirectory.of(server.dataDir());
        String log = files.named("log.").get(0);
        files.flip(log, files.recordOffsets(log).get(record) + 20, 1);
    }

    @Test
    void twoServersRepairEachOthersLargeRecordsWithoutALeader() throws Exception {
        try (TestEnsemble ensemble = start(3)) {
            List<String> tree = write(ensemble.leader(), "/n", 4, 900_000);
            stopWhenInSync(ensemble);
            corrupt(ensemble.server(1), 1);
            corrupt(ensemble.server(2), 2);

            ensemble.server(1).start();
            ensemble.server(2).start();

            assertThat(dump(ensemble.server(1))).isEqualTo(tree);
            assertThat(dump(ensemble.server(2))).isEqualTo(tree);

            assertThat(ensemble.server(1).dataDir().resolve("version-2/aside.log.100000001"))
                    .exists();
        }
    }

    @Test
    void aServerWithoutAnIntactSnapshotKeepsItsFilesAndTakesTheLeaders() throws Exception {
        try (TestEnsemble ensemble = start(3)) {
            List<String> tree = write(ensemble.leader(), "/n", 4, 10);
            stopWhenInSync(ensemble);
            DataDirectory.of(ensemble.server(3).dataDir()).flip("snapshot.0", 40, 1);

            ensemble.servers().forEach(TestServer::start);

            assertThat(dump(ensemble.server(3))).isEqualTo(tree);
            assertThat(ensemble.server(3).dataDir().resolve("version-2/former.1/snapshot.0"))
                    .exists();
        }
    }

    @Test
    void theScrubRepairsALogBeforeARestartNeedsIt() throws Exception {
        System.setProperty("matriarch.scrub.intervalSeconds", "1");
        try (TestEnsemble ensemble = start(1)) {
            TestServer server = ensemble.server(1);
            List<String> tree = write(server, "/n", 4, 10);
            DataDirectory files = DataDirectory.of(server.dataDir());
            String log = files.named("log.").get(0);
            try (RandomAccessFile file = new RandomAccessFile(
                    server.dataDir().resolve("version-2").resolve(log).toFile(), "rw")) {
                file.seek(files.recordOffsets(log).get(2) + 20);
                file.write(0x55);
            }

            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> DataDirectory.of(server.dataDir())
                                    .named("snapshot.")
                                    .size()
                            > 1);
            server.stop();
            server.start();

            assertThat(dump(server)).isEqualTo(tree);
        } finally {
            System.clearProperty("matriarch.scrub.intervalSeconds");
        }
    }

    @Test
    void theSurvivorOfTwoLostDisksKeepsItsDataAndCanBringItBack() throws Exception {
        try (TestEnsemble ensemble = start(3)) {
            List<String> tree = write(ensemble.leader(), "/old", 4, 10);
            stopWhenInSync(ensemble);
            moveDataAway(ensemble, "lost");
            ensemble.server(1).start();
            ensemble.server(2).start();
            write(ensemble.leader(), "/new", 9, 10);

            ensemble.server(3).start();
            for (TestServer server : List.of(ensemble.server(3), ensemble.leader())) {
                await().atMost(LIMIT)
                        .until(() -> !server.status()
                                .orElseThrow()
                                .integrity()
                                .warnings()
                                .isEmpty());
            }
            assertThat(ensemble.server(3).status().orElseThrow().isServing()).isFalse();

            ensemble.server(1).stop();
            ensemble.server(2).stop();
            moveDataAway(ensemble, "unwanted");
            ensemble.server(1).start();
            ensemble.server(2).start();
            assertThat(dump(ensemble.server(1))).isEqualTo(tree);
        }
    }

    private static void moveDataAway(TestEnsemble ensemble, String name) throws IOException {
        for (TestServer server : List.of(ensemble.server(1), ensemble.server(2))) {
            Files.move(server.dataDir().resolve("version-2"), server.dataDir().resolve(name));
        }
    }
}
