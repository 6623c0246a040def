package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.znode.HandoverRequest;
import io.matriarch.candidate.internal.znode.JobControl;
import io.matriarch.candidate.internal.znode.LeaderRecord;
import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The candidates' side of an operator's requests. The tests set the clock of jobs. */
@Timeout(90)
@VerifyTier
class OperatorRequestTest extends TwoSessions {
    /** Later than the start of any pause, which the server's clock decides. */
    private static final Instant MIDNIGHT = Instant.parse("2120-01-01T00:00:00Z");

    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch finish = new CountDownLatch(1);
    private final BlockingQueue<Instant> runs = new LinkedBlockingQueue<>();
    private volatile Instant now = MIDNIGHT;
    private ZooKeeper operator;

    @BeforeEach
    void connect() throws Exception {
        operator = server.client();
    }

    @AfterEach
    void disconnect() throws Exception {
        finish.countDown();
        operator.close();
    }

    private String create(String path) throws Exception {
        return operator.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    }

    private String askToStepDown(String path, long leader, OptionalLong successor) throws Exception {
        return create(path + "/" + new HandoverRequest(leader, successor, Duration.ofHours(1)).name());
    }

    private Candidacy join(int position) {
        Candidacy candidacy = two.candidacy("/race").start();
        await().until(() -> operator.getChildren("/race", false).size() == position);
        return candidacy;
    }

    private void block() throws InterruptedException {
        started.countDown();
        finish.await();
    }

    @Test
    void leader_showsItsProcessAndStart_andKeepsTheApplicationsContent() throws Exception {
        operator.create("/used", new byte[] {1}, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        one.candidacy("/used").start().nextLeadership().get();
        Leadership leadership = one.candidacy("/race").start().nextLeadership().get();

        await().until(() -> LeaderRecord.parse(operator.getData("/race", false, null))
                .filter(record -> leadership.path().equals("/race/" + record.candidate()))
                .isPresent());

        assertThat(ProcessIdentity.inName(leadership.path()).map(ProcessIdentity::pid))
                .contains(ProcessHandle.current().pid());
        assertThat(operator.getData(leadership.path(), false, null)).isEmpty();
        assertThat(operator.getData("/used", false, null)).containsExactly(1);
    }

    @Test
    void handover_drainsUnderTheLease_andReachesTheNamedCandidate_evenIfTheTaskReturns() throws Exception {
        Leadership first = one.candidacy("/race")
                .whileLeading(leadership -> started.await())
                .drain(leadership -> block())
                .start()
                .nextLeadership()
                .get();
        join(2);
        Candidacy third = join(3);
        String forAnother = askToStepDown("/race", 1, OptionalLong.empty());

        askToStepDown("/race", 0, OptionalLong.of(2));
        started.await();
        AtomicInteger confirmations = new AtomicInteger();
        proxy.intercept(request -> {
            confirmations.addAndGet(request.operation() == OpCode.multi ? 1 : 0);
            return ClientProxy.Cut.NONE;
        });
        await().until(() -> confirmations.get() >= 2 || !first.isCurrent());
        assertThat(first.isCurrent()).isTrue();
        finish.countDown();

        assertThat(third.nextLeadership().get().term()).isEqualTo(2);
        assertThat(first.isCurrent()).isFalse();
        assertThat(operator.exists(forAnother, false)).isNotNull();
    }

    @Test
    void successorThatLeavesDuringTheDrain_isReplacedByTheNextInTheQueue() throws Exception {
        one.candidacy("/race")
                .drain(leadership -> block())
                .start()
                .nextLeadership()
                .get();
        Candidacy second = join(2);
        Candidacy third = join(3);
        askToStepDown("/race", 0, OptionalLong.of(2));
        started.await();

        third.close();
        finish.countDown();

        assertThat(second.nextLeadership().get().term()).isEqualTo(1);
    }

    @Test
    void failedHealthCheckDuringTheDrain_keepsTheSuccessor() throws Exception {
        one.candidacy("/race")
                .healthy(() -> started.getCount() > 0, Duration.ofMillis(10))
                .drain(leadership -> block())
                .start()
                .nextLeadership()
                .get();
        Candidacy second = join(2);
        Candidacy third = join(3);

        askToStepDown("/race", 0, OptionalLong.of(2));

        await().until(() ->
                second.leadership().isPresent() || third.leadership().isPresent());
        assertThat(third.leadership()).isPresent();
    }

    private static Instant minute(int minutes) {
        return MIDNIGHT.plus(Duration.ofMinutes(minutes));
    }

    private ScheduledJob hourly(ElectionSession session) {
        ScheduledJob job = session.job("/job", Schedule.cron("0 * * * *", ZoneOffset.UTC))
                .missedRuns(ScheduledJob.MissedRuns.ALL)
                .clock(() -> now)
                .startWithExitCode((due, leadership) -> {
                    runs.add(due);
                    block();
                    return 0;
                });
        await().until(() -> server.watchedPaths("/job").contains("/job"));
        return job;
    }

    @Test
    void manualRun_waitsForTheScheduledOnes_andReplacesNone() throws Exception {
        ScheduledJob job = hourly(one);
        now = minute(60);
        assertThat(runs.take()).isEqualTo(minute(60));

        create("/job/" + JobControl.RUN_NOW);
        now = minute(130);
        finish.countDown();

        assertThat(List.of(runs.take(), runs.take())).containsExactly(minute(120), minute(130));
        now = minute(180);
        assertThat(runs.take()).isEqualTo(minute(180));
        assertThat(job.runs()).extracting(JobRun::isManual).containsExactly(false, false, true, false);
        assertThat(job.runs())
                .extracting(JobRun::instanceName)
                .containsOnly(ProcessIdentity.current().toString());
    }

    @Test
    void pause_allowsManualRuns_andItsTimesAreNotMissedForTheNextLeader() throws Exception {
        finish.countDown();
        ScheduledJob job = hourly(one);
        now = minute(10);
        String paused = create("/job/" + JobControl.PAUSED);
        create("/job/" + JobControl.RUN_NOW);
        assertThat(runs.take()).isEqualTo(minute(10));

        now = minute(150);
        await().until(() -> new String(operator.getData("/job/next", false, null), StandardCharsets.UTF_8)
                .endsWith(minute(180).toString()));
        job.close();
        operator.delete(paused, -1);
        hourly(two);
        now = minute(180);

        assertThat(runs.take()).isEqualTo(minute(180));
    }

    @Test
    void leaderOfAJob_finishesItsRunBeforeItStepsDown() throws Exception {
        hourly(one);
        ScheduledJob next = hourly(two);
        now = minute(60);
        started.await();

        String request = askToStepDown("/job/instances", 0, OptionalLong.empty());
        await().until(() -> operator.exists(request, false) == null);
        finish.countDown();

        await().until(() -> next.leadership().isPresent());
        assertThat(next.runs()).extracting(JobRun::outcome).containsExactly(JobRun.Outcome.DONE);
    }

    @Test
    void pause_keepsTheEarlierBacklog_acrossAManualRunAndAFailover() throws Exception {
        finish.countDown();
        operator.create("/job", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        String paused = create("/job/" + JobControl.PAUSED);
        Instant hour =
                Instant.ofEpochMilli(operator.exists(paused, false).getCtime()).truncatedTo(ChronoUnit.HOURS);
        now = hour.minus(Duration.ofMinutes(90));
        ScheduledJob job = hourly(one);

        now = hour.plus(Duration.ofMinutes(150));
        create("/job/" + JobControl.RUN_NOW);
        runs.take();
        job.close();
        assertThat(runs).isEmpty();
        operator.delete(paused, -1);
        now = hour.plus(Duration.ofHours(3));
        hourly(two);

        await().until(() -> runs.contains(now));
        assertThat(runs).containsExactly(hour.minus(Duration.ofHours(1)), hour, now);
    }
}
