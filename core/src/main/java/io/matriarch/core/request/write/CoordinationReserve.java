package io.matriarch.core.request.write;

import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.tree.DataTree;
import java.util.HashMap;
import java.util.Map;

/**
 * Admits growth of the tree, and divides the room above its limit so that locks and elections continue. The reserve starts at the limit, or
 * at the size of a tree that is larger for another reason: it was loaded that way, or the limit has fallen.
 *
 * <p>A session gets only a part of what is free. The last three eighths are for <i>light</i> writes: small ones, under a parent with few
 * children, by a session that has taken almost nothing.
 */
final class CoordinationReserve {
    private static final int LIGHT_SESSION_BYTES = 2 << 10;
    private static final long REVIEW_MILLIS = 60_000;

    /**
     * The claim of one kind of growth.
     *
     * @param eighths how far it may fill the reserve
     * @param lightEighths the same for a light write
     * @param divisor a session may hold what is free, divided by this
     */
    private record Claim(int eighths, int lightEighths, int divisor) {}

    private final DataTree tree;
    private final MemoryLimits limits;
    private final Map<Long, Long> takenBySession = new HashMap<>();
    private long startBytes = Long.MAX_VALUE;
    private long reviewedMillis;

    CoordinationReserve(DataTree tree, MemoryLimits limits) {
        this.tree = tree;
        this.limits = limits;
    }

    /** Returns whether a tree of {@code treeBytes} may grow, and if so charges the session for its use of the reserve. */
    boolean admit(long sessionId, TreeGrowth growth, long treeBytes, long wallMillis) {
        long limitBytes = limits.treeLimitBytes();
        long afterBytes = treeBytes + growth.bytes();
        startBytes = Math.max(limitBytes, Math.min(startBytes, treeBytes));
        if (afterBytes <= limitBytes) {
            return true;
        }
        if (growth.isOnlyOverwrites() && afterBytes <= limits.overwriteLimitBytes()) {
            startBytes += growth.bytes();
            return true;
        }
        review(wallMillis);
        long takenBytes = takenBySession.getOrDefault(sessionId, 0L);
        if (growth.kind() == TreeGrowth.Kind.DATA || !fits(growth, takenBytes, afterBytes)) {
            return false;
        }
        takenBySession.put(sessionId, takenBytes + Math.max(0, growth.znodeBytes()));
        return true;
    }

    private boolean fits(TreeGrowth growth, long takenBytes, long afterBytes) {
        Claim claim = switch (growth.kind()) {
            case DATA -> new Claim(0, 0, 1);
            case UPDATE, OVERWRITE -> new Claim(2, 3, 8);
            case PARENT -> new Claim(3, 6, 16);
            case CONTAINER -> new Claim(4, 7, 2);
            case EPHEMERAL -> new Claim(5, 8, 2);
        };
        long eighthBytes = limits.reserveBytes() / 8;
        long usedBytes = afterBytes - startBytes;
        if (takenBytes < LIGHT_SESSION_BYTES && growth.bytes() <= TreeGrowth.SMALL_BYTES) {
            return usedBytes <= eighthBytes * (growth.hasWideParent() ? claim.eighths : claim.lightEighths);
        }
        // Each new leader starts with an empty reserve, so producers must get little once the heap is really short.
        boolean isShort = afterBytes - limits.reserveBytes() > limits.overwriteLimitBytes();
        long freeBytes = eighthBytes * (isShort ? 1 : claim.eighths) - usedBytes;
        return takenBytes + growth.bytes() <= freeBytes / claim.divisor;
    }

    /** Credits a session with the memory that it has freed. */
    void freed(long sessionId, long bytes) {
        if (!takenBySession.isEmpty()) {
            takenBySession.computeIfPresent(sessionId, (id, taken) -> taken > bytes ? taken - bytes : null);
        }
    }

    /** Limits each charge to what the session still owns, because others also delete its znodes, as the leader does with containers. */
    private void review(long wallMillis) {
        if (Math.abs(wallMillis - reviewedMillis) >= REVIEW_MILLIS) {
            reviewedMillis = wallMillis;
            takenBySession.replaceAll((id, taken) -> Math.min(taken, tree.ephemeralHeapBytes(id)));
            takenBySession.values().removeIf(taken -> taken == 0);
        }
    }
}
