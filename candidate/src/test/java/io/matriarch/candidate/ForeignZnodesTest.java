package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.election.ElectionInternals;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Znodes of another layout are reported, in either order of arrival. */
@Timeout(90)
@VerifyTier
class ForeignZnodesTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private ElectionSession session;

    @BeforeEach
    void open() {
        session = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start();
    }

    @AfterEach
    void close() {
        session.close();
    }

    private void awaitWarning(String path, String library) throws Exception {
        await().until(() ->
                warnings.stream().anyMatch(warning -> warning.startsWith(path + " holds znodes of " + library)));
    }

    @Test
    void candidateBehindAnotherLayout_namesTheLayoutThatMatches() throws Exception {
        assertThat(one.candidacy("/race").layout(Layout.CURATOR_LATCH).start().awaitLeadership(TIMEOUT))
                .isPresent();

        session.candidacy("/race").start();

        awaitWarning("/race", "Curator's LeaderLatch (Layout.CURATOR_LATCH)");
    }

    @Test
    void holder_reportsAZnodeThatJoinsLater() throws Exception {
        session.lock("/lock", LockLayout.KAZOO).acquire();
        await().until(() -> server.watchedPaths("/lock").contains("/lock"));
        ZooKeeper foreign = server.client();
        try {
            foreign.create(
                    "/lock/x-" + UUID.randomUUID() + "-mutex-",
                    new byte[0],
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.EPHEMERAL_SEQUENTIAL);

            await().until(() ->
                    warnings.stream().anyMatch(warning -> warning.startsWith("/lock holds znodes named x-*-mutex-*,")));
        } finally {
            foreign.close();
        }
    }

    @Test
    void reader_waitsForAnotherLibrarysMutex() throws Exception {
        one.lock("/lock", LockLayout.CURATOR).acquire();

        assertThat(session.readWriteLock("/lock").readLock().tryAcquire(Duration.ZERO))
                .isEmpty();
        awaitWarning("/lock", "Curator's InterProcessMutex");
    }

    @Test
    void semaphore_reportsThePermitsOfTheOtherLayout() throws Exception {
        assertThat(one.semaphore("/permits", 1, LockLayout.CURATOR).tryAcquire(TIMEOUT))
                .isPresent();

        assertThat(session.semaphore("/permits", 1).tryAcquire(TIMEOUT)).isPresent();

        awaitWarning("/permits", "Curator's InterProcessSemaphoreV2");
    }

    @Test
    void namesOfTheSameLibrary_andChildrenWithoutANumber_areNotReported() {
        UUID id = UUID.randomUUID();
        for (LockLayout layout : LockLayout.values()) {
            ElectionInternals.reportForeignZnodes(
                    "/lock",
                    layout.write(),
                    warnings::add,
                    List.of(
                            layout.read().prefix(id, 0, null) + "0000000001",
                            layout.write().prefix(id, 0, null) + "0000000002",
                            "nested"));
        }
        ElectionInternals.reportForeignZnodes(
                "/race",
                ZnodeNaming.CANDIDATE,
                warnings::add,
                List.of(
                        ZnodeNaming.CANDIDATE.prefix(id, 7, null) + "0000000001",
                        ZnodeNaming.WRITE.prefix(id, 0, null) + "0000000002"));

        assertThat(warnings).isEmpty();
    }
}
