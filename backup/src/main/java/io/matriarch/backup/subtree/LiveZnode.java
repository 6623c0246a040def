package io.matriarch.backup.subtree;

import io.matriarch.core.tree.NodeOwner;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A znode as read from the running ensemble.
 *
 * @param stat null if the caller may not read the path. In a private subtree, that does not mean that the znode exists
 * @param acl without the password hashes if the caller lacks the ADMIN permission
 * @param children empty unless they were requested
 */
public record LiveZnode(@Nullable Stat stat, @Nullable Bytes data, List<ACL> acl, List<String> children) {
    public static final LiveZnode UNREADABLE = new LiveZnode(null, null, List.of(), List.of());

    /** All positions of a queue's consumers count as the same data. */
    boolean hasDataOf(String path, SourceZnode saved) throws IOException {
        if (isPosition(path) && QueuePositions.matches(path, saved)) {
            return true;
        } else if (saved.dataBytes() != (data == null ? 0 : data.length())) {
            return false;
        }
        byte[] wanted = saved.data();
        return Objects.equals(data, wanted == null ? null : Bytes.wrap(wanted));
    }

    /** Whether the znode was created without data and has not been written since, except by the consumers of a queue. */
    boolean isBlank(String path) {
        return isPosition(path) || (stat != null && stat.getVersion() == 0 && (data == null || data.length() == 0));
    }

    boolean isPosition(String path) {
        return stat != null && QueuePositions.matches(path, data);
    }

    /** Compat: some ZooKeeper releases show the marker of a container or TTL znode as its owner. */
    boolean isEphemeral() {
        return stat != null && NodeOwner.sessionOf(stat.getEphemeralOwner()) != 0;
    }

    /** Returns the next sequence number. Clients see a cversion that also counts the deleted children (CLIENT-9.2). */
    static long nextSequence(Stat stat) {
        return (Integer.toUnsignedLong(stat.getCversion()) + stat.getNumChildren()) / 2;
    }
}
