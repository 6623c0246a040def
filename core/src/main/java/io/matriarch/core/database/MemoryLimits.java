package io.matriarch.core.database;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.text.Sizes;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the limit on the tree's heap use, and warns when the tree approaches it. A leader applies the smallest limit of all members
 * that have reported one. It keeps the limit of a disconnected member, because that member must be able to return.
 */
public final class MemoryLimits {
    public static final int WARNING_PERCENT = 80;
    private static final int RECOVERY_PERCENT = 75;

    /** The limits of other servers are kept, in case they become members, until there are this many. */
    private static final int MAX_REPORTED = 1024;

    private static final long MIN_RESERVE_BYTES = 512 << 10;


    private final MemoryBudget budget;
    private final HeapLedger ledger;
    private final Map<Long, Long> reported = new TreeMap<>();
    private final OverloadLog overload = new OverloadLog();

    /** The smallest limit of the other members. */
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

    /** The limit in effect: on a leader the smallest of all members, otherwise this server's own. */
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

    /** Scales a size of this server to the smallest member. */
    private long scaled(long bytes) {
        long ownBytes = Math.min(ledger.treeLimitBytes(), budget.heapBytes());
        return memberLimitBytes >= ownBytes ? bytes : (long) ((double) bytes * memberLimitBytes / ownBytes);
    }

    public OverloadLog overload() {
        return overload;
    }

    /** Records the limit of a member. It takes effect with {@link #applyMembers}. */
    public void reported(ServerId member, long limitBytes) {
        reported.put(member.value(), limitBytes);
    }

    /** Applies the smallest limit of this server and the members. */
    public void applyMembers(Predicate<ServerId> isMember) {
        applyOwn();
        if (reported.size() > MAX_REPORTED) {
            reported.keySet().removeIf(id -> !isMember.test(new ServerId(id)));
        }
        reported.forEach((id, limitBytes) -> {
            if (limitBytes < memberLimitBytes && isMember.test(new ServerId(id))) {
                memberLimitBytes = limitBytes;
                limitedBy = new ServerId(id);
            }
        });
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
        return usage(treeBytes) + ". At the limit, the leader rejects writes that grow the tree. " + remedy();
    }


    /** Describes a tree that has reached the limit, and the way out. */
    public String describeFull(long treeBytes) {
        return usage(treeBytes) + ". " + remedy();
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
