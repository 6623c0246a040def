package io.matriarch.core.tree;

import org.jspecify.annotations.Nullable;

/**
 * The fields of a znode other than name, data, czxid and ctime. Most znodes are unmodified, childless and unowned. All such znodes with the
 * same ACL share one immutable instance. Every other znode has its own ({@link Znode#mutableDetails}).
 */
final class ZnodeDetails {
    /** Whether this instance is shared by all unmodified znodes with its ACL. If so, only {@link #acl} is meaningful. */
    final boolean isShared;

    /** See {@link Znode#isDeleted}. */
    boolean isDeleted;

    AclTable.Entry acl;

    /** See {@link Znode}. */
    @Nullable
    Znode firstChild;

    int childCount;
    int version;

    /** The number of children ever created. Clients see a different cversion (CLIENT-9.2). */
    int cversion;

    int aversion;
    long mzxid;
    long mtime;
    long pzxid;

    /** 0, a session id, or a {@link NodeOwner} marker. */
    long owner;

    /** Creates the shared instance for an ACL. */
    ZnodeDetails(AclTable.Entry acl) {
        this.acl = acl;
        this.isShared = true;
    }

    /** Creates a private instance with the initial values of a znode. */
    ZnodeDetails(AclTable.Entry acl, long czxid, long ctime) {
        this.acl = acl;
        this.isShared = false;
        this.mzxid = czxid;
        this.pzxid = czxid;
        this.mtime = ctime;
    }
}
