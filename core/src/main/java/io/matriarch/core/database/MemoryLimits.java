package io.matriarch.core.database;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.text.Sizes;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the limit on the tree's heap use, and warns when the tree approaches it. A leader applies what a quorum can hold.
 */
public final class MemoryLimits {
    public static final int WARNING_PERCENT = 80;
    private static final int RECOVERY_PERCENT = 75;

    private static final long MIN_RESERVE_BYTES = 512 << 10;

    private final MemoryBudget budget;
    private final HeapLedger ledger;

    /** The lowest limit of a follower that the quorum needs, or whose heap is as large as this server's. */
    private long memberLimitBytes = MemoryBudget.NO_LIMIT;

    private @Nullable ServerId limitedBy;
    private boolean isNearLimit;

    public MemoryLimits(MemoryBudget budget, LongSupplier treeBytes) {
        this.ledger = new HeapLedger(budget, treeBytes);
        this.budget = budget;
    }

    public HeapLedger ledger() {
        return ledger;
    }

    public MemoryBudget budget() {
        return budget;
    }

    /** The limit in effect: on a leader that of its quorum, otherwise this server's own. */
    public long treeLimitBytes() {
        return Math.min(memberLimitBytes, ledger.treeLimitBytes());
    }

    /** The room for coordination in a full tree. */
    public long reserveBytes() {
        // The heap of another member is not known. Its limit may be low only because it has many watches.
        return Math.min(budget.reserveBytes(), Math.max(MIN_RESERVE_BYTES, scaled(budget.reserveBytes())));
    }

    /** The size up to which overwrites that add no data may grow the tree. The first change of a small znode takes memory. */
    public long overwriteLimitBytes() {
        return scaled(ledger.overwriteLimitBytes());
    }

    /** Scales a size of this server to the smallest follower that the quorum needs. */
    private long scaled(long bytes) {
        long ownBytes = Math.min(ledger.treeLimitBytes(), budget.heapBytes());
        return memberLimitBytes >= ownBytes ? bytes : (long) ((double) bytes * memberLimitBytes / ownBytes);
    }

    public OverloadLog overload() {
        return ledger.overload();
    }

    /** Applies the limit of a follower, if it is below this server's. */
    public void applyQuorum(ServerId follower, long limitBytes) {
        memberLimitBytes = limitBytes;
        limitedBy = follower;
    }

    /** Applies only this server's limit. */
    public void applyOwn() {
        memberLimitBytes = MemoryBudget.NO_LIMIT;
        limitedBy = null;
    }

    /** Warns once when the tree passes {@value #WARNING_PERCENT} % of the limit, and again only after it has shrunk. */
    public void check(long treeBytes, EffectSink out) {
        if (isNearLimit) {
            isNearLimit = ledger.reaches(treeBytes, RECOVERY_PERCENT, memberLimitBytes);
        } else if (ledger.reaches(treeBytes, WARNING_PERCENT, memberLimitBytes)) {
            isNearLimit = true;
            warn(out, nearLimit(treeBytes));
        }
    }

    /** The warning that is active since {@link #check}; null if there is none. */
    public @Nullable String warning(long treeBytes) {
        return isNearLimit ? nearLimit(treeBytes) : null;
    }

    private String nearLimit(long treeBytes) {
        return usage(treeBytes)
                + ". At the limit, the leader rejects writes that grow the tree. If a quorum has larger heaps, it continues"
                + " without the smaller server instead. " + remedy();
    }

    /** Describes a tree that has reached the limit, and the way out. */
    public String describeFull(long treeBytes) {
        return usage(treeBytes) + ". " + remedy();
    }

    /** Describes a learner that stays out because the tree has outgrown its heap. */
    public static String describeTooSmall(String server, long treeBytes, long limitBytes) {
        return "Not synchronizing " + server + ": the tree uses about " + Sizes.memory(treeBytes)
                + " of heap, and its limit is " + Sizes.memory(limitBytes)
                + ". It joins when the tree fits. Delete znodes, or raise -Xmx on " + server + ".";
    }

    private String usage(long treeBytes) {
        long usedBytes = ledger.localBytes(treeBytes);
        long limitBytes = ledger.localBytes(treeLimitBytes());
        return "The tree uses about " + Sizes.memory(usedBytes) + " of heap, " + 100 * usedBytes / limitBytes
                + " % of the " + Sizes.memory(limitBytes) + " limit of " + limitingServer();
    }

    private String remedy() {
        return "Delete znodes, or raise -Xmx on " + limitingServer() + ".";
    }

    private String limitingServer() {
        return memberLimitBytes >= ledger.treeLimitBytes() ? "this server" : "server " + limitedBy;
    }

    private static void warn(EffectSink out, String text) {
        out.trace(new TraceEvent.Warning(TraceEvent.Topic.STORAGE, text));
    }
}
