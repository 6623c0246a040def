package io.matriarch.admin.restart;

import static io.matriarch.admin.discovery.Reports.apache;
import static io.matriarch.admin.discovery.Reports.down;
import static io.matriarch.admin.discovery.Reports.ensemble;
import static io.matriarch.admin.discovery.Reports.following;
import static io.matriarch.admin.discovery.Reports.leading;
import static io.matriarch.admin.discovery.Reports.observing;
import static io.matriarch.admin.discovery.Reports.synchronizing;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.OwnView;
import io.matriarch.admin.discovery.Reports;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.server.metrics.OverloadCount;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests whether the ensemble keeps its quorum without one server. */
class SafeToStopTest {
    private static final long ZXID = 0x5_0000_2000L;

    private static SafeToStop judge(EnsembleReport ensemble, long sid) {
        return SafeToStop.of(ensemble, ensemble.server(sid));
    }

    @Test
    void oneOfThreeThatServeMayStop() {
        EnsembleReport all = ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID));

        assertThat(judge(all, 1)).isEqualTo(new SafeToStop(Outcome.DONE, "2 of 3 voters remain"));
        assertThat(judge(all, 3))
                .isEqualTo(new SafeToStop(
                        Outcome.DONE,
                        "server 3 is the leader: transfer leadership first, or clients will wait for an"
                                + " election; 2 of 3 voters remain"));

        ServerReport zooKeeper = Reports.apache(3, PeerState.LEADING, "3.9.5", ZXID);
        assertThat(judge(ensemble(following(1, ZXID), following(2, ZXID), zooKeeper), 3)
                        .toString())
                .contains("election")
                .doesNotContain("transfer");
    }

    @Test
    void noneMayStopWhileAnotherIsDownOrNotYetSynchronized() {
        assertThat(judge(ensemble(down(1), following(2, ZXID), leading(3, ZXID)), 2))
                .isEqualTo(new SafeToStop(
                        Outcome.NOT_DONE,
                        "without server 2, 1 of 3 voters would remain, which is not a quorum: server 1 does"
                                + " not respond"));
        assertThat(judge(ensemble(synchronizing(1), following(2, ZXID), leading(3, ZXID)), 2))
                .isEqualTo(new SafeToStop(
                        Outcome.NOT_DONE,
                        "without server 2, 1 of 3 voters would remain, which is not a quorum: server 1 is"
                                + " synchronizing"));
    }

    @Test
    void unresponsiveServer_mayStopOnlyIfTheOthersAreAQuorum() {
        assertThat(judge(ensemble(down(1), following(2, ZXID), leading(3, ZXID)), 1)
                        .isSafe())
                .isTrue();
        assertThat(judge(ensemble(down(1), down(2), leading(3, ZXID)), 1).isSafe())
                .isFalse();
    }

    @Test
    void noServerMayStopWithoutALeader() {
        assertThat(judge(ensemble(synchronizing(1), synchronizing(2), down(3)), 3))
                .isEqualTo(new SafeToStop(
                        Outcome.NOT_DONE, "there is no leader: stopping a server now could prevent an election"));
        assertThat(judge(ensemble(following(1, ZXID), following(2, ZXID), down(3)), 1))
                .isEqualTo(new SafeToStop(
                        Outcome.UNKNOWN, "the leader was not reached, so the lag of the other servers is unknown"));
    }

    @Test
    void othersThatLagAreNotReliedOn() {
        assertThat(judge(ensemble(following(1, ZXID - 1001), following(2, ZXID), leading(3, ZXID)), 2)
                        .isSafe())
                .isFalse();
        assertThat(judge(ensemble(following(1, ZXID - 1000), following(2, ZXID), leading(3, ZXID)), 2)
                        .isSafe())
                .isTrue();
    }

    @Test
    void anObserverMayStopAndDoesNotCountForTheOthers() {
        String members = "server.1=a:1:2:participant\nserver.2=b:1:2:participant\nserver.3=c:1:2:participant\n"
                + "server.4=d:1:2:observer";
        EnsembleReport report = ensemble(members, down(1), following(2, ZXID), leading(3, ZXID), observing(4, ZXID));

        assertThat(judge(report, 4).isSafe()).isTrue();
        assertThat(judge(report, 2).isSafe()).isFalse();
    }

    @Test
    void weightsAreRespected() {
        String members = "server.1=a:1:2:participant\nserver.2=b:1:2:participant\nserver.3=c:1:2:participant\n"
                + "group.1=1:2:3\nweight.1=5\nweight.2=1\nweight.3=1";
        EnsembleReport report = ensemble(members, following(1, ZXID), following(2, ZXID), leading(3, ZXID));

        assertThat(judge(report, 1).isSafe()).as("5 of 7 would go").isFalse();
        assertThat(judge(report, 2).isSafe()).isTrue();
    }

    @Test
    void zooKeeperServersCountTowardTheQuorum() {
        EnsembleReport report =
                ensemble(apache(1, PeerState.FOLLOWING, "3.9.5", ZXID), following(2, ZXID), leading(3, ZXID));

        assertThat(judge(report, 2).isSafe()).isTrue();
    }

    @Test
    void serverInTheLeadersEpoch_hasNoLagFromEarlierEpochs() {
        ServerReport joined = following(1, 0x4_0000_0099L);
        ServerReport behind = apache(1, PeerState.FOLLOWING, "3.9.5", 0x4_0000_0099L);
        ServerReport leader = leading(3, 0x5_0000_0002L);

        assertThat(SafeToStop.lag(leader, joined)).isEqualTo(2);
        assertThat(SafeToStop.lag(leader, ofEpoch(behind, 4))).isEqualTo(Long.MAX_VALUE);
        assertThat(SafeToStop.lag(joined, leader)).isZero();
    }

    private static ServerReport ofEpoch(ServerReport server, long epoch) {
        return new ServerReport(
                server.address(),
                server.sid(),
                null,
                server.version(),
                server.role(),
                true,
                epoch,
                server.zxid(),
                0,
                null,
                null,
                0,
                0);
    }

    @Test
    void aVoterThatIsTooSmallIsNotCalledSynchronizing() {
        ServerReport plain = synchronizing(1);
        ServerReport small = new ServerReport(
                plain.address(),
                1L,
                null,
                plain.version(),
                plain.role(),
                false,
                plain.epoch(),
                plain.zxid(),
                0,
                null,
                plain.standing(),
                0,
                0,
                List.of(OverloadCount.TOO_SMALL),
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                null,
                OwnView.UNKNOWN);

        assertThat(judge(ensemble(small, following(2, ZXID), leading(3, ZXID)), 2)
                        .reason())
                .contains("too small")
                .doesNotContain("synchronizing");
    }

    @Test
    void aVoterThatLagsInTimeDoesNotCount() {
        ServerReport plain = leading(3, ZXID);
        ServerReport leader = new ServerReport(
                plain.address(),
                3L,
                null,
                plain.version(),
                plain.role(),
                true,
                plain.epoch(),
                plain.zxid(),
                0,
                null,
                plain.standing(),
                0,
                0,
                List.of(),
                null,
                null,
                List.of(),
                List.of(1L),
                List.of(),
                null,
                OwnView.UNKNOWN);
        EnsembleReport all = ensemble(following(1, ZXID - 60), following(2, ZXID), leader);

        assertThat(judge(all, 2).isSafe()).isFalse();
        assertThat(judge(all, 1).isSafe()).isTrue();
    }
}
