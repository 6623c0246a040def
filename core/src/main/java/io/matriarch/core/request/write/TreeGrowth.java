package io.matriarch.core.request.write;

import java.util.Arrays;
import java.util.List;

/** The change of the tree's heap use by the transaction that is being prepared, by purpose. */
final class TreeGrowth {
    /** The most that an operation may add and still count as coordination: about 4 KB of data, with a path and an ACL. */
    static final int SMALL_BYTES = 6 << 10;

    private static final int SMALL_UPDATE_BYTES = 512;

    /** A parent with this many children looks more like a queue than like a lock or an election. */
    private static final int WIDE_CHILDREN = 256;

    /** The purposes of growth, from the weakest claim on a full tree to the strongest. */
    enum Kind {
        DATA,
        /** A small value that grows, such as a counter. */
        UPDATE,
        /** A change that adds no data. The first one gives the znode its own stat. */
        OVERWRITE,
        /** An empty persistent znode, which many recipes create as the parent of a lock. */
        PARENT,
        CONTAINER,
        EPHEMERAL
    }

    private static final List<Kind> KINDS = List.of(Kind.values());

    private final long[] addedBytes = new long[KINDS.size()];
    private long freedBytes;
    private long znodeBytes;
    private long aclBytes;
    private boolean hasWideParent;
    private String path = "";

    void reset() {
        Arrays.fill(addedBytes, 0);
        freedBytes = 0;
        znodeBytes = 0;
        aclBytes = 0;
        hasWideParent = false;
        path = "";
    }

    /** Records a create. {@code parent} is the state before it. */
    void created(PendingNode node, PendingNode parent, boolean isSequential, long newAclBytes) {
        long bytes = node.heapBytes() + parent.firstChangeBytes();
        boolean isWide = parent.childCount >= WIDE_CHILDREN;
        hasWideParent |= isWide;
        Kind kind = Kind.DATA;
        if (node.ephemeralOwner != 0) {
            kind = Kind.EPHEMERAL;
        } else if (node.isContainer) {
            kind = Kind.CONTAINER;
        } else if (node.dataLength() == 0 && !isSequential && !isWide) {
            kind = Kind.PARENT;
        }
        add(bytes + newAclBytes <= SMALL_BYTES ? kind : Kind.DATA, node, bytes, newAclBytes);
    }

    /** Records a setData or setACL. */
    void changed(PendingNode before, PendingNode after, long newAclBytes) {
        long afterBytes = after.heapBytes();
        Kind kind = Kind.DATA;
        if (after.ephemeralOwner != 0 && afterBytes + newAclBytes <= SMALL_BYTES) {
            kind = Kind.EPHEMERAL;
        } else if (newAclBytes <= 0 && after.dataLength() <= before.dataLength()) {
            kind = Kind.OVERWRITE;
        } else if (newAclBytes <= 0 && after.dataLength() <= SMALL_UPDATE_BYTES) {
            kind = Kind.UPDATE;
        }
        add(kind, after, afterBytes - before.heapBytes(), newAclBytes);
    }

    void deleted(long bytes) {
        freedBytes += bytes;
        znodeBytes -= bytes;
    }

    private void add(Kind kind, PendingNode node, long bytes, long newAclBytes) {
        znodeBytes += bytes;
        aclBytes += newAclBytes;
        if (bytes + newAclBytes > 0) {
            addedBytes[kind.ordinal()] += bytes + newAclBytes;
            path = path.isEmpty() ? node.path : path;
        } else {
            freedBytes -= bytes + newAclBytes;
        }
    }

    /** The net growth, which may be negative. */
    long bytes() {
        return znodeBytes + aclBytes;
    }

    /** The net growth without ACLs. Unlike {@link #bytes}, it is exact: a delete returns what the create took. */
    long znodeBytes() {
        return znodeBytes;
    }

    /** The weakest kind of growth that the transaction's own deletes do not pay for. */
    Kind kind() {
        long bytes = -freedBytes;
        for (Kind kind : KINDS) {
            bytes += addedBytes[kind.ordinal()];
            if (bytes > 0) {
                return kind;
            }
        }
        return Kind.EPHEMERAL;
    }

    boolean isOnlyOverwrites() {
        return bytes() <= addedBytes[Kind.OVERWRITE.ordinal()];
    }

    boolean hasWideParent() {
        return hasWideParent;
    }

    /** The first znode that grows. */
    String path() {
        return path;
    }
}
