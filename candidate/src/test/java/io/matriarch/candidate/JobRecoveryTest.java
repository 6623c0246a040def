package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.job.JobInternals;
import io.matriarch.candidate.internal.job.LeaseGivenUp;
import io.matriarch.junit.VerifyTier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job loses and repeats no run silently in a deployment, in a failover, or when its znodes are damaged. The tests set its clock. */
@Timeout(60)
@VerifyTier
class JobRecoveryTest extends TwoSessions {
    private static final String PATH = "/jobs/daily";
    private static final Instant MIDNIGHT = Instant.parse("2020-01-01T00:00:00Z");

    private final BlockingQueue<Instant> runs = new LinkedBlockingQueue<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final ScheduledJob.FencedWork recorded = (due, leadership) -> runs.add(due);
    private volatile Instant now = hour(0);
    private ElectionSession session;
    private ZooKeeper operator;

    @BeforeEach
    void connect() throws Exception {
        session = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start();
        operator = server.client();
    }

    @AfterEach
    void disconnect() throws Exception {
        session.close();
        operator.close();
    }

    private static Instant hour(int hours) {
        return MIDNIGHT.plus(Duration.ofHours(hours));
    }

    private ScheduledJob.Builder dailyAt(int hour, ElectionSession on) {
        return on.job(PATH, Schedule.cron("0 " + hour + " * * *", ZoneOffset.UTC))
                .missedRuns(ScheduledJob.MissedRuns.ALL)
                .clock(() -> now);
    }

    /** Starts the first instance at midnight, and sets the clock to its first run at 03:00. */
    private ScheduledJob startFirst(ScheduledJob.Builder builder, ScheduledJob.FencedWork work) throws Exception {
        ScheduledJob job = builder.start(work);
        await().until(() -> server.watchedPaths(PATH).contains(PATH + "/runs"));
        now = hour(3);
        assertThat(nextRun()).isEqualTo(hour(3));
        return job;
    }

    private ScheduledJob runOnce(ScheduledJob.Builder builder) throws Exception {
        ScheduledJob job = startFirst(builder, recorded);
        awaitOutcomes(job, JobRun.Outcome.DONE);
        return job;
    }

    private Instant nextRun() throws InterruptedException {
        return runs.poll(20, TimeUnit.SECONDS);
    }

    private static void awaitOutcomes(ScheduledJob job, JobRun.Outcome... expected) throws Exception {
        await().untilAsserted(
                        () -> assertThat(job.runs()).extracting(JobRun::outcome).containsExactly(expected));
    }

    private void awaitWarning(String... facts) throws Exception {
        await().untilAsserted(() ->
                assertThat(warnings).anySatisfy(warning -> assertThat(warning).contains(facts)));
    }

    private void awaitFollower() throws Exception {
        // The leader watches its own znode, so only a watch on both znodes shows that the follower has read its
        // predecessor.
        await().until(() -> server.watchedPaths(PATH).stream()
                        .filter(path -> path.contains("/instances/"))
                        .count()
                == 2);
    }

    @Test
    void runThatIsCutShortAndReturnsNormally_isAbandoned_andRetried() throws Exception {
        ScheduledJob first = startFirst(dailyAt(3, one), (due, leadership) -> {
            runs.add(due);
            while (leadership.isCurrent()) {
                LockSupport.park();
            }
        });
        ScheduledJob second = dailyAt(3, session).retryAbandoned(1).start(recorded);
        now = now.plusSeconds(1);
        first.close(Duration.ZERO);
        assertThat(nextRun()).isEqualTo(hour(3));
        awaitOutcomes(second, JobRun.Outcome.LEFT, JobRun.Outcome.DONE);
        awaitWarning(PATH, hour(3).toString(), "abandoned");
        assertThat(second.abandonedRuns()).isOne();
    }

    @Test
    void runThatGivesUpALeaseThatIsStillValid_isAbandoned_andRetriedUnderANewLeadership() throws Exception {
        List<Long> terms = new CopyOnWriteArrayList<>();
        ScheduledJob job = startFirst(dailyAt(3, session).retryAbandoned(1), (due, leadership) -> {
            terms.add(leadership.term());
            runs.add(due);
            if (terms.size() == 1) {
                now = now.plusSeconds(1); // attempts differ in their start time
                throw new LeaseGivenUp();
            }
        });
        awaitOutcomes(job, JobRun.Outcome.LEFT, JobRun.Outcome.DONE);
        assertThat(nextRun()).isEqualTo(hour(3));
        assertThat(terms).hasSize(2).doesNotHaveDuplicates();
        assertThat(job.abandonedRuns()).as("runs of other instances").isZero();
    }

    @Test
    void runThatFails_isAWarning_andNoUncaughtException() throws Exception {
        List<Throwable> uncaught = new CopyOnWriteArrayList<>();
        ScheduledJob job = startFirst(dailyAt(3, session), (due, leadership) -> {
            Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> uncaught.add(e));
            runs.add(due);
            throw new IllegalStateException("thrown on purpose");
        });
        awaitOutcomes(job, JobRun.Outcome.FAILED);
        awaitWarning(PATH, "thrown on purpose");
        assertThat(uncaught).isEmpty();
    }

    @Test
    void timeDuringAFailover_isNotMissed() throws Exception {
        Candidacy leader = one.candidacy(PATH + "/instances").start();
        Leadership dead = leader.nextLeadership().get();
        new BlockingRequests(Internals.of(two)).make(PATH + "/runs", new byte[0]);
        new BlockingRequests(Internals.of(two))
                .make(PATH + "/since", now.toString().getBytes(StandardCharsets.UTF_8));
        dailyAt(3, session).missedRuns(ScheduledJob.MissedRuns.NONE).start(recorded);
        awaitFollower();
        now = hour(3).plusSeconds(8);
        server.expire(dead.sessionId());
        assertThat(nextRun()).isEqualTo(hour(3));
    }

    @ParameterizedTest(name = "history without a position: {0}")
    @ValueSource(booleans = {false, true})
    void changedSchedule_doesNotRunAPastTime(boolean isOldHistory) throws Exception {
        runOnce(dailyAt(3, one)).close();
        if (isOldHistory && operator.exists(PATH + "/next", false) != null) {
            operator.delete(PATH + "/next", -1);
        }
        now = hour(10);
        dailyAt(9, session).start(recorded);
        awaitWarning(PATH, "changed", hour(9).toString());
        now = hour(24 + 9);
        assertThat(nextRun()).isEqualTo(hour(24 + 9));
    }

    @Test
    void scheduleThatMovesToAFutureTime_runsThen_andSaysSoInAdvance() throws Exception {
        runOnce(dailyAt(3, one)).close();
        now = hour(10);
        dailyAt(11, session).start(recorded);
        awaitWarning(PATH, "changed", hour(11).toString(), hour(24 + 3).toString());
        now = hour(11);
        assertThat(nextRun()).isEqualTo(hour(11));
    }

    @Test
    void timeThatWasAddedToARunningSchedule_isRunAfterARestart() throws Exception {
        NavigableSet<Instant> calendar = new ConcurrentSkipListSet<>(List.of(hour(3), hour(1000)));
        ScheduledJob first = runOnce(one.job(PATH, calendar::higher).clock(() -> now));
        calendar.add(hour(5));
        await().until(() -> new String(operator.getData(PATH + "/next", false, null), StandardCharsets.UTF_8)
                .endsWith(hour(5).toString()));
        first.close();

        now = hour(6);
        session.job(PATH, calendar::higher).clock(() -> now).start(recorded);

        assertThat(nextRun()).isEqualTo(hour(5));
    }

    @ParameterizedTest(name = "moved to {0}:00")
    @ValueSource(ints = {3, 9})
    void timeThatWasMissedInADeployment_runsOnce(int scheduled) throws Exception {
        runOnce(dailyAt(3, one)).close();
        now = hour(24 + 10);
        dailyAt(scheduled, session).start(recorded);
        assertThat(nextRun()).isEqualTo(hour(24 + scheduled));
        now = hour(48 + scheduled);
        assertThat(nextRun()).isEqualTo(hour(48 + scheduled));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/runs", "/since", "/next", "/instances"})
    void deletedZnode_losesAndRepeatsNothing(String name) throws Exception {
        ScheduledJob first = runOnce(dailyAt(3, session));
        deleteAll(PATH + name);
        now = hour(24 + 3);
        assertThat(nextRun()).isEqualTo(hour(24 + 3));
        first.close();

        deleteAll(PATH + name);
        now = hour(48 + 10);
        dailyAt(3, two).start(recorded);
        assertThat(nextRun()).isEqualTo(hour(48 + 3));
    }

    /** Ignores that the job creates its znodes again. */
    private void deleteAll(String path) throws Exception {
        try {
            List<String> paths = ZKUtil.listSubTreeBFS(operator, path);
            for (int i = paths.size() - 1; i >= 0; i--) {
                operator.delete(paths.get(i), -1);
            }
        } catch (KeeperException.NoNodeException | KeeperException.NotEmptyException e) {
            // Gone, or back already.
        }
    }

    @ParameterizedTest(name = "whole path: {0}")
    @ValueSource(booleans = {false, true})
    void deletedHistory_isReported_andNotReplayed(boolean isWholePath) throws Exception {
        runOnce(dailyAt(3, one)).close();
        Candidacy blocker = one.candidacy(PATH + "/instances").start();
        blocker.nextLeadership().get();
        dailyAt(3, session).start(recorded);
        awaitFollower();
        now = hour(10);
        for (String name : isWholePath ? List.of("/runs", "/next", "/since") : List.of("/runs", "/next")) {
            deleteAll(PATH + name);
        }
        blocker.close();
        awaitWarning(PATH, "deleted");
        now = hour(24 + 3);
        assertThat(nextRun()).isEqualTo(hour(24 + 3));
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILING", "DENIED"})
    void unusableHistory_isAProblemOfEachInstance_untilItIsRepaired(Problem.Cause cause) throws Exception {
        runOnce(dailyAt(3, one)).close();
        if (cause == Problem.Cause.FAILING) {
            operator.setData(PATH + "/runs", "nonsense".getBytes(StandardCharsets.UTF_8), -1);
        } else {
            operator.setACL(PATH + "/runs", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
        }
        List<ElectionSession> instances = List.of(session, two);
        instances.forEach(instance -> dailyAt(3, instance).start(recorded));
        for (ElectionSession instance : instances) {
            await().untilAsserted(() -> assertThat(instance.problems())
                    .anyMatch(problem ->
                            problem.cause() == cause && problem.message().contains(PATH)));
        }
        now = hour(24 + 10);
        operator.delete(PATH + "/runs", -1);
        assertThat(nextRun()).isEqualTo(hour(24 + 3));
        await().until(() -> session.problems().isEmpty() && two.problems().isEmpty());
    }

    @ParameterizedTest(name = "backup during a run: {0}")
    @ValueSource(booleans = {false, true})
    void historyThatWentBack_isReported_andNoKnownRunIsRepeated(boolean isDuringRun) throws Exception {
        CountDownLatch mayEnd = new CountDownLatch(1);
        ScheduledJob job = startFirst(dailyAt(3, session).retryAbandoned(1), (due, leadership) -> {
            runs.add(due);
            mayEnd.await();
        });
        List<Op> duringRun = backup();
        mayEnd.countDown();
        awaitOutcomes(job, JobRun.Outcome.DONE);
        List<Op> restore = isDuringRun ? duringRun : backup();
        if (!isDuringRun) {
            now = hour(24 + 3);
            assertThat(nextRun()).isEqualTo(now);
            awaitOutcomes(job, JobRun.Outcome.DONE, JobRun.Outcome.DONE);
        }
        List<JobRun> before = job.runs();

        restore.add(Op.delete(job.leadership().orElseThrow().path(), -1));
        operator.multi(restore);

        awaitWarning(PATH, "restore");
        Instant next = now.plus(Duration.ofDays(1));
        now = next;
        assertThat(nextRun()).isEqualTo(next);
        assertThat(job.runs()).startsWith(before.toArray(JobRun[]::new));
    }

    @Test
    void subtreeRestoreUnderALeader_isReported_andNoRunIsRepeated() throws Exception {
        ScheduledJob job = runOnce(dailyAt(3, session));
        List<Op> restore = backup();
        now = hour(24 + 3);
        assertThat(nextRun()).isEqualTo(now);
        awaitOutcomes(job, JobRun.Outcome.DONE, JobRun.Outcome.DONE);

        operator.multi(restore);

        now = hour(48 + 3);
        assertThat(nextRun()).isEqualTo(now);
        awaitWarning(PATH, "restore");
        awaitOutcomes(job, JobRun.Outcome.DONE, JobRun.Outcome.DONE, JobRun.Outcome.DONE);
        assertThat(runs).isEmpty();
    }

    @Test
    void historyThatWentBack_isCompletedByAnInstanceThatOnlyWaited() throws Exception {
        ScheduledJob first = runOnce(dailyAt(3, one));
        List<Op> restore = backup();
        dailyAt(3, session).start(recorded);
        now = hour(24 + 3);
        assertThat(nextRun()).isEqualTo(now);
        await().until(() -> JobInternals.knownRuns(Internals.of(session), PATH).stream()
                .anyMatch(run -> run.due().equals(now) && run.outcome() == JobRun.Outcome.DONE));

        restore.add(Op.delete(first.leadership().orElseThrow().path(), -1));
        operator.multi(restore);

        awaitWarning(PATH, "restore");
        now = hour(48 + 3);
        assertThat(nextRun()).isEqualTo(hour(48 + 3));
    }

    private List<Op> backup() throws Exception {
        List<Op> restore = new ArrayList<>();
        for (String path : List.of(PATH + "/runs", PATH + "/next")) {
            restore.add(Op.setData(path, operator.getData(path, false, null), -1));
        }
        return restore;
    }

    @ParameterizedTest(name = "named: {0}")
    @ValueSource(booleans = {false, true})
    void zoneOfAHost_givesWayToTheJobsZone_unlessItIsNamed(boolean isNamed) throws Exception {
        ZoneId host = ZoneId.systemDefault();
        int hostSeconds = host.getRules().getOffset(now).getTotalSeconds();
        ZoneOffset other = ZoneOffset.ofTotalSeconds(hostSeconds + 3600);
        String atThree =
                hour(3).atZone(other).getMinute() + " " + hour(3).atZone(other).getHour() + " * * *";
        runOnce(one.job(PATH, Schedule.cron(atThree, other)).clock(() -> now)).close();

        session.job(PATH, Schedule.cron(atThree, isNamed ? ZoneId.of(host.getId()) : host))
                .clock(() -> now)
                .start(recorded);
        awaitWarning(PATH, isNamed ? "changed" : other.getId());
        now = isNamed ? hour(4) : hour(24 + 3);

        assertThat(nextRun()).isEqualTo(now);
        assertThat(new String(operator.getData(PATH + "/zone", false, null), StandardCharsets.UTF_8))
                .isEqualTo((isNamed ? host : other).getId());
        assertThat(new String(operator.getData(PATH + "/schedule", false, null), StandardCharsets.UTF_8))
                .isEqualTo(atThree + " (" + (isNamed ? host : other).getId() + ")");
    }
}
