package io.matriarch.supervisor;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The test kit must recognize every lease of the library. Neither of their modules depends on the other, so the test is here. */
@Timeout(120)
@VerifyTier
class ExpiredLockHolderTest {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

    @Test
    void expire_outlastsTheLease_ofALockThatWasAcquiredInOneRoundTrip() throws Exception {
        CompletableFuture<ZooKeeper> client = new CompletableFuture<>();
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                ElectionSession session = ElectionSession.builder(ensemble.connectString())
                        .sessionTimeout(SESSION_TIMEOUT)
                        .clientFactory((servers, timeoutMillis, watcher) -> {
                            ZooKeeper created = new ZooKeeper(servers, timeoutMillis, watcher);
                            client.complete(created);
                            return created;
                        })
                        .start()) {
            session.lock("/lock").acquire().close();
            // From then on, the test kit no longer waits for the first lock's lease.
            long idleUntilNanos = System.nanoTime() + SESSION_TIMEOUT.toNanos() * 3 / 4;
            await().until(() -> System.nanoTime() - idleUntilNanos > 0);
            HeldLock held = session.lock("/lock").acquire();

            ensemble.expire(client.get().getSessionId());

            assertThat(held.isHeld()).isFalse();
        }
    }
}
