package io.matriarch.backup.subtree;

import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * One znode in a subtree file.
 *
 * @param path the absolute path
 * @param data the data; null is different from empty data
 * @param acl the ACL, with at least one entry, in a list that accepts {@code contains(null)} as ZooKeeper's client requires
 * @param mode {@code PERSISTENT}, {@code CONTAINER} or {@code PERSISTENT_WITH_TTL}
 * @param ttlMillis the TTL for {@code PERSISTENT_WITH_TTL}, and {@link #NO_TTL} otherwise
 */
@SuppressWarnings(
        "ArrayRecordComponent") // Nothing compares instances, and a copy of each znode's data would be wasted.
public record SavedZnode(String path, byte @Nullable [] data, List<ACL> acl, CreateMode mode, long ttlMillis) {
    /** The value that ZooKeeper's client expects as the TTL of other modes. */
    public static final long NO_TTL = -1;

    /** ZooKeeper keeps a TTL in the low 40 bits of the znode's owner. */
    public static final long MAX_TTL_MILLIS = (1L << 40) - 1;

    public SavedZnode {
        if (mode.isEphemeral() || mode.isSequential() || mode.isTTL() == (ttlMillis == NO_TTL)) {
            throw new IllegalArgumentException(path + " has mode " + mode + " and TTL " + ttlMillis);
        }
    }

    /** Returns a persistent znode. */
    public static SavedZnode persistent(String path, byte @Nullable [] data, List<ACL> acl) {
        return new SavedZnode(path, data, acl, CreateMode.PERSISTENT, NO_TTL);
    }
}
