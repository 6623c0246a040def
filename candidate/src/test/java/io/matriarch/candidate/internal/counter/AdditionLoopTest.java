package io.matriarch.candidate.internal.counter;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Internals;
import io.matriarch.candidate.TwoSessions;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.WriteBursts;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The requests of a session that adds in a loop, on Apache's real server. */
@Timeout(60)
@VerifyTier
class AdditionLoopTest extends TwoSessions {
    private static final String PATH = "/counter";
    private static final Duration NEVER = Duration.ofDays(1);

    /** The additions after which a receipt is kept, and the next addition needs no read. */
    private static final int START = WriteBursts.MIN_LOOP_WRITES + 1;

    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger transactions = new AtomicInteger();

    private BlockingRequests rival() {
        return new BlockingRequests(Internals.of(two));
    }

    private static byte[] content(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    private SharedCounter counter(Duration loopGap, int additions) throws InterruptedException {
        Session session = Internals.of(one);
        SharedCounter counter = new SharedCounter(session, PATH, new WriteBursts(session, NEVER, loopGap));
        add(counter, additions);
        return counter;
    }

    private static void add(SharedCounter counter, int additions) throws InterruptedException {
        for (int i = 0; i < additions; i++) {
            counter.add(1);
        }
    }

    private void countRequests() {
        proxy.intercept(request -> {
            if (request.text().contains(PATH)) {
                switch (request.operation()) {
                    case ZooDefs.OpCode.getData -> reads.incrementAndGet();
                    case ZooDefs.OpCode.multi, ZooDefs.OpCode.delete -> transactions.incrementAndGet();
                    default -> {}
                }
            }
            return ClientProxy.Cut.NONE;
        });
    }

    @Test
    void loop_needsOneTransactionForEachAddition_andLeavesGapsForOthers() throws Exception {
        SharedCounter counter = counter(NEVER, START);
        countRequests();
        add(counter, 40);
        assertThat(transactions).hasValue(40);
        assertThat(reads).hasValue(40 / SharedCounter.READ_INTERVAL);
        assertThat(two.counter(PATH).get()).isEqualTo(START + 40);
    }

    @Test
    void counterThatCuratorHasWritten_isReadBeforeEachWrite() throws Exception {
        rival().make(PATH, content(0));
        rival().multi(List.of(Op.setData(PATH, content(100), 0))).isOk();
        SharedCounter counter = counter(NEVER, START);
        countRequests();
        add(counter, 40);
        assertThat(transactions).hasValue(40);
        assertThat(reads).hasValue(40);
    }

    @Test
    void fewAdditionsInARow_keepNoReceipt() throws Exception {
        counter(NEVER, WriteBursts.MIN_LOOP_WRITES);
        await().until(() -> rival().children(PATH).isEmpty());
    }

    @Test
    void additionsWithGaps_keepNoReceipt() throws Exception {
        counter(Duration.ofNanos(-1), 2 * START);
        await().until(() -> rival().children(PATH).isEmpty());
    }

    @Test
    void additionOfAnotherSession_isNotOverwritten() throws Exception {
        SharedCounter counter = counter(NEVER, START);
        two.counter(PATH).add(100);
        assertThat(counter.add(1)).isEqualTo(START + 101);
    }

    @Test
    void znodeThatWasReplacedAndHasTheSameVersion_isNotOverwritten() throws Exception {
        SharedCounter counter = counter(NEVER, START);
        String receipt = PATH + "/" + rival().children(PATH).getFirst();
        rival().multi(List.of(Op.delete(receipt, -1), Op.delete(PATH, -1))).isOk();
        for (int i = 0; i < START; i++) {
            two.counter(PATH).add(100);
        }
        assertThat(counter.add(1)).isEqualTo(100 * START + 1);
    }

    @Test
    void countdownThatIsDeletedBeforeAWriteWithoutARead_continues() throws Exception {
        SharedCounter counter = counter(NEVER, START);
        long value = counter.add(1000);
        for (int i = 0; i < (2 * START + 1) * SharedCounter.READ_INTERVAL - 1; i++) {
            value = counter.add(-1);
        }
        String receipt = PATH + "/" + rival().children(PATH).getFirst();
        rival().multi(List.of(Op.delete(receipt, -1), Op.delete(PATH, -1))).isOk();

        assertThat(counter.add(-1)).isEqualTo(value - 1);
    }

    @Test
    void additionsWhoseRepliesAreLost_countOnce() throws Exception {
        SharedCounter counter = counter(NEVER, START);
        proxy.dropReply(ZooDefs.OpCode.multi);
        assertThat(counter.add(1)).isEqualTo(START + 1);
        add(counter, SharedCounter.READ_INTERVAL - 1);
        proxy.dropRequest(ZooDefs.OpCode.multi);
        long sum = counter.add(1);
        assertThat(proxy.isDropPending()).isFalse();
        assertThat(sum).isEqualTo(START + SharedCounter.READ_INTERVAL + 1).isEqualTo(counter.get());
        assertThat(rival().children(PATH)).hasSize(1);
    }

    @Test
    void closingTheSession_endsAPause() throws Exception {
        WriteBursts bursts = new WriteBursts(Internals.of(one), NEVER, NEVER);
        bursts.writeStarted(PATH);
        FutureTask<Boolean> pause = new FutureTask<>(() -> {
            bursts.pause(NEVER.toNanos());
            return true;
        });
        Thread thread = Thread.ofVirtual().start(pause);
        await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        one.close();
        assertThat(pause.get()).isTrue();
    }
}
