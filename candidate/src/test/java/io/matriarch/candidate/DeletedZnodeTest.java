package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An operator deletes znodes of a running recipe. */
@Timeout(90)
@VerifyTier
class DeletedZnodeTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private ZooKeeper operator;

    @BeforeEach
    void connect() throws Exception {
        operator = server.client();
    }

    @AfterEach
    void disconnect() throws Exception {
        operator.close();
    }

    @Test
    void waitingCandidate_rejoins() throws Exception {
        assertThat(one.candidacy("/race").start().awaitLeadership(TIMEOUT)).isPresent();
        one.candidacy("/race").start().delegate().whenQueued().get();
        // The third, because the second candidate would also notice through its confirmations.
        two.candidacy("/race").start().delegate().whenQueued().get();
        String waiter = "/race/"
                + Contenders.of(operator.getChildren("/race", false)).names().get(2);
        await().until(() -> server.watchedPaths("/race").contains(waiter));

        operator.delete(waiter, -1);

        await().until(() -> operator.getChildren("/race", false).size() == 3);
    }

    @Test
    void barrier_opens_althoughItsMarkerIsDeletedBeforeItIsListed() throws Exception {
        proxy.intercept(request -> {
            if (request.operation() == ZooDefs.OpCode.getChildren) {
                try {
                    operator.delete("/barrier/all-here", -1);
                } catch (KeeperException | InterruptedException e) {
                    // The marker does not exist yet.
                }
            }
            return ClientProxy.Cut.NONE;
        });

        assertThat(one.barrier("/barrier", 1).enter(TIMEOUT)).isTrue();
    }

    @Test
    void barrier_waitsForAPartyThatHasRejoined() throws Exception {
        Barrier slow = one.barrier("/barrier", 2);
        Barrier fast = two.barrier("/barrier", 2);
        FutureTask<Boolean> entered = new FutureTask<>(() -> slow.enter(TIMEOUT));
        new Thread(entered).start();
        assertThat(fast.enter(TIMEOUT)).isTrue();
        assertThat(entered.get()).isTrue();

        for (String name :
                Contenders.of(operator.getChildren("/barrier", false)).names()) {
            operator.delete("/barrier/" + name, -1);
        }
        await().until(() ->
                Contenders.of(operator.getChildren("/barrier", false)).names().size() == 2);

        assertThat(fast.leave(Duration.ofMillis(500)))
                .as("the slow party is still inside")
                .isFalse();
        assertThat(slow.leave(TIMEOUT)).isTrue();
        assertThat(fast.leave(TIMEOUT)).isTrue();
    }

    @Test
    void semaphoreCaller_thatLosesItsTurn_queuesAgain() throws Exception {
        HeldLock held = one.semaphore("/s", 1).tryAcquire(TIMEOUT).orElseThrow();
        FutureTask<Optional<HeldLock>> next =
                new FutureTask<>(() -> two.semaphore("/s", 1).tryAcquire(TIMEOUT));
        new Thread(next).start();
        await().until(() -> server.watchedPaths("/s").contains("/s/permits"));
        List<String> turn = operator.getChildren("/s/line", false);

        operator.delete("/s/line/" + turn.get(0), -1);

        // Outside the queue, the caller would lose every permit to those in it.
        await().until(() -> !operator.getChildren("/s/line", false).isEmpty());
        held.close();
        assertThat(next.get()).isPresent();
    }

    @Test
    void plan_isWrittenAgain_andNoPartIsInterrupted() throws Exception {
        AtomicInteger starts = new AtomicInteger();
        Shares shares = one.share("/shares", List.of("a", "b"), (part, leadership) -> {
            starts.incrementAndGet();
            new CountDownLatch(1).await();
        });
        await().until(() -> starts.get() == 2);
        byte[] plan = operator.getData("/shares/plan", false, null);

        operator.delete("/shares/plan", -1);

        await().until(() -> operator.exists("/shares/plan", false) != null);
        assertThat(operator.getData("/shares/plan", false, null)).isEqualTo(plan);
        assertThat(shares.parts()).containsExactly("a", "b");
        assertThat(starts).hasValue(2);
    }

    @Test
    void mesosParent_isPersistent_soThatNamesDoNotRepeat() throws Exception {
        assertThat(one.candidacy("/mesos").layout(Layout.MESOS).start().awaitLeadership(TIMEOUT))
                .isPresent();
        assertThat(one.candidacy("/default").start().awaitLeadership(TIMEOUT)).isPresent();
        one.lock("/kazoo", LockLayout.KAZOO).acquire();

        assertThat(server.containers()).containsExactly("/default");
    }

    @Test
    void mesosLeader_whoseNameAnotherSessionTakes_waitsBehindIt_andItsGuardFails() throws Exception {
        try (ElectionSession session = ElectionSession.builder(server.address())
                .sessionTimeout(Duration.ofSeconds(2))
                .start()) {
            Candidacy candidacy =
                    session.candidacy("/mesos").layout(Layout.MESOS).start();
            Leadership former = candidacy.awaitLeadership(TIMEOUT).orElseThrow();
            operator.multi(List.of(former.guard()));

            operator.multi(List.of(
                    Op.delete(former.path(), -1),
                    Op.delete("/mesos", -1),
                    Op.create("/mesos", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                    Op.create(
                            "/mesos/json.info_",
                            new byte[0],
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.EPHEMERAL_SEQUENTIAL)));

            await().until(() -> candidacy.delegate().whenQueued().isDone()
                    && former.timeToStop().isZero());
            assertThat(operator.exists(former.path(), false)).isNotNull();
            assertThatExceptionOfType(KeeperException.NoNodeException.class)
                    .isThrownBy(() -> operator.multi(List.of(former.guard())));
            operator.delete(former.path(), -1);
            assertThat(candidacy.awaitLeadership(TIMEOUT)).isPresent();
        }
    }
}
