package io.matriarch.core.tree;

/**
 * Encodes the stored owner of a znode (ZAB-6.5): 0 for a persistent znode, the session id for an ephemeral znode, or one of two markers.
 *
 * <pre>
 * 0x8000000000000000                          container
 * 0xFF, 2 bytes 0, 5 bytes ttl in millis      TTL znode
 * </pre>
 *
 * Deviation: TTL markers are decoded regardless of {@code extendedTypesEnabled}. Without that flag, ZooKeeper treats them as ids of
 * nonexistent sessions (CLIENT-9.5).
 */
public final class NodeOwner {
    /** The marker of a container znode. */
    public static final long CONTAINER = Long.MIN_VALUE;

    /** The maximum TTL, in milliseconds. */
    public static final long MAX_TTL_MILLIS = 0x0000_00FF_FFFF_FFFFL;

    private static final long TTL_MARK = 0xFF00_0000_0000_0000L;

    private NodeOwner() {}

    /** Returns the marker for a TTL from 1 to {@link #MAX_TTL_MILLIS}. */
    public static long ofTtl(long ttlMillis) {
        return TTL_MARK | (ttlMillis & MAX_TTL_MILLIS);
    }

    /** Whether {@code owner} is a TTL marker. A session id of server 255 also starts with 0xFF, but its next bytes are not zero. */
    public static boolean isTtl(long owner) {
        return (owner & ~MAX_TTL_MILLIS) == TTL_MARK;
    }

    /** Returns the TTL in milliseconds. {@code owner} must be a TTL marker. */
    public static long ttlMillis(long owner) {
        return owner & MAX_TTL_MILLIS;
    }

    static boolean isSession(long owner) {
        return owner != 0 && owner != CONTAINER && !isTtl(owner);
    }

    /** The session that owns the znode, 0 if it is not ephemeral. */
    public static long sessionOf(long owner) {
        return isSession(owner) ? owner : 0;
    }
}
