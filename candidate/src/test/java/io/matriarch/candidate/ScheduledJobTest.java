package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.job.JobInternals;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job runs once for each moment at which it is due, whatever happens to its instances; on Apache's real server. */
@Timeout(120)
@VerifyTier
class ScheduledJobTest {
    private static final String PATH = "/jobs/tick";
    private static final Schedule SCHEDULE = Schedule.every(Duration.ofMillis(100));

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ClientProxy proxy;
    private ElectionSession one;
    private ElectionSession two;
    private final BlockingQueue<Instant> runs = new LinkedBlockingQueue<>();

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
        proxy = new ClientProxy(server.port());
        one = ElectionSession.builder(proxy.connectString()).start();
        two = ElectionSession.builder(server.address()).start();
    }

    @AfterEach
    void stop() throws Exception {
        one.close();
        two.close();
        proxy.close();
        server.close();
    }

    private void assertNoneMissedOrDoubled(int count) throws InterruptedException {
        List<Instant> seen = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Instant due = runs.poll(30, TimeUnit.SECONDS);
            assertThat(due).isNotNull();
            if (!seen.isEmpty()) {
                assertThat(due).isEqualTo(SCHEDULE.next(seen.get(seen.size() - 1)));
            }
            seen.add(due);
        }
    }

    @Test
    @Smoke
    void jobWhoseInstanceLeaves_continuesOnAnotherInstance() throws Exception {
        ScheduledJob mine = one.job(PATH, SCHEDULE, runs::add);
        assertThat(runs.poll(30, TimeUnit.SECONDS)).isNotNull();
        ScheduledJob theirs = two.job(PATH, SCHEDULE, runs::add);
        runs.clear();
        assertThat(runs.poll(30, TimeUnit.SECONDS)).isNotNull();
        mine.close();
        int before = runs.size();
        assertNoneMissedOrDoubled(before + 5);
        assertThat(theirs.runs()).hasSizeGreaterThan(5).anyMatch(run -> run.outcome() == JobRun.Outcome.DONE);
        theirs.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {ZooDefs.OpCode.multi, ZooDefs.OpCode.getData, ZooDefs.OpCode.create})
    void jobWhoseConnectionIsCutAtARequest_runsOnceForEachMoment(int operation) throws Exception {
        proxy.dropRequest(operation);
        ScheduledJob job = one.job(PATH, SCHEDULE, runs::add);
        assertNoneMissedOrDoubled(10);
        assertThat(proxy.isDropPending()).as("nothing was cut").isFalse();
        job.close();
    }

    @Test
    void runWhoseLeaderIsLost_isRecordedAsLeft_andNotRepeated() throws Exception {
        CountDownLatch hasBegun = new CountDownLatch(1);
        ScheduledJob stuck = one.job(PATH, SCHEDULE, due -> {
            runs.add(due);
            hasBegun.countDown();
            new CountDownLatch(1).await();
        });
        assertThat(hasBegun.await(30, TimeUnit.SECONDS)).isTrue();
        ScheduledJob next = two.job(PATH, SCHEDULE, runs::add);
        stuck.close(Duration.ZERO);
        assertNoneMissedOrDoubled(3);
        assertThat(next.runs().get(0).outcome()).isEqualTo(JobRun.Outcome.LEFT);
        next.close();
    }

    @Test
    void runThatFails_isRecorded_andTheNextOneIsDue() throws Exception {
        ScheduledJob job = one.job(PATH, SCHEDULE, due -> {
            runs.add(due);
            throw new IllegalStateException("this is thrown on purpose");
        });
        assertNoneMissedOrDoubled(3);
        assertThat(job.runs().get(0).outcome()).isEqualTo(JobRun.Outcome.FAILED);
        job.close();
    }

    /** Due once, soon after the start. */
    private static Schedule once(Instant due) {
        return after -> after.isBefore(due) ? due : after.plus(Duration.ofDays(1));
    }

    private static List<JobRun.Outcome> outcomes(ScheduledJob job) throws InterruptedException {
        return job.runs().stream().map(JobRun::outcome).toList();
    }

    @Test
    void close_waitsForTheRun() throws Exception {
        CountDownLatch mayFinish = new CountDownLatch(1);
        ScheduledJob job = one.job(PATH, SCHEDULE, due -> {
            runs.add(due);
            mayFinish.await();
        });
        assertThat(runs.poll(30, TimeUnit.SECONDS)).isNotNull();
        Thread closer = new Thread(() -> job.close(Duration.ofMinutes(1)));
        closer.start();
        await().atMost(Duration.ofMinutes(1)).until(() -> closer.getState() == Thread.State.TIMED_WAITING);
        mayFinish.countDown();
        closer.join();
        assertThat(outcomes(job)).containsExactly(JobRun.Outcome.DONE);
    }

    @Test
    void close_insideARun_letsItFinish() throws Exception {
        CompletableFuture<ScheduledJob> job = new CompletableFuture<>();
        job.complete(one.job(PATH, SCHEDULE, due -> job.get().close()));
        await().atMost(Duration.ofMinutes(1)).until(() -> outcomes(job.get()).equals(List.of(JobRun.Outcome.DONE)));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> new BlockingRequests(Internals.of(two))
                        .children(PATH + "/instances")
                        .isEmpty());
        assertThat(job.get().runs()).hasSize(1);
    }

    @Test
    void abandonedRun_isRepeatedOnRequest_withAHigherToken() throws Exception {
        Instant start = Instant.now();
        Schedule schedule = once(start.plusMillis(1));
        BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
        ScheduledJob.FencedWork endless = (due, leadership) -> {
            tokens.add(leadership.fencingToken());
            new CountDownLatch(1).await();
        };
        JobInternals.createHistory(Internals.of(two), PATH, start);
        ScheduledJob first = one.job(PATH, schedule).start(endless);
        long firstToken = tokens.take();
        ScheduledJob second = two.job(PATH, schedule).retryAbandoned(1).start(endless);
        first.close(Duration.ZERO);
        assertThat(tokens.take()).isGreaterThan(firstToken);
        assertThat(outcomes(second)).containsExactly(JobRun.Outcome.LEFT, JobRun.Outcome.RUNNING);
        assertThat(second.runs().get(1).due()).isEqualTo(start.plusMillis(1));
    }

    @Test
    void runThatIgnoresItsInterrupt_triggersTheOverrun() throws Exception {
        CompletableFuture<Leadership> overrun = new CompletableFuture<>();
        try (ElectionSession quick = ElectionSession.builder(server.address())
                .sessionTimeout(Duration.ofSeconds(2))
                .start()) {
            ScheduledJob job = quick.job(PATH, SCHEDULE)
                    .overrun(overrun::complete)
                    .start((due, leadership) -> {
                        runs.add(due);
                        overrun.join();
                    });
            runs.take();
            job.close(Duration.ZERO);
            assertThat(overrun.get().isCurrent()).isFalse();
        }
    }

    @Test
    void clockThatWasAhead_doesNotStopTheJob_andIsReported() throws Exception {
        ScheduledJob wrong = one.job(PATH, SCHEDULE)
                .clock(Clock.offset(Clock.systemUTC(), Duration.ofDays(1)))
                .start((due, leadership) -> runs.add(due));
        runs.take();
        wrong.close();
        runs.clear();
        BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
        try (ElectionSession right = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start()) {
            right.job(PATH, SCHEDULE, runs::add);
            assertThat(runs.take()).isBefore(Instant.now());
            assertThat(warnings.take()).contains(PATH, "was ahead");
        }
    }

    @Test
    void clockThatIsBehind_repeatsNothing_andIsReported() throws Exception {
        ScheduledJob right = one.job(PATH, SCHEDULE, runs::add);
        runs.take();
        right.close();
        runs.clear();
        BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
        try (ElectionSession wrong = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start()) {
            ScheduledJob job = wrong.job(PATH, SCHEDULE)
                    .clock(Clock.offset(Clock.systemUTC(), Duration.ofHours(-1)))
                    .start((due, leadership) -> runs.add(due));
            assertThat(warnings.take()).contains(PATH, "earlier time");
            assertThat(job.runs()).isNotEmpty();
            assertThat(runs).isEmpty();
        }
    }
}
