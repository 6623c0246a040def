package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs that hang. */
@Timeout(60)
@VerifyTier
class JobTimeLimitTest extends TwoSessions {
    private static final String PATH = "/jobs/feed";
    private static final Schedule OFTEN = Schedule.every(Duration.ofMillis(100));
    private static final Schedule NEVER = after -> after.plus(Duration.ofDays(1));
    private static final Duration LIMIT = Duration.ofMillis(200);

    private final BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
    private final BlockingQueue<Leadership> started = new LinkedBlockingQueue<>();
    private ElectionSession session;

    @BeforeEach
    void connect() {
        session = ElectionSession.builder(server.address())
                .sessionTimeout(Duration.ofSeconds(4))
                .onWarning(warnings::add)
                .start();
    }

    @AfterEach
    void disconnect() {
        session.close();
    }

    private void awaitWarning(String... facts) {
        await().untilAsserted(() ->
                assertThat(warnings).anySatisfy(warning -> assertThat(warning).contains(facts)));
    }

    @Test
    void runThatHoldsUpTheNextTime_isReported() {
        session.job(PATH, OFTEN, due -> new CountDownLatch(1).await());
        awaitWarning(PATH, "still running");
    }

    @Test
    void runAtItsLimit_losesItsResources_andIsRecorded_butNotRetried() throws Exception {
        ScheduledJob job = session.job(PATH, NEVER)
                .timeLimit(LIMIT)
                .retryAbandoned(1)
                .start((due, leadership) -> {
                    CompletableFuture<Void> socket = new CompletableFuture<>();
                    leadership.closeOnEnd(() -> socket.complete(null));
                    started.add(leadership);
                    socket.join();
                });
        for (int count = 1; count <= 2; count++) {
            job.runNow();
            Leadership run = started.take();
            assertThat(run.remaining()).isLessThanOrEqualTo(LIMIT);
            int expected = count;
            await().untilAsserted(() -> assertThat(job.runs()).hasSize(expected).allMatch(JobRun::hasTimedOut));
            assertThat(run.endReason()).contains(EndReason.TIME_LIMIT);
        }

        assertThat(job.runs()).allSatisfy(run -> {
            assertThat(run.outcome()).isEqualTo(JobRun.Outcome.FAILED);
            assertThat(run.instanceName()).doesNotContain("(");
            assertThat(run.instance()).as("as 0.3.0 recognizes a manual run").endsWith(" (manual)");
        });
        awaitWarning(PATH, "time limit");
    }

    @Test
    void runThatIgnoresItsLimit_isAnOverrun_andCanBeGivenUp() throws Exception {
        CompletableFuture<Leadership> overrun = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        session.job(PATH, OFTEN)
                .timeLimit(LIMIT)
                .overrun(overrun::complete)
                .abandonAfter(Duration.ofSeconds(2))
                .start((due, leadership) -> {
                    started.add(leadership);
                    released.join();
                });
        Leadership stuck = started.take();
        two.job(PATH, OFTEN).start((due, leadership) -> started.add(leadership));

        assertThat(overrun.get()).isSameAs(stuck);
        assertThat(session.problems()).extracting(Problem::cause).contains(Problem.Cause.OVERRUN);
        assertThat(session.problems())
                .as("advice that also applies to the starter and to elect")
                .allSatisfy(problem -> assertThat(problem.message()).contains("restart this process"));
        assertThat(started.take().sessionId()).isNotEqualTo(stuck.sessionId());
        released.complete(null);
        await().until(() -> session.problems().isEmpty());
    }

    @Test
    void runThatReturnsInTime_leavesItsResourcesToTheLeadership() throws Exception {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        ScheduledJob job = session.job(PATH, NEVER)
                .timeLimit(Duration.ofMinutes(1))
                .start((due, leadership) -> {
                    leadership.closeOnEnd(() -> closed.complete(null));
                    started.add(leadership);
                });
        job.runNow();
        await().untilAsserted(
                        () -> assertThat(job.runs()).extracting(JobRun::outcome).containsExactly(JobRun.Outcome.DONE));

        assertThat(started.take().remaining()).isPositive().isLessThan(Duration.ofSeconds(4));
        assertThat(closed).isNotDone();
        job.close();
        assertThat(closed).isDone();
    }
}
