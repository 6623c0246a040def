package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.concurrent.UserThreads;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The session's thread wakes a blocked caller directly. Only a future that the application can see needs a user thread. */
@Timeout(120)
@VerifyTier
class HandoffsTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ROUNDS = 50;

    /** The session has a few tasks of its own, such as the warm-up. */
    private void assertNoHandoffPerRound(Callable<AutoCloseable> acquire) throws Exception {
        UserThreads threads = Internals.of(two).userThreads();
        long before = threads.taskCount();
        for (int i = 0; i < ROUNDS; i++) {
            acquire.call().close();
        }
        assertThat(threads.taskCount() - before).isLessThan(ROUNDS / 2);
    }

    @Test
    void lock_needsNoUserThread() throws Exception {
        assertNoHandoffPerRound(two.lock("/lock")::acquire);
    }

    @Test
    void permit_needsNoUserThread() throws Exception {
        assertNoHandoffPerRound(
                () -> two.semaphore("/pool", 1).tryAcquire(TIMEOUT).orElseThrow());
    }

    @Test
    void candidacyWithoutUserCode_needsNoUserThread() throws Exception {
        assertNoHandoffPerRound(() -> {
            Candidacy candidacy = two.candidacy("/election").start();
            assertThat(candidacy.awaitLeadership(TIMEOUT)).isPresent();
            return candidacy;
        });
    }

    @Test
    void dependentActions_neverRunOnTheSessionsThread() throws Exception {
        Session session = Internals.of(two);
        Candidacy first = two.candidacy("/election").start();
        assertThat(first.awaitLeadership(TIMEOUT)).isPresent();
        Candidacy second = two.candidacy("/election").start();
        AtomicReference<@Nullable Boolean> atGrant = new AtomicReference<>();
        AtomicReference<@Nullable Boolean> atClose = new AtomicReference<>();
        CompletableFuture<Void> _ = second.nextLeadership().thenRun(() -> atGrant.set(session.isThread()));
        CompletableFuture<Void> _ = first.whenClosed().thenRun(() -> atClose.set(session.isThread()));

        first.close();

        await().until(() -> atGrant.get() != null && atClose.get() != null);
        assertThat(atGrant.get()).isFalse();
        assertThat(atClose.get()).isFalse();
    }
}
