package io.matriarch.candidate.internal.queue;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Internals;
import io.matriarch.candidate.TwoSessions;
import io.matriarch.candidate.WorkQueue;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers that share a queue keep its order without listing it for each item. Each {@link WorkQueue} is a consumer of its own. */
@Timeout(180)
@VerifyTier
class CompetingConsumersTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private void add(int count) throws InterruptedException {
        WorkQueue queue = two.queue("/q");
        for (int i = 0; i < count; i++) {
            queue.add(Integer.toString(i), new byte[100]);
        }
    }

    private static List<WorkQueue> consumers(ElectionSession session, int count) {
        return IntStream.range(0, count).mapToObj(_ -> session.queue("/q")).toList();
    }

    private static int complete(WorkQueue queue) throws InterruptedException {
        WorkQueue.Item item = queue.take(TIMEOUT).orElseThrow();
        assertThat(item.done()).isTrue();
        return Integer.parseInt(item.id());
    }

    @ParameterizedTest(name = "{0} items")
    @ValueSource(ints = {200, 1600})
    void tenConsumersInTurn_rarelyListTheHead_andRarelyLoseAClaim(int count) throws Exception {
        add(count);
        AtomicInteger lists = new AtomicInteger();
        AtomicInteger transactions = new AtomicInteger();
        proxy.intercept(request -> {
            if (request.operation() == OpCode.getChildren && request.text().endsWith("/q/items\0")) {
                lists.incrementAndGet();
            } else if (request.operation() == OpCode.multi) {
                transactions.incrementAndGet();
            }
            return ClientProxy.Cut.NONE;
        });
        List<WorkQueue> consumers = consumers(one, 10);
        for (int i = 0; i < count; i++) {
            assertThat(complete(consumers.get(i % 10))).isEqualTo(i);
        }
        assertThat(lists.get()).as("lists of the head").isBetween(10, count / 10);
        assertThat(transactions.get()).as("transactions").isBetween(2 * count, 2 * count + count / 10);
    }

    @Test
    void concurrentConsumers_claimEachItemOnce_inOrder() throws Exception {
        int count = 200;
        add(count);
        long[] tokens = new long[count];
        List<Callable<Integer>> loops = new ArrayList<>();
        for (WorkQueue queue : consumers(two, 6)) {
            loops.add(() -> {
                int done = 0;
                while (queue.size() > 0) {
                    Optional<WorkQueue.Item> item = queue.take(Duration.ofMillis(100));
                    if (item.isPresent()) {
                        tokens[Integer.parseInt(item.get().id())] = item.get().fencingToken();
                        assertThat(item.get().done()).isTrue();
                        done++;
                    }
                }
                return done;
            });
        }
        int done = 0;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Integer> loop : threads.invokeAll(loops)) {
                done += loop.get();
            }
        }
        assertThat(done).isEqualTo(count);
        assertThat(tokens).doesNotContain(0).isSorted();
    }

    @Test
    void returnedItem_comesFirst_evenIfALaterOneIsRemoved() throws Exception {
        add(8);
        List<WorkQueue> consumers = consumers(one, 2);
        WorkQueue.Item held = consumers.get(0).take(TIMEOUT).orElseThrow();
        assertThat(complete(consumers.get(1))).isEqualTo(1);
        assertThat(complete(consumers.get(0))).isEqualTo(2);
        held.close();
        BlockingRequests calls = new BlockingRequests(Internals.of(one));
        await().until(() -> calls.children("/q/taken").isEmpty());
        assertThat(two.queue("/q").remove("4")).isOne();
        for (int expected : List.of(0, 3, 5, 6, 7)) {
            assertThat(complete(consumers.get(1))).isEqualTo(expected);
        }
    }

    @Test
    void removalsOfLaterItems_makeNoConsumerSkipOne() throws Exception {
        add(8);
        List<WorkQueue> consumers = consumers(one, 2);
        for (int i = 0; i < 3; i++) {
            assertThat(complete(consumers.get(i % 2))).isEqualTo(i);
        }
        assertThat(two.queue("/q").remove("4") + two.queue("/q").remove("6")).isEqualTo(2);
        assertThat(complete(consumers.get(1))).isEqualTo(3);
        assertThat(complete(consumers.get(0))).isEqualTo(5);
        assertThat(complete(consumers.get(1))).isEqualTo(7);
    }

    @Test
    void consumersThatMayNotPublishTheirProgress_keepTheOrder_andCountDeliveries() throws Exception {
        add(6);
        new BlockingRequests(Internals.of(two)).make("/q/taken", new byte[0]);
        ZooKeeper admin = server.client();
        admin.setACL(
                "/q/taken",
                Arrays.asList(new ACL(ZooDefs.Perms.ALL & ~ZooDefs.Perms.WRITE, ZooDefs.Ids.ANYONE_ID_UNSAFE)),
                -1);
        admin.close();
        List<WorkQueue> consumers = consumers(one, 2);
        for (int i = 0; i < 4; i++) {
            assertThat(complete(consumers.get(i % 2))).isEqualTo(i);
        }
        consumers.get(0).take(TIMEOUT).orElseThrow().close();
        assertThat(consumers.get(0).take(TIMEOUT).orElseThrow().deliveries()).isEqualTo(2);
    }
}
