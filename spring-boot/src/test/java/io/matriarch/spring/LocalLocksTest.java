package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.candidate.HeldLocks;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Tests the session that the documented test settings provide. */
@VerifyTier
class LocalLocksTest extends ApplicationFixture {
    private ElectionSession localSession() {
        return run(withDefaultPath().properties("matriarch.candidate.unguarded=true", "matriarch.candidate.servers="))
                .getBean(ElectionSession.class);
    }

    private Optional<HeldLock> attempt(ElectionSession session, int kind) throws InterruptedException {
        return switch (kind) {
            case 0 -> session.lock(path + "/lock").tryAcquire(Duration.ZERO);
            case 1 -> session.readWriteLock(path + "/rw").readLock().tryAcquire(Duration.ZERO);
            case 2 -> session.readWriteLock(path + "/rw").writeLock().tryAcquire(Duration.ZERO);
            default -> session.semaphore(path + "/permits", 2).tryAcquire(Duration.ZERO);
        };
    }

    @Test
    void localLocks_admitTheSameCallersAsThoseOfTheServers() throws Exception {
        ElectionSession local = localSession();
        ElectionSession real = run(application()).getBean(ElectionSession.class);
        real.lock(path + "/connected").acquire().close();
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        List<List<HeldLock>> held = new ArrayList<>();
        for (int step = 0; step < 200; step++) {
            if (!held.isEmpty() && random.nextInt(5) < 2) {
                List<HeldLock> pair = held.remove(random.nextInt(held.size()));
                pair.forEach(HeldLock::close);
                assertThat(pair).noneMatch(HeldLock::isHeld);
                continue;
            }
            int kind = random.nextInt(4);
            Optional<HeldLock> expected = attempt(real, kind);
            Optional<HeldLock> actual = attempt(local, kind);
            assertThat(actual.filter(HeldLock::isHeld).isPresent())
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(expected.isPresent());
            expected.ifPresent(lock -> held.add(List.of(lock, actual.orElseThrow())));
        }
    }

    @Test
    void waiter_getsTheLockWhenItIsReleased() throws Exception {
        ElectionSession session = localSession();
        HeldLocks both =
                session.multiLock(List.of("/a", "/b")).tryAcquire(TIMEOUT).orElseThrow();
        FutureTask<HeldLock> waiter = new FutureTask<>(session.lock("/b")::acquire);
        Thread thread = new Thread(waiter);
        thread.start();
        eventually(() -> assertThat(thread.getState()).isEqualTo(Thread.State.TIMED_WAITING));

        both.close();

        assertThat(waiter).succeedsWithin(TIMEOUT).matches(HeldLock::isHeld);
    }

    @Test
    void otherRecipes_nameTheTestKit() {
        ElectionSession session = localSession();
        assertThatIllegalStateException()
                .isThrownBy(() -> session.counter("/a"))
                .withMessageContaining("testkit");
        assertThatIllegalStateException()
                .isThrownBy(() -> session.candidacy("/a"))
                .withMessageContaining("testkit");
    }
}
