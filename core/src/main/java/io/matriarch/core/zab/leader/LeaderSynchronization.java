package io.matriarch.core.zab.leader;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.log.DeferredCommits;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.log.SyncPlan;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes learners with the leader's history: DIFF, TRUNC or SNAP, then NEWLEADER, and finally UPTODATE (ZAB-8). {@link SyncPlanner}
 * chooses the method, and {@link SyncStage} lists the stages of a transfer.
 */
final class LeaderSynchronization {
    private final ZabContext zab;
    private final History history;
    private final Membership membership;
    private final ObserverConfig observers;
    private final EffectSink out;
    private final LearnerLinks links;
    private final MemberTreeLimits treeLimits;
    private final SyncPlanner planner;
    private final ConditionalCommits conditionalCommits;

    private long epoch;
    private boolean isEstablished;
    private boolean hasWarnedOf34;

    LeaderSynchronization(ZabContext zab, LearnerLinks links) {
        this.zab = zab;
        this.history = zab.history();
        this.membership = zab.membership();
        this.observers = zab.observers();
        this.out = zab.out();
        this.links = links;
        this.treeLimits = new MemberTreeLimits(zab, links);
        this.planner = new SyncPlanner(zab);
        this.conditionalCommits = new ConditionalCommits(zab, links);
    }

    /** Sets the epoch that learners are synchronized to. */
    void enter(long next) {
        epoch = next;
        planner.epochEntered();
    }

    /** From now on, only committed entries are sent with a COMMIT. Before establishment, the leader's whole history is. */
    void established() {
        isEstablished = true;
        history.setLogCostQuorum(false);
    }

    /** Starts sending a learner what it lacks. If the tree does not fit into its heap, it waits for {@link #reconsider}. */
    void begin(LearnerLink link, LearnerState.AwaitingHistory learner) {
        if (treeLimits.isTooSmall(link)) {
            treeLimits.reportTooSmall(link);
        } else {
            start(link, learner);
        }
    }

    /** Starts the synchronization of a waiting learner if the tree fits now, or if the quorum needs it. */
    void reconsider(LearnerLink link) {
        if (link.state() instanceof LearnerState.AwaitingHistory learner && !treeLimits.mustStayOut(link)) {
            start(link, learner);
        }
    }

    ConditionalCommits conditionalCommits() {
        return conditionalCommits;
    }

    /** An observer is rejected if too many synchronizations of that kind are running. */
    private void start(LearnerLink link, LearnerState.AwaitingHistory learner) {
        if (conditionalCommits.holds(link)) {
            return;
        }
        if (link.isOf34 && history.tree().hasNodesAbove34()) {
            refuse34(link);
            return;
        }
        Zxid upTo = upTo();
        SyncPlan plan = planner.planFor(link, learner.logEnd(), upTo, epoch, isEstablished);
        if (link.isObserver && isAtSyncLimit(plan instanceof SyncPlan.Snap)) {
            links.drop(link, "too many learners are synchronizing; " + link.who() + " must retry");
            return;
        }
        history.recentCommits().pin();
        LearnerState.Synchronizing sync = link.becomeSynchronizing(history.appliedBytes());
        link.feed.startAfter(plan instanceof SyncPlan.Trunc trunc ? trunc.to() : learner.logEnd());
        if (plan instanceof SyncPlan.Diff) {
            link.send(PacketType.DIFF, upTo.value(), null);
            sendHistory(link, sync, SyncStage.Method.DIFF);
        } else if (plan instanceof SyncPlan.Trunc trunc) {
            conditionalCommits.requireKept(link, trunc.to());
            link.send(PacketType.TRUNC, trunc.to().value(), null);
            sendHistory(link, sync, SyncStage.Method.TRUNC);
        } else if (plan instanceof SyncPlan.FromLog fromLog) {
            sync.enter(new SyncStage.SearchingLog());
            link.feed.reader().openLog(learner.logEnd(), fromLog.upTo(), planner.logSizeFactor(link, learner.logEnd()));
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

    /** Participants count toward the limit, but only observers are rejected, because no quorum needs them (ZAB-15). */
    private boolean isAtSyncLimit(boolean takesSnapshot) {
        long others = links.all().stream()
                .filter(link -> link.state() instanceof LearnerState.Synchronizing sync
                        && !(sync.stage() instanceof SyncStage.AfterAck)
                        && sync.stage().isSnapshotInFlight() == takesSnapshot)
                .count();
        return others >= (takesSnapshot ? observers.maxSnapSyncs() : observers.maxDiffSyncs());
    }

    // --- DIFF from the log on disk (ZAB-8.1 case 5, ZAB-R11) ------------------------------------------------------

    /** Handles a batch of entries read from the log. */
    void logRead(Event.LogRead read) {
        LearnerLink link = links.get(new LinkId(read.readId()));
        if (link == null || !link.feed.reader().isWaiting()) {
            return;
        }
        link.feed.reader().logRead(read);
        if (link.state() instanceof LearnerState.Synchronizing sync && sync.stage() instanceof SyncStage.SearchingLog) {
            searched(link, sync, read);
        } else if (read.progress() == Event.LogRead.Progress.UNAVAILABLE) {
            abandonLog(link, "the log could not be read to the end");
        } else if (!link.isActive() && planner.hasOutgrownHeap(link, read.entries())) {
            abandonLog(link, "the missing part of the log exceeds this server's tree limit");
        } else {
            link.feed.advance();
        }
    }

    /** Chooses between DIFF and SNAP once the search has found the learner's position. After DIFF, the choice is final. */
    private void searched(LearnerLink link, LearnerState.Synchronizing sync, Event.LogRead read) {
        boolean isSearching = read.entries().isEmpty() && read.progress() == Event.LogRead.Progress.MORE;
        if (read.progress() == Event.LogRead.Progress.UNAVAILABLE
                || planner.isLogTooCostly(link, read.entries(), upTo())
                || (isSearching && planner.isSearchOverdue(link, sync.heardNanos))) {
            link.feed.reader().reset();
            beginSnapshot(link, sync);
        } else if (isSearching) {
            link.feed.reader().continueLog();
        } else {
            link.send(PacketType.DIFF, upTo().value(), null);
            sendHistory(link, sync, SyncStage.Method.DIFF_FROM_LOG);
        }
    }

    /** If the quorum needs this learner, dropping it ends the epoch, so the next epoch must not try the log again. */
    private void abandonLog(LearnerLink link, String reason) {
        planner.logFailed();
        history.setLogCostQuorum(!isEstablished);
        warn("Restarting the synchronization of " + link.who() + " with a snapshot: " + reason);
        links.drop(link, reason + "; a snapshot is needed");
    }

    // --- SNAP ----------------------------------------------------------------------------------------------------

    private void beginSnapshot(LearnerLink link, LearnerState.Synchronizing sync) {
        FrozenTree snapshot = history.tree().freeze();
        conditionalCommits.requireKept(link, snapshot.zxid());
        out.trace(new TraceEvent.SnapshotTransferStarted(
                link.sid, link.describe(), snapshot.zxid(), history.tree().nodeCount()));
        sync.enter(new SyncStage.SendingSnapshot());
        link.feed.startAfter(lastIn(snapshot));
        link.send(PacketType.SNAP, label(link, link.feed.sent()).value(), null);
        link.feed.sendSnapshot(snapshot);
        link.feed.whenSent(() -> sendHistory(link, sync, SyncStage.Method.SNAP));
    }

    /** The snapshot has exactly the transactions up to this zxid, so the learner applies none twice (ZAB-R8, ZAB-D18). */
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

    // --- NEWLEADER and UPTODATE ----------------------------------------------------------------------------------

    /** Sends the rest of the history, followed by NEWLEADER. */
    private void sendHistory(LearnerLink link, LearnerState.Synchronizing sync, SyncStage.Method method) {
        sendPass(link, sync, new SyncStage.SendingHistory(method, newPass(link, upTo())));
        link.feed.whenSent(() -> sendNewLeader(link, sync, method));
    }

    /** NEWLEADER follows the commits that have arrived during the first pass, and waits for no later ones. */
    private void sendNewLeader(LearnerLink link, LearnerState.Synchronizing sync, SyncStage.Method method) {
        Zxid upTo = upTo();
        Zxid newLeader = Zxid.of(epoch, 0);
        sendPass(link, sync, new SyncStage.AwaitingAck(method, newPass(link, upTo), newLeader));
        boolean isConfigurationNew = membership.lastSeen().version() == newLeader.value();
        if (isEstablished || isConfigurationNew) {
            link.sendNewLeader(epoch, configuration());
        } else {
            // The history is durable since discovery. The learner stores currentEpoch while this leader does (ZAB-R2).
            link.send(PacketType.NEWLEADER, newLeader.value(), configuration());
        }
        if (!link.isTool()) {
            out.trace(new TraceEvent.LearnerSynced(link.sid, method.text, upTo));
        }
    }

    private SyncStage.Pass newPass(LearnerLink link, Zxid upTo) {
        return new SyncStage.Pass(upTo, zab.now().nanos(), history.appliedBytes(), link.feed.sentBytes());
    }

    private static void sendPass(LearnerLink link, LearnerState.Synchronizing sync, SyncStage.WithPass next) {
        sync.enter(next);
        link.feed.sendHistory(next.pass().through(), LeaderSynchronization::committedPackets);
    }

    /** A PROPOSAL and a COMMIT, so that the learner logs the entry before it acknowledges NEWLEADER. */
    private static List<QuorumPacket> committedPackets(LogEntry entry) {
        return List.of(Proposal.packet(entry), Proposal.commit(entry.zxid()));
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
     * @return the learner's new state; null if it must first catch up
     */
    @Nullable
    ActiveLearner end(LearnerLink link, DeferredCommits deferred) {
        LearnerState.Synchronizing sync = (LearnerState.Synchronizing) link.state();
        if (mustCatchUp(link, sync.acknowledged().pass())) {
            SyncStage.Pass pass = newPass(link, upTo());
            sendPass(link, sync, new SyncStage.CatchingUp(pass));
            link.feed.whenSent(() -> {
                sync.enter(new SyncStage.Acknowledged(pass));
                links.caughtUp(link);
            });
            return null;
        }
        link.send(PacketType.UPTODATE, -1, null);
        sendHeldBack(link, deferred);
        release(link);
        return links.activate(link);
    }

    /**
     * Whether the learner is too far behind to serve clients (ZAB-R38). It must then log commits before UPTODATE, which ZooKeeper cannot
     * do, and no learner can do past a reconfiguration.
     */
    private boolean mustCatchUp(LearnerLink link, SyncStage.Pass last) {
        Zxid configured = new Zxid(membership.committed().version());
        boolean missesReconfiguration = configured.counter() > 0 && configured.isAfter(last.through());
        return link.has(Capabilities.SLOWS_DOWN)
                && !missesReconfiguration
                && upTo().isAfter(last.through())
                && history.appliedBytes() - last.appliedBytes() > link.feed.windowBytes()
                && zab.now().millisSince(last.startNanos()) > zab.limits().tickMillis() / 2;
    }

    /** Sends what was withheld since NEWLEADER, in order. Before UPTODATE, it would make a ZooKeeper learner disconnect (ZAB-R6). */
    private void sendHeldBack(LearnerLink link, DeferredCommits deferred) {
        link.feed.sendHistory(
                history.lastCommitted(),
                entry -> link.isObserver
                        ? List.of(deferred.inform(entry))
                        : List.of(Proposal.packet(entry), deferred.commit(entry)));
        if (!link.isObserver) {
            history.pending().forEach(outstanding -> link.send(Proposal.packet(outstanding.entry())));
        }
    }

    /** Releases the commits that were pinned for a synchronization that has completed or lost its connection. */
    void release(LearnerLink link) {
        if (link.state() instanceof LearnerState.Synchronizing) {
            history.recentCommits().unpin();
        }
    }
}
