package io.matriarch.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@VerifyTier
class SessionExpirerTest {
    private static final String LOCK = "/lock";
    private static final String LEASE_NOTE = "lease";
    private static final int SHORT_MILLIS = 3_000;
    private static final int LONG_MILLIS = 60_000;

    private static Client owner(TestEnsemble ensemble, int timeoutMillis) throws Exception {
        Client client = Client.connect(ensemble.connectString(), timeoutMillis);
        client.zk().create(LOCK, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        return client;
    }

    /** Renews a lease as a candidate does, and returns the time at which the request was sent. */
    private static long renew(Client owner) throws KeeperException, InterruptedException {
        long sentNanos = System.nanoTime();
        owner.zk().multi(List.of(Op.check(LOCK, -1)));
        return sentNanos;
    }

    /** Returns the time of the last renewal. */
    private static long renewUntilExpired(Client owner, long firstNanos) {
        long lastNanos = firstNanos;
        long deadline = firstNanos + TimeUnit.SECONDS.toNanos(60);
        while (owner.zk().getState().isAlive() && System.nanoTime() - deadline < 0) {
            try {
                lastNanos = renew(owner);
            } catch (KeeperException e) {
                // A candidate keeps trying, too.
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
        return lastNanos;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theZnodeOutlivesTheLeaseAndTheTimeToStop_althoughTheClientKeepsRenewing(boolean isDirect) throws Exception {
        EnsembleBuilder builder = isDirect
                ? TestEnsemble.builder().directConnections()
                : TestEnsemble.builder().servers(3);
        try (TestEnsemble ensemble = builder.start();
                Client owner = owner(ensemble, SHORT_MILLIS);
                Client rival = Client.connect(ensemble.connectString())) {
            CompletableFuture<Long> deletedNanos = new CompletableFuture<>();
            rival.zk().sync("/");
            rival.zk().getData(LOCK, event -> deletedNanos.complete(System.nanoTime()), null);
            long firstNanos = renew(owner);
            CompletableFuture<Long> renewedNanos = CompletableFuture.supplyAsync(
                    () -> renewUntilExpired(owner, firstNanos), task -> new Thread(task).start());

            ensemble.expire(owner.zk().getSessionId());

            assertThat(rival.zk().exists(LOCK, false)).isNull();
            owner.await(KeeperState.Expired, EventType.None);
            assertThat(TimeUnit.NANOSECONDS.toMillis(deletedNanos.get() - renewedNanos.get()))
                    .isGreaterThanOrEqualTo(SHORT_MILLIS * 3 / 4);
            assertThat(ensemble.transcript()).contains(LEASE_NOTE);
        }
    }

    @Test
    void anOwnerWithoutALeaseOnlyHasToNoticeTheLostConnection() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                Client owner = owner(ensemble, LONG_MILLIS);
                Client rival = Client.connect(ensemble.connectString())) {
            CompletableFuture<KeeperState> first = new CompletableFuture<>();
            owner.zk().register(event -> first.complete(event.getState()));

            ensemble.expire(owner.zk().getSessionId());

            assertThat(first).isCompletedWithValue(KeeperState.Disconnected);
            assertThat(rival.zk().exists(LOCK, false)).isNull();
            assertThat(ensemble.transcript()).doesNotContain(LEASE_NOTE);
        }
    }

    @Test
    void expireImmediatelyLeavesTheLeaseValid() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3);
                Client owner = owner(ensemble, LONG_MILLIS);
                Client rival = Client.connect(ensemble.connectString())) {
            renew(owner);

            ensemble.expireImmediately(owner.zk().getSessionId());

            assertThat(rival.zk().exists(LOCK, false)).isNull();
            assertThat(ensemble.transcript()).doesNotContain(LEASE_NOTE);
            owner.await(KeeperState.Expired, EventType.None);
        }
    }

    @Test
    void aSessionExpiresWhileOneServerIsPausedOrDown() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(5);
                Client client = Client.connect(ensemble.leader().connectString())) {
            ensemble.follower().pause();
            ensemble.follower().kill();

            ensemble.expire(client.zk().getSessionId());

            client.await(KeeperState.Expired, EventType.None);
        }
    }
}
