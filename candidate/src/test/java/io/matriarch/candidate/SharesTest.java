package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Parts of work that instances share, and the content that tells them; on Apache's real server. */
@Timeout(120)
@VerifyTier
class SharesTest {
    private static final List<String> PARTS =
            IntStream.range(0, 8).mapToObj(Integer::toString).toList();

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ElectionSession one;
    private ElectionSession two;

    /** Parts that somebody works on; one that two work on is noted. */
    private final Set<String> busy = new ConcurrentSkipListSet<>();

    private final AtomicBoolean isAnyDoubled = new AtomicBoolean();

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
        one = ElectionSession.builder(server.address()).start();
        two = ElectionSession.builder(server.address()).start();
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
        server.close();
    }

    private void work(String part, Leadership leadership) throws InterruptedException {
        if (!busy.add(part)) {
            isAnyDoubled.set(true);
        }
        try {
            new CountDownLatch(1).await();
        } finally {
            busy.remove(part);
        }
    }

    private static void awaitParts(Shares shares, int count) {
        await().until(shares::parts, parts -> parts.size() == count);
    }

    @Test
    @Smoke
    void parts_areSharedEvenly_andGoToTheOthersWhenAnInstanceLeaves() throws Exception {
        Shares mine = one.share("/work", PARTS, this::work);
        awaitParts(mine, 8);
        Shares theirs = two.share("/work", PARTS, this::work);
        awaitParts(mine, 4);
        awaitParts(theirs, 4);
        Set<String> all = new TreeSet<>(mine.parts());
        all.addAll(theirs.parts());
        assertThat(all).containsExactlyElementsOf(PARTS);
        mine.close();
        awaitParts(theirs, 8);
        theirs.close();
        assertThat(isAnyDoubled).isFalse();
    }

    @Test
    @Smoke
    void content_isToldNowAndAfterEachChange() throws Exception {
        BlockingQueue<Optional<String>> told = new LinkedBlockingQueue<>();
        ContentWatch watch = one.watchContent(
                "/settings", content -> told.add(content.map(bytes -> new String(bytes, StandardCharsets.UTF_8))));
        assertThat(told.poll(30, TimeUnit.SECONDS)).isEmpty();
        ZooKeeper client = server.client();
        client.create(
                "/settings", "a".getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        assertThat(told.poll(30, TimeUnit.SECONDS)).contains("a");
        client.setData("/settings", "b".getBytes(StandardCharsets.UTF_8), -1);
        assertThat(told.poll(30, TimeUnit.SECONDS)).contains("b");
        client.delete("/settings", -1);
        assertThat(told.poll(30, TimeUnit.SECONDS)).isEmpty();
        watch.close();
        client.close();
    }
}
