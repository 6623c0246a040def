package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Semaphores and several locks at once, on Apache's real server, with the connection cut at each kind of request. */
@Timeout(120)
@VerifyTier
class PermitsTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(300);

    @Test
    @Smoke
    void semaphore_givesOutNoMoreThanItsPermits_andTheNextOneWhenOneComesBack() throws Exception {
        Semaphore mine = one.semaphore("/pool", 2);
        Semaphore theirs = two.semaphore("/pool", 2);
        HeldLock first = mine.tryAcquire(TIMEOUT).orElseThrow();
        HeldLock second = theirs.tryAcquire(TIMEOUT).orElseThrow();
        assertThat(mine.tryAcquire(SHORT)).isEmpty();
        assertThat(first.isHeld() && second.isHeld()).isTrue();
        first.close();
        HeldLock third = theirs.tryAcquire(TIMEOUT).orElseThrow();
        assertThat(third.fencingToken()).isGreaterThan(second.fencingToken());
        assertThat(mine.tryAcquire(SHORT)).isEmpty();
        second.close();
        third.close();
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                ZooDefs.OpCode.create,
                ZooDefs.OpCode.getChildren,
                ZooDefs.OpCode.getData,
                ZooDefs.OpCode.multi,
                ZooDefs.OpCode.delete
            })
    void semaphoreWhoseConnectionIsCutAtARequest_givesOutExactlyItsPermits(int operation) throws Exception {
        Semaphore mine = one.semaphore("/pool", 1);
        proxy.dropRequest(operation);
        HeldLock held = mine.tryAcquire(TIMEOUT).orElseThrow();
        assertThat(two.semaphore("/pool", 1).tryAcquire(SHORT)).isEmpty();
        held.close();
        assertThat(proxy.isDropPending()).as("nothing was cut").isFalse();
        two.semaphore("/pool", 1).tryAcquire(TIMEOUT).orElseThrow().close();
    }

    @Test
    @Smoke
    void severalLocks_areHeldTogetherOrNotAtAll() throws Exception {
        HeldLock b = two.lock("/locks/b").acquire();
        MultiLock both = one.multiLock(List.of("/locks/b", "/locks/a"));
        assertThat(both.tryAcquire(SHORT)).isEmpty();
        two.lock("/locks/a").tryAcquire(TIMEOUT).orElseThrow().close();
        b.close();
        Optional<HeldLocks> held = both.tryAcquire(TIMEOUT);
        assertThat(held.orElseThrow().isHeld()).isTrue();
        assertThat(held.orElseThrow().guards()).hasSize(2);
        assertThat(two.lock("/locks/a").tryAcquire(SHORT)).isEmpty();
        held.orElseThrow().close();
        two.lock("/locks/b").tryAcquire(TIMEOUT).orElseThrow().close();
    }
}
