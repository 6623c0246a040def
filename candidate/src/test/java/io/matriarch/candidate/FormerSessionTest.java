package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client gives up its session while the server still holds it, as after a long outage of all servers. */
@Timeout(90)
@VerifyTier
class FormerSessionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** Longer than any test, so that the former session never expires by itself. */
    private static final int SESSION_MILLIS = 600_000;

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ClientProxy proxy;
    private ZooKeeper observer;
    private ElectionSession session;

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory, SESSION_MILLIS);
        proxy = new ClientProxy(server.port());
        observer = server.client();
        session = ElectionSession.builder(proxy.connectString())
                .sessionTimeout(Duration.ofMillis(SESSION_MILLIS))
                .clientFactory(InspectedClient::new)
                .start();
    }

    @AfterEach
    void stop() throws Exception {
        session.close();
        observer.close();
        proxy.close();
        server.close();
    }

    /** Makes the client believe that its session has expired, without the server's knowledge. Returns the session's ID. */
    private long giveUpSession() {
        ZooKeeper former = Internals.of(session).keeper().client();
        long id = former.getSessionId();
        giveUpSession(id, request -> ClientProxy.Cut.REQUEST);
        former.sync("/", (code, path, context) -> {}, null);
        return id;
    }

    /** The client gives up the session {@code id} after the first request that {@code cuts} drops. */
    private void giveUpSession(long id, ClientProxy.Interceptor cuts) {
        proxy.intercept(new ClientProxy.Interceptor() {
            @Override
            public ClientProxy.Cut on(ClientProxy.Request request) {
                return request.sessionId() == id ? cuts.on(request) : ClientProxy.Cut.NONE;
            }

            @Override
            public boolean admits(long sessionId) {
                return sessionId != id;
            }
        });
    }

    private boolean isOwnedByAnotherThan(long sessionId, String path) throws Exception {
        Stat stat = observer.exists(path, false);
        return stat != null && stat.getEphemeralOwner() != sessionId;
    }

    @ParameterizedTest
    @EnumSource(names = {"MATRIARCH", "KAZOO", "MESOS"})
    void candidate_removesItsFormerZnode_andLeadsAgain(Layout layout) throws Exception {
        Candidacy candidacy = session.candidacy("/race").layout(layout).start();
        Leadership first = candidacy.awaitLeadership(TIMEOUT).orElseThrow();

        giveUpSession();

        await().until(() -> !first.isCurrent());
        assertThat(candidacy.awaitLeadership(TIMEOUT).orElseThrow().fencingToken())
                .isGreaterThan(first.fencingToken());
        assertThat(observer.getChildren("/race", false)).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"MATRIARCH", "MESOS"})
    void znodeWhoseCreateGotNoReply_isRemoved_andOtherCandidatesStay(Layout layout) throws Exception {
        long id = session.candidacy("/probe")
                .start()
                .awaitLeadership(TIMEOUT)
                .orElseThrow()
                .sessionId();
        try (Candidacy other =
                Candidacy.builder(server.address(), "/race").layout(layout).start()) {
            Leadership leader = other.awaitLeadership(TIMEOUT).orElseThrow();
            giveUpSession(
                    id,
                    request -> request.operation() == ZooDefs.OpCode.create
                            ? ClientProxy.Cut.REPLY
                            : ClientProxy.Cut.NONE);
            Candidacy candidacy = session.candidacy("/race").layout(layout).start();

            candidacy.delegate().whenQueued().get();
            assertThat(observer.exists("/race", false).getCversion())
                    .as("three creates and one delete")
                    .isEqualTo(4);
            assertThat(leader.isCurrent()).isTrue();
            other.resign();
            assertThat(candidacy.awaitLeadership(TIMEOUT)).isPresent();
        }
    }

    @Test
    void formerZnode_staysUntilItsTaskHasReturned() throws Exception {
        CompletableFuture<Void> mayReturn = new CompletableFuture<>();
        CountDownLatch started = new CountDownLatch(1);
        Candidacy candidacy = session.candidacy("/race")
                .whileLeading(leadership -> {
                    started.countDown();
                    mayReturn.join();
                    new CountDownLatch(1).await();
                })
                .start();
        Leadership first = candidacy.awaitLeadership(TIMEOUT).orElseThrow();
        started.await();

        giveUpSession();

        candidacy.delegate().whenQueued().get();
        assertThat(observer.exists(first.path(), false)).isNotNull();
        mayReturn.complete(null);
        assertThat(candidacy.awaitLeadership(TIMEOUT)).isPresent();
    }

    @Test
    void locksAndPermitsOfTheFormerSession_areFreed() throws Exception {
        HeldLock lock = session.lock("/lock").acquire();
        assertThat(session.semaphore("/permits", 1).tryAcquire(TIMEOUT)).isPresent();

        giveUpSession();

        lock.whenReleased().get();
        try (ElectionSession other = ElectionSession.builder(server.address()).start()) {
            assertThat(other.lock("/lock").tryAcquire(TIMEOUT)).isPresent();
            assertThat(other.semaphore("/permits", 1).tryAcquire(TIMEOUT)).isPresent();
        }
    }

    @Test
    void keptZnode_movesToTheNewSession_butIsNotTakenFromAnother() throws Exception {
        observer.create("/theirs", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        session.keep("/theirs", new byte[0]);
        session.keep("/kept", new byte[0]);
        await().until(() -> observer.exists("/kept", false) != null);

        long former = giveUpSession();

        await().until(() -> isOwnedByAnotherThan(former, "/kept"));
        assertThat(observer.exists("/theirs", false).getEphemeralOwner()).isEqualTo(observer.getSessionId());
    }

    @Test
    void member_isNeverListedTwice() throws Exception {
        AtomicInteger most = new AtomicInteger();
        List<Long> owners = new CopyOnWriteArrayList<>();
        session.group("/group").join(new byte[0]);
        session.group("/group").watch(members -> {
            most.accumulateAndGet(members.size(), Math::max);
            members.forEach(member -> owners.add(member.sessionId()));
        });
        await().until(() -> !owners.isEmpty());

        long former = giveUpSession();

        await().until(() -> owners.stream().anyMatch(owner -> owner != former));
        assertThat(most).as("a barrier would count one party as two").hasValue(1);
    }

    @Test
    void candidateBehindItsFormerZnode_leadsWhenThatExpires() throws Exception {
        ACL noDelete = new ACL(ZooDefs.Perms.ALL & ~ZooDefs.Perms.DELETE, ZooDefs.Ids.ANYONE_ID_UNSAFE);
        observer.create("/race", new byte[0], Collections.singletonList(noDelete), CreateMode.PERSISTENT);
        List<CandidacyEvent> events = new CopyOnWriteArrayList<>();
        Candidacy candidacy = session.candidacy("/race").listener(events::add).start();
        Leadership first = candidacy.awaitLeadership(TIMEOUT).orElseThrow();

        long former = giveUpSession();
        await().until(() -> events.stream().anyMatch(CandidacyEvent.Waiting.class::isInstance));
        await().until(() -> server.watchedPaths("/race").stream().anyMatch(path -> !path.equals(first.path())));
        server.expire(former);

        assertThat(candidacy.awaitLeadership(Duration.ofSeconds(4))).isPresent();
    }
}
