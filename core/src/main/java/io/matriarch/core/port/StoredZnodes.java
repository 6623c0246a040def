package io.matriarch.core.port;

import io.matriarch.wire.disk.SnapshotPiece;
import org.jspecify.annotations.Nullable;

/** The znodes of a backup that is too large to load next to the current tree. They are validated, and exclude the reserved znodes. */
public interface StoredZnodes {
    /** The lowest ACL id of these znodes. It leaves room for those of the reserved znodes. */
    long FIRST_ACL_ID = 16;

    int aclCount();

    /** Removes and returns the next part of the ACL table, so that it is freed before the tree is loaded; null after the last. */
    SnapshotPiece.@Nullable MoreAcls takeAcls();

    int pieceCount();

    /** Reads a piece; null if the restore was canceled. Blocks, so only storage may call it. */
    SnapshotPiece.@Nullable Nodes read(int index);
}
