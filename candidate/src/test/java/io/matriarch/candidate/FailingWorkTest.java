package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** User code that throws, hangs or ignores its interrupt. */
@Timeout(90)
@VerifyTier
class FailingWorkTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Shares.Work ENDLESS = (part, leadership) -> new CountDownLatch(1).await();

    private final BlockingQueue<String> warnings = new LinkedBlockingQueue<>();

    private ElectionSession session(Duration timeout) {
        return ElectionSession.builder(server.address())
                .sessionTimeout(timeout)
                .onWarning(warnings::add)
                .start();
    }

    @Test
    void healthCheckThatHangs_isInterrupted_andCountsAsFailed() throws Exception {
        AtomicBoolean hangs = new AtomicBoolean();
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<Boolean> wasInterrupted = new CompletableFuture<>();
        BooleanSupplier check = () -> {
            if (hangs.getAndSet(false)) {
                released.join();
                wasInterrupted.complete(Thread.currentThread().isInterrupted());
            }
            return true;
        };
        try (ElectionSession session = session(Duration.ofSeconds(10))) {
            Candidacy sick = session.candidacy("/e")
                    .healthy(check, Duration.ofMillis(20), Duration.ofSeconds(1))
                    .start();
            assertThat(sick.awaitLeadership(TIMEOUT)).isPresent();
            Candidacy other = two.candidacy("/e").start();
            hangs.set(true);
            assertThat(other.awaitLeadership(TIMEOUT)).isPresent();
            assertThat(warnings.take()).contains("/e", "1000 ms");

            sick.resign(); // must not end the suspension
            other.close();
            assertThat(sick.awaitLeadership(Duration.ofMillis(500))).isEmpty();
            released.complete(null);
            assertThat(sick.awaitLeadership(TIMEOUT)).isPresent();
            assertThat(wasInterrupted.get()).isTrue();
        }
    }

    @Test
    void partThatIgnoresItsInterrupt_staysBlocked_andIsReported() throws Exception {
        CompletableFuture<String> overrun = new CompletableFuture<>();
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (ElectionSession session = session(Duration.ofSeconds(4))) {
            Shares stuck = session.share("/s", List.of("a"))
                    .overrun((part, leadership) -> overrun.complete(part))
                    .start((part, leadership) -> {
                        started.complete(null);
                        released.join();
                    });
            started.get();
            Shares next = two.share("/s", List.of("a"), ENDLESS);
            stuck.close();
            assertThat(overrun.get()).isEqualTo("a");
            assertThat(warnings.take()).contains("/s/parts/a", "ignored the interrupt");
            assertThat(next.parts()).isEmpty();
            released.complete(null);
            await().atMost(TIMEOUT).until(() -> next.parts().contains("a"));
        }
    }

    @Test
    void instanceWhoseWorkAlwaysThrows_losesItsParts() throws Exception {
        List<String> parts = List.of("0", "1", "2", "3");
        Shares sound = one.share("/s", parts, ENDLESS);
        await().atMost(TIMEOUT).until(() -> sound.parts().size() == 4);
        try (ElectionSession session = session(Duration.ofSeconds(10))) {
            session.share("/s", parts, (part, leadership) -> {
                throw new IOException("thrown on purpose");
            });
            assertThat(warnings.take()).contains("/s", "thrown on purpose");
            await().atMost(Duration.ofSeconds(30)).until(() -> sound.parts().size() == 4);
        }
    }

    @Test
    void instancesThatDisagreeOnTheParts_areWarned() throws Exception {
        Shares planner = one.share("/s", List.of("a", "old"), ENDLESS);
        await().atMost(TIMEOUT).until(() -> planner.parts().size() == 2);
        try (ElectionSession session = session(Duration.ofSeconds(10))) {
            session.share("/s", List.of("a", "new"), ENDLESS);
            assertThat(warnings.take()).contains("/s", "[old]", "[new]");
        }
    }
}
