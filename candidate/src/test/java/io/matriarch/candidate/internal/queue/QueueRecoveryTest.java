package io.matriarch.candidate.internal.queue;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.ApacheServer;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Internals;
import io.matriarch.candidate.TwoSessions;
import io.matriarch.candidate.WorkQueue;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue keeps delivering when many of its items are claimed or its znodes are deleted. */
@Timeout(120)
@VerifyTier
class QueueRecoveryTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** With ids of this length, the head holds 26 claimed items. */
    private static final String PADDING = "x".repeat(10_000);

    private static final byte[] EMPTY = {};

    private ZooKeeper operator;

    @BeforeEach
    void connect() throws Exception {
        operator = server.client();
    }

    @AfterEach
    void disconnect() throws Exception {
        operator.close();
    }

    private static WorkQueue.Item take(ElectionSession session) throws InterruptedException {
        return session.queue("/q").take(TIMEOUT).orElseThrow();
    }

    private void add(int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            two.queue("/q").add(PADDING + i, new byte[] {(byte) i});
        }
    }

    private List<WorkQueue.Item> hold(int count) throws InterruptedException {
        add(count);
        List<WorkQueue.Item> held = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            held.add(take(one));
            assertThat(held.get(i).content()).containsExactly(i);
        }
        return held;
    }

    private void deleteAll(String path) throws Exception {
        try {
            ZKUtil.deleteRecursive(operator, path, 1);
        } catch (KeeperException.NoNodeException e) {
            // A consumer was faster.
        }
    }

    @ParameterizedTest(name = "the session ends: {0}")
    @ValueSource(booleans = {false, true})
    void moreDelayedItemsThanFitIntoAList_blockNothing_andAllComeBack(boolean doesSessionEnd) throws Exception {
        int count = 110;
        List<WorkQueue.Item> held = hold(count);
        if (doesSessionEnd) {
            held.forEach(item -> item.retryAfter(Duration.ofHours(1)));
        }
        two.queue("/q").add("fine", EMPTY);
        WorkQueue.Item fine = take(two);
        assertThat(fine.id()).isEqualTo("fine");
        assertThat(fine.done()).isTrue();
        assertThat(two.queue("/q").size()).isEqualTo(count);
        assertThat(two.queue("/q").remove(PADDING + (count - 1))).isZero();

        if (doesSessionEnd) {
            one.close();
        } else {
            held.forEach(item -> item.retryAfter(Duration.ofMillis(1)));
        }
        List<Integer> seen = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            WorkQueue.Item item = take(two);
            int number = item.content()[0];
            seen.add(number);
            assertThat(item.id().substring(PADDING.length())).isEqualTo("" + number);
            assertThat(item.deliveries()).isEqualTo(2);
            assertThat(item.fencingToken()).isGreaterThan(held.get(number).fencingToken());
            assertThat(item.done()).isTrue();
        }
        assertThat(seen).doesNotHaveDuplicates();
        await().until(() -> two.queue("/q").take(Duration.ZERO).isEmpty()
                && operator.getChildren("/q/overflow", false).isEmpty());
        assertThat(two.queue("/q").size()).isZero();
    }

    @Test
    void largestItem_isDeliveredBehindManyClaimedItems() throws Exception {
        hold(30);
        byte[] content = new byte[Limits.maxContentBytes(2 * PADDING.length() + 200)];
        two.queue("/q").add(PADDING, content);
        assertThat(take(two).content().length).isEqualTo(content.length);
    }

    /** Claims every item in the head as an earlier layout does, and returns the paths of the marks. */
    private List<String> markHead() throws Exception {
        List<String> marks = new ArrayList<>();
        new BlockingRequests(Internals.of(two)).make("/q/taken", EMPTY);
        for (String name : QueueLayout.inOrder(operator.getChildren("/q/items", false))) {
            marks.add(operator.create("/q/taken/" + name, EMPTY, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
        }
        return marks;
    }

    @ParameterizedTest(name = "{0} claimed items")
    @ValueSource(ints = {60, 80})
    void headThatOldConsumersHaveFilled_growsFurther_orIsReported(int claimed) throws Exception {
        new BlockingRequests(Internals.of(two)).make("/q/items/backlog/0000000000", EMPTY);
        operator.multi(IntStream.range(0, claimed)
                .mapToObj(i -> Op.create(
                        "/q/items/" + QueueLayout.newPrefix(PADDING),
                        EMPTY,
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT_SEQUENTIAL))
                .toList());
        List<String> marks = markHead();
        one.queue("/q").add("fine", EMPTY);
        if (claimed * PADDING.length() < 768 * 1024) {
            assertThat(take(two).id()).isEqualTo("fine");
        } else {
            await().until(() -> two.queue("/q").take(Duration.ZERO).isEmpty()
                    && !two.problems().isEmpty());
            assertThat(two.problems().get(0).message()).contains("/q/items", "claimed");
            operator.delete(marks.get(0), -1);
            take(two);
        }
        assertThat(two.problems()).isEmpty();
    }

    @ParameterizedTest(name = "after {0} earlier deliveries")
    @ValueSource(ints = {0, 1})
    void claimWhoseMarkWasDeleted_leavesTheNextClaimAlone(int earlier) throws Exception {
        two.queue("/q").add("a", EMPTY);
        for (int i = 0; i < earlier; i++) {
            take(one).close();
        }
        WorkQueue.Item completed = take(one);
        deleteAll("/q/taken");
        WorkQueue.Item closed = take(one);
        deleteAll("/q/taken");
        WorkQueue.Item current = take(one);

        assertThat(completed.done()).isFalse();
        closed.retryAfter(Duration.ZERO);
        assertThat(one.queue("/q").take(Duration.ZERO)).isEmpty();
        assertThat(current.done()).isTrue();
    }

    @Test
    void doneWithoutAReplyAndWithoutAMark_isFalse() throws Exception {
        two.queue("/q").add("a", EMPTY);
        WorkQueue.Item item = take(one);
        deleteAll("/q/taken");
        proxy.dropRequest(ZooDefs.OpCode.multi);
        assertThat(item.done()).isFalse();
        assertThat(take(two).id()).isEqualTo("a");
    }

    @Test
    void doneOfADeletedItem_leavesNoMark() throws Exception {
        two.queue("/q").add("a", EMPTY);
        WorkQueue.Item item = take(one);
        deleteAll("/q/items");
        assertThat(item.done()).isFalse();
        await().until(() -> operator.getChildren("/q/taken", false).isEmpty());
    }

    @Test
    void overflowClaimWhoseOwnerWasDeleted_isDeliveredAgain() throws Exception {
        WorkQueue.Item item = hold(27).get(26);
        for (String name : operator.getChildren("/q/overflow", false)) {
            if (name.endsWith(".owner")) {
                operator.delete("/q/overflow/" + name, -1);
            }
        }
        WorkQueue.Item again = take(one);
        assertThat(again.content()).containsExactly(26);
        assertThat(item.done()).isFalse();
        assertThat(again.done()).isTrue();
    }

    @Test
    void sessionWhoseAclForbidsWriting_takesAndCountsItems() throws Exception {
        List<ACL> acl = Arrays.asList(new ACL(ZooDefs.Perms.ALL & ~ZooDefs.Perms.WRITE, ZooDefs.Ids.ANYONE_ID_UNSAFE));
        try (ElectionSession session =
                ElectionSession.builder(server.address()).acl(acl).start()) {
            session.queue("/q").add("a", EMPTY);
            take(session).close();
            WorkQueue.Item item = take(session);
            assertThat(item.deliveries()).isEqualTo(2);
            assertThat(item.done()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/q", "/q/items", "/q/taken", "/q/waiting", "/q/receipts"})
    void idleConsumer_getsAnItemAfterADeletion(String path) throws Exception {
        two.queue("/q").add("before", EMPTY);
        assertThat(take(one).done()).isTrue();
        FutureTask<WorkQueue.Item> waiting = new FutureTask<>(() -> take(one));
        new Thread(waiting).start();
        await().until(() -> server.watchedPaths("/q").contains("/q/items"));
        deleteAll(path);
        two.queue("/q").add("after", EMPTY);
        assertThat(waiting.get().done()).isTrue();
    }

    @Test
    void doneAfterTheClientGaveUpItsSession_freesTheMarkThatTheServersStillHold() throws Exception {
        two.queue("/q").add("a", EMPTY);
        new BlockingRequests(Internals.of(one)).create("/former-session", EMPTY, CreateMode.EPHEMERAL);
        WorkQueue.Item item = take(one);
        ZooKeeper former = Internals.of(one).keeper().client();
        proxy.dropRequest(ZooDefs.OpCode.closeSession);
        Internals.of(one).execute(Internals.of(one).keeper()::renew);
        await().until(() -> !former.getState().isAlive());
        assertThat(item.done()).isFalse();
        assertThat(take(two).deliveries()).isEqualTo(2);
        assertThat(operator.exists("/former-session", false)).isNotNull();
    }

    @Test
    void takeAfterTheServersLostTheirData_throws_andLeavesTheItem(@TempDir Path emptyDirectory) throws Exception {
        AtomicReference<String> address = new AtomicReference<>(server.address());
        try (ApacheServer empty = ApacheServer.start(emptyDirectory);
                ElectionSession session = ElectionSession.builder(server.address())
                        .clientFactory((ignored, timeout, watcher) -> new ZooKeeper(address.get(), timeout, watcher))
                        .start()) {
            for (int i = 0; i < 20; i++) {
                session.queue("/q").add("before", EMPTY);
            }
            address.set(empty.address());
            Internals.of(session).keeper().present().getTestable().injectSessionExpiration();
            session.queue("/q").add("after", EMPTY);
            assertThatThrownBy(() -> take(session)).hasMessageContaining("lost their data");
            assertThat(session.queue("/q").size()).isOne();
            await().until(() -> new BlockingRequests(Internals.of(session))
                    .children("/q/taken")
                    .isEmpty());
        }
    }

    @Test
    void manyIdleThreadsOfOneSession_haveFewZnodes_andAllGetAnItem() throws Exception {
        new BlockingRequests(Internals.of(two)).make("/q/items", EMPTY);
        int count = 80;
        ExecutorService threads = Executors.newCachedThreadPool();
        CompletionService<Boolean> done = new ExecutorCompletionService<>(threads);
        for (int i = 0; i < count; i++) {
            Future<?> _ = done.submit(() ->
                    one.queue("/q").take(Duration.ofMinutes(1)).orElseThrow().done());
        }
        threads.shutdown();
        BlockingRequests calls = new BlockingRequests(Internals.of(two));
        await().until(() -> calls.children("/q/waiting").size() >= 32);
        assertThat(one.queue("/q").take(Duration.ofMillis(10))).isEmpty();
        for (int i = 0; i < count; i++) {
            assertThat(calls.children("/q/waiting").size()).isLessThanOrEqualTo(32);
            two.queue("/q").add("a", EMPTY);
            assertThat(done.take().get()).isTrue();
        }
    }

    @Test
    void overflowThatAClientMayNotRead_isLeftOut() throws Exception {
        add(2);
        ACL adminOnly = new ACL(ZooDefs.Perms.ADMIN, ZooDefs.Ids.ANYONE_ID_UNSAFE);
        operator.create("/q/overflow", EMPTY, Collections.singletonList(adminOnly), CreateMode.PERSISTENT);

        assertThat(one.queue("/q").size()).isEqualTo(2);
        assertThat(one.queue("/q").remove("none")).isZero();
        assertThat(take(two).done()).isTrue();
    }

    @Test
    void consumerThatFindsItsQueueDeleted_warns() throws Exception {
        BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
        try (ElectionSession session = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start()) {
            assertThat(session.queue("/new").take(Duration.ZERO)).isEmpty();
            WorkQueue queue = session.queue("/q");
            assertThat(queue.take(Duration.ZERO)).isEmpty();
            queue.add("lost", EMPTY);
            deleteAll("/q/items");
            assertThat(queue.take(Duration.ZERO)).isEmpty();
            assertThat(warnings.poll(20, TimeUnit.SECONDS)).contains("/q/items", "deleted");
        }
    }
}
