package io.matriarch.core.zab.log;

import io.matriarch.core.database.Database;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.wire.Zxid;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What this server has logged and what of it is applied to the tree.
 *
 * <p>While a server runs, only committed transactions are applied; what is logged above them waits in {@link
 * #pending()}. Only a start may have applied more: the log does not tell what was committed, so all of it is replayed.
 * Should a leader then cut a part that is applied, the tree is rebuilt from disk ({@link #truncate} answers true).
 */
public final class History {
    private final DurabilityGate gate;
    private final Database database;
    private final Configurations configurations;
    private final ReplicationConfig config;
    private final DigestAlarm digestAlarm;
    private final EnsembleIdentity identity;
    private final Deque<Proposal> pending = new ArrayDeque<>();
    private RecentCommits recentCommits;
    /** Zxid of the snapshot from which this process started, or which it installed since. */
    private Zxid base;

    private Zxid lastLogged;
    private Zxid lastCommitted;
    /** The last log entry whose effects are in the tree. */
    private Zxid lastInTree;

    private boolean isTrusted;
    private boolean isReloading;
    private @Nullable Damage damage;

    /** Whether a quorum has rejected this server's tree. */
    private boolean isRejected;

    /** Whether something came that is kept in memory only, and so everything behind it too. */
    private boolean isDiskBehind;

    /** The newest epoch in which a commit was seen as it happened. */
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
        this.identity = new EnsembleIdentity(gate, recovered.ensemble());
        this.appliedCount = recovered.replayedCount();
        this.appliedBytes = recovered.replayedBytes();
        this.recentCommits = windowOf(recovered);
    }

    /** The zxid of the last log entry, or of the installed snapshot if nothing was logged since. */
    public Zxid lastLogged() {
        return lastLogged;
    }

    /** The zxid of the snapshot that this process started from, or installed since. */
    public Zxid base() {
        return base;
    }

    /** The newest zxid known to be committed. */
    public Zxid lastCommitted() {
        return lastCommitted;
    }

    public DataTree tree() {
        return database.tree();
    }

    /** The last log entry in the tree: after a start more than is known to be committed. */
    public Zxid lastInTree() {
        return lastInTree;
    }

    /** False if the log is known to be incomplete: it must not count in an election or a discovery (ZAB-R3). */
    public boolean isTrusted() {
        return isTrusted;
    }

    public ReplicationConfig config() {
        return config;
    }

    public MemoryLimits memory() {
        return database.memory();
    }

    public EnsembleIdentity identity() {
        return identity;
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

    /** A quorum has another tree. This history counts for nothing until a snapshot replaces it, and a copy of it is kept. */
    public void reject() {
        digestAlarm.lose();
        isTrusted = false;
        isRejected = true;
    }

    public DigestAlarm digestAlarm() {
        return digestAlarm;
    }

    /** Transactions after which the tree's digest was not the leader's, since this process started (ZAB-6.2). */
    public long digestMismatches() {
        return digestAlarm.mismatches();
    }

    /** Transactions applied above the snapshot from which this process started. */
    public long appliedCount() {
        return appliedCount;
    }

    /** Their length in the log. */
    public long appliedBytes() {
        return appliedBytes;
    }

    /** How many transactions are logged and not yet committed. */
    public int pendingCount() {
        return pending.size();
    }

    /** Logged, not yet committed, oldest first. */
    public Deque<Proposal> pending() {
        return pending;
    }

    public RecentCommits recentCommits() {
        return recentCommits;
    }

    /** Whether {@code zxid} may come next: the next counter, or the first of a later epoch (ZAB-R10). */
    public boolean isNext(Zxid zxid) {
        return zxid.equals(lastLogged.next()) || (zxid.epoch() > lastLogged.epoch() && zxid.counter() == 1);
    }

    /** Logs a proposal; it is durable when the gate says so. Where the disk is behind, it is kept in memory like those before. */
    public void append(Proposal proposal) {
        if (!proposal.zxid().isAfter(lastLogged)) {
            throw new IllegalStateException("cannot append " + proposal.zxid() + " after " + lastLogged);
        }
        configurations.logged(proposal.txn());
        if (!isDiskBehind) {
            gate.append(proposal.entry());
        }
        pending.addLast(proposal);
        lastLogged = proposal.zxid();
    }

    /** Keeps a transaction in memory only, for an observer whose disk is spared ({@code syncEnabled=false}). */
    public void keep(Proposal proposal) {
        isDiskBehind = true;
        append(proposal);
    }

    /**
     * Whether the log ends before {@link #lastLogged}. The disk then holds an older state of this server, exact in itself: no
     * epoch may be stored that this state had not entered, or after a restart it would count for more than it is (ZAB-D4).
     */
    public boolean isDiskBehind() {
        return isDiskBehind;
    }

    /** Commits and applies, in order, everything logged up to {@code zxid}; answers how many transactions. */
    public int commitThrough(Now now, Zxid zxid) {
        int count = 0;
        while (!pending.isEmpty() && !pending.peekFirst().zxid().isAfter(zxid)) {
            Proposal next = pending.removeFirst();
            recentCommits.add(next.entry());
            configurations.applied(next.txn());
            database.apply(now, next.txn());
            lastInTree = next.zxid();
            count++;
            appliedCount++;
            appliedBytes += next.entry().payload().length();
        }
        if (zxid.isAfter(lastCommitted)) {
            lastCommitted = zxid;
        }
        return count;
    }

    /** While this server serves, everything up to {@code zxid} was committed. */
    public void traceFirstCommit(Zxid zxid, EffectSink out) {
        if (zxid.epoch() > lastCommittedEpoch) {
            lastCommittedEpoch = zxid.epoch();
            out.trace(new TraceEvent.FirstCommit(zxid.epoch(), zxid));
        }
    }

    /** This server serves in {@code epoch}: its state counts as (epoch, 0) even before the first transaction (ZAB-5). */
    public void enterEpoch(long epoch) {
        database.tree().advanceTo(Zxid.of(epoch, 0));
    }

    /** Everything logged is committed now: a quorum took it over (ZAB-8.2, step 6). */
    public int commitAll(Now now) {
        return commitThrough(now, lastLogged);
    }

    /** Whether something above {@code to} was told to be committed while this process ran. */
    public boolean isCommittedAbove(Zxid to) {
        return lastCommitted.isAfter(to) && lastCommitted.isAfter(base);
    }

    /** Whether the log can be cut to {@code to}, a clean base below it; if not, only a snapshot helps (ZAB-R17). */
    public boolean canTruncate(Zxid to) {
        if (isCommittedAbove(to)) {
            throw new IllegalStateException(
                    "asked to truncate the log to " + to + ", but " + lastCommitted + " is committed");
        }
        return !isDiskBehind && !base.isAfter(to);
    }

    /** The log does not hold what a leader knows it should: it counts for nothing until a snapshot replaces it. */
    public void distrust() {
        isTrusted = false;
    }

    /**
     * Forgets everything logged above {@code to}.
     *
     * @return whether the tree holds something of it, so that it must be rebuilt from disk
     * @throws IllegalStateException if something committed while this process ran would be cut
     */
    public boolean truncate(Zxid to) {
        if (!canTruncate(to)) {
            throw new IllegalStateException("asked to truncate the log to " + to + " below the snapshot " + base);
        }
        gate.truncate(to);
        forgetAbove(to);
        return lastInTree.isAfter(to);
    }

    /** The memory's part of {@link #truncate}. */
    void forgetAbove(Zxid to) {
        pending.removeIf(p -> p.zxid().isAfter(to));
        lastLogged = to;
    }

    /** The tree holds what was cut: it has to be rebuilt from disk before anything else is done with it. */
    public void reload(EffectSink out) {
        isReloading = true;
        out.emit(new Effect.ReloadDatabase());
    }

    public boolean isReloading() {
        return isReloading;
    }

    /** The tree was rebuilt from disk after {@link #truncate}. */
    public void reloaded(Now now, Recovered recovered) {
        isReloading = false;
        if (!pending.isEmpty()) {
            throw new IllegalStateException("rebuilt from disk with " + pending.size() + " proposals pending");
        }
        takeTree(now, recovered.tree());
        lastLogged = recovered.lastLogged();
        lastInTree = lastLogged;
        base = recovered.snapshotZxid();
        isTrusted = recovered.isTrusted();
        damage = recovered.damage();
        recentCommits = windowOf(recovered);
        appliedCount = Math.max(appliedCount, recovered.replayedCount());
        appliedBytes = Math.max(appliedBytes, recovered.replayedBytes());
    }

    /** A snapshot of the leader's tree replaces everything; {@code zxid} is its label (ZAB-R13, ZAB-R16). */
    public void replace(Now now, DataTree newTree, long snapshotId, Zxid zxid) {
        gate.installSnapshot(snapshotId, zxid, isRejected || tree().isUnrelatedTo(newTree));
        takeSnapshot(now, newTree, zxid);
    }

    /** The memory's part of {@link #replace}. */
    public void takeSnapshot(Now now, DataTree newTree, Zxid zxid) {
        pending.clear();
        takeTree(now, newTree);
        recentCommits = newWindow(zxid);
        lastLogged = zxid;
        lastInTree = zxid;
        lastCommitted = zxid;
        base = zxid;
        isTrusted = true;
        damage = null;
        isRejected = false;
        isDiskBehind = false;
    }

    /** A number for a snapshot file that this process begins to write. */
    public long nextSnapshotId() {
        return ++lastSnapshotId;
    }

    /** Every server shows its own configuration under /zookeeper/config, without a transaction (ZAB-14). */
    public void showConfig(Now now) {
        Configuration committed = configurations.membership().committed();
        if (!committed.text().isEmpty()) {
            tree().setConfig(committed.text(), committed.version(), now.wallMillis());
        }
    }

    /** The entries above {@code after} up to and with {@code upTo}, committed or pending, oldest first. */
    public List<LogEntry> between(Zxid after, Zxid upTo) {
        List<LogEntry> result = recentCommits.between(after, upTo);
        for (Proposal p : pending) {
            if (p.zxid().isAfter(after) && !p.zxid().isAfter(upTo)) {
                result.add(p.entry());
            }
        }
        return result;
    }

    /**
     * How to bring a learner whose last log entry is {@code p} to our history up to {@code upTo}.
     *
     * @param canTruncate whether the learner cuts its log precisely; Apache's do not (ZAB-R12)
     * @param ownEpoch the epoch that we lead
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
        // What the learner has above upTo is not committed, even if we proposed it ourselves: a DIFF would let it serve
        // that, so it is cut and proposed again.
        if (!isAhead && recentCommits.base().isAfter(p) && config.readsLog()) {
            return new SyncPlan.FromLog(recentCommits.base());
        }
        Zxid floor = floor(isAhead ? upTo : p);
        if (floor != null && floor.epoch() == p.epoch() && canTruncate) {
            return new SyncPlan.Trunc(floor, between(floor, upTo));
        }
        return new SyncPlan.Snap();
    }

    /** Whether a history ending at {@code p} is certainly a prefix of ours, and we have everything above it. */
    private boolean isPosition(Zxid p, long ownEpoch) {
        if (p.equals(recentCommits.base()) || recentCommits.contains(p) || isPending(p)) {
            return true;
        }
        // (e,0) stands for the whole initial history of epoch e: a prefix of ours if we lead e or have entries of e.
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
                start, config.windowEntries(), memory().budget().transactionBufferBytes());
    }

    private RecentCommits windowOf(Recovered recovered) {
        List<LogEntry> recent = recovered.recent();
        RecentCommits recentCommits = newWindow(recovered.recentBase());
        recent.forEach(recentCommits::add);
        return recentCommits;
    }
}
