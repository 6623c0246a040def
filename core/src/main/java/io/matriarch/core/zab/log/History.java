package io.matriarch.core.zab.log;

import io.matriarch.core.database.Database;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.database.ReplicationMemory;
import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.HistoryOrigin;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeOutline;
import io.matriarch.core.tree.Znode;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This server's transaction history: what is logged, what is committed, and what is applied to the tree.
 *
 * <p>A running server applies only committed transactions. Logged transactions that are not yet committed wait in {@link #pending()}.
 * Recovery is the exception: the log does not record commits, so all of it is replayed. If a leader then truncates an applied transaction,
 * the tree must be rebuilt from disk ({@link #truncate} returns true).
 *
 * <p>Invariant: {@code lastCommitted <= lastLogged} after every step.
 */
public final class History {
    private final DurabilityGate gate;
    private final Database database;
    private final Configurations configurations;
    private final ReplicationConfig config;
    private final DigestAlarm digestAlarm;
    private final HistoryOrigin origin;
    private final EnsembleId recoveredEnsemble;
    private final Deque<Proposal> pending = new ArrayDeque<>();
    private RecentCommits recentCommits;
    /** The zxid of the snapshot that was last loaded or installed. The log cannot be truncated below it. */
    private Zxid base;

    private Zxid lastLogged;
    private Zxid lastCommitted;
    /** The last log entry that is applied to the tree. */
    private Zxid lastInTree;

    private boolean isTrusted;
    private boolean isReloading;
    /** Whether {@link #tree} is only an outline, until a snapshot or a reload replaces it. */
    private boolean isReleased;

    private boolean hasLogCostQuorum;

    private @Nullable Damage damage;

    /** Whether a quorum has rejected this server's tree. */
    private boolean isRejected;

    /** Whether a transaction was kept in memory only. All later ones are too, so that the log has no gap. */
    private boolean isDiskBehind;

    /** The highest epoch whose first commit has been traced. */
    private long lastCommittedEpoch;

    private long lastSnapshotId;
    private long appliedCount;
    private long appliedBytes;

    public History(
            DurabilityGate gate,
            Database database,
            Configurations configurations,
            Recovered recovered,
            ReplicationConfig config) {
        this.gate = gate;
        this.database = database;
        this.configurations = configurations;
        this.config = config;
        this.digestAlarm = new DigestAlarm(config.isDigesting(), recovered.tree());
        this.lastLogged = recovered.lastLogged();
        this.base = recovered.snapshotZxid();
        this.lastCommitted = base;
        this.lastInTree = lastLogged;
        this.isTrusted = recovered.isTrusted();
        this.damage = recovered.damage();
        this.origin = MemberEvidence.checkedOrigin(recovered);
        this.recoveredEnsemble = recovered.ensemble();
        this.appliedCount = recovered.replayedCount();
        this.appliedBytes = recovered.replayedBytes();
        this.recentCommits = windowOf(recovered);
        if (configurations.mayChange()) {
            configurations.membership().foundInData(MemberEvidence.configurationVersion(recovered.tree()));
        }
    }

    /** The zxid of the last log entry, or of the installed snapshot if nothing was logged since. */
    public Zxid lastLogged() {
        return lastLogged;
    }

    /** The zxid of the snapshot that was last loaded or installed. */
    public Zxid base() {
        return base;
    }

    /** The highest zxid known to be committed. */
    public Zxid lastCommitted() {
        return lastCommitted;
    }

    public DataTree tree() {
        return database.tree();
    }

    /** The last log entry that is applied to the tree. After recovery it can exceed {@link #lastCommitted()}. */
    public Zxid lastInTree() {
        return lastInTree;
    }

    /** False if the log is known to be incomplete. It then must not count in an election or in discovery (ZAB-R3). */
    public boolean isTrusted() {
        return isTrusted;
    }

    public ReplicationConfig config() {
        return config;
    }

    public MemoryLimits memory() {
        return database.memory();
    }

    public ReplicationMemory buffers() {
        return database.replication();
    }

    /** The identity files as they were at startup. */
    public HistoryOrigin origin() {
        return origin;
    }

    /** The ensemble ID as it was at startup. */
    public EnsembleId recoveredEnsemble() {
        return recoveredEnsemble;
    }

    /** Why the history on disk could not be loaded; null if it could, or has been replaced since. */
    public @Nullable Damage damage() {
        return damage;
    }

    /** A repair has made progress, and {@code remaining} is next. */
    public void repairedUpTo(Damage remaining) {
        damage = remaining;
    }

    /** Whether this server has never stored a transaction, so that it has nothing to lose to another ensemble. */
    public boolean isBlank() {
        return damage == null && lastLogged.counter() == 0 && pending.isEmpty() && tree().isEmpty();
    }

    /** Marks the history as untrusted because a quorum has a different tree. A copy is kept when a snapshot replaces it. */
    public void reject() {
        digestAlarm.lose();
        isTrusted = false;
        isRejected = true;
    }

    public DigestAlarm digestAlarm() {
        return digestAlarm;
    }

    /** The number of transactions after which the tree's digest differed from the leader's, since startup (ZAB-6.2). */
    public long digestMismatches() {
        return digestAlarm.mismatches();
    }

    /** The number of transactions applied since the snapshot that this process started from. */
    public long appliedCount() {
        return appliedCount;
    }

    /** The total size of those transactions in the log. */
    public long appliedBytes() {
        return appliedBytes;
    }

    /** The number of transactions that are logged but not yet committed. */
    public int pendingCount() {
        return pending.size();
    }

    /** The transactions that are logged but not yet committed, oldest first. */
    public Deque<Proposal> pending() {
        return pending;
    }

    /** Whether a DIFF from this log failed partway while this server was gathering a quorum, and it has not led since (ZAB-R11). */
    public boolean hasLogCostQuorum() {
        return hasLogCostQuorum;
    }

    public void setLogCostQuorum(boolean hasCost) {
        hasLogCostQuorum = hasCost;
    }

    public RecentCommits recentCommits() {
        return recentCommits;
    }

    /** Whether {@code zxid} may be appended: it has the next counter, or is the first of a later epoch (ZAB-R10). */
    public boolean isNext(Zxid zxid) {
        return zxid.directlyFollows(lastLogged);
    }

    /** Appends a proposal. The gate reports when it is durable. If the disk is behind, the proposal stays in memory only. */
    public void append(Proposal proposal) {
        requireLogged("append after", lastLogged);
        if (!proposal.zxid().directlyFollows(lastLogged)) {
            throw new IllegalStateException("cannot append " + proposal.zxid() + " after " + lastLogged);
        }
        configurations.logged(proposal.txn());
        if (!isDiskBehind) {
            gate.append(proposal.entry(), digestAlarm.verified());
        }
        buffers().admit(ReplicationMemory.bytesOf(proposal.entry()));
        pending.addLast(proposal);
        lastLogged = proposal.zxid();
    }

    /** Appends a transaction in memory only, for an observer with {@code syncEnabled=false}. */
    public void keep(Proposal proposal) {
        isDiskBehind = true;
        append(proposal);
    }

    /**
     * Whether the log on disk ends before {@link #lastLogged}. The disk then holds an older but consistent state. No later currentEpoch may
     * be stored, or after a restart that state would appear more recent than it is (ZAB-D4).
     */
    public boolean isDiskBehind() {
        return isDiskBehind;
    }

    /** Commits and applies all pending transactions up to {@code zxid}, in order. Returns their number. */
    public int commitThrough(Now now, Zxid zxid) {
        requireLogged("commit through", zxid);
        int count = 0;
        while (!pending.isEmpty() && !pending.peekFirst().zxid().isAfter(zxid)) {
            Proposal next = pending.removeFirst();
            recentCommits.addInBatch(next.entry());
            configurations.applied(next.txn());
            database.apply(now, next.txn());
            lastInTree = next.zxid();
            count++;
            appliedCount++;
            appliedBytes += next.entry().payload().length();
        }
        recentCommits.trim();
        if (zxid.isAfter(lastCommitted)) {
            lastCommitted = zxid;
        }
        return count;
    }

    /** Traces the first commit of each epoch. Called while serving, after a commit of the range ({@code before}, {@code newest}]. */
    public void traceFirstCommit(Zxid before, Zxid newest, EffectSink out) {
        long epoch = newest.epoch();
        if (epoch > lastCommittedEpoch) {
            lastCommittedEpoch = epoch;
            Zxid first = before.epoch() == epoch ? before.next() : Zxid.of(epoch, 1);
            out.trace(new TraceEvent.FirstCommit(epoch, first.isAfter(newest) ? newest : first));
        }
    }

    /** Advances the tree's zxid to (epoch, 0), which is visible even before the epoch's first transaction (ZAB-5). */
    public void enterEpoch(long epoch) {
        database.tree().advanceTo(Zxid.of(epoch, 0));
    }

    /** Commits everything logged, because a quorum has adopted this history (ZAB-8.2, step 6). */
    public int commitAll(Now now) {
        return commitThrough(now, lastLogged);
    }

    /** Whether this process has seen a commit above {@code to} since it loaded or installed its snapshot. */
    public boolean isCommittedAbove(Zxid to) {
        return lastCommitted.isAfter(to) && lastCommitted.isAfter(base);
    }

    /** Whether the log can be truncated to {@code to}. That requires a base at or below it; otherwise SNAP is needed (ZAB-R17). */
    public boolean canTruncate(Zxid to) {
        if (isCommittedAbove(to)) {
            throw new IllegalStateException(
                    "asked to truncate the log to " + to + ", but " + lastCommitted + " is committed");
        }
        return !isDiskBehind && !base.isAfter(to);
    }

    /** Marks the history as untrusted until a snapshot replaces it, because it cannot be made to match the leader's. */
    public void distrust() {
        isTrusted = false;
    }

    /**
     * Removes all log entries after {@code to}.
     *
     * @return whether a removed entry was already applied, so that the tree must be rebuilt from disk
     * @throws IllegalStateException if that would remove an entry that this process saw committed
     */
    public boolean truncate(Zxid to) {
        requireLogged("truncate the log to", to);
        if (!canTruncate(to)) {
            throw new IllegalStateException("asked to truncate the log to " + to + " below the snapshot " + base);
        }
        gate.truncate(to);
        forgetAbove(to);
        return lastInTree.isAfter(to);
    }

    /** The common precondition of changes to the history: it is usable, and the log reaches {@code zxid}. */
    private void requireLogged(String action, Zxid zxid) {
        String problem = zxid.isAfter(lastLogged) ? "the log ends at " + lastLogged : whyUnusable();
        if (problem != null) {
            throw new IllegalStateException("cannot " + action + " " + zxid + ": " + problem);
        }
    }

    /** Why this history cannot be extended or served; null if it can. */
    public @Nullable String whyUnusable() {
        if (isReloading) {
            return "the database is being reloaded";
        } else if (isReleased) {
            return "the tree was released";
        } else if (damage != null) {
            return "the history is damaged";
        }
        return lastInTree.isAfter(lastLogged) ? "the tree contains the truncated transaction " + lastInTree : null;
    }

    /** The in-memory part of {@link #truncate}. */
    void forgetAbove(Zxid to) {
        pending.removeIf(p -> p.zxid().isAfter(to));
        lastLogged = to;
    }

    /** Charges the ledger for a second tree that is being built; 0 when there is none. */
    public void setIncomingBytes(long bytes) {
        database.setIncomingBytes(bytes);
    }

    /** Whether a second tree of this size fits next to the current one. Releasing a tree without znodes would gain nothing. */
    public boolean hasRoomFor(long treeBytes) {
        return isReleased
                || tree().isBare()
                || tree().heapBytes() + treeBytes <= buffers().treeRoomBytes();
    }

    /** Frees the tree and the entries in memory. The disk is unchanged. Only a snapshot or a reload may follow (ZAB-R34). */
    public void release(Now now) {
        isReleased = true;
        pending.clear();
        recentCommits = newWindow(lastLogged).withPinsOf(recentCommits);
        takeTree(now, TreeOutline.of(tree()));
    }

    public boolean isReleased() {
        return isReleased;
    }

    /** Starts rebuilding the tree from disk after a truncation or repair. The tree must not be used until that completes. */
    public void reload(EffectSink out) {
        isReloading = true;
        out.emit(new Effect.ReloadDatabase());
    }

    /** Undoes a {@link #release} after the transfer of a new tree has failed. */
    public void reloadIfReleased(EffectSink out) {
        if (isReleased && !isReloading) {
            reload(out);
        }
    }

    /** Replaces a history that has no znodes, or is a provisional copy, with a new database, which is then reloaded (ZAB-20). */
    public void discard(EffectSink out, boolean isCopy) {
        if (isReleased || !(isCopy || tree().isBare())) {
            throw new IllegalStateException("cannot discard a history with " + tree().nodeCount() + " znodes");
        }
        gate.discardHistory(isCopy || tree().hasEverHadZnodes());
        pending.clear();
        lastCommitted = Zxid.ZERO;
        lastCommittedEpoch = 0;
        isDiskBehind = false;
        reload(out);
    }

    /** Whether the tree is released or being reloaded, so that no decision may rely on it. */
    public boolean lacksTree() {
        return isReleased || isReloading;
    }

    public boolean isReloading() {
        return isReloading;
    }

    /** Completes a {@link #reload}. */
    public void reloaded(Now now, Recovered recovered) {
        if (!isReloading) {
            throw new IllegalStateException("the database was reloaded without a request");
        }
        isReloading = false;
        if (!pending.isEmpty()) {
            throw new IllegalStateException("rebuilt from disk with " + pending.size() + " proposals pending");
        }
        takeTree(now, recovered.tree());
        lastLogged = recovered.lastLogged();
        lastInTree = lastLogged;
        base = recovered.snapshotZxid();
        // The disk does not record that a leader or a quorum has rejected the history.
        isTrusted = recovered.isTrusted() && (isTrusted || !isReleased);
        if (isReleased && lastCommitted.isAfter(lastLogged)) {
            lastCommitted = lastLogged; // the disk was behind, or is damaged
        }
        isReleased = false;
        isDiskBehind = false;
        damage = recovered.damage();
        recentCommits = windowOf(recovered);
        appliedCount = Math.max(appliedCount, recovered.replayedCount());
        appliedBytes = Math.max(appliedBytes, recovered.replayedBytes());
    }

    /** Replaces the whole history with a snapshot from the leader. {@code zxid} is its label (ZAB-R13, ZAB-R16). */
    public void replace(Now now, DataTree newTree, long snapshotId, Zxid zxid) {
        boolean isConflicting = isRejected || tree().isUnrelatedTo(newTree);
        gate.installSnapshot(snapshotId, zxid, isConflicting);
        takeSnapshot(now, newTree, zxid);
    }

    /** The in-memory part of {@link #replace}. */
    public void takeSnapshot(Now now, DataTree newTree, Zxid zxid) {
        if (isReloading) {
            throw new IllegalStateException("cannot load the snapshot " + zxid + ": the database is being reloaded");
        }
        pending.clear();
        takeTree(now, newTree);
        recentCommits = newWindow(zxid).withPinsOf(recentCommits);
        lastLogged = zxid;
        lastInTree = zxid;
        lastCommitted = zxid;
        base = zxid;
        isTrusted = true;
        damage = null;
        isRejected = false;
        isReleased = false;
        isDiskBehind = false;
    }

    /** Returns a new ID for a snapshot that this process writes. */
    public long nextSnapshotId() {
        return ++lastSnapshotId;
    }

    /** Writes this server's committed configuration to /zookeeper/config, locally and without a transaction (ZAB-14). */
    public void showConfig(Now now) {
        Configuration committed = configurations.membership().committed();
        // Deviation: a standalone server erases the members of an ensemble that its data came from, because clients
        // follow them.
        Znode shown = tree().find(DataTree.CONFIG);
        Bytes text = shown == null ? null : shown.data();
        if (!committed.text().isEmpty() || (text != null && text.length() > 0)) {
            tree().setConfig(committed.text(), committed.version(), now.wallMillis());
        }
    }

    /** The committed and pending entries in the range ({@code after}, {@code upTo}], oldest first. */
    public List<LogEntry> between(Zxid after, Zxid upTo) {
        List<LogEntry> result = new ArrayList<>();
        visitAfter(after, entry -> !entry.zxid().isAfter(upTo) && result.add(entry));
        return result;
    }

    /** The first committed and pending entries after {@code zxid}, with about {@code maxBytes} together. */
    public List<LogEntry> batchAfter(Zxid zxid, long maxBytes) {
        List<LogEntry> batch = new ArrayList<>();
        long[] bytes = {0};
        visitAfter(zxid, entry -> {
            batch.add(entry);
            bytes[0] += entry.payload().length();
            return bytes[0] < maxBytes;
        });
        return batch;
    }

    private void visitAfter(Zxid zxid, Predicate<LogEntry> visitor) {
        if (recentCommits.visitAfter(zxid, visitor)) {
            for (Proposal proposal : pending) {
                if (proposal.zxid().isAfter(zxid) && !visitor.test(proposal.entry())) {
                    return;
                }
            }
        }
    }

    /**
     * Plans how to synchronize a learner whose last zxid is {@code p} with this history up to {@code upTo}.
     *
     * @param canTruncate whether the learner truncates its log exactly; ZooKeeper learners do not (ZAB-R12)
     * @param ownEpoch the leader's epoch
     */
    public SyncPlan planFor(Zxid p, Zxid upTo, boolean canTruncate, long ownEpoch) {
        if (p.equals(Zxid.NONE) || p.value() < 0) {
            return new SyncPlan.Snap();
        }
        if (p.equals(lastLogged) && upTo.equals(lastLogged)) {
            return new SyncPlan.Diff(List.of());
        }
        boolean isAhead = p.isAfter(upTo) && p.counter() > 0;
        if (!isAhead && isPosition(p, ownEpoch)) {
            return new SyncPlan.Diff(between(p, upTo));
        }
        // The learner's entries above upTo are uncommitted, even if this leader proposed them. After a DIFF the learner
        // would serve them, so they are truncated and proposed again.
        if (!isAhead && recentCommits.base().isAfter(p) && config.readsLog()) {
            return new SyncPlan.FromLog(recentCommits.base());
        }
        Zxid floor = floor(isAhead ? upTo : p);
        if (floor != null && floor.epoch() == p.epoch() && canTruncate) {
            return new SyncPlan.Trunc(floor);
        }
        return new SyncPlan.Snap();
    }

    /** Whether a history that ends at {@code p} is provably a prefix of this one, and all later entries are in memory. */
    private boolean isPosition(Zxid p, long ownEpoch) {
        if (p.equals(recentCommits.base()) || recentCommits.contains(p) || isPending(p)) {
            return true;
        }
        // (e,0) is the initial history of epoch e. It is a prefix of this history if this server leads e or has entries
        // of e.
        boolean isKnownEpoch = p.epoch() == ownEpoch || hasEntryOf(p.epoch());
        return p.counter() == 0 && p.isAfter(recentCommits.base()) && isKnownEpoch;
    }

    private boolean isPending(Zxid p) {
        for (Proposal proposal : pending) {
            if (proposal.zxid().equals(p)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasEntryOf(long epoch) {
        Zxid last = floor(Zxid.of(epoch, Zxid.LAST_COUNTER));
        return last != null && last.epoch() == epoch && last.counter() > 0;
    }

    private @Nullable Zxid floor(Zxid zxid) {
        Zxid newest = null;
        for (Proposal proposal : pending) {
            if (!proposal.zxid().isAfter(zxid)) {
                newest = proposal.zxid();
            }
        }
        return newest != null ? newest : recentCommits.floor(zxid);
    }

    private void takeTree(Now now, DataTree newTree) {
        digestAlarm.treeTaken(newTree);
        database.replace(now, newTree);
    }

    private RecentCommits newWindow(Zxid start) {
        return new RecentCommits(
                start,
                config.windowEntries(),
                isPinned -> isPinned ? buffers().tailLimitBytes() : buffers().shareBytes());
    }

    private RecentCommits windowOf(Recovered recovered) {
        List<LogEntry> recent = recovered.recent();
        RecentCommits recentCommits = newWindow(recovered.recentBase());
        recent.forEach(recentCommits::add);
        return recentCommits;
    }
}
