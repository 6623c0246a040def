package io.matriarch.candidate.internal.queue;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers that share a queue keep its order without listing it for each item. Each {@link PersistentQueue} is a consumer of its own. */
@Timeout(180)
@VerifyTier
class CompetingConsumersTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final AtomicLong nowNanos = new AtomicLong();

    private void add(int count) throws InterruptedException {
        WorkQueue queue = two.queue("/q");
        for (int i = 0; i < count; i++) {
            queue.add(Integer.toString(i), new byte[100]);
        }
    }

    private List<PersistentQueue> consumers(int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> new PersistentQueue(Internals.of(one), "/q", nowNanos::get))
                .toList();
    }

    private BlockingRequests operator() {
        return new BlockingRequests(Internals.of(two));
    }

    private String nameOf(int id) throws Exception {
        return QueueLayout.inOrder(operator().children("/q/items")).stream()
                .filter(name -> QueueLayout.idOf(name).equals(Integer.toString(id)))
                .findFirst()
                .orElseThrow();
    }

    private void delete(String... paths) throws Exception {
        List<Op> ops = Arrays.stream(paths).map(path -> Op.delete(path, -1)).toList();
        assertThat(operator().multi(ops).isOk()).isTrue();
    }

    private void release(QueueClaim claim) {
        assertThat(claim.release(0)).isTrue();
        await().until(() -> operator().exists("/q/taken/" + claim.name()) == null);
    }

    private QueueClaim claimInOverflow(int id) throws Exception {
        return QueueInternals.claimInOverflow(Internals.of(two), "/q", nameOf(id))
                .orElseThrow();
    }

    private void undoOverflow(QueueClaim claim) {
        claim.undo();
        await().until(() -> operator().children("/q/overflow").isEmpty());
    }

    private static int idOf(QueueClaim claim) {
        return Integer.parseInt(claim.id());
    }

    private static int complete(PersistentQueue queue) throws InterruptedException {
        QueueClaim claim = queue.take(TIMEOUT).orElseThrow();
        assertThat(queue.complete(claim)).isTrue();
        return idOf(claim);
    }

    /** The consumers take turns, each so late that it has to read the progress. */
    private void assertDelivered(List<PersistentQueue> consumers, int... ids) throws InterruptedException {
        for (int i = 0; i < ids.length; i++) {
            nowNanos.addAndGet(AvailableItems.TRUST_NANOS);
            assertThat(complete(consumers.get(i % consumers.size()))).isEqualTo(ids[i]);
        }
    }

    @ParameterizedTest(name = "{0} consumers, {1} items")
    @CsvSource({"2, 300", "10, 300", "10, 1600"})
    void consumersInTurn_rarelyListTheHead_andRarelyLoseAClaim(int consumerCount, int count) throws Exception {
        add(count);
        AtomicInteger lists = new AtomicInteger();
        AtomicInteger transactions = new AtomicInteger();
        AtomicInteger requests = new AtomicInteger();
        proxy.intercept(request -> {
            if (request.operation() == OpCode.getChildren && request.text().endsWith("/q/items\0")) {
                lists.incrementAndGet();
            } else if (request.operation() == OpCode.multi) {
                transactions.incrementAndGet();
            }
            requests.addAndGet(request.text().contains("/q/") ? 1 : 0);
            return ClientProxy.Cut.NONE;
        });
        List<PersistentQueue> consumers = consumers(consumerCount);
        for (int i = 0; i < count; i++) {
            nowNanos.addAndGet(Duration.ofMillis(5).toNanos());
            assertThat(complete(consumers.get(i % consumerCount))).isEqualTo(i);
        }
        assertThat(lists.get()).as("lists of the head").isBetween(consumerCount, count / 20);
        assertThat(transactions.get()).as("transactions").isBetween(2 * count, 2 * count + count / 10);
        assertThat(requests.get()).as("requests").isLessThan(7 * count);
    }

    @Test
    void concurrentConsumers_claimEachItemOnce_inOrder() throws Exception {
        int count = 200;
        add(count);
        long[] tokens = new long[count];
        AtomicInteger remaining = new AtomicInteger(count);
        List<Future<?>> loops = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (PersistentQueue queue : consumers(6)) {
                loops.add(threads.submit(() -> {
                    while (remaining.getAndDecrement() > 0) {
                        QueueClaim claim = queue.take(TIMEOUT).orElseThrow();
                        tokens[idOf(claim)] = claim.fencingToken();
                        assertThat(queue.complete(claim)).isTrue();
                    }
                    return null;
                }));
            }
            for (Future<?> loop : loops) {
                loop.get();
            }
        }
        assertThat(tokens).doesNotContain(0).isSorted();
    }

    @ParameterizedTest
    @ValueSource(strings = {"backlog", "item", "removal"})
    void returnedItem_comesFirst_despiteAnotherDeletionInTheHead(String deleted) throws Exception {
        add(8);
        operator().make("/q/items/backlog/foreign", new byte[0]); // keeps the consumers from deleting the backlog
        List<PersistentQueue> consumers = consumers(2);
        QueueClaim held = consumers.getFirst().take(TIMEOUT).orElseThrow();
        assertDelivered(consumers, 1, 2, 3);
        release(held);
        switch (deleted) {
            case "backlog" -> delete("/q/items/backlog/foreign", "/q/items/backlog");
            case "item" -> delete("/q/items/" + nameOf(7));
            default -> assertThat(two.queue("/q").remove("7")).isOne();
        }
        assertDelivered(consumers, 0, 4, 5, 6);
    }

    @ParameterizedTest(name = "takes in between: {0}")
    @ValueSource(booleans = {false, true})
    void undoneOverflowClaim_comesFirst(boolean hasTakesInBetween) throws Exception {
        add(9);
        List<PersistentQueue> consumers = consumers(2);
        assertDelivered(consumers, 0, 1, 2);
        QueueClaim claim = claimInOverflow(3);
        if (hasTakesInBetween) {
            assertDelivered(consumers, 4, 5, 6);
        }
        undoOverflow(claim);
        assertDelivered(consumers, 3, hasTakesInBetween ? 7 : 4);
    }

    @Test
    void restoredItems_comeFirstForAllConsumers_onceOneListIsTooOld() throws Exception {
        add(9);
        List<String> paths = List.of("/q/items/" + nameOf(0), "/q/items/" + nameOf(1), "/q/items/" + nameOf(2));
        delete(paths.toArray(String[]::new));
        operator().make("/q/taken", new byte[0]);
        List<PersistentQueue> consumers = consumers(2);
        assertThat(complete(consumers.getFirst())).isEqualTo(3);
        nowNanos.addAndGet(AvailableItems.MAX_AGE_NANOS / 2);
        assertThat(complete(consumers.getLast())).isEqualTo(4);
        for (String path : paths) {
            operator().make(path, new byte[0]);
        }
        nowNanos.addAndGet(AvailableItems.MAX_AGE_NANOS / 2);
        assertDelivered(consumers, 0, 1, 2, 5, 6);
    }

    @Test
    void returnThatAnOperatorsWriteHides_comesFirst_onceAListIsTooOld() throws Exception {
        add(8);
        List<PersistentQueue> consumers = consumers(2);
        QueueClaim held = consumers.getFirst().take(TIMEOUT).orElseThrow();
        assertDelivered(consumers, 1, 2, 3);
        release(held);
        assertThat(operator()
                        .multi(List.of(Op.setData("/q/taken", new byte[0], -1)))
                        .isOk())
                .isTrue();
        nowNanos.addAndGet(AvailableItems.MAX_AGE_NANOS);
        assertDelivered(consumers, 0, 4, 5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/q/items", "/q/taken"})
    void consumersThatMayNotWriteTheirProgress_keepTheOrder_andCountDeliveries(String path) throws Exception {
        add(6);
        operator().make("/q/taken", new byte[0]);
        ZooKeeper admin = server.client();
        admin.setACL(
                path,
                Arrays.asList(new ACL(ZooDefs.Perms.ALL & ~ZooDefs.Perms.WRITE, ZooDefs.Ids.ANYONE_ID_UNSAFE)),
                -1);
        admin.close();
        List<PersistentQueue> consumers = consumers(2);
        assertDelivered(consumers, 0, 1, 2, 3);
        release(consumers.getFirst().take(TIMEOUT).orElseThrow());
        nowNanos.addAndGet(AvailableItems.TRUST_NANOS);
        assertThat(consumers.getFirst().take(TIMEOUT).orElseThrow().deliveries())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"/q/items, 0", "/q/taken, 0", "/q/items, 3", "/q/taken, 3"})
    void dataOfAUser_stays_andTheOrderToo(String path, int takenBefore) throws Exception {
        add(8);
        operator().make("/q/taken", new byte[0]);
        List<PersistentQueue> consumers = consumers(2);
        assertDelivered(consumers, IntStream.range(0, takenBefore).toArray());
        nowNanos.addAndGet(AvailableItems.TRUST_NANOS);
        QueueClaim held = consumers.getFirst().take(TIMEOUT).orElseThrow();
        byte[] data = {'1', ':', '2'};
        assertThat(operator().multi(List.of(Op.setData(path, data, -1))).isOk()).isTrue();
        nowNanos.addAndGet(AvailableItems.TRUST_NANOS);

        assertThat(held.complete()).isTrue();
        assertDelivered(consumers, IntStream.range(takenBefore + 1, 8).toArray());
        assertThat(operator().read(path).orElseThrow().content()).isEqualTo(data);
    }

    /** The invariant: a take gets an available item, and the oldest one unless its consumer took another within the last 100 ms. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void randomHistory_keepsTheOrder(long seed) throws Exception {
        int count = 150;
        add(count);
        Random random = new Random(seed);
        List<PersistentQueue> consumers = consumers(3);
        NavigableSet<Integer> available =
                new TreeSet<>(IntStream.range(0, count).boxed().toList());
        List<QueueClaim> held = new ArrayList<>();
        while (!available.isEmpty()) {
            int action = random.nextInt(20);
            if (action < 9 || held.isEmpty()) {
                boolean isLate = random.nextInt(4) > 0;
                nowNanos.addAndGet(isLate ? AvailableItems.TRUST_NANOS : 0);
                QueueClaim claim =
                        consumers.get(random.nextInt(3)).take(TIMEOUT).orElseThrow();
                assertThat(idOf(claim)).isIn(isLate ? List.of(available.first()) : available);
                available.remove(idOf(claim));
                held.add(claim);
            } else if (action < 15) {
                assertThat(held.remove(random.nextInt(held.size())).complete()).isTrue();
            } else if (action < 17) {
                QueueClaim claim = held.remove(random.nextInt(held.size()));
                release(claim);
                available.add(idOf(claim));
            } else {
                disturb(random, available);
            }
        }
    }

    /** Changes the head without publishing any progress. */
    private void disturb(Random random, NavigableSet<Integer> available) throws Exception {
        int id = random.nextBoolean() ? available.first() : available.last();
        String item = "/q/items/" + nameOf(id);
        switch (random.nextInt(5)) {
            case 0 -> {
                operator().make("/q/items/backlog", new byte[0]);
                delete("/q/items/backlog");
                return;
            }
            case 1 -> {
                undoOverflow(claimInOverflow(id));
                return;
            }
            case 2 -> delete(item);
            case 3 -> assertThat(two.queue("/q").remove(Integer.toString(id))).isOne();
            default -> {
                // A claim and a completion as release 0.3.0 writes them.
                String mark = "/q/taken/" + nameOf(id);
                assertThat(operator().create(mark, new byte[0], CreateMode.EPHEMERAL))
                        .isTrue();
                delete(mark, item);
            }
        }
        available.remove(id);
    }
}
