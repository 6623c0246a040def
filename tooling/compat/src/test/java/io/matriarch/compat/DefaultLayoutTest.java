package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.DistributedLock;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.ReadWriteLock;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.locks.Lease;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** With the default layout, Curator's real recipes wait for this library, or this library yields to them. */
@Timeout(120)
@VerifyTier
class DefaultLayoutTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.of(1);

    private static final Duration LONG = Duration.ofSeconds(30);

    private ElectionSession session;
    private CuratorFramework curator;

    @BeforeEach
    void connect() {
        String servers = SERVERS.ensemble().connectString();
        session = ElectionSession.builder(servers).start();
        curator = CuratorFrameworkFactory.newClient(
                servers, Clients.SESSION_TIMEOUT_MILLIS, 15_000, new RetryForever(50));
        curator.start();
    }

    @AfterEach
    void disconnect() {
        session.close();
        curator.close();
    }

    private void awaitProblem(String fix) throws Exception {
        await().until(() -> session.problems().stream()
                .anyMatch(problem -> problem.message().contains(fix)));
    }

    @Test
    void leaderLatch_waitsItsTurn() throws Exception {
        Candidacy own = session.candidacy("/latch").content("own").start();
        assertThat(own.awaitLeadership(LONG)).isPresent();
        try (LeaderLatch latch = new LeaderLatch(curator, "/latch", "curator")) {
            latch.start();
            await().until(() -> latch.getParticipants().size() == 2);
            assertThat(latch.getLeader().getId()).isEqualTo("own");

            own.resign();

            assertThat(latch.await(LONG.toSeconds(), SECONDS)).isTrue();
            await().until(() -> latch.getParticipants().size() == 2);
            assertThat(own.leadership()).isEmpty();
        }
        assertThat(own.awaitLeadership(LONG)).isPresent();
    }

    @Test
    void locks_waitTheirTurn() throws Exception {
        assertExclusive(session.lock("/mutex"), new InterProcessMutex(curator, "/mutex"));

        ReadWriteLock own = session.readWriteLock("/read-write");
        InterProcessReadWriteLock theirs = new InterProcessReadWriteLock(curator, "/read-write");
        assertExclusive(own.writeLock(), theirs.writeLock());
        assertExclusive(own.writeLock(), theirs.readLock());
        assertExclusive(own.readLock(), theirs.writeLock());
        assertThat(theirs.readLock().acquire(LONG.toSeconds(), SECONDS)).isTrue();
        assertThat(own.readLock().tryAcquire(LONG)).isPresent();
    }

    private static void assertExclusive(DistributedLock own, InterProcessLock theirs) throws Exception {
        try (HeldLock held = own.tryAcquire(LONG).orElseThrow()) {
            assertThat(theirs.acquire(0, MILLISECONDS)).isFalse();
            assertThat(held.isHeld()).isTrue();
        }
        assertThat(theirs.acquire(LONG.toSeconds(), SECONDS)).isTrue();
        assertThat(own.tryAcquire(Duration.ZERO)).isEmpty();
        theirs.release();
    }

    @Test
    void leaderSelector_isYieldedTo() throws Exception {
        Candidacy own = session.candidacy("/selector").start();
        Leadership former = own.awaitLeadership(LONG).orElseThrow();
        CountDownLatch done = new CountDownLatch(1);
        try (LeaderSelector selector = new LeaderSelector(curator, "/selector", new LeaderSelectorListenerAdapter() {
            @Override
            public void takeLeadership(CuratorFramework client) throws InterruptedException {
                done.await();
            }
        })) {
            selector.start();

            awaitProblem("Layout.CURATOR_SELECTOR");
            assertThat(former.isCurrent()).isFalse();
            done.countDown();
            assertThat(own.awaitLeadership(LONG)).isPresent();
        }
    }

    @Test
    void semaphore_isYieldedTo() throws Exception {
        HeldLock held = session.semaphore("/permits", 1).tryAcquire(LONG).orElseThrow();

        Lease lease = new InterProcessSemaphoreV2(curator, "/permits", 1).acquire();

        await().until(() -> !held.isHeld());
        held.close();
        assertThat(session.semaphore("/permits", 1).tryAcquire(Duration.ZERO)).isEmpty();
        lease.close();
        assertThat(session.semaphore("/permits", 1).tryAcquire(LONG)).isPresent();
    }
}
