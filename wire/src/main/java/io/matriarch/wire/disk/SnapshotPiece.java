package io.matriarch.wire.disk;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Zxid;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A part of a snapshot, in a file or on the wire. A snapshot is one {@link Tables}, any number of {@link MoreAcls}, any number of {@link
 * Nodes} (the root {@code ""} first, parents before their children), one {@link End}.
 */
public sealed interface SnapshotPiece {
    /** A piece with a part of the ACL table, which can be as large as the tree. */
    sealed interface WithAcls extends SnapshotPiece {
        /** The ACLs by id, starting at 1. */
        Map<Long, List<Acl>> acls();
    }

    /**
     * The session and ACL tables (DISK-5.2, DISK-5.3). They are written in iteration order and read into insertion-ordered maps.
     *
     * @param sessions the timeouts in milliseconds, by session id
     * @param acls the first ACLs
     * @param aclCount the number of all ACLs, including those in {@link MoreAcls}
     */
    record Tables(Map<Long, Integer> sessions, Map<Long, List<Acl>> acls, int aclCount) implements WithAcls {
        /** The complete tables. */
        public Tables(Map<Long, Integer> sessions, Map<Long, List<Acl>> acls) {
            this(sessions, acls, acls.size());
        }
    }

    /** A continuation of the ACL table. */
    record MoreAcls(Map<Long, List<Acl>> acls) implements WithAcls {}

    /** A batch of znodes (DISK-5.4). */
    record Nodes(List<NodeRecord> nodes) implements SnapshotPiece {}

    /**
     * The end of a snapshot. The fields come from the digest trailer of a file (DISK-5.7). The stream does not contain them, so stream
     * decoders leave them empty.
     *
     * @param zxid the last transaction applied when the tree had been fully written; null if unknown
     * @param digest the tree's digest at that point; 0 if unknown
     */
    record End(@Nullable Zxid zxid, long digest) implements SnapshotPiece {
        /** An end without a digest trailer. */
        public static final End BARE = new End(null, 0);
    }
}
