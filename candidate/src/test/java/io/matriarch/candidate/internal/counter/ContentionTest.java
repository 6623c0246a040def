package io.matriarch.candidate.internal.counter;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Internals;
import io.matriarch.candidate.TwoSessions;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.LoopPacer;
import io.matriarch.candidate.internal.blocking.WriteBursts;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The transactions and receipts of a session that has had a conflict, on Apache's real server. */
@Timeout(60)
@VerifyTier
class ContentionTest extends TwoSessions {
    private static final String PATH = "/counter";
    private static final Duration NEVER = Duration.ofDays(1);

    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger transactions = new AtomicInteger();

    private BlockingRequests rival() {
        return new BlockingRequests(Internals.of(two));
    }

    /** Returns a counter at 11, whose first write has lost against a plain write such as Curator's. */
    private SharedCounter afterConflict(Duration idleAfter) throws Exception {
        Session session = Internals.of(one);
        SharedCounter counter = new SharedCounter(session, PATH, new WriteBursts(session, idleAfter, Duration.ZERO));
        AtomicBoolean isFirst = new AtomicBoolean(true);
        proxy.intercept(request -> {
            if (request.operation() == ZooDefs.OpCode.multi && isFirst.getAndSet(false)) {
                overwrite(10);
            }
            if (request.operation() == ZooDefs.OpCode.getData && request.text().contains(PATH) && !isFirst.get()) {
                reads.incrementAndGet();
            }
            if (request.operation() == ZooDefs.OpCode.multi || request.operation() == ZooDefs.OpCode.delete) {
                transactions.incrementAndGet();
            }
            return ClientProxy.Cut.NONE;
        });
        assertThat(counter.add(1)).isEqualTo(11);
        return counter;
    }

    private void overwrite(long value) {
        byte[] content = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        try {
            rival().multi(List.of(Op.setData(PATH, content, -1))).isOk();
        } catch (KeeperException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void conflict_isRetriedAfterOneRead() throws Exception {
        afterConflict(NEVER);
        assertThat(reads).hasValue(1);
    }

    /** Lets the next addition lose twice, and returns how often it lists the receipts. */
    private int listingsOfTwoConflicts(SharedCounter counter) throws Exception {
        AtomicInteger conflicts = new AtomicInteger(2);
        AtomicInteger listings = new AtomicInteger();
        AtomicBoolean followsWrite = new AtomicBoolean(); // a sweep lists at random, but after a read
        proxy.intercept(request -> {
            if (request.operation() == ZooDefs.OpCode.multi && conflicts.getAndDecrement() > 0) {
                overwrite(20);
            }
            boolean isListing = request.operation() == ZooDefs.OpCode.getChildren
                    || request.operation() == ZooDefs.OpCode.getChildren2;
            if (request.operation() == ZooDefs.OpCode.multi || request.operation() == ZooDefs.OpCode.getData) {
                followsWrite.set(request.operation() == ZooDefs.OpCode.multi);
            } else if (isListing && followsWrite.get() && request.text().contains(PATH)) {
                listings.incrementAndGet();
            }
            return ClientProxy.Cut.NONE;
        });
        assertThat(counter.add(1)).isEqualTo(21);
        return listings.get();
    }

    @Test
    void laterAddition_countsItsRivalsOnce() throws Exception {
        assertThat(listingsOfTwoConflicts(afterConflict(NEVER))).isOne();
    }

    @Test
    void receiptsThatHavePiledUp_areNotListed() throws Exception {
        SharedCounter counter = afterConflict(NEVER);
        List<Op> receipts = IntStream.range(0, LoopPacer.MAX_LISTED_RECEIPTS)
                .mapToObj(i -> Op.create(
                        PATH + "/receipt-" + i, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                .toList();
        assertThat(rival().multi(receipts).isOk()).isTrue();
        assertThat(listingsOfTwoConflicts(counter)).isZero();
    }

    @Test
    void eachAddition_costsOneTransaction_andClosingDeletesTheLastReceipt() throws Exception {
        SharedCounter counter = afterConflict(NEVER);
        for (int i = 1; i <= 40; i++) {
            assertThat(counter.add(1)).isEqualTo(11 + i);
        }
        assertThat(transactions).hasValue(2 + 40);
        assertThat(rival().children(PATH)).hasSize(1);
        one.close();
        await().until(() -> rival().children(PATH).isEmpty());
    }

    @Test
    void lastReceipt_isDeletedWhenTheSessionStopsAdding() throws Exception {
        afterConflict(Duration.ofMillis(10)).add(1);
        await().until(() -> rival().children(PATH).isEmpty());
    }

    @Test
    void additionWhoseReplyIsLost_countsOnce() throws Exception {
        SharedCounter counter = afterConflict(NEVER);
        proxy.dropReply(ZooDefs.OpCode.multi);
        assertThat(counter.add(1)).isEqualTo(12);
        proxy.dropRequest(ZooDefs.OpCode.multi);
        assertThat(counter.add(1)).isEqualTo(13);
        assertThat(proxy.isDropPending()).isFalse();
        assertThat(counter.get()).isEqualTo(13);
        assertThat(rival().children(PATH)).hasSize(1);
    }

    @Test
    void receiptThatAnotherClientHasDeleted_failsNoAddition() throws Exception {
        SharedCounter counter = afterConflict(NEVER);
        String receipt = PATH + "/" + rival().children(PATH).getFirst();
        rival().multi(List.of(Op.delete(receipt, -1))).isOk();
        assertThat(counter.add(1)).isEqualTo(12);
        assertThat(counter.get()).isEqualTo(12);
    }

    @Test
    void clientThatMayNotDelete_stillAdds() throws Exception {
        SharedCounter counter = afterConflict(NEVER);
        List<ACL> acl = new ArrayList<>();
        acl.add(new ACL(ZooDefs.Perms.ALL & ~ZooDefs.Perms.DELETE, ZooDefs.Ids.ANYONE_ID_UNSAFE));
        ZooKeeper client = rival().client();
        client.setACL(PATH, acl, -1);
        assertThat(counter.add(1)).isEqualTo(12);
        assertThat(counter.get()).isEqualTo(12);
    }
}
