package io.matriarch.sim;

import io.matriarch.core.election.ElectionDefects;
import io.matriarch.core.peer.PeerDefects;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Fault;
import io.matriarch.sim.world.WorldParts;
import io.matriarch.sim.world.WorldParts.Bias;
import org.junit.jupiter.api.Test;

/**
 * The defects of ELECTION-7.1 to ELECTION-7.3 that need servers which disagree about who votes, or which hear somebody who is no
 * member.
 */
class BrokenMembersTest {
    private static DefectAssertions withStrangers(int seeds) {
        return DefectAssertions.withinSeeds(seeds).under(Fault.STRANGERS, Fault.KILL, Fault.PARTITION);
    }

    /** ZOOKEEPER-764, ZOOKEEPER-2988: a vote for a server that does not vote, to our knowledge. */
    @Test
    void aVoteForAServerThatDoesNotVoteIsCaught() {
        DefectAssertions.withinSeeds(20)
                .by(Invariant.VOTERS_COUNT)
                .isCaught(Defect.answers("election.FastElectionAttempt.mayLead", true), Bias.RECONFIGURED);
    }

    /** ZOOKEEPER-764: with the rule of weights off too, which holds the one above up, such a server is elected. */
    @Test
    void anElectedServerThatDoesNotVoteIsCaught() {
        DefectAssertions.withinSeeds(20)
                .by(Invariant.VOTERS_COUNT, Invariant.ELECTABLE)
                .isCaught(
                        Defect.answers("election.FastElectionAttempt.mayLead", true)
                                .and(Defect.answers("election.CandidateFilter.isCandidate", true)),
                        Bias.RECONFIGURED);
    }

    /** ZOOKEEPER-1789, ZOOKEEPER-2988: a vote from a server that does not vote. */
    @Test
    void aVoteFromAServerThatDoesNotVoteIsCaught() {
        withStrangers(20)
                .by(Invariant.VOTERS_COUNT)
                .isCaught(Defect.answers("election.FastElectionAttempt.isNonVoter", false), Bias.OBSERVED);
    }

    /** ZOOKEEPER-1807. */
    @Test
    void votesToldToObserversAreCaught() {
        DefectAssertions.withinSeeds(5)
                .by(Invariant.TOLD_WHEN_ASKED)
                .isCaught(
                        Defect.changes("election.VoteBroadcaster.recipients", ElectionDefects.ObserversToo.class),
                        Bias.OBSERVED);
    }

    /** ELECTION-7.3: voters and observers that answer each other for ever. */
    @Test
    void anAnswerToSomebodyWhoDoesNotLookIsCaught() {
        withStrangers(10)
                .by(Invariant.TOLD_WHEN_ASKED)
                .isCaught(Defect.answers("election.FastLeaderElection.isAsking", true), Bias.OBSERVED);
    }

    /** ZOOKEEPER-2212. */
    @Test
    void aConfigurationAdoptedWhileServingIsCaught() {
        withStrangers(10)
                .by(Invariant.ADOPTED_WHILE_LOOKING)
                .isCaught(
                        Defect.changes("peer.Following.notified", PeerDefects.AdoptsAlways.class)
                                .and(Defect.changes("peer.Leading.notified", PeerDefects.AdoptsAlways.class)),
                        Bias.RECONFIGURED);
    }

    /** 3829, and the restarts of ELECTION-7.3. */
    @Test
    void aConfigurationAdoptedWhereMembersNeverChangeIsCaught() {
        withStrangers(20)
                .by(Invariant.ADOPTED_WHILE_LOOKING)
                .isCaught(
                        Defect.changes("peer.NotifiedConfiguration.adopt", PeerDefects.AdoptsWhereFixed.class),
                        Bias.OBSERVED);
    }

    /** ELECTION-7.3. */
    @Test
    void aServerThatABadConfigurationEndsIsCaught() {
        withStrangers(10)
                .by(Invariant.NO_CRASH)
                .isCaught(
                        Defect.changes("peer.NotifiedConfiguration.adopt", PeerDefects.FailsOnBadText.class),
                        Bias.RECONFIGURED);
    }

    /** ZOOKEEPER-1783. */
    @Test
    void aFirstConfigurationWithoutVersionIsCaught() {
        DefectAssertions.withinSeeds(80)
                .by(Invariant.CONFIGURATION_LABELLED)
                .isCaught(Defect.skips("zab.role.ConfigurationActivation.labelFirst"), Bias.RECONFIGURED);
    }

    /** ZOOKEEPER-3769. */
    @Test
    void aServerThatAMalformedMessageDeafensIsCaught() {
        withStrangers(12)
                .by(Invariant.PROGRESS)
                .isCaught(WorldParts.CORRECT
                        .withBias(Bias.OBSERVED)
                        .withElectionPort(WorldParts.ElectionPort.DEAFENED_BY_MALFORMED));
    }

    /** ZOOKEEPER-547, ZOOKEEPER-893, ZOOKEEPER-2186. */
    @Test
    void aServerThatAMalformedMessageEndsIsCaught() {
        withStrangers(10)
                .by(Invariant.NO_CRASH)
                .isCaught(WorldParts.CORRECT
                        .withBias(Bias.OBSERVED)
                        .withElectionPort(WorldParts.ElectionPort.ENDED_BY_MALFORMED));
    }
}
