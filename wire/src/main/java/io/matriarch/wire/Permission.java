package io.matriarch.wire;

/** The permission bits of an ACL entry (CLIENT-11.1). Unknown bits are allowed and preserved. */
public final class Permission {
    /** Allows reading the znode and receiving its watch events. */
    public static final int READ = 1;

    /** Allows setData. */
    public static final int WRITE = 2;

    /** Allows creating children. */
    public static final int CREATE = 4;

    /** Allows deleting children. */
    public static final int DELETE = 8;

    /** Allows setACL and reading the unredacted ACL. */
    public static final int ADMIN = 16;

    /** All five permissions. */
    public static final int ALL = 31;

    private Permission() {}
}
