package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Timeouts of zero, a writer that reads, and locks that are lost. */
@Timeout(90)
@VerifyTier
class LockTest extends TwoSessions {
    @Test
    void zeroTimeout_getsWhatIsFree_andNothingElse() throws Exception {
        assertThat(one.lock("/lock").tryAcquire(Duration.ZERO)).isPresent();
        assertThat(one.multiLock(List.of("/a", "/b")).tryAcquire(Duration.ZERO)).isPresent();
        assertThat(one.semaphore("/permits", 1).tryAcquire(Duration.ZERO)).isPresent();

        assertThat(two.lock("/lock").tryAcquire(Duration.ZERO)).isEmpty();
        assertThat(two.multiLock(List.of("/0", "/b")).tryAcquire(Duration.ZERO)).isEmpty();
        assertThat(two.semaphore("/permits", 1).tryAcquire(Duration.ZERO)).isEmpty();
        assertThat(one.lock("/0").tryAcquire(Duration.ZERO))
                .as("released by the failed multiLock")
                .isPresent();
    }

    @Test
    void onlyTheWritingThread_getsTheReadLock() throws Exception {
        ReadWriteLock lock = one.readWriteLock("/rw");
        HeldLock write = lock.writeLock().acquire();
        FutureTask<Optional<HeldLock>> otherThread =
                new FutureTask<>(() -> lock.readLock().tryAcquire(Duration.ZERO));
        new Thread(otherThread).start();
        assertThat(otherThread.get()).isEmpty();

        HeldLock read =
                one.readWriteLock("/rw").readLock().tryAcquire(Duration.ZERO).orElseThrow();
        write.close();
        write.close();
        assertThat(write.isHeld()).isFalse();
        assertThat(write.whenReleased()).isDone();
        assertThat(read.isHeld()).isTrue();
        assertThat(two.readWriteLock("/rw").writeLock().tryAcquire(Duration.ZERO))
                .isEmpty();
        read.close();
        assertThat(two.readWriteLock("/rw").writeLock().tryAcquire(Duration.ZERO))
                .isPresent();
    }

    @Test
    void whenReleased_completesWithTheLease_whileTheServersAreUnreachable() throws Exception {
        try (ElectionSession session = ElectionSession.builder(proxy.connectString())
                .sessionTimeout(Duration.ofSeconds(4))
                .start()) {
            HeldLock held = session.lock("/lock").acquire();
            ZooKeeper client = Internals.of(session).keeper().client();
            CompletableFuture<Boolean> wasSessionAlive =
                    held.whenReleased().thenApply(nothing -> client.getState().isAlive());
            proxy.close();
            assertThat(wasSessionAlive.get()).isTrue();
            assertThat(held.isHeld()).isFalse();
        }
    }
}
