package io.matriarch.admin.leader;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.leader.ControlResult.RequestOutcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Layout;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.internal.znode.LeaderRecord;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.ZnodePath;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator's requests to real candidates, and to bare znodes that stand for frozen or foreign ones. */
@Timeout(90)
@VerifyTier
class LeaderControlTest {
    private static final long LONG_MILLIS = 60_000;
    private static final Duration REST = Duration.ofHours(1);
    private static TestEnsemble ensemble;

    private final String path = "/" + UUID.randomUUID() + "x";
    private final AtomicInteger runs = new AtomicInteger();
    private final CountDownLatch release = new CountDownLatch(1);
    private ZooKeeper client;
    private ElectionSession session;

    @BeforeAll
    static void startServer() {
        ensemble = TestEnsemble.start(1);
    }

    @AfterAll
    static void stopServer() {
        ensemble.close();
    }

    @BeforeEach
    void connect() throws Exception {
        client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
        session = ElectionSession.builder(ensemble.connectString()).start();
        create("");
    }

    @AfterEach
    void disconnect() throws Exception {
        release.countDown();
        session.close();
        client.close();
    }

    private void create(String... children) throws Exception {
        for (String child : children) {
            client.create(path + child, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    private String bare(String prefix) throws Exception {
        return client.create(path + "/" + prefix, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    private ElectionState state() throws Exception {
        return ElectionState.read(client, path, ElectionQueue.Selection.ALL, null);
    }

    private Candidacy join(CandidacyBuilder builder) throws Exception {
        int before = state().queue().names().size();
        Candidacy candidacy = builder.start();
        await().until(() -> state().queue().names().size() > before && state().leaderSince() != null);
        return candidacy;
    }

    private void startJob() {
        session.job(path, Schedule.every(Duration.ofDays(36_500)), due -> {
            runs.incrementAndGet();
            release.await();
        });
        await().until(() -> state().leaderSince() != null);
    }

    private LeaderControl control(long timeoutMillis) {
        return new LeaderControl(client, path, timeoutMillis, Progress.NONE);
    }

    private ControlResult stepDown(String to) throws Exception {
        return control(LONG_MILLIS).stepDown(to, REST, null);
    }

    private void check(ControlResult result, RequestOutcome outcome, String... facts) throws Exception {
        assertThat(result.outcome()).as(result.message()).isEqualTo(outcome);
        assertThat(result.message() + result.warnings()).contains(facts);
        assertThat(client.getChildren(state().queue().path(), false)).noneMatch(name -> name.startsWith("step-down"));
        assertThat(client.exists(path + "/run-now", false)).isNull();
    }

    /** Runs {@code hook} before the operator's first request of a type, which then may be cut. */
    private ControlResult intercepted(int operation, Callable<ClientProxy.Cut> hook, long timeoutMillis, boolean isRun)
            throws Exception {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        ClientProxy.Interceptor interceptor = request -> {
            try {
                return request.operation() == operation && isFirst.getAndSet(false)
                        ? hook.call()
                        : ClientProxy.Cut.NONE;
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        };
        try (ClientProxy proxy = new ClientProxy(ensemble.servers().get(0).clientPort(), interceptor)) {
            ZooKeeper operator = new ZooKeeper(proxy.connectString(), 30_000, event -> {});
            try {
                LeaderControl control = new LeaderControl(operator, path, timeoutMillis, Progress.NONE);
                ControlResult result = isRun ? control.run() : control.stepDown(null, REST, null);
                assertThat(operator.getEphemerals()).isEmpty();
                return result;
            } finally {
                operator.close();
            }
        }
    }

    @Test
    void stepDown_handsOverToTheNamedCandidate() throws Exception {
        Candidacy first = join(session.candidacy(path).content("a"));
        join(session.candidacy(path).content("b"));
        Candidacy third = join(session.candidacy(path).content("c"));
        check(stepDown("c"), RequestOutcome.DONE, "from a (process", "to c (process");
        assertThat(first.leadership()).isEmpty();
        assertThat(third.leadership()).isPresent();
        check(stepDown("c"), RequestOutcome.DONE, "already");
    }

    @Test
    void stepDown_worksWithMesosNames() throws Exception {
        join(session.candidacy(path).layout(Layout.MESOS).content("{\"a\":1}"));
        join(session.candidacy(path).layout(Layout.MESOS).content("{\"b\":1}"));
        check(stepDown(null), RequestOutcome.DONE, "to {\"b\":1}");
    }

    @Test
    void stepDown_isRefusedWithoutASuitableSuccessor() throws Exception {
        check(stepDown(null), RequestOutcome.REFUSED, "no candidates");
        bare("_c_a-1@app~1-candidate-");
        check(stepDown(null), RequestOutcome.REFUSED, "only candidate");
        bare("_c_b-2@app~2-candidate-");
        String preferred = bare("_c_c-p5-3@app~2-candidate-");
        assertThat(state().queue().next()).contains(ZnodePath.nameOf(preferred));
        check(stepDown("app-9"), RequestOutcome.REFUSED, "No candidate matches 'app-9'", "2@app-2");
        check(stepDown("app-2"), RequestOutcome.REFUSED, "matches 2", "2@app-2, 3@app-2");
        check(stepDown("2@app-2"), RequestOutcome.REFUSED, "process 3 on app-2", "priority 5");
        check(control(1).stepDown(null, REST, "former"), RequestOutcome.REFUSED, "changed");
        check(
                control(1).stepDown(preferred, REST, null),
                RequestOutcome.WITHDRAWN,
                "process 1 on app-1",
                "unresponsive");
        check(control(1).pause(), RequestOutcome.REFUSED, "no scheduled job");
    }

    @ParameterizedTest
    @CsvSource({
        "_c_a-candidate-, does not name a process",
        "_c_a-latch-, Curator",
        "_c_a-write-, lock",
        "json.info_, Mesos",
        "n_, another library"
    })
    void leaderThatIgnoresRequests_isNamed_despiteAnOutdatedRecord(String prefix, String reason) throws Exception {
        String leader = bare(prefix);
        client.setData(path, new LeaderRecord(ZnodePath.nameOf(bare(prefix)), Instant.EPOCH).content(), -1);
        check(stepDown(null), RequestOutcome.REFUSED, ZnodePath.nameOf(leader), reason);
    }

    @Test
    void acceptanceJustBeforeTheWithdrawal_isReportedAsDraining() throws Exception {
        join(session.candidacy(path).drain(leadership -> release.await()));
        Candidacy second = join(session.candidacy(path));
        Callable<ClientProxy.Cut> afterAcceptance = () -> {
            await().until(() -> client.getChildren(path, false).size() == 2);
            return ClientProxy.Cut.NONE;
        };
        check(intercepted(OpCode.delete, afterAcceptance, 1, false), RequestOutcome.ACCEPTED, "still draining");
        release.countDown();
        await().until(() -> second.leadership().isPresent());
    }

    @Test
    void successorThatLeavesDuringTheDrain_isNotReportedAsLeader() throws Exception {
        AtomicReference<String> wanted = new AtomicReference<>();
        join(session.candidacy(path).drain(leadership -> client.delete(wanted.get(), -1)));
        join(session.candidacy(path).content("b"));
        wanted.set(bare("_c_c-3@gone-candidate-"));
        check(stepDown("gone"), RequestOutcome.OTHER_LEADER, "to b (", "not to process 3 on gone");
    }

    @Test
    void run_worksWhilePaused_andIsWithdrawnDuringAnotherRun() throws Exception {
        startJob();
        check(control(1).pause(), RequestOutcome.DONE, "is paused");
        check(control(1).pause(), RequestOutcome.DONE, "already paused");
        assertThat(state().job().pausedSince().toEpochMilli())
                .isEqualTo(client.exists(path + "/paused", false).getCtime());
        check(control(LONG_MILLIS).run(), RequestOutcome.DONE, "manual run");
        check(control(1).run(), RequestOutcome.WITHDRAWN, "in progress");
        check(control(1).resume(), RequestOutcome.DONE, "continues");
        check(control(1).resume(), RequestOutcome.DONE, "not paused");
    }

    @Test
    void runInProgress_isUnknown_whileTheJobHasNoInstance() throws Exception {
        create("/runs");
        String run = "2020-01-01T00:00:00Z 2020-01-01T00:00:01Z 0 running process 1 on lost\n";
        client.setData(path + "/runs", run.getBytes(UTF_8), -1);

        RunHistory history = RunHistory.read(client, new JobState(path, null), null);

        assertThat(history.runs()).map(history::outcome).containsExactly("unknown");
        assertThat(history.inProgress()).isEmpty();
    }

    @Test
    void run_namesTheReservationOfASilentInstance() throws Exception {
        create("/since", "/runs", "/reserved");
        String run = "2020-01-01T00:00:00Z 2020-01-01T00:00:01Z ";
        client.setData(path + "/runs", (run + "0 running process 1 on lost\n").getBytes(UTF_8), -1);
        client.setData(path + "/reserved", (run + "86400000 0 -").getBytes(UTF_8), -1);
        startJob();
        await().until(() -> client.exists(path + "/since", false).getVersion() > 0);
        check(control(1).run(), RequestOutcome.WITHDRAWN, "process 1 on lost", "delete " + path + "/reserved");

        client.delete(path + "/reserved", -1);
        check(control(LONG_MILLIS).run(), RequestOutcome.DONE, "manual run");
    }

    @Test
    void stepDownOfAJob_needsThePermissionsOfTheJobsPath() throws Exception {
        create("/since", "/instances");
        bare("instances/_c_a-1@a-candidate-");
        bare("instances/_c_b-2@b-candidate-");
        client.setACL(path, Ids.READ_ACL_UNSAFE, -1);
        LeaderControl ofElection =
                new LeaderControl(client, path + "/instances", 1, control(1).progress());
        assertThatThrownBy(() -> ofElection.stepDown(null, REST, null))
                .isInstanceOf(KeeperException.NoAuthException.class);
        assertThatThrownBy(() -> control(1).stepDown(null, REST, null))
                .isInstanceOf(KeeperException.NoAuthException.class);
    }

    @Test
    void jobWithAForeignLeader_canOnlyBeResumed() throws Exception {
        create("/since", "/instances", "/paused");
        bare("instances/_c_other-candidate-");
        check(control(1).resume(), RequestOutcome.DONE, "continues");
        check(control(1).pause(), RequestOutcome.REFUSED, "does not name a process");
        check(control(1).run(), RequestOutcome.REFUSED, "does not name a process");
        assertThat(state().job().pausedSince()).isNull();
    }

    @Test
    void run_isNotRepeatedAfterALostReply() throws Exception {
        release.countDown();
        startJob();
        await().until(() -> client.exists(path + "/next", false) != null);
        check(
                intercepted(OpCode.multi, () -> ClientProxy.Cut.REQUEST, LONG_MILLIS, true),
                RequestOutcome.REFUSED,
                "before the request");
        check(
                intercepted(OpCode.multi, () -> ClientProxy.Cut.REPLY, LONG_MILLIS, true),
                RequestOutcome.DONE,
                "manual run");
        await().until(() -> runs.get() > 0);
        assertThat(session.jobRuns(path)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"REQUEST, WITHDRAWN", "REPLY, UNKNOWN"})
    void withdrawal_survivesALostConnection(ClientProxy.Cut cut, RequestOutcome outcome) throws Exception {
        bare("_c_a-1@a-candidate-");
        bare("_c_b-2@b-candidate-");
        check(intercepted(OpCode.delete, () -> cut, 1, false), outcome, "request");
    }

    @Test
    void search_isBounded_andReportsUnreadablePaths() throws Exception {
        create("/a", "/a/step-down.0.for.1000000000ms", "/b", "/b/since", "/b/runs", "/b/runs/report-0123456789", "/c");
        bare("a/_c_a-1@a-candidate-");
        client.setACL(path + "/c", new ArrayList<>(List.of(new ACL(ZooDefs.Perms.ADMIN, Ids.ANYONE_ID_UNSAFE))), -1);
        assertThat(ElectionSearch.run(client, path, 3))
                .isEqualTo(new ElectionSearch(List.of(path + "/a", path + "/b"), List.of(path + "/c"), true));
        assertThat(ElectionSearch.run(client, path, 1))
                .isEqualTo(new ElectionSearch(List.of(path + "/a"), List.of(), false));
        assertThat(ElectionQueue.readLeader(client, path + "/a").names()).hasSize(1);
        assertThatThrownBy(() -> ElectionQueue.readLeader(client, path + "/c"))
                .isInstanceOf(KeeperException.NoAuthException.class);
    }
}
