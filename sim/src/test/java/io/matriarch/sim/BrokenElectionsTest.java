package io.matriarch.sim;

import io.matriarch.core.election.ElectionDefects;
import io.matriarch.core.peer.PeerDefects;
import io.matriarch.core.zab.learner.LearnerDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import io.matriarch.sim.world.WorldParts;
import org.junit.jupiter.api.Test;

/** The defects of ELECTION-7.1 and ELECTION-7.2 that a server of ours could have, one by one. */
@ReleaseTier
class BrokenElectionsTest {
    /** ZOOKEEPER-131, ZOOKEEPER-480, ZOOKEEPER-569. */
    @Test
    void aLeaderJoinedWithoutItsOwnWordIsCaught() {
        DefectAssertions.in(Focus.ELECTIONS)
                .by(Invariant.DECISION_QUORUM)
                .isCaught(Defect.changes("election.SettledVotes.leaderNamedIn", ElectionDefects.AnyonesWord.class));
    }

    /** ZOOKEEPER-491, ZOOKEEPER-498. */
    @Test
    void anElectionThatAsksNoWeightsIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.ELECTABLE)
                .isCaught(Defect.answers("election.CandidateFilter.isCandidate", true));
    }

    /** ELECTION-3.13. */
    @Test
    void aDecliningLeaderThatStaysAmongZooKeeperServersIsCaught() {
        DefectAssertions.in(Focus.MIXED_ELECTIONS)
                .by(Invariant.PROGRESS)
                .isCaught(Defect.answers("zab.leader.PreferredLeader.isResignationDue", false));
    }

    /** ZOOKEEPER-975. */
    @Test
    void aDecisionBecauseAllAnsweredIsCaught() {
        DefectAssertions.in(Focus.ELECTIONS)
                .by(Invariant.DECISION_QUORUM)
                .isCaught(Defect.changes("election.RoundVotes.isElected", ElectionDefects.EverybodyAnswered.class));
    }

    /** ZOOKEEPER-1419. */
    @Test
    void anOrderOfVotesWithoutTheEpochIsCaught() {
        DefectAssertions.in(Focus.STRAY_TAILS)
                .by(Invariant.VOTES_RISE)
                .isCaught(Defect.changes("election.CandidateFilter.beats", ElectionDefects.EpochIgnored.class));
    }

    /** ZOOKEEPER-3537. */
    @Test
    void aLeadersWordThatIsPassedOverOnceIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.LEADER_JOINED)
                .isCaught(Defect.changes(
                        "election.FastElectionAttempt.recordSettledVote", ElectionDefects.PassedOverOnce.class));
    }

    /** ZOOKEEPER-3479. */
    @Test
    void anElectionTimedByItsLastRoundIsCaught() {
        DefectAssertions.in(Focus.ELECTIONS)
                .by(Invariant.ELECTION_TIMED)
                .isCaught(Defect.changes(
                        "election.FastLeaderElection.beginRound", ElectionDefects.TimedByLastRound.class));
    }

    /** ZOOKEEPER-1810. */
    @Test
    void aWordThatDoesNotNameItsFormIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.FORM_OF_WORDS)
                .isCaught(
                        Defect.changes("election.FastLeaderElection.notification", ElectionDefects.WithoutForm.class));
    }

    /** ZOOKEEPER-481, ZOOKEEPER-512. */
    @Test
    void aLastWordLostWithItsConnectionIsCaught() {
        DefectAssertions.in(Focus.ELECTIONS)
                .by(Invariant.LAST_WORD_TOLD)
                .isCaught(WorldParts.CORRECT.withElectionPort(WorldParts.ElectionPort.FORGETS_LAST_WORD));
    }

    /** ZOOKEEPER-1732, ZOOKEEPER-1805, ZOOKEEPER-1818. */
    @Test
    void anEpochThatIsNotToldIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.NEW_EPOCH_TOLD)
                .isCaught(Defect.changes("election.Decision.servingIn", ElectionDefects.TellsOldEpoch.class));
    }

    /** 2845 (ZAB-D14). */
    @Test
    void aVoteForWhatIsAppliedIsCaught() {
        DefectAssertions.in(Focus.TRANSFERS)
                .by(Invariant.VOTE_DURABLE)
                .isCaught(Defect.changes("peer.Looking.ownVote", PeerDefects.VotesForWhatIsApplied.class));
    }

    /** ZOOKEEPER-3109. */
    @Test
    void aHopelessLeaderThatWaitsIsCaught() {
        DefectAssertions.in(Focus.FAILOVERS)
                .by(Invariant.HOPELESS_LEADER, Invariant.PROGRESS)
                .isCaught(Defect.skips("zab.leader.Leader.resignIfHopeless"));
    }

    /** ELECTION-F9; ZOOKEEPER-3109: it may lead by our vote, and waits for us. */
    @Test
    void aPromisedVoteThatIsTakenBackInSilenceIsCaught() {
        DefectAssertions.in(Focus.ELECTIONS)
                .by(Invariant.FORSAKEN_TOLD)
                .isCaught(Defect.skips("election.FastElectionAttempt.notifyAbandonedCandidates"));
    }

    /** ZOOKEEPER-1514. */
    @Test
    void aLeaderByWordsOfAnotherRoundIsCaught() {
        DefectAssertions.in(Focus.MIXED_ELECTIONS)
                .by(Invariant.DECISION_QUORUM)
                .isCaught(Defect.answers("election.RoundVotes.isOfThisRound", true));
    }

    /** ZOOKEEPER-3398. */
    @Test
    void anApproachThatLastsForLongIsCaught() {
        DefectAssertions.in(Focus.UNREACHABLE_LEADERS)
                .by(Invariant.APPROACH_GIVEN_UP)
                .isCaught(Defect.changes("zab.role.JoinTimeout.standardMillis", PeerDefects.Stubborn.class));
    }

    /** It is elected for its id again and again, while others could lead. */
    @Test
    void anUnreachableServerThatIsElectedAgainIsCaught() {
        DefectAssertions.in(Focus.UNREACHABLE_LEADERS)
                .by(Invariant.UNREACHABLE_PASSED_OVER)
                .isCaught(Defect.skips("election.Reachability.passOver"));
    }

    /** Who gives way to others would follow a leader that lacks what it has, and that may be committed. */
    @Test
    void aVoteForAnOlderHistoryBecauseNobodyCanFollowUsIsCaught() {
        DefectAssertions.in(Focus.UNREACHABLE_LEADERS)
                .by(Invariant.VOTES_RISE, Invariant.VOTE_DURABLE)
                .isCaught(Defect.changes("election.CandidateFilter.abstention", ElectionDefects.ForAnyHistory.class));
    }

    /** 4712, 4541 (ZAB-D7): what is appended after LOOKING began. */
    @Test
    void aVoteAheadOfTheLogIsCaught() {
        DefectAssertions.in(Focus.TRANSFERS)
                .by(Invariant.VOTE_DURABLE)
                .isCaught(Defect.changes("zab.log.DurabilityGate.whenStored", LearnerDefects.VotesAtOnce.class));
    }

    /** ZOOKEEPER-2678. */
    @Test
    void aDatabaseReadAnewAfterALeaderIsLostIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.DATABASE_KEPT)
                .isCaught(Defect.changes("zab.learner.Learner.leave", LearnerDefects.DatabaseReadAnew.class));
    }

    /** ZAB-7.2, step 3. */
    @Test
    void aLeaderThatTakesANewerHistoryIsCaught() {
        DefectAssertions.in(Focus.STRAY_TAILS)
                .by(Invariant.NEWEST_LEADS)
                .isCaught(Defect.answers("zab.leader.VoterSupport.isAheadOfUs", false));
    }
}
