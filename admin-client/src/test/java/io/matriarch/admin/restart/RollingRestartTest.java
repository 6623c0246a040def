package io.matriarch.admin.restart;

import static io.matriarch.admin.discovery.Reports.apache;
import static io.matriarch.admin.discovery.Reports.down;
import static io.matriarch.admin.discovery.Reports.ensemble;
import static io.matriarch.admin.discovery.Reports.following;
import static io.matriarch.admin.discovery.Reports.leading;
import static io.matriarch.admin.discovery.Reports.observing;
import static io.matriarch.admin.discovery.Reports.synchronizing;
import static io.matriarch.admin.discovery.Reports.unreadable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.OwnView;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.election.PeerState;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rolling restart does the leader last and waits for synchronization. */
@Timeout(120)
@VerifyTier
class RollingRestartTest {
    private static final long ZXID = 0x5_0000_2000L;

    private final StringWriter out = new StringWriter();

    // --- the plan ----------------------------------------------------------------------------------------------------

    @Test
    void observersComeFirstAndTheLeaderLast() throws Exception {
        String members = "server.1=a:1:2:participant\nserver.2=b:1:2:participant\nserver.3=c:1:2:participant\n"
                + "server.4=d:1:2:observer";
        EnsembleReport report =
                ensemble(members, leading(1, ZXID), following(2, ZXID), following(3, ZXID), observing(4, ZXID));

        assertThat(RestartPlan.of(report).order()).containsExactly(4L, 2L, 3L, 1L);
    }

    @Test
    void restartRequiresAllServersToServe() {
        assertThatThrownBy(() -> RestartPlan.of(ensemble(down(1), following(2, ZXID), leading(3, ZXID))))
                .isInstanceOf(CannotVerifyException.class)
                .hasMessageStartingWith("restart not started: server 1 does not respond;");
        assertThatThrownBy(() -> RestartPlan.of(ensemble(following(2, ZXID), leading(3, ZXID))))
                .hasMessageStartingWith("restart not started: server 1 was not queried;");
        assertThatThrownBy(() -> RestartPlan.of(ensemble(following(1, ZXID), following(2, ZXID), following(3, ZXID))))
                .hasMessageStartingWith("restart not started: the leader was not reached;");
    }

    // --- its execution, on what servers say --------------------------------------------------------------------------

    /** Shows one report after the other, the last for ever. */
    private static final class Script implements RollingRestart.Operations {
        private final Deque<EnsembleReport> reports;
        private final List<Long> restarted = new ArrayList<>();
        private int exit;
        private Set<Long> refused = Set.of();
        private int waits;

        Script(EnsembleReport... reports) {
            this.reports = new ArrayDeque<>(Arrays.asList(reports));
        }

        @Override
        public EnsembleReport query() {
            return reports.size() > 1 ? reports.remove() : reports.getFirst();
        }

        @Override
        public int restart(ServerReport server) {
            restarted.add(server.sid());
            return exit;
        }

        @Override
        public String handOver(ServerReport leader, ServerReport next) {
            return refused.contains(next.sid())
                    ? "refused: " + next.name() + " is no voter"
                    : "done: " + next.name() + " leads";
        }

        @Override
        public EnsembleReport poll(Predicate<EnsembleReport> isDone) {
            EnsembleReport report = query();
            for (int attempt = 1; attempt < 10 && !isDone.test(report); attempt++) {
                waits++;
                report = query();
            }
            return report;
        }
    }

    private static ServerReport zooKeeperServer(long sid, PeerState role) {
        return apache(sid, role, "3.9.5", ZXID);
    }

    @Test
    void serverThatDoesNotRejoin_abortsTheRestart() throws Exception {
        EnsembleReport all = ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID));
        Script script = new Script(all, ensemble(down(1), following(2, ZXID), leading(3, ZXID)));

        assertThat(new RollingRestart(script, new PrintWriter(out)::println).run(RestartPlan.of(all)))
                .isEqualTo(Outcome.PARTLY_DONE);
        assertThat(script.restarted).containsExactly(1L);
        assertThat(out.toString()).contains("server 1 did not rejoin: it does not respond", "aborted");
    }

    @Test
    void serverThatReturnsByItself_hasNotRejoined() throws Exception {
        ServerReport standalone = apache(1, null, "3.9.5", ZXID);
        for (ServerReport alone : List.of(leading(1, ZXID), standalone)) {
            Script script = new Script(
                    ensemble(down(1), following(2, ZXID), leading(3, ZXID)),
                    ensemble(alone, following(2, ZXID), leading(3, ZXID)));

            assertThat(new RollingRestart(script, new PrintWriter(out)::println).run(new RestartPlan(List.of(1L))))
                    .isEqualTo(Outcome.PARTLY_DONE);
        }
        assertThat(out.toString()).containsSubsequence("do not agree", "standalone");
    }

    @Test
    void aProcessThatIsTheSameAsBeforeWasNotRestarted() throws Exception {
        EnsembleReport all = ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID));
        Script script = new Script(all);

        assertThat(new RollingRestart(script, new PrintWriter(out)::println).run(RestartPlan.of(all)))
                .isEqualTo(Outcome.PARTLY_DONE);
        assertThat(out.toString()).contains("it was not restarted");
    }

    @Test
    void failedCommand_abortsTheRestart() throws Exception {
        EnsembleReport all = ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID));
        Script script = new Script(all);
        script.exit = 5;

        assertThat(new RollingRestart(script, new PrintWriter(out)::println).run(RestartPlan.of(all)))
                .isEqualTo(Outcome.PARTLY_DONE);
        assertThat(script.restarted).containsExactly(1L);
        assertThat(out.toString()).contains("the restart of server 1 failed with exit status 5");
    }

    @Test
    void noServerIsStoppedWhileAnotherSynchronizes() throws Exception {
        EnsembleReport all = ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID));
        Script script = new Script(ensemble(following(1, ZXID), synchronizing(2), leading(3, ZXID)));

        assertThat(new RollingRestart(script, new PrintWriter(out)::println).run(RestartPlan.of(all)))
                .isEqualTo(Outcome.NOT_DONE);
        assertThat(script.restarted).isEmpty();
        assertThat(out.toString()).contains("server 1 is not safe to stop: without server 1, 1 of 3 voters");
    }

    /** Members that were added in files only: the leader knows nothing of server 3 yet. */
    @Test
    void refusedTransfer_triesTheNextServerWithoutWaiting() throws Exception {
        EnsembleReport led = ensemble(leading(1, ZXID), following(2, ZXID), following(3, ZXID));
        EnsembleReport handedOver = ensemble(following(1, ZXID), leading(2, ZXID), following(3, ZXID));
        Script script = new Script(led, handedOver);
        script.refused = Set.of(3L);
        assertThat(new RollingRestart(script, new PrintWriter(out)::println).run(new RestartPlan(List.of(1L))))
                .isEqualTo(Outcome.PARTLY_DONE); // it is the same process as before, for ever
        assertThat(out.toString())
                .containsSubsequence("server 1", "refused: server 3 is no voter\n", "done: server 2 leads\n");

        Script all = new Script(led);
        all.refused = Set.of(2L, 3L);
        all.exit = 5; // ends it before the wait for its return
        new RollingRestart(all, new PrintWriter(out)::println).run(new RestartPlan(List.of(1L)));
        assertThat(all.restarted).as("it hands over when it is stopped").containsExactly(1L);
        assertThat(all.waits).isZero();
    }

    @Test
    void zooKeeperServersWithoutASession_areNotConfirmed_andTheirLeaderIsLast() throws Exception {
        EnsembleReport all = ensemble(
                zooKeeperServer(1, PeerState.LEADING),
                zooKeeperServer(2, PeerState.FOLLOWING),
                zooKeeperServer(3, PeerState.FOLLOWING));
        Script script = new Script(all);

        assertThat(new RollingRestart(script, new PrintWriter(out)::println).run(RestartPlan.of(all)))
                .isEqualTo(Outcome.UNKNOWN);
        assertThat(script.restarted).containsExactly(2L, 3L, 1L);
        assertThat(out.toString()).contains("server 1 cannot transfer leadership", "unknown: ");
    }

    @ParameterizedTest
    @CsvSource({"5000, DONE", "0, PARTLY_DONE"})
    void zooKeeperServer_showsItsRestartInItsSessionIds(long laterMillis, Outcome outcome) throws Exception {
        Script script = new Script(withFirstSession(1L << 56), withFirstSession((1L << 56) + (laterMillis << 16) + 9));

        assertThat(new RollingRestart(script, new PrintWriter(out)::println).run(new RestartPlan(List.of(1L))))
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"true, DONE", "false, UNKNOWN"})
    void serverThatRespondsAgain_isConfirmedOnlyIfItWasDown(boolean wasDown, Outcome outcome) throws Exception {
        Script script = new Script(
                ensemble(wasDown ? down(1) : unreadable(1), following(2, ZXID), leading(3, ZXID)),
                ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID)));

        assertThat(new RollingRestart(script, new PrintWriter(out)::println).run(new RestartPlan(List.of(1L))))
                .isEqualTo(outcome);
        assertThat(script.restarted).containsExactly(1L);
    }

    @Test
    void provenRestart_needsNoReportFromBeforeIt() throws Exception {
        Script script = new Script(
                ensemble(unreadable(1), following(2, ZXID), leading(3, ZXID)),
                ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID)));

        assertThat(new RollingRestart(script, new PrintWriter(out)::println).restart(1))
                .isTrue();
    }

    private static EnsembleReport withFirstSession(long id) {
        return ensemble(
                zooKeeperServer(1, PeerState.FOLLOWING).withView(new OwnView(EnsembleId.NONE, null, id)),
                following(2, ZXID),
                leading(3, ZXID));
    }

    @Test
    void voterThatIsLostDuringTheTransfer_keepsTheOldLeaderRunning() throws Exception {
        Script script = new Script(
                ensemble(leading(1, ZXID), following(2, ZXID), following(3, ZXID)),
                ensemble(following(1, ZXID), down(2), leading(3, ZXID)));

        assertThat(new RollingRestart(script, new PrintWriter(out)::println).run(new RestartPlan(List.of(1L))))
                .isEqualTo(Outcome.NOT_DONE);
        assertThat(script.restarted).isEmpty();
    }

    // --- and on real servers -----------------------------------------------------------------------------------------

    @Test
    void realServersAreRestartedOneByOneAndServeAllTheTime() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3)) {
            TestServer leader = ensemble.leader();
            Real real = new Real(ensemble);
            RestartPlan plan = RestartPlan.of(real.query());

            assertThat(new RollingRestart(real, new PrintWriter(out)::println).run(plan))
                    .as("%s", out)
                    .isEqualTo(Outcome.DONE);
            assertThat(real.restarted).hasSize(3).doesNotHaveDuplicates().endsWith(leader.sid());
            assertThat(out.toString()).contains("serving again in epoch", "done: 3 servers were restarted");
        }
    }

    /** The command's work, done in this process. */
    private static final class Real implements RollingRestart.Operations {
        private final TestEnsemble ensemble;
        private final Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        private final List<Long> restarted = new ArrayList<>();
        private final CountDownLatch never = new CountDownLatch(1);

        Real(TestEnsemble ensemble) {
            this.ensemble = ensemble;
            ensemble.servers().forEach(server -> addresses.put(Address.parse(server.connectString()), null));
        }

        @Override
        public EnsembleReport query() {
            return EnsembleReport.of(new Network(null, 5000), addresses);
        }

        @Override
        public int restart(ServerReport server) {
            assertThat(query().servingVoters())
                    .as("before server %s stops", server.sid())
                    .hasSize(3);
            restarted.add(server.sid());
            ensemble.server(server.sid()).stop();
            ensemble.server(server.sid()).start();
            return 0;
        }

        @Override
        public String handOver(ServerReport leader, ServerReport next) {
            return "the request failed";
        }

        @Override
        public EnsembleReport poll(Predicate<EnsembleReport> isDone) throws InterruptedException {
            TimeLimit limit = TimeLimit.after(30_000);
            EnsembleReport report = query();
            while (!isDone.test(report) && !limit.isOver() && !never.await(50, TimeUnit.MILLISECONDS)) {
                report = query();
            }
            return report;
        }
    }
}
