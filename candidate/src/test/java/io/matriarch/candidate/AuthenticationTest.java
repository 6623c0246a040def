package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that authenticate have znodes of their own, and those that cannot are told soon. */
@Timeout(120)
@VerifyTier
class AuthenticationTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private final BlockingQueue<String> denials = new LinkedBlockingQueue<>();
    private ApacheServer server;

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private ElectionSession.Builder session() {
        return ElectionSession.builder(server.address()).onWarning(what -> {}).denied(denials::add);
    }

    private ElectionSession.Builder ofBilling() {
        return session().addAuth("digest", "billing:secret").acl(ZooDefs.Ids.CREATOR_ALL_ACL);
    }

    @Test
    void znodesOfAnAuthenticatedSession_areItsOwn() throws Exception {
        try (ElectionSession session = ofBilling().start();
                ElectionSession another = ofBilling().start()) {
            Candidacy candidacy = session.candidacy("/race").start();
            assertThat(candidacy.awaitLeadership(TIMEOUT)).isPresent();
            candidacy.close();
            try (HeldLock held = another.lock("/locks/a").acquire()) {
                assertThat(held.isHeld()).isTrue();
            }
            assertThat(session.barrier("/barrier", 1).enter(TIMEOUT)).isTrue();
            ZooKeeper stranger = server.client();
            for (String path : List.of("/race", "/locks/a", "/barrier")) {
                assertThatThrownBy(() -> stranger.getChildren(path, false))
                        .isInstanceOf(KeeperException.NoAuthException.class);
            }
            stranger.close();
        }
    }

    @Test
    void wrongPassword_endsTheWaitingWithTheReason() throws Exception {
        try (ElectionSession session = ofBilling().start();
                Candidacy first = session.candidacy("/race").start()) {
            assertThat(first.awaitLeadership(TIMEOUT)).isPresent();
            try (ElectionSession wrong =
                            session().addAuth("digest", "billing:wrong").start();
                    Candidacy candidacy = wrong.candidacy("/race").start()) {
                assertThatThrownBy(() -> candidacy.awaitLeadership(TIMEOUT))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("/race: no permission");
                assertThat(denials.poll(30, TimeUnit.SECONDS)).contains("/race: no permission");
            }
        }
    }

    @Test
    void credentialsThatTheServersRefuse_endTheWaitingWithTheReason() throws Exception {
        try (ElectionSession session = session().addAuth("no-such-scheme", "x").start()) {
            for (org.assertj.core.api.ThrowableAssert.ThrowingCallable use :
                    List.<org.assertj.core.api.ThrowableAssert.ThrowingCallable>of(
                            () -> session.lock("/locks/a").acquire(),
                            () -> session.barrier("/barrier", 1).enter(TIMEOUT),
                            () -> session.candidacy("/race").start().awaitLeadership(TIMEOUT))) {
                assertThatThrownBy(use)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("rejected the client's credentials");
            }
            assertThat(denials.poll(30, TimeUnit.SECONDS)).contains("credentials");
        }
    }

    @Test
    void listOfTheCreator_needsOneWhoHasAuthenticated() {
        try (ElectionSession session =
                session().acl(ZooDefs.Ids.CREATOR_ALL_ACL).start()) {
            assertThatThrownBy(() -> session.lock("/locks/a").acquire())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("requires an authenticated client");
        }
    }

    @Test
    void clientsOfTheUsersOwn_areMadeForEachSession() throws Exception {
        AtomicInteger made = new AtomicInteger();
        try (Candidacy candidacy = Candidacy.builder(server.address(), "/race")
                .clientFactory((servers, timeout, watcher) -> {
                    made.incrementAndGet();
                    return new ZooKeeper(servers, timeout, watcher);
                })
                .addAuth("digest", "billing:secret")
                .acl(ZooDefs.Ids.CREATOR_ALL_ACL)
                .start()) {
            Leadership first = candidacy.awaitLeadership(TIMEOUT).orElseThrow();
            server.expire(first.sessionId());
            await().until(() -> !first.isCurrent());
            assertThat(candidacy.awaitLeadership(TIMEOUT)).isPresent();
            assertThat(made).hasValue(2);
        }
        assertThatThrownBy(() -> Candidacy.builder(server.address(), "/race")
                        .clientFactory((servers, timeout, watcher) -> new ZooKeeper(servers, timeout, watcher))
                        .clientConfig(new org.apache.zookeeper.client.ZKClientConfig())
                        .start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("cannot be combined");
    }
}
