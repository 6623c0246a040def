package io.matriarch.sim;

import io.matriarch.core.peer.PeerConfig;
import io.matriarch.core.quorum.MajorityVerifier;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.core.zab.leader.LeaderDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import io.matriarch.sim.world.WorldParts;
import io.matriarch.sim.world.WorldParts.StoredReport;
import io.matriarch.wire.ServerId;
import java.util.Collection;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * The simulation bites: servers that are broken on purpose are caught within a stated number of seeds, by an invariant
 * that names the defect.
 */
@ReleaseTier
class BrokenVariantsTest {
    private static final WorldParts CORRECT = WorldParts.CORRECT;

    @Test
    void anAckBeforeTheForceIsCaught() {
        WorldParts broken = new WorldParts(CORRECT.fileSystem(), CORRECT.tuning(), StoredReport.BEFORE_FORCE);
        DefectAssertions.inAnyRun()
                .by(Invariant.ACK_STORED, Invariant.COMMIT_QUORUM)
                .isCaught(broken);
    }

    @Test
    void aQuorumOfOneLessThanAMajorityIsCaught() {
        WorldParts broken = withTuning(config -> config.majority(OneLessThanAMajority::new));
        DefectAssertions.inAnyRun()
                .by(
                        Invariant.COMMIT_QUORUM,
                        Invariant.ESTABLISHED_QUORUM,
                        Invariant.DECISION_QUORUM,
                        Invariant.ONE_LEADER_PER_EPOCH)
                .isCaught(broken);
    }

    @Test
    void anEpochFileThatIsNotForcedIsCaught() {
        WorldParts broken = new WorldParts(UnsyncedEpochFiles::new, CORRECT.tuning(), CORRECT.storedReport());
        DefectAssertions.inAnyRun()
                .by(
                        Invariant.PROMISED_EPOCH_STORED,
                        Invariant.NEWLEADER_STORED,
                        Invariant.NEWLEADER_ACK_STORED,
                        Invariant.EPOCHS_ON_DISK)
                .isCaught(broken);
    }

    /** Needs elections that go over several rounds, so it gets the faults that make them. */
    @Test
    void votesKeptAcrossRoundsAreCaught() {
        DefectAssertions.in(Focus.ELECTIONS)
                .by(Invariant.DECISION_QUORUM, Invariant.NO_INVENTED_VOTE)
                .isCaught(Defect.skips("election.RoundVotes.clear")
                        .and(Defect.answers("election.RoundVotes.isOfThisRound", true)));
    }

    @Test
    void aConfigurationCommittedByTheOldQuorumAloneIsCaught() {
        DefectAssertions.in(Focus.MEMBERSHIP)
                .by(Invariant.CONFIGURATION_QUORUMS)
                .isCaught(Defect.changes("zab.leader.CommitTracker.isOnQuorum", LeaderDefects.OldQuorumAlone.class));
    }

    private static WorldParts withTuning(UnaryOperator<PeerConfig> change) {
        return new WorldParts(CORRECT.fileSystem(), change, CORRECT.storedReport());
    }

    private static final class OneLessThanAMajority implements QuorumVerifier {
        private final MajorityVerifier correct;

        OneLessThanAMajority(Collection<ServerId> voters) {
            correct = new MajorityVerifier(voters);
        }

        @Override
        public SortedSet<ServerId> voters() {
            return correct.voters();
        }

        @Override
        public boolean isQuorum(Predicate<ServerId> has) {
            return voters().stream().filter(has).count() >= Math.max(1, voters().size() / 2);
        }

        @Override
        public long weight(ServerId sid) {
            return correct.weight(sid);
        }
    }
}
