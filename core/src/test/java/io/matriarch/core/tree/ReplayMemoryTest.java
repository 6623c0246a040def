package io.matriarch.core.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The log after a snapshot can replace a full tree with another, so a loader must not retain what the replay deletes. */
class ReplayMemoryTest {
    private final DataTree.Loader loader = new DataTree.Loader();

    private static NodeRecord record(String path, long aclId) {
        return new NodeRecord(path, Bytes.EMPTY, aclId, 1, 1, 0, 0, 0, 0, 0, 0, 1);
    }

    private WeakReference<Object> loadZnodeWithAcl() {
        List<Acl> acl = List.of(new Acl(1, new Id("digest", "user:hash")));
        loader.accept(new SnapshotPiece.Tables(Map.of(), Map.of(1L, acl)));
        loader.accept(new SnapshotPiece.Nodes(List.of(record("", NodeRecord.OPEN_ACL_ID), record("/a", 1))));
        loader.accept(SnapshotPiece.End.BARE);
        return new WeakReference<>(acl.get(0).id());
    }

    @Test
    void theAclOfADeletedZnodeIsReleased() {
        WeakReference<Object> id = loadZnodeWithAcl();
        DataTree tree = loader.finish(new Zxid(1));

        tree.apply(Txns.delete(2, "/a"), TreeListener.NONE);
        System.gc();

        assertThat(id.get()).isNull();
        assertThat(loader.heapBytes()).isEqualTo(tree.heapBytes());
    }
}
