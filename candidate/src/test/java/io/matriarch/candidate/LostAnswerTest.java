package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.Background;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A connection that breaks while something is asked for says nothing about it. */
@Timeout(120)
@VerifyTier
class LostAnswerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ClientProxy proxy;
    private ElectionSession near;
    private ElectionSession far;

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
        proxy = new ClientProxy(server.port());
        near = session(server.address());
        far = session(proxy.connectString());
    }

    @AfterEach
    void stop() throws Exception {
        far.close();
        near.close();
        proxy.close();
        server.close();
    }

    private static ElectionSession session(String address) {
        return ElectionSession.builder(address)
                .sessionTimeout(Duration.ofSeconds(10))
                .start();
    }

    private static int next(BlockingQueue<Integer> queue) throws InterruptedException {
        Integer next = queue.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    @Test
    void membersDoNotVanish() throws Exception {
        near.group("/group").join(new byte[0]);
        BlockingQueue<Integer> sizes = new LinkedBlockingQueue<>();
        far.group("/group").watch(members -> sizes.add(members.size()));
        int size = next(sizes);
        while (size < 1) {
            size = next(sizes);
        }
        proxy.dropRequest(ZooDefs.OpCode.getChildren);
        near.group("/group").join(new byte[0]);
        assertThat(next(sizes)).as("members, one having come").isEqualTo(2);
        assertThat(proxy.isDropPending()).as("the cut is still to come").isFalse();
    }

    @Test
    void barrierDoesNotOpenOnTheWayOut() throws Exception {
        Barrier staying = near.barrier("/barrier", 2);
        Barrier going = far.barrier("/barrier", 2);
        CompletableFuture<Boolean> other = Background.supply(() -> enter(staying));
        assertThat(going.enter(TIMEOUT)).isTrue();
        assertThat(other).succeedsWithin(TIMEOUT).isEqualTo(true);
        proxy.dropRequest(ZooDefs.OpCode.getChildren);
        assertThat(going.leave(Duration.ofSeconds(4)))
                .as("the other one is still there")
                .isFalse();
        assertThat(proxy.isDropPending()).as("the cut is still to come").isFalse();
        staying.close();
    }

    private static boolean enter(Barrier barrier) {
        try {
            return barrier.enter(TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Test
    void partiesThatComeAgainAtOnce_doNotWaitForOneAnother() {
        Barrier one = near.barrier("/rounds", 2);
        Barrier two = far.barrier("/rounds", 2);
        List<CompletableFuture<Boolean>> all =
                List.of(Background.supply(() -> manyRounds(one)), Background.supply(() -> manyRounds(two)));
        for (CompletableFuture<Boolean> each : all) {
            assertThat(each).succeedsWithin(TIMEOUT).isEqualTo(true);
        }
    }

    private static boolean manyRounds(Barrier barrier) {
        try {
            boolean isWell = true;
            for (int round = 0; round < 30 && isWell; round++) {
                isWell = barrier.enter(TIMEOUT) && barrier.leave(TIMEOUT);
            }
            return isWell;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
