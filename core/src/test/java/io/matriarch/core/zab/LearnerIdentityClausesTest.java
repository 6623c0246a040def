package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.port.Effect;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.LearnerInfo;
import org.junit.jupiter.api.Test;

/** ZAB-20: the learner's side of the ensemble ID. */
class LearnerIdentityClausesTest {
    private static final EnsembleId OWN = new EnsembleId(7);
    private static final EnsembleId OTHER = new EnsembleId(9);

    private static PeerFixture follower(EnsembleId id, int transactions) {
        return new PeerFixture(
                1, 3, new MemoryDisk().epochs(1, 1).ofEnsemble(id).log(entries(1, 1, transactions)));
    }

    private static EnsembleId announcedTo(ScriptedLeader leader) {
        return LearnerInfo.decode(leader.packets().get(0).data()).ensemble();
    }

    @Test
    void aLearnerWithDataPromisesNothingToAnotherEnsemble() {
        PeerFixture follower = follower(OWN, 2);
        ScriptedLeader leader = follower.turnsTo(3).accepts().leaderInfo(2, OTHER);
        assertThat(announcedTo(leader)).isEqualTo(OWN);
        assertThat(leader.got()).containsExactly("FOLLOWERINFO (1,0)", "CLOSED");
        assertThat(follower.disk().acceptedEpoch()).isEqualTo(1);
    }

    @Test
    void aBlankLearnerStoresTheLeadersIdBeforeItAcknowledgesNewLeader() {
        PeerFixture follower = follower(OWN, 0);
        ScriptedLeader leader = follower.turnsTo(3).accepts().leaderInfo(2, OTHER);
        assertThat(announcedTo(leader)).isEqualTo(EnsembleId.NONE);
        follower.forget().holdStorage();
        leader.diff(Zxid.ZERO).newLeader(2);
        assertThat(follower.effects(Effect.StoreEnsembleId.class))
                .extracting(Effect.StoreEnsembleId::ensemble)
                .containsExactly(OTHER);
        assertThat(leader.got()).isEmpty();
        follower.stored();
        assertThat(leader.got()).containsExactly("ACK (2,0)");
    }

    @Test
    void aLearnerWithDataKeepsItsIdUnderAZooKeeperLeader() {
        PeerFixture follower = follower(OWN, 2);
        follower.follows(3, 2).disconnects();
        assertThat(announcedTo(follower.turnsTo(2).accepts())).isEqualTo(OWN);
    }

    @Test
    void aLearnerWithoutAnIdRefusesAnUnrelatedSnapshot() {
        PeerFixture follower = follower(EnsembleId.NONE, 2);
        ScriptedLeader leader = follower.turnsTo(3).accepts().leaderInfo(2, OTHER);
        leader.snap(z(2, 1), MemoryDisk.tree(entries(2, 1, 1))).newLeader(2);
        assertThat(leader.got()).endsWith("CLOSED");
        assertThat(follower.disk().last()).isEqualTo(z(1, 2));
    }
}
