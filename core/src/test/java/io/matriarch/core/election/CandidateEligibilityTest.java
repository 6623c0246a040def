package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.Zxid;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which candidates a server may vote for, and when an exclusion ends (ELECTION-3.3, ELECTION-3.6). */
class CandidateEligibilityTest {
    private static final Vote ONE = vote(1, 9, 1);
    private static final Vote TWO = vote(2, 9, 1);
    private static final Vote THREE = vote(3, 9, 1);
    private static final Vote ABSTENTION = Vote.ofNonVoter(new Zxid(9), 1);

    @Test
    void aServerWithoutAQuorumPortDoesNotAdoptAnOldVoteForItself() {
        ElectionFixture three = new ElectionFixture(3, 3).looking(THREE);
        three.election.quorumPortChecked(three.now(), "taken");
        three.looks(1, THREE, 1).afterMillis(ElectionFixture.TIMING.finalWaitMillis());
        assertThat(three.attempt.candidate()).isEqualTo(ABSTENTION.leader());
        assertThat(three.decidedFor()).isNull();
    }

    @Test
    void aServerWhoseQuorumPortBecameFreeWhileJoiningAdoptsAVoteForItself() {
        ElectionFixture three = new ElectionFixture(3, 3).looking(THREE);
        three.election.quorumPortChecked(three.now(), "taken");
        three.leads(2, TWO, 1).election.quorumPortChecked(three.now(), null);
        assertThat(three.looks(1, THREE, 2).attempt.candidate()).isEqualTo(THREE.leader());
    }

    @Test
    void aVoteThatOverstatesThisServersHistoryEndsTheCurrentRound() {
        ElectionFixture three = new ElectionFixture(3, 3).looking(THREE).looks(1, vote(3, 10, 1), 1);
        assertThat(three.saidTo(1)).containsExactly("LOOKING (3, 9, 1) round 2");
        assertThat(three.traced(TraceEvent.DecisionDropped.class))
                .singleElement()
                .satisfies(dropped -> assertThat(dropped.reason()).contains("server 1", "stale"));
    }

    @Test
    void anAbstentionDoesNotLowerAVoteWithinItsRound() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE).looks(2, THREE, 1);
        assertThat(one.looks(3, ABSTENTION, 1).attempt.candidate()).isEqualTo(THREE.leader());
    }

    @Test
    void aNonVoterAdoptsTheBestCandidateRegardlessOfItsOwnLog() {
        ElectionFixture joining = new ElectionFixture(4, 3).looking(Vote.ofNonVoter(new Zxid(20), 1));
        joining.looks(2, TWO, 1).looks(1, ONE, 1);
        assertThat(joining.saidTo(3)).containsExactly("LOOKING (2, 9, 1) round 1");
    }

    @Test
    void theOnlyServerWithTheWholeHistoryResumesItsCandidacyForVotersInAnOlderRound() {
        ElectionFixture three = new ElectionFixture(3, 3).looking(THREE);
        three.election.reachability().wasNotJoined(three.now(), 4_000);
        three.looking(THREE).looks(1, vote(1, 8, 1), 1);
        assertThat(three.saidTo(1)).containsExactly("LOOKING (3, 9, 1) round 2");
    }

    @Test
    void anExclusionEndsAfterTheReportedNumberOfRounds() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE).couldNotJoin(THREE.leader());
        int rounds = one.traced(TraceEvent.LeaderUnreachable.class).get(0).rounds();
        for (int round = 1; round < rounds; round++) {
            assertThat(one.looks(3, THREE, one.election.round()).attempt.candidate())
                    .isEqualTo(ONE.leader());
            one.starts(ONE);
        }
        assertThat(one.looks(3, THREE, one.election.round()).attempt.candidate())
                .isEqualTo(THREE.leader());
    }

    @Test
    void aTimedOutExclusionIsReportedOnce() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE);
        ExcludedCandidates excluded = new ExcludedCandidates(ONE.leader());
        excluded.add(one.now(), THREE.leader());
        assertThat(excluded.readmitOverdue(one.now(), 0)).isFalse();
        assertThat(excluded.readmitOverdue(one.afterMillis(60_000).now(), 0)).isTrue();
        assertThat(excluded.readmitOverdue(one.now(), 0)).isFalse();
    }

    @Test
    void failedConnectionsDoNotAddUpAcrossElections() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE);
        one.election.reachability().triedToJoin(one.now(), THREE.leader(), 600, 1_000, "refused");
        one.election.finish(one.leads(2, TWO, 1).attempt.decision());

        one.looking(ONE).election.reachability().triedToJoin(one.now(), THREE.leader(), 600, 1_000, "refused");

        assertThat(one.looks(3, THREE, 2).attempt.candidate()).isEqualTo(THREE.leader());
    }

    @Test
    void onlyAChangeInTheAvailabilityOfTheQuorumPortIsReported() {
        Reachability reachability = new ElectionFixture(1, 3).election.reachability();
        assertThat(Stream.of(null, "taken", "taken", "no such address", null).map(reachability::portChecked))
                .containsExactly(false, true, false, false, true);
    }

    @Test
    void overUdpOnlyAVoterWithATrustedHistoryVotes() {
        FastLeaderElection one = new ElectionFixture(1, 3).election;
        for (Vote own : List.of(ONE, Vote.OF_OBSERVER, Vote.OF_EMPTY_VOTER, vote(1, Zxid.NONE.value(), -1))) {
            ZxidCandidateFilter candidates = new ZxidCandidateFilter(one.membership(), one.reachability(), own);
            assertThat(candidates.hasVote()).as("%s", own).isEqualTo(own.equals(ONE));
            assertThat(candidates.beats(THREE.withEpochInZxid(), null)).isEqualTo(own.equals(ONE));
        }
    }
}
