package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.harness.ensemble.Background;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every addition counts once, on Apache's real server. */
@Timeout(60)
@VerifyTier
class CounterTest extends TwoSessions {
    private static final int ADDITIONS = 40;

    private static void add(Counter counter) {
        try {
            for (int i = 0; i < ADDITIONS; i++) {
                counter.add(1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    @Smoke
    void additionsOfTwoProcesses_allCount_andCuratorReadsTheSum() throws Exception {
        CompletableFuture<Void> mine = Background.run(() -> add(one.counter("/counts/a")));
        add(two.counter("/counts/a"));
        mine.join();
        assertThat(one.counter("/counts/a").add(-3)).isEqualTo(2 * ADDITIONS - 3);
        ZooKeeper client = server.client();
        assertThat(ByteBuffer.wrap(client.getData("/counts/a", false, null)).getLong())
                .isEqualTo(2 * ADDITIONS - 3);
        client.close();
    }

    @Test
    void additionWhoseReplyIsLost_countsOnce() throws Exception {
        Counter counter = one.counter("/counts/b");
        assertThat(counter.get()).isZero();
        for (int i = 1; i <= 4; i++) {
            if (i % 2 == 0) {
                proxy.dropRequest(ZooDefs.OpCode.multi);
            } else {
                proxy.dropReply(ZooDefs.OpCode.multi);
            }
            assertThat(counter.add(1)).isEqualTo(i);
            assertThat(proxy.isDropPending()).isFalse();
        }
    }

    @Test
    void counterThatWasDeleted_continuesAfterTheKnownValue_andIsReported() throws Exception {
        BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
        try (ElectionSession session = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start()) {
            CompletableFuture<Void> other = Background.run(() -> add(session.counter("/counts/healthy")));
            add(session.counter("/counts/healthy"));
            other.join();

            session.counter("/counts/c").add(7);
            BlockingRequests calls = new BlockingRequests(Internals.of(session));
            calls.multi(List.of(Op.delete("/counts/c", -1))).isOk();
            assertThat(two.counter("/counts/c").add(1)).isOne();
            assertThat(session.counter("/counts/c").add(1)).isEqualTo(8);
            assertThat(warnings.poll(20, TimeUnit.SECONDS)).contains("/counts/c", "deleted");
        }
    }

    @Test
    void plainWriteThatSetsTheCounterBack_isKeptAndReported_unlikeANegativeAddition() throws Exception {
        BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
        try (ElectionSession session = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start()) {
            Counter counter = session.counter("/counts/f");
            counter.add(50);
            counter.add(50);
            two.counter("/counts/f").add(-30);
            assertThat(counter.add(7)).isEqualTo(77);

            byte[] restored = ByteBuffer.allocate(Long.BYTES).putLong(33).array();
            new BlockingRequests(Internals.of(two))
                    .multi(List.of(Op.setData("/counts/f", restored, -1)))
                    .isOk();

            assertThat(counter.add(1)).isEqualTo(34);
            assertThat(warnings.poll(20, TimeUnit.SECONDS)).contains("/counts/f", "77", "33", "restore");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void counterThatLosesItsData_repeatsNoValueInASession(int sign) throws Exception {
        Random random = new Random(sign);
        BlockingRequests calls = new BlockingRequests(Internals.of(two));
        Counter counter = one.counter("/counts/e");
        long last = counter.add(sign);
        for (int i = 0; i < 60; i++) {
            if (random.nextInt(3) == 0) {
                await().until(() -> calls.children("/counts/e").isEmpty());
                calls.multi(List.of(Op.delete("/counts/e", -1))).isOk();
                if (random.nextBoolean()) { // a backup, which others may have advanced since
                    long restored = sign * random.nextLong(Math.abs(last) + 5);
                    calls.make(
                            "/counts/e",
                            ByteBuffer.allocate(Long.BYTES).putLong(restored).array());
                }
            }
            if (random.nextBoolean()) {
                assertThat(sign * counter.get()).isGreaterThanOrEqualTo(sign * last);
            }
            long value = counter.add(sign * (1L + random.nextInt(3)));
            assertThat(sign * value).isGreaterThan(sign * last);
            last = value;
        }
    }

    @ParameterizedTest
    @CsvSource({"'1,1,1,1,1,1,-1', 2", "'-1,-1,-1,-1,-1,-1,1', -2", "'100,-1', 100", "'100,-1,-1,-1,1', 100"})
    void counterThatWentBothWays_continuesFromItsLastValueAfterARestore(String additions, long restored)
            throws Exception {
        Counter counter = one.counter("/counts/g");
        long last = 0;
        for (String number : additions.split(",", -1)) {
            last = counter.add(Long.parseLong(number));
        }
        BlockingRequests calls = new BlockingRequests(Internals.of(two));
        await().until(() -> calls.children("/counts/g").isEmpty());
        calls.multi(List.of(Op.delete("/counts/g", -1))).isOk();
        calls.make(
                "/counts/g", ByteBuffer.allocate(Long.BYTES).putLong(restored).array());

        assertThat(counter.get()).isEqualTo(last);
    }

    @Test
    void threadsOfOneSession_doNotRetryAgainstEachOther() throws Exception {
        one.counter("/counts/d").add(1);
        AtomicInteger transactions = new AtomicInteger();
        proxy.intercept(request -> {
            transactions.addAndGet(request.operation() == ZooDefs.OpCode.multi ? 1 : 0);
            return ClientProxy.Cut.NONE;
        });
        ExecutorService threads = Executors.newCachedThreadPool();
        Callable<Long> addition = () -> one.counter("/counts/d").add(1);
        threads.invokeAll(Collections.nCopies(ADDITIONS, addition));
        threads.shutdown();
        assertThat(two.counter("/counts/d").get()).isEqualTo(ADDITIONS + 1);
        assertThat(transactions).hasValue(ADDITIONS);
    }
}
