package io.matriarch.admin.restart;

import static io.matriarch.admin.discovery.Reports.apache;
import static io.matriarch.admin.discovery.Reports.down;
import static io.matriarch.admin.discovery.Reports.ensemble;
import static io.matriarch.admin.discovery.Reports.following;
import static io.matriarch.admin.discovery.Reports.leading;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.OwnView;
import io.matriarch.admin.discovery.Reports;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.status.EnsembleWarnings;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the verdicts about servers that disagree about their ensemble, or do not report it. */
class DifferingViewsTest {
    private static final long ZXID = 0x5_0000_2000L;
    private static final long OTHER_ID = 0x7000_0000_0000_0001L;
    private static final String ONE = "server.1=zk1:1:2";

    @Test
    void voterWithMoreVotersInItsFile_countsOnlyWithAQuorumOfThose() {
        EnsembleReport report = ensemble(listing(following(1, ZXID), 5), following(2, ZXID), leading(3, ZXID));

        assertThat(stop(report, 2).outcome()).isEqualTo(Outcome.NOT_DONE);
        assertThat(stop(report, 2).reason()).contains("server 1 lists the voters [1, 2, 3, 4, 5]");
        assertThat(stop(report, 1).outcome()).isEqualTo(Outcome.DONE);
        assertThat(EnsembleWarnings.of(report, null)).singleElement().asString().startsWith("server 1 lists");
    }

    /** Discovery takes the membership from the leader with the highest epoch, which is the one with the wrong file. */
    @Test
    void leaderThatListsOnlyItself_isTheOneToStop() {
        EnsembleReport report = ensemble(
                ONE, listing(leading(1, ZXID), 1), listing(following(2, ZXID), 3), listing(leading(3, ZXID), 3));

        assertThat(report.describeRivalLeader()).contains("stop server 1");
        assertThat(EnsembleWarnings.of(report, null))
                .anyMatch(warning -> warning.contains("stop server 1"))
                .noneMatch(warning -> warning.contains("not a member"));
    }

    /** Servers 2 and 3 were the quorum, and server 3 has failed. */
    @Test
    void leaderThatListsOnlyItself_isDisputedByAVoterWithoutALeader() {
        EnsembleReport report = ensemble(ONE, listing(leading(1, ZXID), 1), listing(looking(2, 5), 3), down(3));

        assertThat(report.soleLeader()).isNull();
        assertThat(stop(report, 2).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(stop(report, 3).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(EnsembleWarnings.of(report, null))
                .anyMatch(warning -> warning.contains("stop server 1"))
                .noneMatch(warning -> warning.contains("not a member"));
    }

    @Test
    void leaderThatListsOnlyItself_isNotDisputedByAnEmptyOrRemovedServerOrOneFromBeforeARecovery() {
        ServerReport leader = listing(leading(1, ZXID), 1, 1);

        for (ServerReport other :
                List.of(listing(looking(2, 0), 2), listing(looking(2, 5), 1), listing(looking(2, 5), 3, OTHER_ID))) {
            EnsembleReport report = ensemble(ONE, leader, other);
            assertThat(report.soleLeader()).isEqualTo(leader);
            assertThat(stop(report, 2).outcome()).isEqualTo(Outcome.DONE);
        }
    }

    /** An ensemble with a ZooKeeper voter has no ID. */
    @Test
    void recoveredLeader_isNotDisputedByAFormerMemberWithoutAnId() {
        ServerReport leader =
                listing(leading(1, ZXID), 1, EnsembleId.ofRecovery(5, 0).value());

        assertThat(ensemble(ONE, leader, listing(looking(2, 4), 3)).soleLeader())
                .isEqualTo(leader);
    }

    /** The later leader is server 3, which the lone server's membership hides from discovery. */
    @Test
    void followerOfALaterLeader_isAWarning() {
        ServerReport follower = Reports.inEpoch(following(2, ZXID), 6);
        EnsembleReport report = ensemble(ONE, listing(leading(1, ZXID), 1), listing(follower, 3));

        assertThat(EnsembleWarnings.outcome(report)).isEqualTo(Outcome.NOT_DONE);
        assertThat(EnsembleWarnings.of(report, null)).anyMatch(warning -> warning.contains("follows a later leader"));
    }

    @Test
    void onlyVoterOfAnotherEnsemble_isNotToBeStopped() {
        EnsembleReport report = ensemble(
                listing(leading(1, ZXID), 1, OTHER_ID),
                listing(following(2, ZXID), 3, 1),
                listing(leading(3, ZXID), 3, 1));

        assertThat(report.describeRivalLeader()).contains("different ensembles").doesNotContain("stop");
        assertThat(EnsembleWarnings.of(report, null)).noneMatch(warning -> warning.contains("stop server"));
    }

    @Test
    void voterThatIsAddedByRollingRestart_isNeededByThoseThatListIt() {
        EnsembleReport report = ensemble(
                listing(following(1, ZXID), 4), following(2, ZXID), leading(3, ZXID), listing(following(4, ZXID), 4));
        assertThat(stop(report, 2).outcome()).isEqualTo(Outcome.DONE);

        EnsembleReport reduced =
                ensemble(listing(following(1, ZXID), 4), leading(3, ZXID), listing(following(4, ZXID), 4));
        assertThat(stop(reduced, 4).isSafe()).isFalse();
    }

    @Test
    void followerOfAnotherEnsemble_isNotPartOfTheQuorum() {
        EnsembleReport report =
                ensemble(of(following(1, ZXID), OTHER_ID), of(following(2, ZXID), 1), of(leading(3, ZXID), 1));

        assertThat(stop(report, 2).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(RestartPlan.obstacles(report))
                .singleElement()
                .asString()
                .contains("zk1:2181", "different ensembles");
        assertThat(EnsembleWarnings.outcome(report)).isEqualTo(Outcome.NOT_DONE);
    }

    @Test
    void twoLeaders_makeEveryStopUnknown() {
        assertThat(stop(ensemble(following(1, ZXID), leading(2, ZXID), leading(3, ZXID)), 1)
                        .outcome())
                .isEqualTo(Outcome.UNKNOWN);
    }

    /** ZooKeeper's follower reports the zxid of its last transaction, and its leader the start of the epoch. */
    @Test
    void zooKeeperFollowerThatHasOpenedASession_isInTheLeadersEpoch() {
        ServerReport leader = apache(3, PeerState.LEADING, "3.9.5", 0x1_0000_0000L);
        ServerReport follower = new ServerReport(
                leader.address(), 1L, null, "3.9.5", PeerState.FOLLOWING, true, 0, new Zxid(0), 1, null, null, 0, 0);

        assertThat(SafeToStop.lag(leader, follower)).isEqualTo(Long.MAX_VALUE);
        assertThat(SafeToStop.lag(leader, follower.withView(new OwnView(EnsembleId.NONE, null, 1L << 56))))
                .isZero();
    }

    /** They may be three of five. */
    @Test
    void listedServersWithoutAMembership_areNotAssumedToBeAll() {
        EnsembleReport report = new EnsembleReport(
                List.of(
                        apache(1, PeerState.FOLLOWING, "3.9.5", ZXID),
                        apache(2, PeerState.FOLLOWING, "3.9.5", ZXID),
                        apache(3, PeerState.LEADING, "3.9.5", ZXID)),
                null);

        assertThat(stop(report, 1).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(RestartPlan.obstacles(report)).containsExactly(SafeToStop.UNKNOWN_MEMBERS);
        assertThat(EnsembleWarnings.outcome(report)).isEqualTo(Outcome.UNKNOWN);
    }

    private static SafeToStop stop(EnsembleReport report, long sid) {
        return SafeToStop.of(report, report.server(sid));
    }

    private static ServerReport looking(long sid, long epoch) {
        return Reports.inEpoch(Reports.server(sid, PeerState.LOOKING, false, 0, 0, true), epoch);
    }

    private static ServerReport listing(ServerReport server, int voters) {
        return listing(server, voters, EnsembleId.NONE.value());
    }

    private static ServerReport listing(ServerReport server, int voters, long ensembleId) {
        String lines = IntStream.rangeClosed(1, voters)
                .mapToObj(sid -> "server." + sid + "=zk" + sid + ":1:2")
                .collect(Collectors.joining("\n"));
        return server.withView(new OwnView(new EnsembleId(ensembleId), Configuration.parse(lines), 0));
    }

    private static ServerReport of(ServerReport server, long ensembleId) {
        return server.withView(new OwnView(new EnsembleId(ensembleId), null, 0));
    }
}
