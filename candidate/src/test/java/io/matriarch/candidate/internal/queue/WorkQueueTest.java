package io.matriarch.candidate.internal.queue;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Internals;
import io.matriarch.candidate.TwoSessions;
import io.matriarch.candidate.WorkQueue;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.Receipts;
import io.matriarch.harness.ensemble.Background;
import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each item is delivered once and in order, on a ZooKeeper server. */
@Timeout(60)
@VerifyTier
class WorkQueueTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<String> consume(WorkQueue queue) {
        List<String> done = new ArrayList<>();
        try {
            for (Optional<WorkQueue.Item> next = queue.take(Duration.ofMillis(200));
                    next.isPresent();
                    next = queue.take(Duration.ofMillis(200))) {
                done.add(next.get().id());
                assertThat(next.get().done()).isTrue();
            }
        } catch (InterruptedException e) {
            throw new CompletionException(e);
        }
        return done;
    }

    @Test
    @Smoke
    void eachIsDoneByOneInstance_inOrder() throws Exception {
        WorkQueue queue = one.queue("/orders");
        List<String> added = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            added.add("order-" + i);
            queue.add("order-" + i, bytes("x" + i));
        }
        CompletableFuture<List<String>> mine = Background.supply(() -> consume(queue));
        List<String> others = consume(two.queue("/orders"));
        List<String> all = new ArrayList<>(mine.join());
        assertThat(all).isSubsetOf(added).isSortedAccordingTo((a, b) -> added.indexOf(a) - added.indexOf(b));
        all.addAll(others);
        assertThat(all).containsExactlyInAnyOrderElementsOf(added);
    }

    @Test
    void releasedOrAbandonedItem_goesToAnotherConsumer() throws Exception {
        WorkQueue queue = two.queue("/orders");
        queue.add("a", bytes("1"));
        WorkQueue.Item first = one.queue("/orders").take(TIMEOUT).orElseThrow();
        assertThat(queue.take(Duration.ZERO)).isEmpty();
        first.close();
        WorkQueue.Item second = one.queue("/orders").take(TIMEOUT).orElseThrow();
        assertThat(second.fencingToken()).isGreaterThan(first.fencingToken());
        CompletableFuture<WorkQueue.Item> waiting = Background.supply(() -> {
            try {
                return queue.take(TIMEOUT).orElseThrow();
            } catch (InterruptedException e) {
                throw new CompletionException(e);
            }
        });
        one.close();
        WorkQueue.Item third = waiting.join();
        assertThat(third.id()).isEqualTo("a");
        assertThat(third.content()).isEqualTo(bytes("1"));
        assertThat(second.done()).isFalse();
        assertThat(third.done()).isTrue();
    }

    @Test
    void removedItem_isNotDelivered_unlessAlreadyClaimed() throws Exception {
        WorkQueue queue = one.queue("/orders");
        queue.add("a", bytes(""));
        queue.add("b", bytes(""));
        WorkQueue.Item begun = queue.take(TIMEOUT).orElseThrow();
        assertThat(queue.remove("a")).isZero();
        assertThat(queue.remove("b")).isEqualTo(1);
        assertThat(begun.done()).isTrue();
        assertThat(queue.take(Duration.ZERO)).isEmpty();
        assertThatThrownBy(() -> queue.add("a/b", bytes(""))).hasMessageContaining("no slash");
    }

    @Test
    void firstItem_survivesAConnectionLoss() throws Exception {
        WorkQueue queue = one.queue("/orders");
        proxy.dropRequest(OpCode.multi);
        queue.add("a", bytes(""));
        assertThat(consume(queue)).containsExactly("a");
        assertThat(proxy.isDropPending()).isFalse();
    }

    @Test
    void remove_worksBeforeTheFirstTake() throws Exception {
        WorkQueue queue = one.queue("/orders");
        queue.add("a", bytes(""));
        assertThat(queue.remove("a")).isEqualTo(1);
        assertThat(queue.size()).isZero();
    }

    @Test
    void noId_jumpsTheQueue() throws Exception {
        WorkQueue queue = one.queue("/orders");
        List<String> ids = List.of("first", "second", "dGhpcmQ_", "Zm91cnRo-", "", "7", "--", "größe");
        for (String id : ids) {
            queue.add(id, bytes(""));
        }
        assertThat(consume(queue)).isEqualTo(ids);
    }

    @Test
    void failingItem_isCounted_andDoesNotStarveTheRest() throws Exception {
        WorkQueue queue = one.queue("/orders");
        queue.add("bad", bytes(""));
        queue.add("good", bytes(""));
        int deliveries = 0;
        for (WorkQueue.Item item = queue.take(TIMEOUT).orElseThrow();
                item.id().equals("bad");
                item = queue.take(TIMEOUT).orElseThrow()) {
            assertThat(item.deliveries()).isEqualTo(++deliveries).isLessThan(10);
            item.close();
            assertThat(item.done()).as("after close").isFalse();
        }
        WorkQueue.Item again = two.queue("/orders").take(TIMEOUT).orElseThrow();
        assertThat(again.deliveries()).as("counted across consumers").isEqualTo(deliveries + 1);
        again.retryAfter(Duration.ofHours(1));
        assertThat(queue.take(Duration.ZERO)).isEmpty();
        assertThat(PersistentQueue.backoffNanos(Integer.MAX_VALUE))
                .isEqualTo(Duration.ofMinutes(1).toNanos());
    }

    @Test
    void take_timesOutWithoutServers() throws Exception {
        WorkQueue queue = one.queue("/orders");
        queue.add("a", bytes(""));
        proxy.close();
        assertThat(queue.take(Duration.ofMillis(100))).isEmpty();
    }

    @Test
    void readOnlyItem_isDelivered() throws Exception {
        one.queue("/orders").add("a", bytes(""));
        ZooKeeper client = server.client();
        client.setACL(
                "/orders/items/" + client.getChildren("/orders/items", false).get(0), ZooDefs.Ids.READ_ACL_UNSAFE, -1);
        client.close();
        assertThat(consume(two.queue("/orders"))).containsExactly("a");
    }

    @Test
    void abandonedReceipt_isSweptAfterAWeek() throws Exception {
        BlockingRequests calls = new BlockingRequests(Internals.of(two));
        calls.make("/orders/receipts/receipt-of-a-crashed-process", new byte[0]);
        Receipts receipts = new Receipts(Internals.of(two), "/orders/receipts");
        receipts.sweep(Instant.now().plus(Duration.ofDays(2)));
        assertThat(calls.children("/orders/receipts")).hasSize(1);
        receipts.sweep(Instant.now().plus(Duration.ofDays(8)));
        assertThat(calls.children("/orders/receipts")).isEmpty();
    }

    @Test
    void backlog_keepsLargeContentAndTheAcl() throws Exception {
        // Long ids make the head and the buckets hold two items each.
        String id = "x".repeat(50_000);
        byte[] large = new byte[900_000];
        large[large.length - 1] = 7;
        List<ACL> acl = Arrays.asList(new ACL(ZooDefs.Perms.ALL, new Id("ip", "127.0.0.1")));
        try (ElectionSession producer =
                ElectionSession.builder(server.address()).acl(acl).start()) {
            for (int i = 0; i < 5; i++) {
                producer.queue("/orders").add(id + i, large);
            }
        }
        BlockingRequests calls = new BlockingRequests(Internals.of(two));
        assertThat(calls.children("/orders/items/backlog")).hasSize(2);
        for (int i = 0; i < 5; i++) {
            WorkQueue.Item item = two.queue("/orders").take(TIMEOUT).orElseThrow();
            String path = "/orders/items/" + calls.children("/orders/taken").get(0);
            assertThat(item.id().substring(id.length())).isEqualTo("" + i);
            assertThat(Arrays.equals(item.content(), large)).isTrue();
            assertThat(calls.copy(List.of(path)).orElseThrow().get(0).acl()).isEqualTo(acl);
            assertThat(item.done()).isTrue();
        }
    }

    @Test
    void producerThatMayOnlyCreateItems_stillWorks_andIsWarned() throws Exception {
        new BlockingRequests(Internals.of(two)).make("/orders/items", new byte[0]);
        ZooKeeper admin = server.client();
        admin.setACL("/orders/items", Arrays.asList(new ACL(ZooDefs.Perms.CREATE, ZooDefs.Ids.ANYONE_ID_UNSAFE)), -1);
        admin.setACL("/orders", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
        admin.close();
        CompletableFuture<String> warning = new CompletableFuture<>();
        try (ElectionSession producer = ElectionSession.builder(server.address())
                .onWarning(warning::complete)
                .start()) {
            producer.queue("/orders").add("a", bytes(""));
            assertThat(warning.get()).contains("/orders/receipts");
            assertThatThrownBy(() -> producer.queue("/orders/other").add("a", bytes("")))
                    .hasMessageContaining("NOAUTH");
        }
    }

    @Test
    void foreignZnodeInTheBacklog_andAHeadOfClaimedItems_blockNothing() throws Exception {
        String id = "x".repeat(50_000);
        WorkQueue queue = one.queue("/orders");
        new BlockingRequests(Internals.of(two)).make("/orders/items/backlog/0000000000/foreign", new byte[0]);
        for (int i = 0; i < 6; i++) {
            queue.add(id + i, bytes(""));
            assertThat(two.queue("/orders").take(TIMEOUT).orElseThrow().id().substring(id.length()))
                    .isEqualTo("" + i);
        }
    }

    @Test
    void idleConsumerThatIsPaused_doesNotBlockTheOthers() throws Exception {
        new BlockingRequests(Internals.of(two)).make("/orders/items", new byte[0]);
        // The place of a consumer that is first in line and never reacts.
        new BlockingRequests(Internals.of(two)).create("/orders/waiting/0", new byte[0], CreateMode.EPHEMERAL);
        FutureTask<Optional<WorkQueue.Item>> waiting =
                new FutureTask<>(() -> one.queue("/orders").take(TIMEOUT));
        new Thread(waiting).start();
        await().atMost(TIMEOUT).until(() -> server.watchedPaths("/orders").contains("/orders/waiting/0"));
        two.queue("/orders").add("a", bytes(""));
        assertThat(waiting.get()).isPresent();
    }
}
