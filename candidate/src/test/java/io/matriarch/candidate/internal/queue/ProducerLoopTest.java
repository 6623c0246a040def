package io.matriarch.candidate.internal.queue;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Internals;
import io.matriarch.candidate.TwoSessions;
import io.matriarch.candidate.WorkQueue;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.WriteBursts;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The requests and receipts of a producer that adds in a loop, on a ZooKeeper server. */
@Timeout(60)
@VerifyTier
class ProducerLoopTest extends TwoSessions {
    private static final String PATH = "/orders";
    private static final String RECEIPTS = PATH + "/receipts";
    private static final Duration NEVER = Duration.ofDays(1);
    private static final byte[] EMPTY = new byte[0];

    /** The items after which a receipt is kept. */
    private static final int START = WriteBursts.MIN_LOOP_WRITES + 1;

    private BlockingRequests other() {
        return new BlockingRequests(Internals.of(two));
    }

    private PersistentQueue inLoop(String path) throws InterruptedException {
        Session session = Internals.of(one);
        PersistentQueue queue =
                new PersistentQueue(session, path, System::nanoTime, new WriteBursts(session, NEVER, NEVER));
        for (int i = 0; i < START; i++) {
            queue.add("start", EMPTY);
        }
        return queue;
    }

    @Test
    void eachItem_costsOneTransaction_andClosingDeletesTheLastReceipt() throws Exception {
        PersistentQueue queue = inLoop(PATH);
        List<Integer> transactions = new CopyOnWriteArrayList<>();
        proxy.intercept(request -> {
            if (request.text().contains(PATH)
                    && List.of(OpCode.multi, OpCode.delete).contains(request.operation())) {
                transactions.add(request.operation());
            }
            return ClientProxy.Cut.NONE;
        });
        for (int i = 0; i < 40; i++) {
            queue.add("item", EMPTY);
        }
        assertThat(transactions).hasSize(40);
        assertThat(other().children(RECEIPTS)).hasSize(1);
        one.close();
        await().until(() -> other().children(RECEIPTS).isEmpty());
    }

    /** Sends a read of the queue only together with the next one, so a caller that waits for its reply never continues. */
    @SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
    private static final class PairingClient extends ZooKeeper {
        private final List<Runnable> held = new CopyOnWriteArrayList<>();

        PairingClient(String servers, int timeoutMillis, Watcher watcher) throws IOException {
            super(servers, timeoutMillis, watcher);
        }

        @Override
        public void exists(String path, boolean watch, StatCallback then, Object context) {
            if (!path.startsWith(PATH + "/items")) {
                super.exists(path, watch, then, context);
                return;
            }
            held.add(() -> super.exists(path, watch, then, context));
            if (held.size() == 2) {
                List<Runnable> pair = List.copyOf(held);
                held.clear();
                pair.forEach(Runnable::run);
            }
        }
    }

    @Test
    void readsBeforeAnItem_takeOneRoundTrip() throws Exception {
        try (ElectionSession producer = ElectionSession.builder(server.address())
                .clientFactory(PairingClient::new)
                .start()) {
            producer.queue(PATH).add("a", EMPTY);
        }
        assertThat(two.queue(PATH).size()).isEqualTo(1);
    }

    @Test
    void itemsWhoseRequestsOrRepliesAreLost_areAddedOnce() throws Exception {
        PersistentQueue queue = inLoop(PATH);
        proxy.dropReply(OpCode.multi);
        queue.add("a", EMPTY);
        proxy.dropRequest(OpCode.multi);
        queue.add("b", EMPTY);
        proxy.dropReply(OpCode.exists);
        queue.add("c", EMPTY);
        assertThat(proxy.isDropPending()).isFalse();
        assertThat(queue.size()).isEqualTo(START + 3);
        assertThat(other().children(RECEIPTS)).hasSize(1);
    }

    @Test
    void receiptThatCannotBeDeleted_failsNoItem() throws Exception {
        PersistentQueue queue = inLoop(PATH);
        other().multi(List.of(
                        Op.delete(RECEIPTS + "/" + other().children(RECEIPTS).getFirst(), -1)))
                .isOk();
        queue.add("a", EMPTY);
        allowOnly(RECEIPTS, ZooDefs.Perms.ALL & ~ZooDefs.Perms.DELETE);
        queue.add("b", EMPTY);
        assertThat(queue.size()).isEqualTo(START + 2);
    }

    @Test
    void largestItem_fitsIntoARequest_withALongPath() throws Exception {
        String path = "/" + "p".repeat(5000);
        PersistentQueue queue = inLoop(path);
        int pathBytes = Limits.bytes(new QueueLayout(path).items() + "/" + QueueLayout.newPrefix("large"));
        queue.add("large", new byte[Limits.maxContentBytes(2 * pathBytes)]);
        assertThat(queue.size()).isEqualTo(START + 1);
    }

    @Test
    void item_followsThoseThatAnotherProducerHasPutIntoTheBacklog() throws Exception {
        PersistentQueue queue = inLoop(PATH);
        WorkQueue rival = two.queue(PATH);
        // Such an id leaves room for two items in the head and in each bucket.
        String padding = "x".repeat(50_000);
        for (int i = 0; i < 3; i++) {
            rival.add("r" + i + padding, EMPTY);
            queue.add("q" + i, EMPTY);
        }
        assertThat(rival.remove("start")).isEqualTo(START);
        StringBuilder order = new StringBuilder();
        for (int i = 0; i < 6; i++) {
            WorkQueue.Item item = rival.take(NEVER).orElseThrow();
            order.append(item.id(), 0, 2);
            assertThat(item.done()).isTrue();
        }
        assertThat(order).hasToString("r0q0r1q1r2q2");
    }

    @Test
    void producerThatMayReadOnlyTheBacklog_usesIt() throws Exception {
        String bucket = PATH + "/items/backlog/0000000000";
        other().make(bucket, EMPTY);
        allowOnly(PATH + "/items", ZooDefs.Perms.CREATE);
        one.queue(PATH).add("a", EMPTY);
        assertThat(other().children(bucket)).hasSize(1);
    }

    private void allowOnly(String path, int permissions) throws Exception {
        List<ACL> acl = new ArrayList<>();
        acl.add(new ACL(permissions, ZooDefs.Ids.ANYONE_ID_UNSAFE));
        other().client().setACL(path, acl, -1);
    }
}
