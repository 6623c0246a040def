package io.matriarch.core.zab.role;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.ZabFixture;
import io.matriarch.wire.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** DISK-4: one snapshot runs at a time, and it is finished only if its history is still current. */
class SnapshotLifecycleTest {
    private static final Now NOW = new Now(0, 0);

    private final List<Effect> effects = new ArrayList<>();
    private final ZabContext zab = ZabFixture.zab(effects::add, NOW);
    private final Snapshots snapshots = new Snapshots(zab, 100, 0, new Random(1));

    private Effect last() {
        return effects.get(effects.size() - 1);
    }

    private long startSnapshot() {
        snapshots.begin();
        assertThat(last()).isInstanceOf(Effect.WriteSnapshot.class);
        return ((Effect.WriteSnapshot) last()).snapshotId();
    }

    @Test
    void aFinishedSnapshotAllowsTheNextOne() {
        long id = startSnapshot();
        for (int piece = 0; piece < 20; piece++) {
            snapshots.pieceWritten(id);
        }
        assertThat(effects).containsOnlyOnce(new Effect.FinishSnapshot(id, Zxid.ZERO));
        assertThat(startSnapshot()).isNotEqualTo(id);
    }

    @Test
    void aSnapshotOfAReplacedTreeIsAbandoned() {
        long id = startSnapshot();
        zab.history().takeSnapshot(NOW, new DataTree(), z(5, 0));
        snapshots.pieceWritten(id);
        assertThat(last()).isEqualTo(new Effect.AbandonSnapshot(id));
        assertThat(startSnapshot()).isNotEqualTo(id);
    }

    @Test
    void aWriteInFlightDoesNotResumeACanceledSnapshot() {
        long id = startSnapshot();
        snapshots.abandon();
        snapshots.pieceWritten(id);
        assertThat(last()).isEqualTo(new Effect.AbandonSnapshot(id));
        assertThat(startSnapshot()).isNotEqualTo(id);
    }
}
