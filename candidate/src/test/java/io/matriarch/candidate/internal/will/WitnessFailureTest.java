package io.matriarch.candidate.internal.will;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.matriarch.candidate.ApacheServer;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Witness;
import io.matriarch.candidate.internal.concurrent.UserThreads;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application's witness, witness supplier or last-will listener that throws or hangs affects nothing else. */
@Timeout(60)
@VerifyTier
class WitnessFailureTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final List<Boolean> reports = new CopyOnWriteArrayList<>();
    private final List<ApplicationWitness> witnesses = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> hanging = new CompletableFuture<>();
    private final AtomicInteger hangingThreads = new AtomicInteger();

    /** The name of the callback that runs {@link #fault}. */
    private volatile String faultyCallback = "";

    private volatile Runnable fault = () -> {};
    private ApacheServer server;

    private final class ApplicationWitness implements Witness {
        private final CompletableFuture<Void> gone = new CompletableFuture<>();
        private volatile boolean isClosed;

        ApplicationWitness() {
            enter("supplier");
            witnesses.add(this);
        }

        @Override
        public void take(LastWill will) {
            enter("take");
        }

        @Override
        public CompletableFuture<Void> whenGone() {
            enter("whenGone");
            return gone;
        }

        @Override
        public void close() {
            isClosed = true;
            enter("close");
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        server = ApacheServer.start(directory);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void enter(String callback) {
        if (callback.equals(faultyCallback)) {
            fault.run();
        }
    }

    private void hang() {
        hangingThreads.incrementAndGet();
        hanging.complete(null);
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            hangingThreads.decrementAndGet();
        }
    }

    private ElectionSession session(String callback, Runnable failure) {
        faultyCallback = callback;
        fault = failure;
        return ElectionSession.builder(server.address())
                .sessionTimeout(Duration.ofSeconds(2))
                .onWarning(warnings::add)
                .witness(ApplicationWitness::new)
                .onLastWillChange(isLeft -> {
                    reports.add(isLeft);
                    enter("listener");
                })
                .start();
    }

    private static void throwError() {
        throw new NoClassDefFoundError("broken callback");
    }

    private static Leadership lead(ElectionSession session) throws InterruptedException {
        return session.candidacy("/race").start().awaitLeadership(TIMEOUT).orElseThrow();
    }

    private void awaitNothingLeft() throws Exception {
        await().until(() -> hangingThreads.get() == 0 && witnesses.stream().allMatch(witness -> witness.isClosed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"supplier", "take", "whenGone"})
    void callbackThatThrows_isReportedAndRetried(String callback) throws Exception {
        try (ElectionSession session = session(callback, WitnessFailureTest::throwError)) {
            lead(session);
            await().untilAsserted(() -> assertThat(warnings).anyMatch(text -> text.contains("broken callback")));
            assertThat(session.hasLastWill()).isFalse();
            faultyCallback = "";
            await().until(session::hasLastWill);
        }
        awaitNothingLeft();
    }

    @Test
    void supplierThatReturnsNull_isReported() throws Exception {
        try (ElectionSession session = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .witness(() -> null)
                .start()) {
            await().untilAsserted(() -> assertThat(warnings).anyMatch(text -> text.contains("null")));
            assertThat(session.hasLastWill()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"close", "listener"})
    void witnessThatFails_isReplaced_althoughACallbackThrows(String callback) throws Exception {
        try (ElectionSession session = session(callback, WitnessFailureTest::throwError)) {
            await().until(session::hasLastWill);
            witnesses.get(0).gone.completeExceptionally(new IllegalStateException("crashed"));
            await().untilAsserted(() -> assertThat(reports).containsExactly(true, false, true));
        }
        awaitNothingLeft();
    }

    @ParameterizedTest
    @ValueSource(strings = {"supplier", "take", "whenGone", "listener"})
    void callbackThatHangs_doesNotDelayTheElection_andIsInterruptedAfterClose(String callback) throws Exception {
        try (ElectionSession session = session(callback, this::hang)) {
            assertThat(hanging).succeedsWithin(TIMEOUT);
            lead(session);
            assertThat(session.hasLastWill()).isEqualTo(callback.equals("listener"));
        }
        if (callback.equals("listener")) {
            await().until(() -> reports.size() == 2);
        }
        await().until(() -> !witnesses.isEmpty());
        awaitNothingLeft();
    }

    @Test
    void closeThatHangs_doesNotDelayTheReport() throws Exception {
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (ElectionSession session = session("close", released::join)) {
            await().until(session::hasLastWill);
            witnesses.get(0).gone.complete(null);
            await().until(() -> witnesses.get(0).isClosed);
            assertThat(session.hasLastWill()).isFalse();
            released.complete(null);
            await().until(session::hasLastWill);
        }
    }

    @Test
    void callThatIgnoresItsInterrupt_timesOut_andBlocksOnlyOneThread() throws Exception {
        WitnessCalls calls = new WitnessCalls(new UserThreads("witness test"), Duration.ofMillis(500));
        CompletableFuture<Witness> late = new CompletableFuture<>();
        assertThatIOException().isThrownBy(() -> calls.open(late::join)).withMessageContaining("500 ms");
        AtomicBoolean isCalledAgain = new AtomicBoolean();
        assertThatIOException()
                .isThrownBy(() -> calls.open(() -> {
                    isCalledAgain.set(true);
                    return late.join();
                }));
        assertThat(isCalledAgain).isFalse();

        late.complete(new ApplicationWitness());
        awaitNothingLeft();
    }

    @Test
    void closeThatHangs_isInterrupted() throws Exception {
        faultyCallback = "close";
        fault = this::hang;
        new WitnessCalls(new UserThreads("witness test"), Duration.ofMillis(500)).close(new ApplicationWitness());
        assertThat(hanging).succeedsWithin(TIMEOUT);
        awaitNothingLeft();
    }
}
