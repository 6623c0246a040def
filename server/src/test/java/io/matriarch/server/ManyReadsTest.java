package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Apache's client with far more reads under way than a server keeps answers for. */
@Timeout(120)
@VerifyTier
class ManyReadsTest {
    private static final int MEGABYTE = 1_000_000;

    @TempDir
    Path dir;

    private MatriarchServer server;
    private ZooKeeper client;

    @BeforeEach
    void start() throws Exception {
        server = MatriarchServer.start(ServerConfig.builder()
                .dataDir(dir)
                .clientAddress("127.0.0.1", 0)
                .build());
        assertThat(server.awaitServing(Duration.ofSeconds(20))).isTrue();
        client = connect();
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    private ZooKeeper connect() throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper made = new ZooKeeper("127.0.0.1:" + server.clientPort(), 30_000, event -> connected.countDown());
        connected.await();
        return made;
    }

    /** One code for each read, in the order in which the answers came. */
    private static List<CompletableFuture<KeeperException.Code>> read(ZooKeeper from, String path, int times) {
        List<CompletableFuture<KeeperException.Code>> answers = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            CompletableFuture<KeeperException.Code> answer = new CompletableFuture<>();
            answers.add(answer);
            from.getData(
                    path,
                    false,
                    (code, ofPath, context, data, stat) -> answer.complete(KeeperException.Code.get(code)),
                    null);
        }
        return answers;
    }

    @Test
    void everyReadIsAnsweredHoweverManyAreUnderWay() throws Exception {
        client.create("/big", new byte[MEGABYTE], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        List<CompletableFuture<KeeperException.Code>> answers = read(client, "/big", 300);

        ZooKeeper other = connect();
        assertThat(other.exists("/big", false).getDataLength()).isEqualTo(MEGABYTE);
        other.close();

        assertThat(answers).allMatch(answer -> answer.join() == KeeperException.Code.OK);
    }

    /** As a cache that fills itself. */
    @Test
    void soAreThousandsOfSmallerOnes() throws Exception {
        client.create("/znode", new byte[30_000], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        assertThat(read(client, "/znode", 5_000)).allMatch(answer -> answer.join() == KeeperException.Code.OK);
    }
}
