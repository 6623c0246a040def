package io.matriarch.spring;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;

/** Jobs across several instances of an application. */
@VerifyTier
class ScheduledOnceTest extends ApplicationFixture {
    static class EverySecond {
        @Autowired
        Journal journal;

        @ScheduledOnce(name = "tick", cron = "${tick.cron:* * * * * *}", zone = "UTC")
        void tick(Instant due) {
            journal.add(due + " " + CurrentLeadership.get().fencingToken());
        }

        @ScheduledOnce(name = "disabled", cron = "-")
        void disabled() {
            journal.add("disabled");
        }
    }

    @Test
    @Smoke
    void eachScheduledTime_runsOnce_acrossAFailover() {
        ConfigurableApplicationContext first = run(application(EverySecond.class));
        eventually(() -> assertThat(journal.entries()).isNotEmpty());
        run(application(EverySecond.class).properties("spring.main.lazy-initialization=true"));
        int whileBothRun = journal.entries().size() + 1;
        eventually(() -> assertThat(journal.entries()).hasSizeGreaterThanOrEqualTo(whileBothRun));
        first.close();
        int afterFailover = journal.entries().size() + 1;
        eventually(() -> assertThat(journal.entries()).hasSizeGreaterThanOrEqualTo(afterFailover));

        List<String[]> runs =
                journal.entries().stream().map(entry -> entry.split(" ")).toList();
        Instant start = Instant.parse(runs.get(0)[0]);
        for (int i = 0; i < runs.size(); i++) {
            assertThat(Instant.parse(runs.get(i)[0])).isEqualTo(start.plusSeconds(i));
        }
        assertThat(Long.parseLong(runs.get(runs.size() - 1)[1])).isGreaterThan(Long.parseLong(runs.get(0)[1]));
    }

    static class FailsOnce {
        private final AtomicBoolean hasFailed = new AtomicBoolean();

        @Autowired
        Journal journal;

        @ScheduledOnce(name = "flaky", every = "50ms")
        public void run() throws IOException {
            if (!hasFailed.getAndSet(true)) {
                throw new IOException("disk full");
            }
            journal.add("recovered");
        }
    }

    @Test
    void failedRun_isCounted_andTheJobContinues() {
        MeterRegistry meters = run(application(FailsOnce.class)).getBean(MeterRegistry.class);
        journal.await("recovered");
        assertThat(meters.get("matriarch.job.runs")
                        .tags("name", "flaky", "outcome", "failure")
                        .functionTimer()
                        .count())
                .isEqualTo(1);
    }

    @Test
    void jobs_keepTheJvmAlive_untilShutdown() {
        ConfigurableApplicationContext context = run(application(FailsOnce.class));
        assertThat(nonDaemonThreads()).contains("matriarch-keep-alive");
        context.close();
        eventually(() -> assertThat(nonDaemonThreads()).doesNotContain("matriarch-keep-alive"));
    }

    static class Hangs {
        static final AtomicReference<Leadership> LEADERSHIP = new AtomicReference<>();

        @Autowired
        Journal journal;

        @ScheduledOnce(name = "hangs", every = "PT0.05S")
        public void run() {
            LEADERSHIP.set(CurrentLeadership.get());
            journal.add("started");
            journal.hang();
            journal.add("ended");
        }
    }

    @Test
    void shutdown_letsTheCurrentRunFinish() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Hangs.class, Listener.class));
        journal.await("started");
        CompletableFuture<Void> shutdown = inThread(context::close);
        journal.await("SteppedDown");
        assertStillHeld(Hangs.LEADERSHIP.get());
        assertThat(shutdown).isNotDone();
        journal.release();
        shutdown.get();
        assertThat(journal.entries()).contains("ended").doesNotContain("interrupted");
    }

    @Test
    void shutdownTimeout_interruptsTheRun_whichKeepsItsZnode() throws Exception {
        ConfigurableApplicationContext context =
                run(application(Hangs.class).properties("matriarch.candidate.shutdown-timeout=0s"));
        journal.await("started");
        context.close();
        journal.await("interrupted");
        assertStillHeld(Hangs.LEADERSHIP.get());
    }

    @Test
    void sessionExpiry_interruptsTheRun_andTheJobContinues() {
        MeterRegistry meters = run(application(Hangs.class)).getBean(MeterRegistry.class);
        journal.await("started");
        Leadership first = Hangs.LEADERSHIP.get();
        ensemble.expire(first.sessionId());
        journal.await("interrupted");
        journal.release();
        eventually(() -> assertThat(Hangs.LEADERSHIP.get().fencingToken()).isGreaterThan(first.fencingToken()));
        assertThat(meters.get("matriarch.job.runs")
                        .tags("name", "hangs", "outcome", "failure")
                        .functionTimer()
                        .count())
                .as("the run that returned after its interrupt")
                .isEqualTo(1);
    }

    static class Limited {
        @Autowired
        Journal journal;

        @ScheduledOnce(name = "/jobs/limited", every = "50ms", timeLimit = "${limited.time:100ms}")
        public void run() throws InterruptedException {
            try {
                new CountDownLatch(1).await();
            } finally {
                journal.add(CurrentLeadership.get().endReason().orElseThrow().name());
            }
        }
    }

    @Test
    void timeLimit_stopsTheRun() throws Exception {
        ElectionSession session = run(application(Limited.class)).getBean(ElectionSession.class);
        journal.await("TIME_LIMIT");
        await().until(() -> session.jobRuns("/jobs/limited").stream().anyMatch(JobRun::hasTimedOut));
    }

    @ParameterizedTest
    @ValueSource(strings = {"30", "0s", "-1m", "soon"})
    void timeLimit_mustBePositive_andHaveAUnit(String limit) {
        assertThatThrownBy(() -> new JobSchedule("", "", "1h", limit).parseTimeLimit())
                .hasMessageContainingAll("timeLimit", limit);
    }

    @Test
    void zones_areThoseOfScheduled() {
        Instant after = Instant.parse("2026-01-15T00:00:00Z");
        List<String> zones = new ArrayList<>(List.of("GMT+2:00", "GMT-0830"));
        zones.addAll(List.of(TimeZone.getAvailableIDs()));
        for (String zone : zones) {
            ZoneId ofScheduled = StringUtils.parseTimeZoneString(zone).toZoneId();
            assertThat(new JobSchedule("0 0 3 * * *", zone, "", "").parse().next(after))
                    .as(zone)
                    .isEqualTo(CronSchedule.parse("0 0 3 * * *", ofScheduled).next(after));
        }
        assertThatThrownBy(() -> new JobSchedule("@daily", "Mars/Olympus", "", "").parse())
                .hasMessageContaining("Mars/Olympus");
    }

    static class Retried {
        private final AtomicBoolean isFirst = new AtomicBoolean(true);

        @Autowired
        Journal journal;

        @ScheduledOnce(name = "retried", every = "200ms", missedRuns = ScheduledJob.MissedRuns.ALL, retryAbandoned = 1)
        public void run(Instant due) throws InterruptedException {
            journal.add(due.toString());
            if (isFirst.getAndSet(false)) {
                long sessionId = CurrentLeadership.get().sessionId();
                CompletableFuture<Void> _ = inThread(() -> ensemble.expire(sessionId));
                new CountDownLatch(1).await();
            }
        }
    }

    @Test
    void abandonedRun_isRepeated_andMissedRunsFollowInOrder() {
        run(application(Retried.class));
        eventually(() -> assertThat(journal.entries()).hasSizeGreaterThanOrEqualTo(4));
        List<Instant> runs = journal.entries().stream().map(Instant::parse).toList();
        Instant first = runs.get(0);
        assertThat(runs).startsWith(first, first, first.plusMillis(200), first.plusMillis(400));
    }

    @Test
    void unguarded_runsJobsAndMethodsWithoutServers() {
        ConfigurableApplicationContext context =
                run(withoutServers(FailsOnce.class, Guarded.class).properties("matriarch.candidate.unguarded=true"));
        assertThat(context.getBean(Guarded.class).leadership().orElseThrow().fencingToken())
                .isZero();
        assertThat(context.getBeansOfType(Candidacy.class)).isEmpty();
        journal.await("recovered");
    }

    @ParameterizedTest
    @CsvSource({
        "*/10 * * * * *,     2026-01-01T00:00:10Z,     2026-01-01T00:00:20Z",
        "*/10 * * * * *,     2026-01-01T00:00:09.999Z, 2026-01-01T00:00:10Z",
        "0 0 3 * * MON-FRI,  2026-01-02T02:00:00Z,     2026-01-05T02:00:00Z",
        "0 0 0 L * *,        2026-02-01T00:00:00Z,     2026-02-27T23:00:00Z",
        "0 30 2 * * *,       2026-03-28T12:00:00Z,     2026-03-29T01:00:00Z",
        "0 30 2 * * *,       2026-03-29T01:00:00Z,     2026-03-30T00:30:00Z",
        "0 30 2 * * *,       2026-10-25T00:30:00Z,     2026-10-26T01:30:00Z",
        "@hourly,            2026-10-25T00:00:00Z,     2026-10-25T01:00:00Z",
        "@daily,             2026-07-01T12:00:00Z,     2026-07-01T22:00:00Z"
    })
    void cronSchedule_followsSpringsSyntax(String expression, Instant after, Instant expected) {
        assertThat(CronSchedule.parse(expression, ZoneId.of("Europe/Berlin")).next(after))
                .isEqualTo(expected);
    }
}
