package io.matriarch.core.database;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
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
    private static final long REPEAT_MILLIS = 60_000;

    /** The limits of other servers are kept, in case they become members, until there are this many. */
    private static final int MAX_REPORTED = 1024;

    /** Why a leader rejects a request. */
    public enum Shortage {
        TREE,
        PROPOSALS,
        SESSIONS
    }

    private final MemoryBudget budget;
    private final HeapLedger ledger;
    private final Map<Long, Long> reported = new TreeMap<>();
    private final long[] rejected = new long[Shortage.values().length];
    private final long[] warnedWallMillis = new long[Shortage.values().length];
    private long treeLimitBytes;
    private @Nullable ServerId limitedBy;
    private boolean isNearLimit;

    public MemoryLimits(MemoryBudget budget, LongSupplier treeBytes) {
        this.ledger = new HeapLedger(budget, treeBytes);
        this.budget = budget;
        this.treeLimitBytes = budget.treeLimitBytes();
    }

    public HeapLedger ledger() {
        return ledger;
    }

    public MemoryBudget budget() {
        return budget;
    }

    /** The limit in effect: on a leader the smallest of all members, otherwise this server's own. */
    public long treeLimitBytes() {
        return treeLimitBytes;
    }

    /** The number of requests that this server has rejected as a leader since it started. */
    public long rejected(Shortage shortage) {
        return rejected[shortage.ordinal()];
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
            if (limitBytes < treeLimitBytes && isMember.test(new ServerId(id))) {
                treeLimitBytes = limitBytes;
                limitedBy = new ServerId(id);
            }
        });
    }

    /** Applies only this server's limit. */
    public void applyOwn() {
        treeLimitBytes = budget.treeLimitBytes();
        limitedBy = null;
    }

    /** Warns once when the tree passes {@value #WARNING_PERCENT} % of the limit, and again only after it has shrunk. */
    public void check(long treeBytes, EffectSink out) {
        if (isNearLimit) {
            isNearLimit = treeBytes >= treeLimitBytes / 100 * RECOVERY_PERCENT;
        } else if (treeBytes >= treeLimitBytes / 100 * WARNING_PERCENT) {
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

    /** Counts a rejected request. Warns at most once a minute for each kind of shortage. */
    public void reject(Shortage shortage, long treeBytes, long wallMillis, EffectSink out) {
        int kind = shortage.ordinal();
        if (rejected[kind]++ > 0 && Math.abs(wallMillis - warnedWallMillis[kind]) < REPEAT_MILLIS) {
            return;
        }
        warnedWallMillis[kind] = wallMillis;
        String text =
                switch (shortage) {
                    case TREE ->
                        "Rejecting writes that grow the tree with BadArguments. " + usage(treeBytes) + ". " + remedy();
                    case PROPOSALS ->
                        "Rejecting writes with OperationTimeout: uncommitted proposals use more than "
                                + size(budget.proposalBytes())
                                + " of heap. Check the disks and the network, or raise -Xmx.";
                    case SESSIONS ->
                        "Rejecting new sessions: the heap allows " + budget.maxSessions()
                                + ". Look for a client that leaks sessions, or raise -Xmx.";
                };
        warn(out, text);
    }

    private String usage(long treeBytes) {
        return "The tree uses about " + size(treeBytes) + " of heap, " + 100 * treeBytes / treeLimitBytes + " % of the "
                + size(treeLimitBytes) + " limit of " + limitingServer();
    }

    private String remedy() {
        return "Delete znodes, or raise -Xmx on " + limitingServer() + ".";
    }

    private String limitingServer() {
        return limitedBy == null ? "this server" : "server " + limitedBy;
    }

    private static String size(long bytes) {
        return bytes >= 10L << 20 ? (bytes >> 20) + " MB" : (bytes >> 10) + " KB";
    }

    private static void warn(EffectSink out, String text) {
        out.trace(new TraceEvent.Warning(TraceEvent.Topic.STORAGE, text));
    }
}
