package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A call that only waits or reads leaves no znodes on a path that was never used, except containers, which the servers delete. */
@Timeout(60)
@VerifyTier
class UnusedPathTest extends TwoSessions {
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration LONG = Duration.ofSeconds(30);

    @Test
    void readsAndWatches_createNothing() throws Exception {
        WorkQueue queue = one.queue("/app/queue");
        assertThat(queue.take(Duration.ZERO)).isEmpty();
        assertThat(queue.take(SHORT)).isEmpty();
        assertThat(queue.size()).isZero();
        assertThat(queue.remove("a")).isZero();
        assertThat(one.counter("/app/counter").get()).isZero();
        assertThat(one.barrier("/app/barrier", 2).leave(LONG)).isTrue();
        CountDownLatch watching = new CountDownLatch(4);
        one.group("/app/group").watch(members -> watching.countDown());
        one.watchContent("/app/content", content -> watching.countDown());
        one.services("/app/services").watch("a", instances -> watching.countDown());
        one.follow("/app/election").listener(leader -> watching.countDown()).start();
        watching.await();
        assertThat(znodesBelow("")).isEmpty();
    }

    @Test
    void locksAndBarriers_leaveOnlyContainers() throws Exception {
        assertThat(one.barrier("/app/barrier", 2).enter(SHORT)).isFalse();
        one.lock("/app/lock").tryAcquire(LONG).orElseThrow().close();
        one.semaphore("/app/semaphore", 1).tryAcquire(LONG).orElseThrow().close();
        await().untilAsserted(() -> assertThat(znodesBelow("")).isNotEmpty().isSubsetOf(server.containers()));
    }

    @Test
    void theFirstItem_wakesAConsumer_andTheOthersQueueUp() throws Exception {
        List<FutureTask<Optional<WorkQueue.Item>>> takes = new ArrayList<>();
        for (ElectionSession session : List.of(one, two, two)) {
            FutureTask<Optional<WorkQueue.Item>> take =
                    new FutureTask<>(() -> session.queue("/q").take(LONG));
            takes.add(take);
            new Thread(take).start();
        }
        await().until(() -> server.watchedPaths("/q").contains("/q/items"));
        assertThat(znodesBelow("")).isEmpty();
        two.queue("/q").add("first", new byte[0]);
        await().until(() -> takes.stream().anyMatch(FutureTask::isDone)
                && znodesBelow("/q/waiting").size() == 2);
        two.queue("/q").add("second", new byte[0]);
        two.queue("/q").add("third", new byte[0]);
        for (FutureTask<Optional<WorkQueue.Item>> take : takes) {
            assertThat(take.get()).isPresent();
        }
    }

    private List<String> znodesBelow(String parent) throws KeeperException, InterruptedException {
        List<String> paths = new ArrayList<>();
        for (String name : new BlockingRequests(Internals.of(one)).children(parent.isEmpty() ? "/" : parent)) {
            if (!name.equals("zookeeper")) {
                paths.add(parent + "/" + name);
                paths.addAll(znodesBelow(parent + "/" + name));
            }
        }
        return paths;
    }
}
