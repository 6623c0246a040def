package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A znode that is kept comes back, whatever took it away; on Apache's real server. */
@Timeout(60)
@VerifyTier
class KeptZnodeTest {
    private static final String PATH = "/services/a/one";

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ClientProxy proxy;
    private ElectionSession keeping;
    private ElectionSession looking;
    private ZooKeeper other;
    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> troubles = new LinkedBlockingQueue<>();

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
        proxy = new ClientProxy(server.port());
        keeping = ElectionSession.builder(proxy.connectString())
                .onWarning(troubles::add)
                .start();
        looking = ElectionSession.builder(server.address()).start();
        other = server.client();
        looking.watchContent(PATH, content -> seen.add(text(content)));
        await("(none)");
    }

    @AfterEach
    void stop() throws Exception {
        keeping.close();
        looking.close();
        other.close();
        proxy.close();
        server.close();
    }

    private static String text(Optional<byte[]> content) {
        return content.map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse("(none)");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void await(String content) throws InterruptedException {
        String next = seen.poll(30, TimeUnit.SECONDS);
        while (!content.equals(next)) {
            assertThat(next).as("instead of " + content).isNotNull();
            next = seen.poll(30, TimeUnit.SECONDS);
        }
    }

    /** Polls, because a content watch may miss a znode that is deleted and recreated with the same content. */
    private void awaitSuccessorOf(Stat previous, String content) {
        Await.await()
                .atMost(Duration.ofSeconds(30))
                .ignoreException(KeeperException.NoNodeException.class)
                .until(() -> {
                    Stat stat = new Stat();
                    byte[] found = other.getData(PATH, false, stat);
                    return stat.getCzxid() > previous.getCzxid() && Arrays.equals(found, bytes(content));
                });
    }

    @Test
    @Smoke
    void comesBack_whenItWasDeleted_orItsSessionEnded() throws Exception {
        KeptZnode znode = keeping.keep(PATH, bytes("1"));
        await("1");
        Stat first = other.exists(PATH, false);
        other.delete(PATH, -1);
        awaitSuccessorOf(first, "1");
        znode.publish(bytes("2"));
        await("2");
        Stat second = other.exists(PATH, false);
        server.expire(second.getEphemeralOwner());
        awaitSuccessorOf(second, "2");
        znode.close();
        Await.await().atMost(Duration.ofSeconds(30)).until(() -> other.exists(PATH, false) == null);
    }

    @Test
    void lostAnswers_changeNothing() throws Exception {
        proxy.dropReply(ZooDefs.OpCode.create);
        KeptZnode znode = keeping.keep(PATH, bytes("1"));
        await("1");
        proxy.dropRequest(ZooDefs.OpCode.multi);
        znode.publish(bytes("2"));
        await("2");
        proxy.dropRequest(ZooDefs.OpCode.delete);
        znode.close();
        await("(none)");
    }

    @Test
    void znodeOfSomebodyElse_isLeftAlone_untilItIsGone() throws Exception {
        other.create("/services", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        other.create("/services/a", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        other.create(PATH, bytes("theirs"), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        await("theirs");
        keeping.keep(PATH, bytes("ours"));
        assertThat(troubles.poll(30, TimeUnit.SECONDS)).contains(PATH + " belongs to session 0x");
        other.delete(PATH, -1);
        await("ours");
    }
}
