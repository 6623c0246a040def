package io.matriarch.candidate.internal.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.Leadership;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeadershipWaitersTest {
    @Test
    void interruptedWait_cancelsItsFuture() {
        CompletableFuture<Leadership> next = new CompletableFuture<>();
        assertThatThrownBy(() -> {
                    Thread.currentThread().interrupt();
                    LeadershipWaiters.await(next, Duration.ofMinutes(1));
                })
                .isInstanceOf(InterruptedException.class);
        assertThat(next).isCancelled();
    }
}
