package io.matriarch.core.tree;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.PackedAcl;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sizes of objects in {@link HeapLayout#STANDARD}, in bytes. They depend only on the data, so every server computes the same value for the
 * same tree.
 */
public final class HeapEstimate {
    /** A session in the tree, in the leader's expiry queue and in the table of ephemeral owners. */
    public static final int SESSION_BYTES = 128;

    /** A {@link Znode} (48), its slot in the index (10 to 16), and its share of {@link ListingSizes} (below 1). */
    private static final int ZNODE_BYTES = 62;

    private static final int DETAILS_BYTES = 72;

    /** A znode of this size pays for its own {@link ZnodeDetails} in advance, so that overwriting it never grows the tree. */
    private static final int PREPAID_FROM_BYTES = 1000;

    /** The entry of an ephemeral, container or TTL znode in its set (48), and in the leader's lists while it is deleted. */
    private static final int OWNED_BYTES = 80;

    /** The entries of a quota's znode in {@link Quotas}, without the path. */
    private static final int QUOTA_BYTES = 128;

    private static final int ACL_BYTES = 272;
    private static final int ACL_ENTRY_BYTES = 56;

    private static final int STRING_BYTES = 24;
    private static final int ARRAY_HEADER_BYTES = 16;

    /** The smallest region of the G1 collector. No object crosses the end of a region unless it has whole regions to itself. */
    static final int REGION_BYTES = 1 << 20;

    /** Smaller arrays waste less than 2 % of a region. */
    static final int SMALL_BYTES = 16 << 10;

    private HeapEstimate() {}

    /** A byte array, with its share of the space that it makes unusable in a G1 region. */
    public static long ofArray(long length) {
        return ofArray(length, REGION_BYTES);
    }

    static long ofArray(long length, long regionBytes) {
        long bytes = (ARRAY_HEADER_BYTES + length + 7) & ~7L;
        if (length <= SMALL_BYTES || regionBytes == 0) {
            return bytes;
        }
        return bytes <= regionBytes ? regionBytes / (regionBytes / bytes) : (bytes + regionBytes - 1) & -regionBytes;
    }

    /** A string; 0 for null. */
    public static long ofString(@Nullable String text) {
        return text == null ? 0 : STRING_BYTES + ofArray(ZnodeContent.encodedBytes(text, 0));
    }

    /** An upper bound for a znode without its ACL, if it is not known whether the znode was modified. */
    public static long ofZnode(String path, @Nullable Bytes data, boolean isOwned) {
        return ofZnode(path, data, isOwned, true);
    }

    /**
     * A znode without its ACL.
     *
     * @param isOwned whether it is an ephemeral, container or TTL znode
     * @param isModified whether its data, its ACL or its children have ever changed
     */
    public static long ofZnode(String path, @Nullable Bytes data, boolean isOwned, boolean isModified) {
        return ofObjects(ZnodeContent.lengthOf(path, data), isOwned || isModified) + ofPath(path, isOwned);
    }

    /** A znode of a snapshot without its ACL. */
    public static long ofZnode(NodeRecord node) {
        boolean isModified = (node.version() | node.cversion() | node.aversion()) != 0
                || node.mzxid() != node.czxid()
                || node.pzxid() != node.czxid()
                || node.mtime() != node.ctime();
        return ofZnode(node.path(), node.data(), node.ephemeralOwner() != 0, isModified);
    }

    /** A znode of the tree without its ACL. */
    public static long ofZnode(String path, Znode node) {
        return ofObjects(node) + ofPath(path, node.owner() != 0);
    }

    /** The part of a znode's size that writes can change. */
    static long ofObjects(Znode node) {
        return ofObjects(node.content.length, !node.isUntouched());
    }

    private static long ofObjects(long contentBytes, boolean hasDetails) {
        return ZNODE_BYTES
                + ofArray(contentBytes)
                + (hasDetails || contentBytes >= PREPAID_FROM_BYTES ? DETAILS_BYTES : 0);
    }

    /**
     * The constant part of a znode's size. All owned znodes may be deleted at once, which cannot be rejected. Their watch events take the
     * place of the znodes themselves, except for the path of the parent, for which they pay in advance.
     */
    static long ofPath(String path, boolean isOwned) {
        return (isOwned ? OWNED_BYTES + parentPathBytes(path) : 0)
                + (path.startsWith(DataTree.QUOTA) ? QUOTA_BYTES + ofString(path) : 0);
    }

    private static long parentPathBytes(String path) {
        return ZnodeContent.encodedBytes(path, 0) - ZnodeContent.encodedBytes(path, Math.max(0, path.lastIndexOf('/')));
    }

    /** One distinct ACL, which any number of znodes share. */
    public static long ofAcl(List<Acl> acl) {
        if (PackedAcl.isWorthPacking(acl)) {
            return ACL_BYTES + ofArray(Acl.sizeOf(acl)) + ofArray((long) Integer.BYTES * acl.size());
        }
        long bytes = ACL_BYTES;
        for (Acl entry : acl) {
            Id id = entry.id();
            bytes += ACL_ENTRY_BYTES + (id.hasSharedScheme() ? 0 : ofString(id.scheme())) + ofString(id.id());
        }
        return bytes;
    }

    /** The ACLs in a piece of a snapshot. */
    public static long ofAcls(SnapshotPiece.WithAcls piece) {
        long bytes = 0;
        for (List<Acl> acl : piece.acls().values()) {
            bytes += ofAcl(acl);
        }
        return bytes;
    }
}
