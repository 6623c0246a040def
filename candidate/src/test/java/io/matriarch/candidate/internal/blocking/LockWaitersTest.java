package io.matriarch.candidate.internal.blocking;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.HeldLock;
import io.matriarch.candidate.Internals;
import io.matriarch.candidate.TwoSessions;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Many threads of one session use one lock. */
@Timeout(120)
@VerifyTier
class LockWaitersTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    private <T> List<Future<T>> start(int count, Callable<T> call) {
        return IntStream.range(0, count).mapToObj(i -> threads.submit(call)).toList();
    }

    @Test
    void manyWaiters_haveFewZnodes_andAllGetTheLockInTurn() throws Exception {
        ZooKeeper observer = server.client();
        AtomicInteger inside = new AtomicInteger();
        try {
            List<Future<Integer>> znodes = start(100, () -> {
                try (HeldLock held = one.lock("/hot").acquire()) {
                    assertThat(inside.incrementAndGet()).isOne();
                    int count = observer.exists("/hot", false).getNumChildren();
                    inside.decrementAndGet();
                    assertThat(held.isHeld()).isTrue();
                    return count;
                }
            });
            for (Future<Integer> count : znodes) {
                assertThat(count.get()).isLessThanOrEqualTo(LockWaiters.MAX_ADMITTED + 1);
            }
        } finally {
            observer.close();
        }
    }

    @Test
    void waitersThatTimeOutOrAreInterrupted_makeRoomForTheOthers() throws Exception {
        HeldLock held = two.lock("/hot").acquire();
        List<Future<HeldLock>> interrupted = start(2 * LockWaiters.MAX_ADMITTED, one.lock("/hot")::acquire);
        for (Future<Optional<HeldLock>> attempt :
                start(20, () -> one.lock("/hot").tryAcquire(Duration.ZERO))) {
            assertThat(attempt.get()).isEmpty();
        }
        Future<Optional<HeldLock>> last = threads.submit(() -> one.lock("/hot").tryAcquire(TIMEOUT));

        interrupted.forEach(waiter -> waiter.cancel(true));
        ZooKeeper observer = server.client();
        try {
            await().until(() -> observer.exists("/hot", false).getNumChildren() == 2);
        } finally {
            observer.close();
        }
        held.close();

        assertThat(last.get()).isPresent();
    }

    @Test
    void readers_allHoldTheLockTogether() throws Exception {
        List<HeldLock> held = new ArrayList<>();
        for (Future<HeldLock> reader :
                start(3 * LockWaiters.MAX_ADMITTED, one.readWriteLock("/rw").readLock()::acquire)) {
            held.add(reader.get());
        }

        assertThat(held).allMatch(HeldLock::isHeld);
    }

    @Test
    void readers_areAdmittedTogether_unlessAWriterIsAhead() throws Exception {
        LockWaiters waiters = new LockWaiters();
        List<LockWaiters.Ticket> readers =
                IntStream.range(0, 200).mapToObj(i -> waiters.joinShared("/rw")).toList();
        for (LockWaiters.Ticket reader : readers) {
            assertThat(reader.awaitTurn(new TimeLimit(Internals.of(one), Duration.ZERO)))
                    .isTrue();
        }

        readers.get(0).queued();

        assertThat(waiters.joinShared("/rw").awaitTurn(new TimeLimit(Internals.of(one), Duration.ZERO)))
                .isFalse();
    }

    @Test
    void callerWithoutTime_waitsForItsTurnOnlyWhileTheLockMayBeFree() throws Exception {
        LockWaiters waiters = new LockWaiters();
        List<LockWaiters.Ticket> admitted = IntStream.range(0, LockWaiters.MAX_ADMITTED)
                .mapToObj(i -> waiters.join("/lock"))
                .toList();
        LockWaiters.Ticket fifth = waiters.join("/lock");
        LockWaiters.Ticket sixth = waiters.join("/lock");

        Future<Boolean> turn = threads.submit(() -> fifth.awaitTurn(new TimeLimit(Internals.of(one), Duration.ZERO)));
        admitted.get(0).close();
        assertThat(turn.get()).isTrue();
        admitted.get(1).queued();
        assertThat(sixth.awaitTurn(new TimeLimit(Internals.of(one), Duration.ZERO)))
                .isFalse();
        assertThat(waiters.join("/other").awaitTurn(new TimeLimit(Internals.of(one), Duration.ZERO)))
                .isTrue();
    }
}
