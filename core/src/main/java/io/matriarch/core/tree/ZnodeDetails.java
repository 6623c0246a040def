package io.matriarch.core.tree;

import org.jspecify.annotations.Nullable;

/**
 * The fields of a znode other than name, data, czxid and ctime. Most znodes are unmodified, childless and unowned. All such znodes with the
 * same ACL share one immutable instance. Every other znode has its own ({@link Znode#mutableDetails}).
 */
final class ZnodeDetails {
    /** The {@link #childCount} of a deleted znode ({@link Znode#isDeleted}). One more field would add eight bytes to each instance. */
    static final int DELETED = -1;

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

    /**
     * The {@link NodeDigest} of an ephemeral znode, which a closeSession needs for all of them in one step. It is 0 for other znodes:
     * computing their digest again before each change reveals corruption in memory.
     */
    int digest;

    /** Creates the shared instance for an ACL. */
    ZnodeDetails(AclTable.Entry acl) {
        this.acl = acl;
    }

    /** Creates a private instance with the initial values of a znode. */
    ZnodeDetails(AclTable.Entry acl, long czxid, long ctime) {
        this.acl = acl;
        this.mzxid = czxid;
        this.pzxid = czxid;
        this.mtime = ctime;
    }

    /** Whether this instance is shared by all unmodified znodes with its ACL. If so, only {@link #acl} is meaningful. */
    boolean isShared() {
        return acl.untouched == this;
    }
}
