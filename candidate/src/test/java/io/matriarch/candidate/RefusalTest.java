package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.matriarch.harness.ensemble.Background;
import io.matriarch.junit.VerifyTier;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What servers refuse is told with its reason, and is never taken for an answer. */
@Timeout(120)
@VerifyTier
class RefusalTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final List<ACL> ADMIN = Collections.singletonList(
            new ACL(ZooDefs.Perms.ALL, new Id("digest", "admin:bjkZ9W+M82HUZ9xb8/Oy4cmJGfg=")));

    @TempDir
    private Path directory;

    private final BlockingQueue<String> troubles = new LinkedBlockingQueue<>();
    private ApacheServer server;
    private ElectionSession session;
    private ZooKeeper outside;

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
        session = session(server.address());
        outside = server.client();
        outside.create("/closed", new byte[0], ADMIN, CreateMode.PERSISTENT);
    }

    @AfterEach
    void stop() throws Exception {
        outside.close();
        session.close();
        server.close();
    }

    private ElectionSession session(String address) {
        return ElectionSession.builder(address)
                .sessionTimeout(Duration.ofSeconds(5))
                .onWarning(troubles::add)
                .start();
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    @Test
    void groupWithoutPermission_isNotEmpty() throws Exception {
        BlockingQueue<List<Member>> seen = new LinkedBlockingQueue<>();
        session.group("/closed").watch(seen::add);
        assertThat(next(troubles)).contains("listing /closed", "no permission");
        assertThat(seen).isEmpty();
        outside.create("/open", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        session.group("/open").watch(seen::add);
        assertThat(next(seen)).isEmpty();
    }

    @Test
    void electionWithoutPermission_isNotOneWithoutALeader() throws Exception {
        BlockingQueue<Optional<Member>> seen = new LinkedBlockingQueue<>();
        session.follow("/closed").listener(seen::add).start();
        assertThat(next(troubles)).contains("listing /closed", "no permission");
        assertThat(seen).isEmpty();
    }

    @Test
    void lockWithoutPermission_saysSoAtOnce() {
        assertThatThrownBy(() -> session.lock("/closed").acquire())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("listing /closed: no permission");
        assertThatThrownBy(() -> session.barrier("/closed", 2).enter(TIMEOUT))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no permission");
    }

    @Test
    void lockBelowAChrootThatIsMissing_saysWhatToCreate() {
        try (ElectionSession lost = session(server.address() + "/no/such")) {
            assertThatThrownBy(() -> lost.lock("/locks/a").tryAcquire(TIMEOUT))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("create /no/such");
            assertThatThrownBy(() -> lost.queue("/q").take(TIMEOUT))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("create /no/such");
        }
    }

    @Test
    void groupAndElectionBelowAChrootThatIsMissing_areNotEmpty() throws Exception {
        BlockingQueue<List<Member>> members = new LinkedBlockingQueue<>();
        BlockingQueue<Optional<Member>> leaders = new LinkedBlockingQueue<>();
        try (ElectionSession lost = session(server.address() + "/missing")) {
            lost.group("/group").watch(members::add);
            lost.follow("/race").listener(leaders::add).start();
            assertThat(List.of(next(troubles), next(troubles)))
                    .allMatch(what -> what.contains("create /missing"))
                    .anyMatch(what -> what.contains("/group"))
                    .anyMatch(what -> what.contains("/race"));
            assertThat(members).isEmpty();
            assertThat(leaders).isEmpty();
            outside.create("/missing", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertThat(next(members)).isEmpty();
            assertThat(next(leaders)).isEmpty();
        }
    }

    @Test
    void closedSession_isSaidByEverythingOnIt() {
        DistributedLock lock = session.lock("/locks/a");
        Barrier barrier = session.barrier("/barriers/a", 2);
        Candidacy candidacy = session.candidacy("/race").start();
        session.close();
        for (org.assertj.core.api.ThrowableAssert.ThrowingCallable use :
                List.<org.assertj.core.api.ThrowableAssert.ThrowingCallable>of(
                        lock::acquire,
                        () -> barrier.enter(TIMEOUT),
                        () -> session.candidacy("/race").start(),
                        () -> session.group("/race").watch(members -> {}),
                        () -> session.follow("/race").start(),
                        () -> candidacy.awaitLeadership(TIMEOUT))) {
            assertThatThrownBy(use).isInstanceOf(IllegalStateException.class).hasMessageContaining("closed");
        }
        assertThat(candidacy.closeAsync()).succeedsWithin(TIMEOUT);
    }

    @Test
    void sessionThatNoServerHasOpened_isClosedWithoutWaitingForOne() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            ElectionSession waiting = ElectionSession.builder("127.0.0.1:" + silent.getLocalPort())
                    .sessionTimeout(Duration.ofDays(1))
                    .start();
            Candidacy candidacy = waiting.candidacy("/race").start();
            try (Socket unanswered = silent.accept()) {
                assertThat(Background.run(waiting::close)).succeedsWithin(TIMEOUT);
                assertThat(candidacy.whenClosed()).succeedsWithin(TIMEOUT);
                assertThat(unanswered.isClosed()).isFalse();
            }
        }
    }

    /** Others hold the lock and stay away from the barrier; each would be waited for without end. */
    @Test
    void sessionClosedByAnother_endsTheWaitingWithTheReason() throws Exception {
        try (ElectionSession holder = session(server.address());
                HeldLock held = holder.lock("/locks/a").acquire()) {
            CompletableFuture<Throwable> lock =
                    thrownBy(() -> session.lock("/locks/a").acquire());
            CompletableFuture<Throwable> barrier =
                    thrownBy(() -> session.barrier("/barriers/a", 2).enter(Duration.ofDays(1)));
            awaitChildren("/locks/a", 2);
            awaitChildren("/barriers/a", 1);
            session.close();
            for (CompletableFuture<Throwable> each : List.of(lock, barrier)) {
                assertThat(each.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("closed");
            }
            assertThat(held.isHeld()).isTrue();
        }
    }

    private static CompletableFuture<Throwable> thrownBy(org.assertj.core.api.ThrowableAssert.ThrowingCallable use) {
        return Background.supply(() -> catchThrowable(use));
    }

    private void awaitChildren(String path, int count) throws Exception {
        await().until(() -> outside.exists(path, false) != null
                && outside.getChildren(path, false).size() >= count);
    }

    @Test
    void electionBelowARootThatOnlyAnAdministratorMayWrite_begins() throws Exception {
        outside.create("/tenant", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        outside.setACL("/", ADMIN, -1);
        Candidacy candidacy = session.candidacy("/tenant/services/billing").start();
        assertThat(candidacy.awaitLeadership(TIMEOUT)).isPresent();
        candidacy.close();
    }

    @Test
    void serversThatCannotBeReached_areToldWithTheReasonWithinSeconds() throws Exception {
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        String address = server.address();
        server.close();
        Candidacy candidacy = Candidacy.builder(address, "/race")
                .listener(event -> {
                    if (event instanceof CandidacyEvent.Warning warning) {
                        told.add(warning.message());
                    }
                })
                .start();
        assertThat(next(told)).contains("no server can be reached", address + " refuses connections");
        candidacy.close();
        assertThat(next(troubles)).as("of the session, which was connected").contains("refuses connections");
    }
}
