package io.matriarch.core.tree;

import org.jspecify.annotations.Nullable;

/**
 * What a znode has beyond name, data, czxid and ctime. Most were never changed, have no children and no owner: of those, all
 * with one access list share one object, which is never changed; the others have one each ({@link Znode#own}).
 */
final class Details {
    /** Whether it belongs to all untouched znodes with this access list; then nothing but {@link #acl} counts. */
    final boolean isShared;

    /** See {@link Znode#isDeleted}. */
    boolean isDeleted;

    AclTable.Entry acl;

    /** See {@link Znode}. */
    @Nullable
    Znode firstChild;

    int childCount;
    int version;

    /** How many children were ever created; clients see another number (CLIENT-9.2). */
    int cversion;

    int aversion;
    long mzxid;
    long mtime;
    long pzxid;

    /** 0, a session id, or a mark of {@link NodeOwner}. */
    long owner;

    /** Of all untouched znodes with this access list. */
    Details(AclTable.Entry acl) {
        this.acl = acl;
        this.isShared = true;
    }

    /** Of one znode, as it was created. */
    Details(AclTable.Entry acl, long czxid, long ctime) {
        this.acl = acl;
        this.isShared = false;
        this.mzxid = czxid;
        this.pzxid = czxid;
        this.mtime = ctime;
    }
}
