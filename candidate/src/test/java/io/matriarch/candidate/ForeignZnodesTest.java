package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections, locks and semaphores yield to a client that ignores their layout, and to no other child of their path. */
@Timeout(90)
@VerifyTier
class ForeignZnodesTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String HEX = "5f0c7e2e3f0c4a53a1d18c2f6b1f1c11";

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private ElectionSession session;
    private ZooKeeper foreign;

    @BeforeEach
    void open() throws Exception {
        session = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start();
        foreign = server.client();
    }

    @AfterEach
    void close() throws Exception {
        session.close();
        foreign.close();
    }

    private String create(String path, CreateMode mode) throws Exception {
        return foreign.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    private void awaitProblem(String fix) throws Exception {
        await().until(() -> session.problems().stream()
                .anyMatch(problem -> problem.message().contains(fix)));
    }

    @ParameterizedTest
    @CsvSource({
        "MATRIARCH, " + HEX + "__lock__, .layout(Layout.KAZOO)",
        "KAZOO, _c_x-latch-, matriarch.candidate.layout=CURATOR_LATCH",
        "CURATOR_LATCH, json.info_, --layout MESOS",
        "MESOS, n_, named n_*"
    })
    void election_yieldsUntilTheZnodeIsGone(Layout layout, String prefix, String fix) throws Exception {
        Candidacy first = session.candidacy("/race").layout(layout).start();
        Leadership former = first.awaitLeadership(TIMEOUT).orElseThrow();
        Candidacy second = session.candidacy("/race").layout(layout).start();
        CompletableFuture<Leadership> next = second.nextLeadership();
        await().until(() -> foreign.getChildren("/race", false).size() == 2);

        String rival = create("/race/" + prefix, CreateMode.EPHEMERAL_SEQUENTIAL);

        await().until(() -> {
            List<Member> queue = first.participants();
            return queue.size() == 3 && queue.get(0).path().equals(rival);
        });
        awaitProblem(fix);
        assertThat(former.endReason()).contains(EndReason.ZNODE_LOST);
        assertThat(first.leadership()).isEmpty();
        assertThat(next).isNotDone();

        foreign.delete(rival, -1);

        await().until(() ->
                first.leadership().isPresent() || second.leadership().isPresent());
        assertThat(session.problems()).isEmpty();
    }

    @Test
    void locks_areLostAndNotGranted_untilTheZnodeIsGone() throws Exception {
        HeldLock mutex = session.lock("/mutex").acquire();
        HeldLock reader = session.readWriteLock("/read").readLock().acquire();
        HeldLock writer = session.readWriteLock("/write").writeLock().acquire();
        HeldLocks both =
                session.multiLock(List.of("/a", "/b")).tryAcquire(TIMEOUT).orElseThrow();
        List<String> paths = List.of("/mutex", "/read", "/write", "/b");

        for (String path : paths) {
            create(path + "/" + HEX + "__lock__", CreateMode.EPHEMERAL_SEQUENTIAL);
        }

        await().until(() -> !mutex.isHeld() && !reader.isHeld() && !writer.isHeld() && !both.isHeld());
        await().until(() -> warnings.stream().anyMatch(warning -> warning.contains("LockLayout.KAZOO")));
        for (String path : paths) {
            assertThat(session.readWriteLock(path).readLock().tryAcquire(Duration.ZERO))
                    .isEmpty();
        }
        foreign.close();
        mutex.close();
        assertThat(session.lock("/mutex").tryAcquire(TIMEOUT)).isPresent();
    }

    /** The holder is not interrupted, so it may still be in its critical section. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lostLockOrPermit_excludesOwnClients_untilItIsClosed(boolean isPermit) throws Exception {
        HeldLock held = isPermit
                ? one.semaphore("/path", 1).tryAcquire(TIMEOUT).orElseThrow()
                : one.lock("/path").acquire();
        create(
                "/path/" + HEX + (isPermit ? "" : "__lock__"),
                isPermit ? CreateMode.EPHEMERAL : CreateMode.EPHEMERAL_SEQUENTIAL);
        await().until(() -> !held.isHeld());
        foreign.close();

        Duration brief = Duration.ofMillis(500);
        assertThat(
                        isPermit
                                ? two.semaphore("/path", 1).tryAcquire(brief)
                                : two.lock("/path").tryAcquire(brief))
                .isEmpty();
        held.close();
        assertThat(
                        isPermit
                                ? two.semaphore("/path", 1).tryAcquire(TIMEOUT)
                                : two.lock("/path").tryAcquire(TIMEOUT))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "MATRIARCH, leases/_c_x-lease-0000000000, LockLayout.CURATOR",
        "CURATOR, permits/_c_x-write-0000000000, default layout",
        "MATRIARCH, " + HEX + ", kazoo"
    })
    void semaphore_yieldsUntilThePermitIsGone(LockLayout layout, String permit, String fix) throws Exception {
        Semaphore semaphore = session.semaphore("/sem", 1, layout);
        HeldLock held = semaphore.tryAcquire(TIMEOUT).orElseThrow();
        if (permit.contains("/")) {
            create("/sem/" + permit.substring(0, permit.indexOf('/')), CreateMode.PERSISTENT);
        }

        create("/sem/" + permit, CreateMode.EPHEMERAL);

        await().until(() -> !held.isHeld());
        held.close();
        assertThat(semaphore.tryAcquire(Duration.ZERO)).isEmpty();
        FutureTask<Optional<HeldLock>> waiter = new FutureTask<>(() -> semaphore.tryAcquire(TIMEOUT));
        new Thread(waiter).start();
        awaitProblem(fix);
        foreign.close();
        assertThat(waiter.get()).isPresent();
    }

    @Test
    void shortLock_isLostWithinAFewRoundTrips() throws Exception {
        HeldLock held = session.lock("/lock").acquire();

        create("/lock/" + HEX + "__lock__", CreateMode.EPHEMERAL_SEQUENTIAL);

        // The session runs timers and replies in order, so a slow machine cannot let these rounds overtake the holder's
        // watch.
        Session internals = Internals.of(session);
        for (int round = 0; round < 4; round++) {
            CompletableFuture<Void> timer = new CompletableFuture<>();
            internals.execute(() -> internals.later(TimeUnit.MILLISECONDS.toNanos(10), () -> timer.complete(null)));
            timer.get();
            assertThat(new BlockingRequests(internals).children("/lock")).isNotEmpty();
        }
        assertThat(held.isHeld()).isFalse();
        await().until(() -> warnings.stream().anyMatch(warning -> warning.contains("LockLayout.KAZOO")));
    }

    @ParameterizedTest
    @CsvSource({
        "leases/_c_x-lease-0000000000, InterProcessSemaphoreMutex",
        HEX + ", kazoo's Semaphore",
        "5f0c7e2e3f0c4a53a1d18c1234567890, kazoo's Semaphore"
    })
    void lock_yieldsUntilThePermitOfASemaphoreIsGone(String permit, String owner) throws Exception {
        HeldLock held = session.lock("/lock").acquire();
        create("/lock/leases", CreateMode.PERSISTENT);

        create("/lock/" + permit, CreateMode.EPHEMERAL);

        await().until(() -> !held.isHeld());
        held.close();
        assertThat(session.lock("/lock").tryAcquire(Duration.ZERO)).isEmpty();
        FutureTask<Optional<HeldLock>> waiter =
                new FutureTask<>(() -> session.lock("/lock").tryAcquire(TIMEOUT));
        new Thread(waiter).start();
        awaitProblem(owner);
        foreign.close();
        assertThat(waiter.get()).isPresent();
    }

    @Test
    void ownLocksAndSemaphores_excludeEachOtherAcrossLayouts() throws Exception {
        for (List<LockLayout> order : List.of(
                List.of(LockLayout.MATRIARCH, LockLayout.CURATOR), List.of(LockLayout.CURATOR, LockLayout.MATRIARCH))) {
            try (HeldLock held =
                    one.semaphore("/sem", 1, order.get(0)).tryAcquire(TIMEOUT).orElseThrow()) {
                assertThat(two.semaphore("/sem", 1, order.get(1)).tryAcquire(Duration.ZERO))
                        .isEmpty();
                assertThat(held.isHeld()).isTrue();
            }
        }
        for (LockLayout holder : LockLayout.values()) {
            try (HeldLock held = one.lock("/lock", holder).acquire()) {
                for (LockLayout other : LockLayout.values()) {
                    assertThat(two.lock("/lock", other).tryAcquire(Duration.ZERO))
                            .isEmpty();
                }
                assertThat(held.isHeld()).isTrue();
            }
        }
    }

    @Test
    void ownCandidatesOfAllLayouts_eachGetTheirTurn() throws Exception {
        List<Candidacy> waiting = new ArrayList<>();
        for (Layout layout :
                List.of(Layout.KAZOO, Layout.MATRIARCH, Layout.MESOS, Layout.CURATOR_SELECTOR, Layout.CURATOR_LATCH)) {
            waiting.add(session.candidacy("/race").layout(layout).start());
        }
        while (!waiting.isEmpty()) {
            await().until(() -> {
                Optional<Candidacy> leader = waiting.stream()
                        .filter(candidacy -> candidacy.leadership().isPresent())
                        .findAny();
                leader.ifPresent(Candidacy::close);
                return leader.map(waiting::remove).orElse(false);
            });
        }
        assertThat(session.problems()).isEmpty();
    }

    @Test
    void harmlessChildren_stopNobody() throws Exception {
        for (String parent : List.of("/race", "/lock", "/sem")) {
            create(parent, CreateMode.PERSISTENT);
            create(parent + "/shard-0000000000", CreateMode.CONTAINER);
            create(parent + "/1700000000", CreateMode.PERSISTENT);
            create(parent + "/" + HEX, CreateMode.CONTAINER);
            create(parent + "/subscription.orders0000000001", CreateMode.PERSISTENT);
            create(parent + "/step-down.1234567890.for.1000ms", CreateMode.EPHEMERAL);
            create(parent + "/" + UUID.fromString("5f0c7e2e-3f0c-4a53-a1d1-8c1234567890"), CreateMode.EPHEMERAL);
        }

        Candidacy candidacy = session.candidacy("/race").start();

        Leadership leadership = candidacy.awaitLeadership(TIMEOUT).orElseThrow();
        assertThat(candidacy.participants()).extracting(Member::path).containsExactly(leadership.path());
        assertThat(session.lock("/lock").tryAcquire(TIMEOUT)).isPresent();
        assertThat(session.semaphore("/sem", 1).tryAcquire(TIMEOUT)).isPresent();
        assertThat(warnings).isEmpty();
    }
}
