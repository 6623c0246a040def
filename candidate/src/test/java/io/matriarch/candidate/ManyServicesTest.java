package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The cost of many registrations on one session. */
@Timeout(120)
@VerifyTier
class ManyServicesTest extends TwoSessions {
    private static final int INSTANCES = 200;

    @Test
    void registrationsThatWaitForTheServers_needNoThreads() throws Exception {
        Session session = Internals.of(one);
        BlockingRequests calls = new BlockingRequests(Internals.of(two));
        one.keep("/connected", new byte[0]);
        await().until(() -> calls.exists("/connected") != null);
        CompletableFuture<Void> released = new CompletableFuture<>();
        proxy.intercept(_ -> {
            released.join();
            return ClientProxy.Cut.NONE;
        });
        List<KeptZnode> registrations = new ArrayList<>();
        try {
            for (int i = 1; i <= INSTANCES; i++) {
                registrations.add(one.services("/a/b").register(ServiceInstance.of("s", "host", i)));
            }
            CompletableFuture<Void> started = new CompletableFuture<>();
            session.execute(() -> started.complete(null));
            started.get();
            // The session itself may use a few, to connect or to report a warning.
            assertThat(session.userThreads().activeCount()).isLessThan(5);
        } finally {
            released.complete(null);
        }
        await().until(() -> calls.children("/a/b/s").size() == INSTANCES);
        registrations.forEach(KeptZnode::close);
        await().until(() -> calls.children("/a/b/s").isEmpty());
    }
}
