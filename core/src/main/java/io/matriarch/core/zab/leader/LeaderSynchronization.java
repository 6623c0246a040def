package io.matriarch.core.zab.leader;

import io.matriarch.core.database.ReplicationMemory;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.request.write.LegacyWriteCompatibility;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.log.DeferredCommits;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.log.SyncPlan;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Synchronizes learners with the leader's history: DIFF, TRUNC or SNAP, then NEWLEADER, and finally UPTODATE (ZAB-8). */
final class LeaderSynchronization {
    /** The estimated heap overhead of a decoded transaction on a learner, excluding its payload and strings. */
    private static final int PROPOSAL_BYTES = 300;

    /** While an overtaken learner catches up, clients may write one byte for this many that it receives, so its lag shrinks. */
    private static final int CATCH_UP_RATIO = 4;

    private final History history;
    private final Membership membership;
    private final ObserverConfig observers;
    private final EffectSink out;
    private final LearnerLinks links;

    private long epoch;
    private boolean isEstablished;
    /** A DIFF from the log up to this zxid failed partway. A retry would fail too, so a learner below it gets SNAP. */
    private Zxid logFailedThrough = Zxid.NONE;

    private boolean hasWarnedOf34;

    LeaderSynchronization(
            History history, Membership membership, ObserverConfig observers, EffectSink out, LearnerLinks links) {
        this.history = history;
        this.membership = membership;
        this.observers = observers;
        this.out = out;
        this.links = links;
    }

    /** Sets the epoch that learners are synchronized to. */
    void enter(long next) {
        epoch = next;
        logFailedThrough = history.hasLogCostQuorum() ? history.lastLogged() : Zxid.NONE;
    }

    /** From now on, only committed entries are sent with a COMMIT. Before establishment, the leader's whole history is. */
    void established() {
        isEstablished = true;
        history.setLogCostQuorum(false);
    }

    /** Starts sending a learner what it lacks. An observer is rejected if too many synchronizations of that kind are running. */
    void begin(LearnerLink link, LearnerState.AwaitingHistory learner) {
        if (link.isOf34 && history.tree().hasNodesAbove34()) {
            refuse34(link);
            return;
        }
        Zxid upTo = upTo();
        SyncPlan plan = planFor(link, learner, upTo);
        boolean takesSnapshot = plan instanceof SyncPlan.Snap;
        if (link.isObserver && isAtSyncLimit(takesSnapshot)) {
            links.drop(link, "too many learners are synchronizing; " + link.who() + " must retry");
            return;
        }
        history.recentCommits().pin();
        LearnerState.Synchronizing sync = link.becomeSynchronizing(takesSnapshot, history.appliedBytes());
        if (plan instanceof SyncPlan.Diff diff) {
            link.send(PacketType.DIFF, upTo.value(), null);
            finish(link, diff.entries(), upTo, "DIFF");
        } else if (plan instanceof SyncPlan.Trunc trunc) {
            link.send(PacketType.TRUNC, trunc.to().value(), null);
            finish(link, trunc.entries(), upTo, "TRUNC");
        } else if (plan instanceof SyncPlan.FromLog fromLog) {
            beginLogPart(link, sync, fromLog.upTo(), false);
        } else {
            beginSnapshot(link, sync);
        }
    }

    private void refuse34(LearnerLink link) {
        String reason = link.who() + " runs ZooKeeper 3.4, which would lose the existing container and TTL znodes;"
                + " delete them, or upgrade that server";
        if (!hasWarnedOf34) {
            hasWarnedOf34 = true; // the learner reconnects at once
            warn(reason);
        }
        links.drop(link, reason);
    }

    private void warn(String text) {
        out.trace(new TraceEvent.Warning(TraceEvent.Topic.ZAB, text));
    }

    /**
     * Whether this is a ZooKeeper observer whose ACK of NEWLEADER counts because it is a voter in the pending configuration. It needs SNAP:
     * it fsyncs a snapshot before that ACK, but logs a DIFF only afterward.
     */
    private boolean isCountedZooKeeperObserver(LearnerLink link) {
        return !isEstablished
                && link.isObserver
                && !link.has(Capabilities.TRUNCATES_EXACTLY)
                && membership.active().isVoter(link.sid);
    }

    /** Chooses the plan. A ZooKeeper 3.4 learner gets a snapshot if it missed transactions that it cannot apply. */
    private SyncPlan planFor(LearnerLink link, LearnerState.AwaitingHistory learner, Zxid upTo) {
        SyncPlan usual = history.planFor(learner.logEnd(), upTo, canTruncate(link), epoch);
        boolean canFollow = !link.isOf34
                || (usual instanceof SyncPlan.Diff diff
                        && diff.entries().stream().allMatch(LegacyWriteCompatibility::isSupported));
        boolean isComparable = !link.isOfUnknownHistory || learner.logEnd().equals(Zxid.ZERO);
        boolean hasFailed = usual instanceof SyncPlan.FromLog && logFailedThrough.isAfter(learner.logEnd());
        return canFollow && isComparable && !hasFailed && !isCountedZooKeeperObserver(link)
                ? usual
                : new SyncPlan.Snap();
    }

    /** ZAB-R12: a learner that cannot truncate its log exactly gets a snapshot instead. */
    private static boolean canTruncate(LearnerLink link) {
        return link.has(Capabilities.TRUNCATES_EXACTLY);
    }

    /** ZAB-15: participants count toward the limit, but only observers are rejected. */
    private boolean isAtSyncLimit(boolean takesSnapshot) {
        long others = links.all().stream()
                .filter(link -> link.state() instanceof LearnerState.Synchronizing sync
                        && !sync.isAcked
                        && sync.takesSnapshot == takesSnapshot)
                .count();
        return others >= (takesSnapshot ? observers.maxSnapSyncs() : observers.maxDiffSyncs());
    }

    /** Sends the next snapshot chunk or batch of entries, now that the connection has written the previous one. */
    void linkWritable(LearnerLink link) {
        if (link.state() instanceof LearnerState.Synchronizing sync) {
            sync.progressNanos = links.now().nanos();
            if (sync.snapshot != null) {
                sendPiece(link, sync, sync.snapshot);
            } else if (sync.backlog != null) {
                sendBatch(link, sync, sync.backlog);
            } else {
                readNext(link, sync);
            }
        }
    }

    // --- DIFF from the log on disk (ZAB-8.1 case 5, ZAB-R11) ------------------------------------------------------

    private void beginLogPart(LearnerLink link, LearnerState.Synchronizing sync, Zxid upTo, boolean isContinuation) {
        long uncommittedBytes = history.between(upTo(), history.lastLogged()).stream()
                .mapToLong(ReplicationMemory::bytesOf)
                .sum();
        sync.logPart = new LearnerState.LogPart(upTo, history.appendedHeapBytes() - uncommittedBytes, isContinuation);
        readNext(link, sync);
    }

    private void readNext(LearnerLink link, LearnerState.Synchronizing sync) {
        if (sync.logPart != null && !sync.logPart.isReading) {
            sync.logPart.isReading = true;
            double sizeFactor =
                    sync.logPart.isContinuation ? 0 : history.config().snapshotSizeFactor();
            out.emit(new Effect.ReadLog(link.id.value(), sync.sentThrough, sync.logPart.upTo, sizeFactor));
        }
    }

    /** Handles a batch of entries read from the log. */
    void logRead(Event.LogRead read) {
        LearnerLink link = links.get(new LinkId(read.readId()));
        if (link != null && link.state() instanceof LearnerState.Synchronizing sync && sync.logPart != null) {
            logRead(link, sync, sync.logPart, read);
        }
    }

    private void logRead(
            LearnerLink link, LearnerState.Synchronizing sync, LearnerState.LogPart part, Event.LogRead read) {
        part.isReading = false;
        if (read.progress() == Event.LogRead.Progress.UNAVAILABLE) {
            if (part.isDiffSent) {
                sync.logPart = null;
                abandonLog(link, "the log could not be read to the end");
            } else {
                switchToSnapshot(link, sync);
            }
            return;
        }
        for (LogEntry entry : read.entries()) {
            // Such a learner applies or logs what it cannot buffer (ZAB-R35, ZAB-R38).
            if (part.isContinuation && link.has(Capabilities.SLOWS_DOWN)) {
                part.pressureFromBytes += ReplicationMemory.bytesOf(entry) / CATCH_UP_RATIO;
            } else {
                sync.sentHeapBytes += PROPOSAL_BYTES
                        + 2 * HeapEstimate.ofArray(entry.payload().length());
            }
        }
        // ZooKeeper and older releases buffer the whole DIFF.
        boolean isTooLarge = expectedHeapBytes(part, read.entries(), sync.sentHeapBytes)
                > history.memory().treeLimitBytes();
        if (!part.isDiffSent && (isTooLarge || (read.entries().isEmpty() && isSearchOverdue(link, sync)))) {
            out.emit(new Effect.EndLogRead(link.id.value()));
            switchToSnapshot(link, sync);
            return;
        }
        if (sync.sentHeapBytes > history.memory().treeLimitBytes()) {
            abandonLog(link, "the missing part of the log exceeds this server's tree limit");
            return;
        }
        boolean isDone = read.progress() == Event.LogRead.Progress.DONE;
        if (!part.isDiffSent && (isDone || !read.entries().isEmpty())) {
            part.isDiffSent = true;
            link.send(PacketType.DIFF, upTo().value(), null);
        }
        sendCommitted(link, read.entries());
        if (isDone) {
            sync.logPart = null;
            sync.sentThrough = part.upTo;
            if (sync.isAcked) {
                links.caughtUp(link);
            } else {
                finishFromMemory(link, sync, sync.takesSnapshot ? "SNAP" : "DIFF from the log");
            }
        } else if (read.entries().isEmpty()) {
            readNext(link, sync);
        } else {
            out.emit(new Effect.AwaitWritable(link.id));
        }
    }

    /**
     * Whether the search for the learner's position must end. The learner leaves after {@code initLimit} without a packet, and its next
     * attempt would take as long. A backup needs every transaction.
     */
    private boolean isSearchOverdue(LearnerLink link, LearnerState.Synchronizing sync) {
        return !link.isTool(membership)
                && links.now().millisSince(sync.heardNanos) >= links.limits().initMillis() / 2;
    }

    /** Extrapolates the size of the whole range from its first batch. Of earlier epochs, only that batch is known. */
    private static long expectedHeapBytes(LearnerState.LogPart part, List<LogEntry> first, long firstBytes) {
        if (first.isEmpty()) {
            return 0;
        }
        Zxid last = first.get(first.size() - 1).zxid();
        long rest = part.upTo.counter() - (last.epoch() == part.upTo.epoch() ? last.counter() : 0);
        return firstBytes + firstBytes / first.size() * rest;
    }

    private void switchToSnapshot(LearnerLink link, LearnerState.Synchronizing sync) {
        sync.logPart = null;
        sync.takesSnapshot = true;
        beginSnapshot(link, sync);
    }

    /** If the quorum needs this learner, dropping it ends the epoch, so the next epoch must not try the log again. */
    private void abandonLog(LearnerLink link, String reason) {
        logFailedThrough = history.recentCommits().base();
        history.setLogCostQuorum(!isEstablished);
        warn("Restarting the synchronization of " + link.who() + " with a snapshot: " + reason);
        links.drop(link, reason + "; a snapshot is needed");
    }

    // --- SNAP ----------------------------------------------------------------------------------------------------

    private void beginSnapshot(LearnerLink link, LearnerState.Synchronizing sync) {
        FrozenTree snapshot = history.tree().freeze();
        sync.snapshot = snapshot;
        sync.sentThrough = lastIn(snapshot);
        link.send(PacketType.SNAP, label(link, sync.sentThrough).value(), null);
        sendPiece(link, sync, snapshot);
    }

    /** ZAB-R8, ZAB-D18: a snapshot contains exactly the transactions up to this zxid. */
    private Zxid lastIn(FrozenTree snapshot) {
        return snapshot.zxid();
    }

    /**
     * The zxid for the SNAP packet. ZAB-R13: (epoch, 0) is higher than every older record in the learner's directory, so no stale log tail
     * can be replayed.
     *
     * <p>If entries of older epochs still follow the snapshot, only ZooKeeper learners get that label. They apply those entries anyway, and
     * name the snapshot that they write at NEWLEADER after the label if it is higher. Matriarch learners would skip entries below the
     * label. They do not need it, because installing a snapshot invalidates their older logs (ZAB-R16).
     */
    private Zxid label(LearnerLink link, Zxid snapshotZxid) {
        Zxid start = Zxid.of(epoch, 0);
        boolean isAllInTree = isEstablished || history.pending().isEmpty();
        boolean takesLabel = isAllInTree || !link.has(Capabilities.TRUNCATES_EXACTLY);
        return takesLabel && start.isAfter(snapshotZxid) ? start : snapshotZxid;
    }

    private void sendPiece(LearnerLink link, LearnerState.Synchronizing sync, FrozenTree snapshot) {
        SnapshotPiece piece = snapshot.next(history.config().pieceBytes());
        if (piece == null) {
            throw new IllegalStateException("read past the end of a snapshot");
        }
        out.emit(new Effect.SendSnapshotPiece(link.id, piece));
        if (piece instanceof SnapshotPiece.End) {
            sync.snapshot = null;
            snapshot.close();
            finishFromMemory(link, sync, "SNAP");
        }
    }

    // --- NEWLEADER and UPTODATE ----------------------------------------------------------------------------------

    /** Sends the entries that arrived during the snapshot or log transfer, provided that they are still in memory. */
    private void finishFromMemory(LearnerLink link, LearnerState.Synchronizing sync, String how) {
        if (!divertIfLost(link, sync)) {
            sync.backlog = new LearnerState.Backlog(
                    history.between(sync.sentThrough, upTo()).iterator(), how);
            sendBatch(link, sync, sync.backlog);
        }
    }

    /**
     * Sends a part of the backlog, which can be as large as the tree. The commits that arrive meanwhile follow the last part at once, so
     * that the synchronization ends at any write rate.
     */
    private void sendBatch(LearnerLink link, LearnerState.Synchronizing sync, LearnerState.Backlog backlog) {
        List<LogEntry> batch = new ArrayList<>();
        for (long bytes = 0;
                backlog.entries().hasNext() && (bytes < history.config().pieceBytes() || !isEstablished); ) {
            LogEntry entry = backlog.entries().next();
            batch.add(entry);
            bytes += PROPOSAL_BYTES + entry.payload().length();
            sync.sentThrough = entry.zxid();
        }
        sendCommitted(link, batch);
        if (backlog.entries().hasNext()) {
            out.emit(new Effect.AwaitWritable(link.id));
        } else if (!divertIfLost(link, sync)) {
            sync.backlog = null;
            Zxid upTo = upTo();
            finish(link, history.between(sync.sentThrough, upTo), upTo, backlog.method());
        }
    }

    /** Checks the snapshots and backlogs that are being sent. They keep overwritten data and evicted commits in memory. */
    void dropOvertaken() {
        if (history.recentCommits().isPinned()) {
            for (LearnerLink link : links.copy()) {
                if (link.state() instanceof LearnerState.Synchronizing sync
                        && (sync.snapshot != null || sync.backlog != null)) {
                    divertIfLost(link, sync);
                }
            }
        }
    }

    /** Returns whether the learner cannot continue from memory. It then continues from the log after any snapshot, or is disconnected. */
    private boolean divertIfLost(LearnerLink link, LearnerState.Synchronizing sync) {
        boolean retainsTooMuch = sync.snapshot != null && history.buffers().isExceededBy(sync.snapshot);
        if (!hasLost(sync) && !retainsTooMuch) {
            return false;
        }
        if (retainsTooMuch || !canContinueFromLog(link, sync)) {
            restart(link, "this server's heap", "-Xmx");
        } else if (sync.snapshot == null) {
            // The range includes what is still in memory, because the next commits will evict that.
            sync.backlog = null;
            beginLogPart(link, sync, upTo(), true);
        }
        return true;
    }

    /** Disconnects a learner because the writes during its synchronization exceed {@code limit}, which {@code setting} raises. */
    void restart(LearnerLink link, String limit, String setting) {
        warn("Restarting the synchronization of " + link.who() + ": the writes since its start do not fit into " + limit
                + ". If this repeats, check that server's disk and network, or raise " + setting + " here");
        links.drop(link, "the log advanced too far while " + link.who() + " was synchronizing");
    }

    /**
     * ZAB-R38. After NEWLEADER, the learner must log commits as they arrive, which it cannot do past a reconfiguration. No write waits for
     * a tool, so a tool might never catch up.
     */
    private boolean canContinueFromLog(LearnerLink link, LearnerState.Synchronizing sync) {
        Zxid configured = new Zxid(membership.committed().version());
        boolean missesReconfiguration = configured.counter() > 0 && configured.isAfter(sync.sentThrough);
        return history.config().readsLog()
                && !link.isTool(membership)
                && (sync.newLeader == null || (link.has(Capabilities.SLOWS_DOWN) && !missesReconfiguration));
    }

    /** Whether entries that the learner still needs were evicted from memory, which would leave a gap (ZAB-R10, ZAB-D8). */
    private boolean hasLost(LearnerState.Synchronizing sync) {
        return sync.isOvertakenBy(history.recentCommits());
    }

    /** Sends the {@code rest} of the history, followed by NEWLEADER. */
    private void finish(LearnerLink link, List<LogEntry> rest, Zxid upTo, String how) {
        sendCommitted(link, rest);
        LearnerState.Synchronizing sync = (LearnerState.Synchronizing) link.state();
        sync.sentThrough = upTo;
        sync.newLeader = Zxid.of(epoch, 0);
        boolean isConfigurationNew = membership.lastSeen().version() == sync.newLeader.value();
        if (isEstablished || isConfigurationNew) {
            link.sendNewLeader(epoch, configuration());
        } else {
            // The history is durable since discovery. The learner stores currentEpoch while this leader does (ZAB-R2).
            link.send(PacketType.NEWLEADER, sync.newLeader.value(), configuration());
        }
        out.trace(new TraceEvent.LearnerSynced(link.sid, how, upTo));
    }

    /** Sends a PROPOSAL and a COMMIT for each entry, so that the learner logs it before acknowledging NEWLEADER. */
    private void sendCommitted(LearnerLink link, List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            link.send(Proposal.packet(entry));
            link.send(Proposal.commit(entry.zxid()));
        }
    }

    private Zxid upTo() {
        return isEstablished ? history.lastCommitted() : history.lastLogged();
    }

    /**
     * The configuration for NEWLEADER; null in standalone mode. A new leader sends the last seen one, which it thereby commits.
     *
     * <p>Deviation: an established ZooKeeper leader also sends the last seen configuration, even if it is only proposed, and the learner
     * treats it as committed at UPTODATE. An established Matriarch leader sends the committed one. The pending one follows as a proposal.
     */
    private @Nullable Bytes configuration() {
        String text = (isEstablished ? membership.committed() : membership.lastSeen()).text();
        return text.isEmpty() ? null : Bytes.utf8(text);
    }

    /**
     * Completes the synchronization of a learner that acknowledged NEWLEADER.
     *
     * @return the learner's new state; null if it must first catch up from the log, or was disconnected
     */
    @Nullable
    ActiveLearner end(LearnerLink link, DeferredCommits deferred) {
        LearnerState.Synchronizing sync = (LearnerState.Synchronizing) link.state();
        if (divertIfLost(link, sync)) {
            return null;
        }
        link.send(PacketType.UPTODATE, -1, null);
        sendHeldBack(link, sync, deferred);
        release(link);
        return links.activate(link);
    }

    /** ZAB-R6: proposals and commits that were withheld since NEWLEADER follow UPTODATE, in order. */
    private void sendHeldBack(LearnerLink link, LearnerState.Synchronizing sync, DeferredCommits deferred) {
        for (LogEntry entry : history.between(sync.sentThrough, history.lastCommitted())) {
            if (link.isObserver) {
                link.send(deferred.inform(entry));
            } else {
                link.send(Proposal.packet(entry));
                link.send(deferred.commit(entry));
            }
        }
        if (!link.isObserver) {
            history.pending().forEach(outstanding -> link.send(Proposal.packet(outstanding.entry())));
        }
    }

    /** Releases the resources of a synchronization that has completed or lost its connection. */
    void release(LearnerLink link) {
        if (link.state() instanceof LearnerState.Synchronizing sync) {
            history.recentCommits().unpin();
            if (sync.logPart != null) {
                out.emit(new Effect.EndLogRead(link.id.value()));
            }
            if (sync.snapshot != null) {
                sync.snapshot.close();
            }
        }
    }
}
