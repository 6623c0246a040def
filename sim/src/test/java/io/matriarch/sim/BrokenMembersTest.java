package io.matriarch.sim;

import io.matriarch.core.election.ElectionDefects;
import io.matriarch.core.peer.PeerDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import io.matriarch.sim.world.WorldParts;
import org.junit.jupiter.api.Test;

/**
 * The defects of ELECTION-7.1 to ELECTION-7.3 that need servers which disagree about who votes, or which hear somebody who is no
 * member.
 */
@ReleaseTier
class BrokenMembersTest {
    /** ZOOKEEPER-764, ZOOKEEPER-2988: a vote for a server that does not vote, to our knowledge. */
    @Test
    void aVoteForAServerThatDoesNotVoteIsCaught() {
        DefectAssertions.in(Focus.MEMBERSHIP)
                .by(Invariant.VOTERS_COUNT)
                .isCaught(Defect.answers("election.FastElectionAttempt.mayLead", true));
    }

    /** ZOOKEEPER-764: with the rule of weights off too, which holds the one above up, such a server is elected. */
    @Test
    void anElectedServerThatDoesNotVoteIsCaught() {
        DefectAssertions.in(Focus.MEMBERSHIP)
                .by(Invariant.VOTERS_COUNT, Invariant.ELECTABLE)
                .isCaught(Defect.answers("election.FastElectionAttempt.mayLead", true)
                        .and(Defect.answers("election.CandidateFilter.isCandidate", true)));
    }

    /** ZOOKEEPER-1789, ZOOKEEPER-2988: a vote from a server that does not vote. */
    @Test
    void aVoteFromAServerThatDoesNotVoteIsCaught() {
        DefectAssertions.in(Focus.STRANGERS)
                .by(Invariant.VOTERS_COUNT)
                .isCaught(Defect.answers("election.FastElectionAttempt.isNonVoter", false));
    }

    /** ZOOKEEPER-1807. */
    @Test
    void votesToldToObserversAreCaught() {
        DefectAssertions.in(Focus.UNREACHABLE_LEADERS)
                .by(Invariant.TOLD_WHEN_ASKED)
                .isCaught(Defect.changes("election.VoteBroadcaster.recipients", ElectionDefects.ObserversToo.class));
    }

    /** ELECTION-7.3: voters and observers that answer each other for ever. */
    @Test
    void anAnswerToSomebodyWhoDoesNotLookIsCaught() {
        DefectAssertions.in(Focus.STRANGERS)
                .by(Invariant.TOLD_WHEN_ASKED)
                .isCaught(Defect.answers("election.FastLeaderElection.isAsking", true));
    }

    /** ZOOKEEPER-2212. */
    @Test
    void aConfigurationAdoptedWhileServingIsCaught() {
        DefectAssertions.in(Focus.MEMBERSHIP)
                .by(Invariant.ADOPTED_WHILE_LOOKING)
                .isCaught(Defect.changes("peer.Following.notified", PeerDefects.AdoptsAlways.class)
                        .and(Defect.changes("peer.Leading.notified", PeerDefects.AdoptsAlways.class)));
    }

    /** 3829, and the restarts of ELECTION-7.3. */
    @Test
    void aConfigurationAdoptedWhereMembersNeverChangeIsCaught() {
        DefectAssertions.in(Focus.STRANGERS)
                .by(Invariant.ADOPTED_WHILE_LOOKING)
                .isCaught(Defect.changes("peer.NotifiedConfiguration.adopt", PeerDefects.AdoptsWhereFixed.class));
    }

    /** ELECTION-7.3. */
    @Test
    void aServerThatABadConfigurationEndsIsCaught() {
        DefectAssertions.in(Focus.MEMBERSHIP)
                .by(Invariant.NO_CRASH)
                .isCaught(Defect.changes("peer.NotifiedConfiguration.adopt", PeerDefects.FailsOnBadText.class));
    }

    /** ZOOKEEPER-1783. */
    @Test
    void aFirstConfigurationWithoutVersionIsCaught() {
        DefectAssertions.in(Focus.MEMBERSHIP)
                .by(Invariant.CONFIGURATION_LABELLED)
                .isCaught(Defect.skips("zab.role.ConfigurationActivation.labelFirst"));
    }

    /** ZOOKEEPER-3769. */
    @Test
    void aServerThatAMalformedMessageDeafensIsCaught() {
        DefectAssertions.in(Focus.STRANGERS)
                .by(Invariant.PROGRESS)
                .isCaught(WorldParts.CORRECT.withElectionPort(WorldParts.ElectionPort.DEAFENED_BY_MALFORMED));
    }

    /** ZOOKEEPER-547, ZOOKEEPER-893, ZOOKEEPER-2186. */
    @Test
    void aServerThatAMalformedMessageEndsIsCaught() {
        DefectAssertions.in(Focus.STRANGERS)
                .by(Invariant.NO_CRASH)
                .isCaught(WorldParts.CORRECT.withElectionPort(WorldParts.ElectionPort.ENDED_BY_MALFORMED));
    }
}
