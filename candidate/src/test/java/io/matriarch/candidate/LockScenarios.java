package io.matriarch.candidate;

import static io.matriarch.candidate.FaultTrial.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Fault scenarios for locks, semaphores and barriers. */
final class LockScenarios {
    private LockScenarios() {}

    private interface Acquire {
        Optional<HeldLock> within(Duration timeout) throws InterruptedException;
    }

    static void lock(FaultTrial trial) throws Exception {
        exclude(trial, trial.root, trial.victim.lock(trial.root)::tryAcquire, trial.rival.lock(trial.root)::tryAcquire);
    }

    static void readWriteLock(FaultTrial trial) throws Exception {
        ReadWriteLock victim = trial.victim.readWriteLock(trial.root);
        exclude(
                trial,
                trial.root,
                victim.readLock()::tryAcquire,
                trial.rival.readWriteLock(trial.root).writeLock()::tryAcquire);
        HeldLock write = trial.retry(victim.writeLock()::acquire);
        HeldLock read = trial.retry(() -> victim.readLock().tryAcquire(TIMEOUT)).orElseThrow();
        trial.close(write);
        Optional<HeldLock> intruder =
                trial.rival.readWriteLock(trial.root).writeLock().tryAcquire(Duration.ZERO);
        trial.check(intruder.isEmpty() || !read.isHeld(), "a downgraded lock still excludes writers");
        intruder.ifPresent(HeldLock::close);
        trial.close(read);
    }

    static void semaphore(FaultTrial trial) throws Exception {
        try (HeldLock other =
                trial.rival.semaphore(trial.root, 2).tryAcquire(TIMEOUT).orElseThrow()) {
            exclude(
                    trial,
                    trial.root + "/line",
                    trial.victim.semaphore(trial.root, 2)::tryAcquire,
                    trial.rival.semaphore(trial.root, 2)::tryAcquire);
            assertThat(other.fencingToken()).isPositive();
        }
    }

    /** The victim times out, then waits for the rival, and then hands over to it. */
    private static void exclude(FaultTrial trial, String line, Acquire victim, Acquire rival) throws Exception {
        HeldLock first = rival.within(TIMEOUT).orElseThrow();
        assertThat(trial.retry(() -> victim.within(Duration.ZERO))).isEmpty();
        Future<?> release = trial.inBackground(() -> {
            trial.until("the victim waits", () -> trial.children(line) >= (line.equals(trial.root) ? 2 : 1));
            first.close();
            return true;
        });
        HeldLock second = trial.retry(() -> victim.within(TIMEOUT)).orElseThrow();
        trial.check(!first.isHeld(), "one holder at a time");
        trial.check(second.fencingToken() > first.fencingToken(), "fencing tokens grow");
        release.get();
        CompletableFuture<Void> _ = second.whenReleased().thenRun(trial::callback);
        Future<?> third = trial.inBackground(() -> {
            try (HeldLock held = rival.within(TIMEOUT).orElseThrow()) {
                trial.check(!second.isHeld(), "one holder at a time");
                return held.fencingToken();
            }
        });
        trial.close(second);
        third.get();
    }

    static void multiLock(FaultTrial trial) throws Exception {
        String a = trial.root + "/a";
        String b = trial.root + "/b";
        HeldLock second = trial.rival.lock(b).acquire();
        Future<?> release = trial.inBackground(() -> {
            trial.until("the victim waits for the second lock", () -> trial.children(b) >= 2);
            second.close();
            return true;
        });
        HeldLocks both = trial.retry(() -> trial.victim.multiLock(List.of(b, a)).tryAcquire(TIMEOUT))
                .orElseThrow();
        // An expiry right after the call is legitimate, but then no part is held.
        trial.until("all locks are held or none", () -> both.isHeld() || trial.children(a) + trial.children(b) == 0);
        release.get();
        trial.close(both);
    }

    static void barrier(FaultTrial trial) throws Exception {
        Barrier victim = trial.victim.barrier(trial.root, 2);
        Barrier rival = trial.rival.barrier(trial.root, 2);
        assertThat(trial.retry(() -> victim.enter(Duration.ofMillis(50)))).isFalse();
        trial.until("the victim has left", () -> trial.children(trial.root) == 0);
        CompletableFuture<Void> victimIsIn = new CompletableFuture<>();
        Future<Boolean> other = trial.inBackground(() -> {
            boolean hasEntered = rival.enter(TIMEOUT);
            victimIsIn.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            return hasEntered && rival.leave(TIMEOUT);
        });
        assertThat(trial.retry(() -> victim.enter(TIMEOUT))).isTrue();
        trial.check(trial.children(trial.root) >= 1, "the rival is in the barrier");
        victimIsIn.complete(null);
        assertThat(trial.retry(() -> victim.leave(TIMEOUT))).isTrue();
        assertThat(other.get()).isTrue();
    }
}
