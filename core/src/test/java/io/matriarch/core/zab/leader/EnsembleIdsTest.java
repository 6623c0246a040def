package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader's rules for ensemble IDs (ZAB-20). */
class EnsembleIdsTest {
    private static PeerFixture leader(EnsembleId id, long epoch) {
        return new PeerFixture(
                        3,
                        3,
                        new MemoryDisk()
                                .epochs(epoch, epoch)
                                .log(entries(epoch, 1, 2))
                                .ofEnsemble(id))
                .elected();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0, DIFF", "7, 7, 7, DIFF", "7, 0, 7, SNAP", "0, 7, 7, SNAP"})
    void anIdThatOnlyOneSideHasIsSharedAndRequiresASnapshot(
            long ofLeader, long ofLearner, long offered, String method) {
        LearnerInfo info = new LearnerInfo(
                new ServerId(1),
                LearnerInfo.PROTOCOL_VERSION,
                0,
                Capabilities.OUR_CAPABILITIES,
                new EnsembleId(ofLearner));
        ScriptedLearner one = leader(new EnsembleId(ofLeader), 1).learner(1);
        one.sends(PacketType.FOLLOWERINFO, z(1, 0), info.encode()).ackEpoch(1, z(1, 2));
        assertThat(LeaderInfo.decode(one.packets(PacketType.LEADERINFO).get(0).data())
                        .ensemble())
                .isEqualTo(new EnsembleId(offered));
        assertThat(one.got().get(1)).startsWith(method);
    }

    @Test
    void aBackupWithoutTheIdStillReceivesADiff() {
        PeerFixture leader = leader(new EnsembleId(7), 1);
        leader.leadsWith(2);
        ScriptedLearner backup = leader.learner(9).withoutEnsembleId().ofObservers();
        assertThat(backup.synchronizes(1, 1, z(1, 1)).got()).contains("DIFF (1,2)");
    }

    @Test
    void aMemberFromBeforeARecoveryDoesNotEvictItsReplacement() {
        PeerFixture leader = leader(EnsembleId.ofRecovery(5, 2), 5);
        ScriptedLearner replacement = leader.learner(1).followerInfo(5);
        assertThat(leader.learner(1).followerInfo(4).got()).containsExactly("CLOSED");
        assertThat(replacement.got()).containsExactly("LEADERINFO (6,0)");
    }
}
