package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a user's listener or executor throws, loses or holds up: it is told, and leadership passes on. */
@Timeout(120)
@VerifyTier
class ListenerFailureTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ElectionSession other;

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
        other = session();
    }

    @AfterEach
    void stop() {
        other.close();
        server.close();
    }

    private ElectionSession session() {
        return ElectionSession.builder(server.address())
                .sessionTimeout(Duration.ofSeconds(4))
                .start();
    }

    private CandidacyBuilder candidate(Consumer<CandidacyEvent> listener) {
        return Candidacy.builder(server.address(), "/race")
                .sessionTimeout(Duration.ofSeconds(4))
                .listener(listener);
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    private void assertAnotherLeads() throws InterruptedException {
        Candidacy next = other.candidacy("/race").start();
        assertThat(next.awaitLeadership(TIMEOUT)).isPresent();
        next.close();
    }

    @Test
    void errorWhileSteppingDown_letsTheNextLeadOnceClosed() throws Exception {
        BlockingQueue<CandidacyEvent> seen = new LinkedBlockingQueue<>();
        Candidacy first = candidate(event -> {
                    seen.add(event);
                    if (event instanceof CandidacyEvent.SteppedDown) {
                        throw new NoClassDefFoundError("planted");
                    }
                })
                .start();
        assertThat(first.awaitLeadership(TIMEOUT)).isPresent();
        assertThat(first.closeAsync()).succeedsWithin(TIMEOUT);
        assertAnotherLeads();
        assertThat(seen).anyMatch(event -> event instanceof CandidacyEvent.Closed);
    }

    @Test
    void errorWhenToldThatItLeads_isToldAndLeadershipPassesOn() throws Exception {
        BlockingQueue<String> troubles = new LinkedBlockingQueue<>();
        Candidacy first = candidate(event -> {
                    if (event instanceof CandidacyEvent.Leading) {
                        throw new AssertionError("planted");
                    } else if (event instanceof CandidacyEvent.Warning warning) {
                        troubles.add(warning.message());
                    }
                })
                .start();
        assertThat(next(troubles)).contains("planted", "Leading", "resigning");
        assertAnotherLeads();
        first.close();
    }

    @Test
    void executorThatRefuses_doesNotKeepItsListenerFromSteppingDown() throws Exception {
        BlockingQueue<Class<?>> seen = new LinkedBlockingQueue<>();
        Executor full = task -> {
            throw new RejectedExecutionException("full");
        };
        Candidacy first =
                candidate(event -> seen.add(event.getClass())).executor(full).start();
        assertThat(first.awaitLeadership(TIMEOUT)).isPresent();
        first.close();
        assertThat(seen).contains(CandidacyEvent.Leading.class, CandidacyEvent.SteppedDown.class);
        assertAnotherLeads();
    }

    @Test
    void executorShutDownWithTheListenersTaskInIt_isPassedOver() throws Exception {
        BlockingQueue<Class<?>> seen = new LinkedBlockingQueue<>();
        ExecutorService busy = Executors.newSingleThreadExecutor();
        Candidacy first =
                candidate(event -> seen.add(event.getClass())).executor(busy).start();
        assertThat(first.awaitLeadership(TIMEOUT)).isPresent();
        // In the line before the first one leaves it: else that would be there again, and first.
        CountDownLatch waits = new CountDownLatch(1);
        Candidacy next = other.candidacy("/race")
                .listener(event -> {
                    if (event instanceof CandidacyEvent.Waiting) {
                        waits.countDown();
                    }
                })
                .start();
        assertThat(waits.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        CountDownLatch release = new CountDownLatch(1);
        busy.execute(() -> awaitUninterruptibly(release));
        first.resign();
        await().until(() -> first.leadership().isEmpty());
        busy.shutdownNow(); // forgets what it took
        assertThat(next.awaitLeadership(TIMEOUT)).isPresent();
        next.close();
        assertThat(seen).contains(CandidacyEvent.SteppedDown.class);
        release.countDown();
        first.close();
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        boolean isOpen = false;
        while (!isOpen) {
            try {
                latch.await();
                isOpen = true;
            } catch (InterruptedException e) {
                // The task of somebody else, who does not care.
            }
        }
    }

    @Test
    void listenerThatBlocks_stopsNeitherTheRenewalsNorTheKillSwitch() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        BlockingQueue<Leadership> granted = new LinkedBlockingQueue<>();
        BlockingQueue<Leadership> overrun = new LinkedBlockingQueue<>();
        Candidacy first = candidate(event -> {
                    if (event instanceof CandidacyEvent.Leading leading) {
                        granted.add(leading.leadership());
                        awaitUninterruptibly(release);
                    }
                })
                .overrun(overrun::add)
                .start();
        Leadership leadership = next(granted);
        for (int renewals = 0; renewals < 5; renewals++) {
            awaitRenewal(leadership);
        }
        CompletableFuture<Void> closed = first.closeAsync();
        assertThat(next(overrun)).isSameAs(leadership);
        release.countDown();
        assertThat(closed).succeedsWithin(TIMEOUT);
    }

    private static void awaitRenewal(Leadership leadership) {
        AtomicReference<Duration> previous = new AtomicReference<>(leadership.remaining());
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(1))
                .failFast("not renewed in time", () -> !leadership.isCurrent())
                .until(() -> {
                    Duration left = leadership.remaining();
                    return left.compareTo(previous.getAndSet(left)) > 0;
                });
    }
}
