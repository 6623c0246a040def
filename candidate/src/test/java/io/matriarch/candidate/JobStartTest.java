package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The requests that the first leader of a job sends. */
@Timeout(90)
@VerifyTier
class JobStartTest extends TwoSessions {
    private final Queue<ClientProxy.Request> sent = new ConcurrentLinkedQueue<>();

    private List<Integer> operationsOn(String path) {
        return sent.stream()
                .filter(request -> request.text().contains(path))
                .map(ClientProxy.Request::operation)
                .toList();
    }

    @Test
    void newJob_storesItsPositionInOneTransaction_andDoesNotReadItsOwnStartTime() {
        proxy.intercept(request -> {
            sent.add(request);
            return ClientProxy.Cut.NONE;
        });

        one.job("/job", Schedule.every(Duration.ofDays(1)))
                .clock(() -> Instant.parse("2020-01-10T12:00:00Z"))
                .start((_, _) -> {});
        await().until(() -> server.watchedPaths("/job").containsAll(List.of("/job", "/job/runs")));

        assertThat(operationsOn("/job/next")).containsExactly(OpCode.getData, OpCode.multi);
        assertThat(operationsOn("/job/since")).containsExactly(OpCode.create);
    }
}
