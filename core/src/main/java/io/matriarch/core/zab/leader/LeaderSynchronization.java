package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.request.WritesOf34;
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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Brings a learner to the leader's history: DIFF, TRUNC or SNAP, then NEWLEADER, and at last UPTODATE (ZAB-8). */
final class LeaderSynchronization {
    /** The objects of a decoded transaction at a learner, apart from its payload and its strings. */
    private static final int PROPOSAL_BYTES = 300;

    private final History history;
    private final Membership membership;
    private final ObserverConfig observers;
    private final EffectSink out;
    private final LearnerLinks links;

    private long epoch;
    private boolean isEstablished;
    /** Whether the log could not be read to the end after DIFF was sent: the same would follow another time. */
    private boolean hasLogFailed;

    LeaderSynchronization(
            History history, Membership membership, ObserverConfig observers, EffectSink out, LearnerLinks links) {
        this.history = history;
        this.membership = membership;
        this.observers = observers;
        this.out = out;
        this.links = links;
    }

    /** Learners are brought into {@code epoch} from now on. */
    void enter(long next) {
        epoch = next;
        hasLogFailed = false;
    }

    /** From now on only what is committed is sent as committed; before, it is all of the leader's history. */
    void established() {
        isEstablished = true;
    }

    /** Sends a learner what it lacks. An observer is turned away while too many others take a snapshot, or a DIFF. */
    void begin(LearnerLink link, LearnerState.AwaitingHistory learner) {
        if (link.isOf34 && history.tree().hasNodesAbove34()) {
            links.drop(
                    link,
                    link.who()
                            + " runs ZooKeeper 3.4, which would lose the existing container and TTL znodes;" + " delete them, or upgrade that server");
            return;
        }
        Zxid upTo = upTo();
        SyncPlan plan = planFor(link, learner, upTo);
        boolean takesSnapshot = plan instanceof SyncPlan.Snap;
        if (link.isObserver && isCrowded(takesSnapshot)) {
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
        } else if (plan instanceof SyncPlan.FromLog fromLog && !hasLogFailed) {
            sync.logPart = new LearnerState.LogPart(fromLog.upTo());
            readNext(link, sync);
        } else {
            beginSnapshot(link, sync);
        }
    }

    /**
     * An observer that votes in the pending configuration: its acknowledgement of NEWLEADER counts. Apache's observers force a
     * snapshot to disk before that, but log what a DIFF holds only afterwards.
     */
    private boolean isCountedObserverOfApaches(LearnerLink link) {
        return !isEstablished
                && link.isObserver
                && !link.has(Capabilities.CUTS_PRECISELY)
                && membership.active().isVoter(link.sid);
    }

    /** A server of 3.4 that misses what it could not apply is given the tree after it. */
    private SyncPlan planFor(LearnerLink link, LearnerState.AwaitingHistory learner, Zxid upTo) {
        SyncPlan usual = history.planFor(learner.logEnd(), upTo, canTruncate(link), epoch);
        boolean canFollow = !link.isOf34
                || (usual instanceof SyncPlan.Diff diff
                        && diff.entries().stream().allMatch(WritesOf34::hold));
        return canFollow && !isCountedObserverOfApaches(link) ? usual : new SyncPlan.Snap();
    }

    /** ZAB-R12: one that does not cut its log precisely gets a snapshot instead. */
    private static boolean canTruncate(LearnerLink link) {
        return link.has(Capabilities.CUTS_PRECISELY);
    }

    /** ZAB-15: participants are counted, but only observers are turned away. */
    private boolean isCrowded(boolean takesSnapshot) {
        long others = links.all().stream()
                .filter(link -> link.state() instanceof LearnerState.Synchronizing sync
                        && !sync.isAcked
                        && sync.takesSnapshot == takesSnapshot)
                .count();
        return others >= (takesSnapshot ? observers.maxSnapSyncs() : observers.maxDiffSyncs());
    }

    /** The learner's connection took the last piece of what it is sent. */
    void linkWritable(LearnerLink link) {
        if (link.state() instanceof LearnerState.Synchronizing sync) {
            if (sync.snapshot != null) {
                sendPiece(link, sync, sync.snapshot);
            } else {
                readNext(link, sync);
            }
        }
    }

    // --- DIFF from the log on disk (ZAB-8.1 case 5, ZAB-R11) ------------------------------------------------------

    private void readNext(LearnerLink link, LearnerState.Synchronizing sync) {
        if (sync.logPart != null) {
            double sizeFactor = history.config().snapshotSizeFactor();
            out.emit(new Effect.ReadLog(link.id.value(), sync.sentThrough, sync.logPart.upTo, sizeFactor));
        }
    }

    /** A piece of the log came that was asked for. */
    void logRead(Event.LogRead read) {
        LearnerLink link = links.get(new LinkId(read.readId()));
        if (link != null && link.state() instanceof LearnerState.Synchronizing sync && sync.logPart != null) {
            logRead(link, sync, sync.logPart, read);
        }
    }

    private void logRead(
            LearnerLink link, LearnerState.Synchronizing sync, LearnerState.LogPart part, Event.LogRead read) {
        if (read.progress() == Event.LogRead.Progress.UNAVAILABLE) {
            sync.logPart = null;
            if (part.isDiffSent) {
                hasLogFailed = true;
                links.drop(link, "the log could not be read to the end; a snapshot is needed");
            } else {
                sync.takesSnapshot = true;
                beginSnapshot(link, sync);
            }
            return;
        }
        for (LogEntry entry : read.entries()) {
            part.sentHeapBytes +=
                    PROPOSAL_BYTES + 2 * HeapEstimate.ofArray(entry.payload().length());
        }
        if (part.sentHeapBytes > history.memory().treeLimitBytes()) {
            // A learner has room for as much as a second tree.
            hasLogFailed = true;
            links.drop(link, "the missing part of the log is too large for its heap; a snapshot is needed");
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
            finishFromMemory(link, sync, "DIFF from the log");
        } else if (read.entries().isEmpty()) {
            readNext(link, sync);
        } else {
            out.emit(new Effect.AwaitWritable(link.id));
        }
    }

    // --- SNAP ----------------------------------------------------------------------------------------------------

    private void beginSnapshot(LearnerLink link, LearnerState.Synchronizing sync) {
        FrozenTree snapshot = history.tree().freeze();
        sync.snapshot = snapshot;
        sync.sentThrough = lastIn(snapshot);
        link.send(PacketType.SNAP, label(link, sync.sentThrough).value(), null);
        sendPiece(link, sync, snapshot);
    }

    /** ZAB-R8, ZAB-D18: what the learner is told that it was given, and nothing of what follows. */
    private Zxid lastIn(FrozenTree snapshot) {
        return snapshot.zxid();
    }

    /**
     * ZAB-R13: (epoch, 0) outranks every older record in the learner's directory, so that no stale tail can be replayed. While
     * entries of older epochs are still to follow the snapshot, only Apache's learners are told so: they apply what follows,
     * and name the snapshot that they write at NEWLEADER after the label if that is greater. Ours pass over what lies below a
     * label, and need none, since their older logs end where a snapshot is installed (ZAB-R16).
     */
    private Zxid label(LearnerLink link, Zxid snapshotZxid) {
        Zxid start = Zxid.of(epoch, 0);
        boolean isAllInTree = isEstablished || history.pending().isEmpty();
        boolean takesLabel = isAllInTree || !link.has(Capabilities.CUTS_PRECISELY);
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

    /** What came while the learner took what was long: it is in memory, if not too much came. */
    private void finishFromMemory(LearnerLink link, LearnerState.Synchronizing sync, String how) {
        if (!dropIfLost(link, sync)) {
            Zxid upTo = upTo();
            finish(link, history.between(sync.sentThrough, upTo), upTo, how);
        }
    }

    /**
     * Disconnects the learners that are receiving a snapshot and can no longer catch up from memory. Their views of the tree would
     * keep the old data of every znode that is overwritten.
     */
    void dropOvertaken() {
        if (history.recentCommits().isPinned()) {
            for (LearnerLink link : links.copy()) {
                if (link.state() instanceof LearnerState.Synchronizing sync && sync.snapshot != null) {
                    dropIfLost(link, sync);
                }
            }
        }
    }

    private boolean dropIfLost(LearnerLink link, LearnerState.Synchronizing sync) {
        boolean hasLost = hasLost(sync);
        if (hasLost) {
            links.drop(link, "the log advanced too far while " + link.who() + " was synchronizing");
        }
        return hasLost;
    }

    /** Whether entries that the learner still needs are in memory no more: its history would have a hole (ZAB-R10, ZAB-D8). */
    private boolean hasLost(LearnerState.Synchronizing sync) {
        return history.recentCommits().base().isAfter(sync.sentThrough);
    }

    /** Sends the {@code rest} of the history, and NEWLEADER behind it. */
    private void finish(LearnerLink link, List<LogEntry> rest, Zxid upTo, String how) {
        sendCommitted(link, rest);
        LearnerState.Synchronizing sync = (LearnerState.Synchronizing) link.state();
        sync.sentThrough = upTo;
        sync.newLeader = Zxid.of(epoch, 0);
        link.sendNewLeader(epoch, configuration());
        out.trace(new TraceEvent.LearnerSynced(link.sid, how, upTo));
    }

    /** Sends entries as proposed and committed, so that the learner logs them before it acknowledges NEWLEADER. */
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
     * A new leader completes what it saw last; null standalone.
     *
     * <p>Deviation: Apache's sends what it saw last even while that is only proposed, and a learner takes it for agreed at
     * UPTODATE. Ours, once it leads, sends what is agreed: the proposal follows with the others.
     */
    private @Nullable Bytes configuration() {
        String text = (isEstablished ? membership.committed() : membership.lastSeen()).text();
        return text.isEmpty() ? null : Bytes.utf8(text);
    }

    /**
     * Ends the synchronization of a learner that acknowledged NEWLEADER.
     *
     * @return the learner as it is from now on; null if it has to begin anew
     */
    @Nullable
    ActiveLearner end(LearnerLink link, DeferredCommits deferred) {
        LearnerState.Synchronizing sync = (LearnerState.Synchronizing) link.state();
        if (dropIfLost(link, sync)) {
            return null;
        }
        link.send(PacketType.UPTODATE, -1, null);
        sendHeldBack(link, sync, deferred);
        release(link);
        return links.activate(link);
    }

    /** ZAB-R6: what was held back between NEWLEADER and UPTODATE follows UPTODATE, in order. */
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

    /** Gives back what a synchronization held, at its end or when the link is gone. */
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
