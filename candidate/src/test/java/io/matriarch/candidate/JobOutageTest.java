package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.harness.ensemble.Background;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.Op;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run whose instance is cut off from the servers continues for as long as it is exclusive, and no longer. */
@Timeout(90)
@VerifyTier
class JobOutageTest extends TwoSessions {
    private static final String PATH = "/jobs/nightly";
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(3);

    private final Instant tomorrow = Instant.now().plus(1, ChronoUnit.DAYS);
    private final Schedule nightly = after -> after.isBefore(tomorrow) ? tomorrow : after.plus(1, ChronoUnit.DAYS);
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Leadership> started = new LinkedBlockingQueue<>();
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger overlaps = new AtomicInteger();
    private volatile boolean isCutOff;
    private ElectionSession near;
    private ElectionSession far;

    @BeforeEach
    void connect() {
        proxy.intercept(new ClientProxy.Interceptor() {
            @Override
            public ClientProxy.Cut on(ClientProxy.Request request) {
                return onConnect();
            }

            @Override
            public ClientProxy.Cut onConnect() {
                return isCutOff ? ClientProxy.Cut.REQUEST : ClientProxy.Cut.NONE;
            }
        });
        far = ElectionSession.builder(proxy.connectString())
                .sessionTimeout(SESSION_TIMEOUT)
                .start();
        near = ElectionSession.builder(server.address())
                .sessionTimeout(SESSION_TIMEOUT)
                .onWarning(warnings::add)
                .start();
    }

    @AfterEach
    void disconnect() {
        isCutOff = false;
        far.close();
        near.close();
        assertThat(overlaps).hasValue(0);
    }

    private void work(Instant due, Leadership leadership) throws InterruptedException {
        overlaps.addAndGet(running.getAndIncrement());
        try {
            started.add(leadership);
            mayEnd.await();
        } finally {
            running.decrementAndGet();
        }
    }

    private Leadership runOn(ScheduledJob job) throws InterruptedException {
        job.runNow();
        return started.take();
    }

    private ScheduledJob joinAsSecond(ScheduledJob.Builder builder) throws Exception {
        ScheduledJob job = builder.start(this::work);
        await().until(() -> requests().children(PATH + "/instances").size() == 2);
        return job;
    }

    private BlockingRequests requests() {
        return new BlockingRequests(Internals.of(two));
    }

    private void awaitOutcomes(JobRun.Outcome... expected) {
        await().untilAsserted(() ->
                assertThat(two.jobRuns(PATH)).extracting(JobRun::outcome).containsExactly(expected));
    }

    private void awaitDoubt() {
        await().untilAsserted(() -> assertThat(warnings)
                .anySatisfy(warning -> assertThat(warning).contains("abandoned", PATH + "/reserved")));
    }

    @Test
    void run_outlastsItsSession_andAManualRunWaitsForIt() throws Exception {
        Leadership run = runOn(far.job(PATH, nightly).start(this::work));
        CompletableFuture<Void> closed = new CompletableFuture<>();
        Leadership.Registration resource = run.closeOnEnd(() -> closed.complete(null));
        ScheduledJob second = joinAsSecond(near.job(PATH, nightly).retryAbandoned(1));
        second.runNow();

        isCutOff = true;
        await().until(() -> second.leadership().isPresent());

        assertThat(run.isCurrent()).isTrue();
        assertThat(run.remaining()).isGreaterThan(Duration.ofHours(23));
        assertThat(run.timeToStop()).isLessThan(Duration.between(Instant.now(), tomorrow));
        awaitDoubt();
        assertThat(near.problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.message()).contains(PATH + "/reserved"));
        assertThat(closed).isNotDone();
        assertThat(started).isEmpty();
        resource.cancel();
        mayEnd.countDown();
        isCutOff = false;
        awaitOutcomes(JobRun.Outcome.DONE, JobRun.Outcome.DONE);
        assertThat(near.problems()).isEmpty();
    }

    @Test
    void runOfAClosingJob_givesUpItsReservation_andEndsBeforeTheNextRun() throws Exception {
        ScheduledJob first = far.job(PATH, nightly).start(this::work);
        Leadership run = runOn(first);
        joinAsSecond(near.job(PATH, nightly)).runNow();

        CompletableFuture<Void> closed = Background.run(() -> first.close(Duration.ofHours(1)));
        await().untilAsserted(() -> assertThat(reservedMillis()).isLessThan(2 * SESSION_TIMEOUT.toMillis()));
        assertThat(run.isCurrent()).isTrue();
        isCutOff = true;

        assertThat(started.take().fencingToken()).isGreaterThan(run.fencingToken());
        assertThat(run.timeToStop()).isZero();
        isCutOff = false;
        closed.join();
    }

    private long reservedMillis() throws Exception {
        return Long.parseLong(
                requests().read(PATH + "/reserved").orElseThrow().text().split(" ", -1)[2]);
    }

    @Test
    void runOfTheOnlyInstance_finishesAfterAnOutage_beforeTheNextOneStarts() throws Exception {
        ScheduledJob job = far.job(PATH, nightly).start(this::work);
        Leadership run = runOn(job);
        two.runJobNow(PATH);
        isCutOff = true;
        await().until(() -> requests().children(PATH + "/instances").isEmpty());
        isCutOff = false;
        await().until(() -> job.leadership().isPresent());

        assertThat(run.isCurrent()).isTrue();
        mayEnd.countDown();
        awaitOutcomes(JobRun.Outcome.DONE, JobRun.Outcome.DONE);
    }

    @Test
    void run_endsWhenAnInstanceOf030Joins_afterItsLease() throws Exception {
        ScheduledJob job = far.job(PATH, nightly).start(this::work);
        Leadership run = runOn(job);
        isCutOff = true;
        await().until(() -> job.leadership().isEmpty());
        near.candidacy(PATH + "/instances").content("process 1 on old").start();
        assertThat(run.isCurrent()).isTrue();

        isCutOff = false;

        awaitOutcomes(JobRun.Outcome.LEFT);
        assertThat(run.isCurrent()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"next time", "retry", "instance of 0.3.0"})
    void run_endsBeforeAnotherRunCanStart(String cause) throws Exception {
        Schedule schedule = cause.equals("next time") ? Schedule.every(Duration.ofSeconds(7)) : nightly;
        int retries = cause.equals("retry") ? 1 : 0;
        ScheduledJob first = far.job(PATH, schedule)
                .missedRuns(ScheduledJob.MissedRuns.NONE)
                .retryAbandoned(retries)
                .start(this::work);
        await().until(() -> first.leadership().isPresent());
        if (cause.equals("instance of 0.3.0")) {
            near.candidacy(PATH + "/instances")
                    .content("process 1 on old")
                    .whileLeading(leadership -> work(Instant.now(), leadership))
                    .start();
            await().until(() -> requests().children(PATH + "/instances").size() == 2);
        } else {
            joinAsSecond(near.job(PATH, schedule)
                    .missedRuns(ScheduledJob.MissedRuns.NONE)
                    .retryAbandoned(retries));
        }
        Leadership run = cause.equals("next time") ? started.take() : runOn(first);

        isCutOff = true;

        assertThat(started.take().fencingToken()).isGreaterThan(run.fencingToken());
        assertThat(run.endReason()).contains(EndReason.LEASE_EXPIRED);
        assertThat(run.timeToStop()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"last will", "exited process", "operator"})
    void runOfADeadInstance_doesNotBlockTheJob(String evidence) throws Exception {
        Leadership run = runOn(far.job(PATH, nightly).start((due, leadership) -> {
            started.add(leadership);
            mayEnd.await();
        }));
        ScheduledJob second = joinAsSecond(near.job(PATH, nightly));
        second.runNow();

        isCutOff = true;
        String reserved = PATH + "/reserved";
        if (evidence.equals("last will")) {
            server.expire(run.sessionId());
        } else {
            awaitDoubt();
            String text = requests().read(reserved).orElseThrow().text();
            byte[] withUnusedPid = text.replaceFirst("/\\d+$", "/99999999").getBytes(UTF_8);
            boolean canProve = evidence.equals("exited process") && !text.endsWith("-"); // only on Linux
            requests()
                    .multi(List.of(canProve ? Op.setData(reserved, withUnusedPid, -1) : Op.delete(reserved, -1)))
                    .isOk();
        }

        awaitOutcomes(JobRun.Outcome.LEFT, JobRun.Outcome.RUNNING);
        assertThat(second.abandonedRuns()).isOne();
        isCutOff = false;
        await("a run that is alive after all stops").until(() -> !run.isCurrent());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void close_stopsARunThatHasOutlastedItsLease(boolean isOfSession) throws Exception {
        ScheduledJob job = far.job(PATH, nightly).start(this::work);
        Leadership run = runOn(job);
        isCutOff = true;
        await().until(() -> job.leadership().isEmpty());

        if (isOfSession) {
            far.close();
        } else {
            job.close(Duration.ZERO);
        }

        assertThat(run.endReason()).contains(EndReason.CLOSED);
        assertThat(running).hasValue(0);
    }
}
