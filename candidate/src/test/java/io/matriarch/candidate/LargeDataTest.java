package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.cache.CacheInternals;
import io.matriarch.candidate.internal.queue.QueueInternals;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recipes at a size where a naive implementation disturbs the session. The assertions count requests, not time. */
@Timeout(300)
@VerifyTier
class LargeDataTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
    private final AtomicInteger requests = new AtomicInteger();

    private void countRequests() {
        proxy.intercept(request -> {
            requests.addAndGet(request.operation() == OpCode.ping ? 0 : 1);
            return ClientProxy.Cut.NONE;
        });
    }

    private void fill(String parent, int count, String prefix) throws Exception {
        BlockingRequests calls = new BlockingRequests(Internals.of(two));
        calls.make(parent, new byte[0]);
        for (int from = 0; from < count; from += 500) {
            calls.multi(IntStream.range(from, Math.min(count, from + 500))
                            .mapToObj(i -> Op.create(
                                    parent + "/" + prefix + i,
                                    new byte[0],
                                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                    CreateMode.PERSISTENT))
                            .toList())
                    .isOk();
        }
    }

    @Test
    void longQueue_keepsItsOrder_withShortListsAndConstantCost() throws Exception {
        int count = 2 * QueueInternals.CAPACITY + 200;
        WorkQueue producer = two.queue("/q");
        for (int i = 0; i < count; i++) {
            producer.add("id" + i, new byte[] {(byte) i});
        }
        assertThat(producer.remove("id1500")).isEqualTo(1);
        assertThat(producer.size()).isEqualTo(count - 1);
        assertThat(new BlockingRequests(Internals.of(two)).children("/q/items")).hasSize(QueueInternals.CAPACITY + 1);
        two.close(); // the consumer must refill the head by itself

        countRequests();
        WorkQueue consumer = one.queue("/q");
        for (int i = 0; i < count; i += i == 1499 ? 2 : 1) {
            WorkQueue.Item item = consumer.take(TIMEOUT).orElseThrow();
            assertThat(item.id()).isEqualTo("id" + i);
            assertThat(item.content()).containsExactly((byte) i);
            assertThat(item.done()).isTrue();
        }
        assertThat(requests.get() / count).as("requests per item").isLessThan(8);
        assertThat(consumer.take(Duration.ZERO)).isEmpty();
        assertThat(new BlockingRequests(Internals.of(one)).children("/q/items"))
                .as("the backlog is gone")
                .isEmpty();
    }

    @Test
    void item_wakesOneOfManyIdleConsumers() throws Exception {
        new BlockingRequests(Internals.of(two)).make("/q/items", new byte[0]);
        int consumers = 30;
        ExecutorService threads = Executors.newFixedThreadPool(consumers);
        BlockingQueue<String> done = new LinkedBlockingQueue<>();
        for (int i = 0; i < consumers; i++) {
            Future<?> _ = threads.submit(() -> {
                WorkQueue.Item item = one.queue("/q").take(TIMEOUT).orElseThrow();
                return item.done() && done.add(item.id());
            });
        }
        await().atMost(TIMEOUT)
                .until(() -> new BlockingRequests(Internals.of(two))
                                .children("/q/waiting")
                                .size()
                        == consumers);
        countRequests();
        for (int i = 0; i < consumers; i++) {
            two.queue("/q").add("id" + i, new byte[0]);
            assertThat(done.take()).isEqualTo("id" + i);
        }
        threads.shutdown();
        assertThat(requests.get() / consumers).as("requests per item").isLessThan(25);
    }

    @Test
    void allLeasesOfASession_areRenewedInOneTransaction() throws Exception {
        List<String> parts = IntStream.range(0, 100).mapToObj(i -> "p" + i).toList();
        CompletableFuture<Void> renewedTogether = new CompletableFuture<>();
        proxy.intercept(request -> {
            if (request.operation() == OpCode.multi
                    && parts.stream().allMatch(part -> request.text().contains("/s/parts/" + part + "/"))) {
                renewedTogether.complete(null);
            }
            return ClientProxy.Cut.NONE;
        });
        Shares shares = one.share("/s", parts, (part, leadership) -> new CountDownLatch(1).await());
        await().atMost(TIMEOUT).until(() -> shares.parts().size() == parts.size());
        assertThat(renewedTogether).succeedsWithin(TIMEOUT);
    }

    @Test
    @SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
    void treeCache_limitsItsReadsInFlight_andWaitsForASlowListener() throws Exception {
        for (int i = 0; i < 3; i++) {
            fill("/t/" + i, 5000, "n");
        }
        AtomicInteger inFlight = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        AtomicInteger reads = new AtomicInteger();
        ClientFactory counting = (servers, timeout, watcher) -> new ZooKeeper(servers, timeout, watcher) {
            @Override
            public void getData(String path, boolean watch, AsyncCallback.DataCallback callback, Object context) {
                most.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
                reads.incrementAndGet();
                super.getData(
                        path,
                        watch,
                        (code, p, c, content, stat) -> {
                            inFlight.decrementAndGet();
                            callback.processResult(code, p, c, content, stat);
                        },
                        context);
            }
        };
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (ElectionSession session = ElectionSession.builder(server.address())
                .clientFactory(counting)
                .start()) {
            TreeWatch watch = session.watchTree("/t", event -> released.join());
            await().atMost(TIMEOUT)
                    .during(Duration.ofMillis(300))
                    .until(() -> reads.get() >= 10_000 && inFlight.get() == 0);
            assertThat(reads.get()).as("reads while the listener hangs").isLessThan(11_000);
            released.complete(null);
            assertThat(watch.awaitComplete(TIMEOUT)).isTrue();
            assertThat(watch.tree()).hasSize(15_004);
            assertThat(most.get()).isLessThanOrEqualTo(CacheInternals.MAX_READS_IN_FLIGHT);
        }
    }

    @Test
    void oversizedChildList_givesAClearError_andNoDisconnect() throws Exception {
        String longName = "x".repeat(240);
        fill("/big/items", 4500, longName);
        List<CandidacyEvent> events = new CopyOnWriteArrayList<>();
        try (ElectionSession session = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start()) {
            Candidacy leader =
                    session.candidacy("/leader").listener(events::add).start();
            assertThat(leader.awaitLeadership(TIMEOUT)).isPresent();

            TreeWatch tree = session.watchTree("/big", event -> {});
            assertThat(warnings.take()).contains("/big/items", "jute.maxbuffer");
            assertThatThrownBy(() -> session.queue("/big").take(TIMEOUT))
                    .hasMessageContainingAll("/big/items", "jute.maxbuffer");
            assertThatThrownBy(() -> session.lock("/big/items").acquire())
                    .hasMessageContainingAll("/big/items", "jute.maxbuffer");
            assertThatThrownBy(() -> session.barrier("/big/items", 2).enter(TIMEOUT))
                    .hasMessageContaining("jute.maxbuffer");
            assertThat(tree.awaitComplete(Duration.ZERO)).isFalse();

            new BlockingRequests(Internals.of(two))
                    .multi(IntStream.range(0, 2000)
                            .mapToObj(i -> Op.delete("/big/items/" + longName + i, -1))
                            .toList())
                    .isOk();
            assertThat(tree.awaitComplete(TIMEOUT))
                    .as("after the list has shrunk")
                    .isTrue();
            assertThat(tree.tree()).hasSize(2502);
            assertThat(events).noneMatch(CandidacyEvent.Disconnected.class::isInstance);
        }
    }

    /** The temporary session is only a precaution, so a list that fits must not depend on it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void factoryThatGivesNoTemporarySession_doesNotAffectALongList(boolean throwsError) throws Exception {
        fill("/long", 5000, "n");
        AtomicReference<ZooKeeper> only = new AtomicReference<>();
        ClientFactory once = (servers, timeout, watcher) -> {
            if (only.get() == null) {
                only.set(new ZooKeeper(servers, timeout, watcher));
            } else if (throwsError) {
                throw new NoClassDefFoundError("thrown on purpose");
            }
            return only.get();
        };
        try (ElectionSession session =
                ElectionSession.builder(server.address()).clientFactory(once).start()) {
            assertThat(session.lock("/long").tryAcquire(Duration.ofSeconds(20))).isPresent();
        }
    }

    /** The number of children gives no warning here, so it costs two disconnects to find the cause. */
    @Test
    void oversizedListOfFewLongNames_isDetectedToo() throws Exception {
        for (int i = 0; i < 3; i++) {
            fill("/big", 400, i + "x".repeat(1000));
        }
        assertThatThrownBy(() -> one.lock("/big").acquire()).hasMessageContainingAll("/big", "jute.maxbuffer");
        assertThat(one.lock("/other").tryAcquire(TIMEOUT)).isPresent();
    }

    @Test
    void unreadableZnode_isLeftOut_untilItBecomesReadable() throws Exception {
        fill("/t/secret", 2, "n");
        fill("/t/open", 2, "n");
        ZooKeeper admin = server.client();
        admin.setACL("/t/secret", Arrays.asList(new ACL(ZooDefs.Perms.ADMIN, ZooDefs.Ids.ANYONE_ID_UNSAFE)), -1);
        try (ElectionSession session = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start()) {
            TreeWatch watch = session.watchTree("/t", event -> {});
            assertThat(watch.awaitComplete(TIMEOUT)).isTrue();
            assertThat(watch.tree()).containsOnlyKeys("/t", "/t/open", "/t/open/n0", "/t/open/n1");
            assertThat(watch.unreadable()).containsExactly("/t/secret");
            assertThat(warnings.take()).contains("/t/secret", "NOAUTH");

            admin.setACL("/t/secret", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
            await().atMost(TIMEOUT).until(() -> watch.tree().size() == 7);
            assertThat(watch.unreadable()).isEmpty();
        } finally {
            admin.close();
        }
    }

    /** Before 3.9, a data watch on the server would replace the recursive one. */
    @Test
    void contentWatchOnTheRootOfATreeWatch_setsNoWatchOfItsOwn_andSurvivesIt() throws Exception {
        fill("/t", 1, "n");
        BlockingQueue<Integer> lengths = new LinkedBlockingQueue<>();
        TreeWatch tree = one.watchTree("/t", event -> {});
        assertThat(tree.awaitComplete(TIMEOUT)).isTrue();
        AtomicInteger dataWatches = new AtomicInteger();
        proxy.intercept(request -> {
            dataWatches.addAndGet(
                    request.operation() == OpCode.getData && request.text().endsWith("\1") ? 1 : 0);
            return ClientProxy.Cut.NONE;
        });
        one.watchContent("/t", content -> lengths.add(content.orElseThrow().length));
        assertThat(lengths.take()).isZero();
        new BlockingRequests(Internals.of(two))
                .multi(List.of(Op.setData("/t", new byte[1], -1)))
                .isOk();
        assertThat(lengths.take()).isEqualTo(1);
        assertThat(dataWatches).hasValue(0);

        tree.close();
        await().atMost(TIMEOUT).until(() -> dataWatches.get() == 1);
        new BlockingRequests(Internals.of(two))
                .multi(List.of(Op.setData("/t", new byte[2], -1)))
                .isOk();
        assertThat(lengths.take()).isEqualTo(2);
    }
}
