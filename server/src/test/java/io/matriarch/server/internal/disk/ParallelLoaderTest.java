package io.matriarch.server.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.port.StoredState;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A tree that is built beside the reading is the same, and what is wrong with a snapshot is told to the reader. */
class ParallelLoaderTest {
    private static final int PIECES = 1_000;

    private final DatabaseLoader loader = new DatabaseLoader();

    private static SnapshotPiece node(String path) {
        return new SnapshotPiece.Nodes(
                List.of(new NodeRecord(path, Bytes.EMPTY, NodeRecord.OPEN_ACL_ID, 0, 0, 0, 0, 0, 0, 0, 0, 0)));
    }

    private static void begin(ParallelLoader beside, long zxid) {
        beside.snapshotStarted(new Zxid(zxid));
        beside.snapshotPiece(new SnapshotPiece.Tables(Map.of(), Map.of()));
        beside.snapshotPiece(node(""));
    }

    @Test
    void everyPieceIsInTheTreeInItsOrder() {
        try (ParallelLoader beside = new ParallelLoader(loader)) {
            begin(beside, 7);
            StringBuilder path = new StringBuilder();
            for (int i = 0; i < PIECES; i++) {
                beside.snapshotPiece(node(path.append("/a").toString()));
            }
            beside.snapshotPiece(SnapshotPiece.End.BARE);
            beside.finished(new StoredState(0, 0, true, EnsembleId.NONE, null));
            DataTree tree = loader.recovered().tree();
            assertThat(tree.find(path.toString())).isNotNull();
            assertThat(tree.lastApplied()).isEqualTo(new Zxid(7));
        }
    }

    @Test
    void aBadSnapshotIsRefusedAtItsEndAtTheLatestAndAnOlderOneTaken() {
        try (ParallelLoader beside = new ParallelLoader(loader)) {
            begin(beside, 7);
            assertThatThrownBy(() -> {
                        beside.snapshotPiece(node("/without/parent"));
                        beside.snapshotPiece(SnapshotPiece.End.BARE);
                    })
                    .isInstanceOf(MalformedException.class)
                    .hasMessageContaining("/without/parent");
            begin(beside, 5);
            beside.snapshotPiece(node("/a"));
            beside.snapshotPiece(SnapshotPiece.End.BARE);
            beside.finished(new StoredState(0, 0, true, EnsembleId.NONE, null));
            assertThat(loader.recovered().snapshotZxid()).isEqualTo(new Zxid(5));
            assertThat(loader.recovered().tree().find("/a")).isNotNull();
        }
    }
}
