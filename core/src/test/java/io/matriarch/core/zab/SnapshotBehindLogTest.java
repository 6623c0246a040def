package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.both;
import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import org.junit.jupiter.api.Test;

/** A new leader's snapshot lacks the transactions that it has logged but not applied. */
class SnapshotBehindLogTest {
    @Test
    void aCrashAtAnyPointOfTheInstallation_keepsATransactionThatBothHave() {
        for (int writes = 0; writes < 10; writes++) {
            PeerFixture learner =
                    new PeerFixture(1, 3, new MemoryDisk().epochs(2, 2).log(both(entries(1, 1, 3), entries(2, 1, 1))));
            ScriptedLeader leader = learner.turnsTo(3).accepts().leaderInfoOfOurs(3);
            leader.snap(z(1, 2), MemoryDisk.tree(entries(1, 1, 2))).sendsCommitted(entries(1, 3, 3));
            learner.holdStorage();
            leader.newLeader(3);
            for (int i = 0; i < writes && !learner.unstored().isEmpty(); i++) {
                learner.stored(1);
            }

            assertThat(learner.crashAndRestart().hasApplied(z(1, 3)))
                    .as("after %d writes", writes)
                    .isTrue();
        }
    }

    @Test
    void aLeaderWhoseZnodesAreOnlyInItsLog_isNotTakenForAnotherEnsemble() {
        PeerFixture learner =
                new PeerFixture(1, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2)));

        learner.turnsTo(3)
                .ofOurs()
                .accepts()
                .leaderInfo(2, new EnsembleId(7))
                .snap(Zxid.ZERO, new DataTree())
                .sendsCommitted(entries(1, 1, 2))
                .newLeader(2)
                .upToDate();

        assertThat(learner.status().isServing()).isTrue();
    }
}
