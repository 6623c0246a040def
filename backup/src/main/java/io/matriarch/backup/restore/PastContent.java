package io.matriarch.backup.restore;

import io.matriarch.backup.subtree.SparseTree;
import io.matriarch.wire.Bytes;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** The content that a znode had at one point of a replay. It shares the immutable data with the tree. */
record PastContent(@Nullable Bytes bytes, List<ACL> acl, CreateMode mode, long ttlMillis, long czxid)
        implements SparseTree.Content {
    @Override
    public byte @Nullable [] data() {
        return bytes == null ? null : bytes.toByteArray();
    }

    @Override
    public int dataBytes() {
        return bytes == null ? 0 : bytes.length();
    }

    PastContent withAcl(List<ACL> other) {
        return new PastContent(bytes, other, mode, ttlMillis, czxid);
    }
}
