package io.matriarch.sim;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.WorldParts;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import org.junit.jupiter.api.Test;

/** The defects that elections with datagrams had in ZooKeeper, one by one (ELECTION-9.3). */
@ReleaseTier
class BrokenDatagramElectionsTest {
    private static void isCaught(Defect defect, ElectionAlgorithm algorithm) {
        defect.during(() -> DefectAssertions.inAnyRun()
                .by(Invariant.DECISION_QUORUM)
                .isCaught(WorldParts.CORRECT.withDatagrams(algorithm)));
    }

    /** ZOOKEEPER-1082: the longest log wins, though it is of an old epoch, and the others refuse it. */
    @Test
    void a_aVoteWithoutItsEpochIsCaught() {
        Defect.answers("election.DatagramElection.stepsDownForNewerHistory", false)
                .and(Defect.changes("election.Vote.withEpochInZxid", EpochForgotten.class))
                .during(() -> DefectAssertions.inAnyRun()
                        .by(Invariant.PROGRESS)
                        .isCaught(WorldParts.CORRECT.withDatagrams(ElectionAlgorithm.DATAGRAMS)));
    }

    /** A vote claims its last transaction, and no more. */
    static final class EpochForgotten {
        private EpochForgotten() {}

        @Advice.OnMethodExit
        @SuppressWarnings("UnusedVariable") // what is written to it is the answer
        static void exit(
                @Advice.This Object vote,
                @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object claimed) {
            claimed = vote;
        }
    }

    /** ZOOKEEPER-480, ZOOKEEPER-975: the others follow a leader that has died. */
    @Test
    void b_aLeaderFollowedWithoutItsOwnWordIsCaught() {
        isCaught(
                Defect.answers("election.auth.AuthElectionAttempt.isFromLeaderItself", true),
                ElectionAlgorithm.DATAGRAMS);
    }

    /** ZOOKEEPER-975: it heard all, and they vote for others. */
    @Test
    void c_aLeaderBecauseAllWereHeardIsCaught() {
        isCaught(Defect.answers("election.auth.AuthElectionAttempt.backs", true), ElectionAlgorithm.DATAGRAMS);
    }

    @Test
    void aVoteThatCarriesAnotherChallengeAndCountsIsCaught() {
        isCaught(
                Defect.answers("election.auth.AuthFastLeaderElection.isAdmitted", true),
                ElectionAlgorithm.CHALLENGED_DATAGRAMS);
    }

    @Test
    void k_anAnswerToAnotherQuestionThatCountsIsCaught() {
        isCaught(Defect.answers("election.poll.PollingAttempt.isAwaited", true), ElectionAlgorithm.POLLS);
    }
}
