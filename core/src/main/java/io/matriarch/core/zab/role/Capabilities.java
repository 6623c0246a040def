package io.matriarch.core.zab.role;

import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.Standing;
import io.matriarch.wire.quorum.KeeperMembers.Support;

/**
 * The capability bits for Matriarch's protocol extensions, which leaders and learners exchange in discovery. A peer ignores the bits that it
 * does not know. Bits 0 to 15 and 25 are in use, and 16 to 24 hold the {@link Standing}. The next capability takes {@code 1 << 26};
 * see "Capabilities" in docs/internals/protocol/zab.md.
 */
public final class Capabilities {
    /** Truncates the log exactly at the zxid of TRUNC, and discards newer snapshots (ZAB-R12). */
    public static final int TRUNCATES_EXACTLY = 1;

    /** One ACK or COMMIT covers all earlier proposals on the connection (ZAB-R20). Used only if both ends support it. */
    public static final int CUMULATIVE = 2;

    /** Rolls over to the next epoch on the existing connection. */
    public static final int ROLLS_OVER = 4;

    /** Supports leadership transfer: switches to the successor that the leader names. */
    public static final int TRANSFERS = 16;

    /** Connects to the announced successor before the transfer. */
    public static final int PREPARES = 32;

    /** Responds to fast heartbeats and uses the timeout that they carry. */
    public static final int HEARTBEATS = 8;

    /** Sends TREELIMIT as a learner, and applies it as a leader or an observer master. */
    public static final int LIMITS_TREE = 64;

    /** Exchanges ensemble IDs in discovery, and understands ENSEMBLEID (ZAB-20). */
    public static final int IDENTIFIES = 128;

    /** Sent only by a follower with {@code matriarch.conditionalCommits}: it accepts COMMITIFDURABLE (ZAB-R40). */
    public static final int COMMITS_IF_DURABLE = 0x0100;

    /** Sent only by a learner: its configuration files were reverted, so it may have been a voter without knowing it (ADR 7). */
    public static final int REVERTED = 0x0200;

    /** As a leader, pauses the feed of a learner that sends SLOWDOWN (ZAB-R36). Logs commits before UPTODATE as a learner (ZAB-R38). */
    public static final int SLOWS_DOWN = 0x0400;

    /** Echoes KEEPALIVE as a leader or an observer master, and may send it as a learner (ZAB-R31). */
    public static final int KEEPS_ALIVE = 0x0800;

    /** Sent only by a learner: it has not joined a leader, and it connects only when that cannot lose a write (ZAB-21). */
    public static final int EMPTY = 0x1000;

    /** Offered by observers. An observer master returns it if its leader runs Matriarch, whose digests are exact (ZAB-6.2). */
    public static final int RELAYS_EXACT_DIGESTS = 0x2000;

    /** Has {@code matriarch.keeper.enabled}: reads or forwards Keeper's writes, and understands KEEPERMEMBERS (KEEPER-6). */
    public static final int KEEPER = 0x4000;

    /** Has {@link #KEEPER}, and grants TTL znodes as a leader. */
    public static final int KEEPER_TTL = 0x8000;

    /** Stores the ensemble's session secret, and understands SESSIONSECRET (ZAB-23). Tools do not announce it. */
    public static final int SHARES_SECRET = 1 << 25;

    /** The capabilities of every Matriarch server. {@link #of} adds those that depend on the configuration. */
    public static final int OUR_CAPABILITIES =
            TRUNCATES_EXACTLY | CUMULATIVE | ROLLS_OVER | TRANSFERS | PREPARES | IDENTIFIES | SHARES_SECRET;

    /** Reserved for the release that needs more than 32 bits. It will mean that the peer accepts a packet with further capabilities. */
    public static final int HAS_MORE = 1 << 31;

    /** The bits that can name a capability: all but those of the leadership preference. */
    public static final int FLAGS = ~new Standing(Standing.MAX_PRIORITY, false).bits();

    private Capabilities() {}

    /** The support for Keeper's operations of a server with these capability bits. */
    public static Support keeperSupport(int bits) {
        if ((bits & KEEPER) == 0) {
            return bits == 0 ? Support.ZOOKEEPER : Support.DISABLED;
        }
        return (bits & KEEPER_TTL) == 0 ? Support.ENABLED : Support.TTL;
    }

    /** The capability bits of a server with this support for Keeper's operations. */
    public static int of(Support support) {
        return switch (support) {
            case ZOOKEEPER, DISABLED -> 0;
            case ENABLED -> KEEPER;
            case TTL -> KEEPER | KEEPER_TTL;
        };
    }

    /** This server's capability bits, combined with its leadership preference. */
    static int of(Limits limits, Standing standing) {
        int flags = limits.heartbeat().isEnabled() ? OUR_CAPABILITIES | HEARTBEATS | KEEPS_ALIVE : OUR_CAPABILITIES;
        return flags | standing.bits();
    }
}
