package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.HistoryOrigin.DirectoryRecord;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpType;
import io.matriarch.wire.election.CopyMessage;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.text.Hex;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All invariant checks for one server, across restarts. */
public final class ServerChecks {
    private static final int TOUCH_BYTES = 12;
    /** A grace period for messages in flight. ELECTION-F7 itself acts immediately. */
    private static final int HOPELESS_MILLIS = 50;

    private final int sid;
    private final Electorate quorums;
    private final ServerLog log;
    private final EpochFiles epochs;
    private final WireChecks wire;
    private final VoteChecks votes;
    private final ExpiryChecks expiry;
    private final LocalSessionChecks local;
    private final ReadOnlyChecks readOnly;
    private final StaleLeaderChecks staleLeaders;
    private final RestoreChecks restores;
    private final DeliveredHistory history;
    private final DatabaseChecks database;
    private final DigestChecks digests;
    private final LeaderConnectChecks approach;
    private final LookingChecks attempt;

    private boolean isZooKeeper;
    private boolean isDiskNew;

    /** Whether the disk marks its history as a provisional copy, so that it still counts as new. */
    private boolean holdsCopy;

    /** The record on this server's disk. */
    private Admissions admissions = Admissions.UNRECORDED;

    private boolean mayBeDamaged;
    /** Whether the log can lag behind the served state, as on an observer that keeps transactions only in memory. */
    private boolean mayDiskLag;
    /** The epoch in which the server is serving. During an epoch rollover, the durable epoch is ahead of it. */
    private long servedEpoch;

    private boolean isServing;
    /** Whether the server has served at any point since the last step that ended without serving. */
    private boolean mayHaveAnswered;

    private boolean isLeading;
    /** The read that has arrived in the current step; null if there is none. */
    private Event.@Nullable ClientFrame arrivedRead;
    /** The time since which this server leads without a chance of being established, or {@code Long.MIN_VALUE}. */
    private long hopelessSinceNanos = Long.MIN_VALUE;

    private long verified;
    /** The last proposal of a leader that has handed over in the current step; otherwise 0. */
    private long handedOverAt;

    ServerChecks(
            int sid,
            Electorate quorums,
            ServerLog log,
            EpochFiles epochs,
            WireChecks wire,
            VoteChecks votes,
            ExpiryChecks expiry,
            LocalSessionChecks local,
            ReadOnlyChecks readOnly,
            StaleLeaderChecks staleLeaders,
            RestoreChecks restores,
            DeliveredHistory history) {
        this.sid = sid;
        this.quorums = quorums;
        this.log = log;
        this.epochs = epochs;
        this.wire = wire;
        this.votes = votes;
        this.expiry = expiry;
        this.local = local;
        this.readOnly = readOnly;
        this.staleLeaders = staleLeaders;
        this.restores = restores;
        this.history = history;
        this.database = new DatabaseChecks(sid, history);
        this.digests = new DigestChecks(sid, history);
        this.approach = new LeaderConnectChecks(sid);
        this.attempt = new LookingChecks(sid, quorums);
    }

    // --- lifecycle ---------------------------------------------------------------------------------------------------

    /** Resets the checks before a process starts. */
    public void restarted(boolean startsZooKeeper) {
        wire.restarted();
        votes.restarted();
        local.restarted();
        readOnly.restarted();
        database.restarted();
        approach.restarted();
        attempt.ended();
        isZooKeeper = startsZooKeeper;
        leftLeader();
        staleLeaders.ended(sid);
        isServing = false;
        isLeading = false;
        mayHaveAnswered = false;
    }

    /** Sets the tick time, on which some timeouts depend. */
    public void hasTick(int tickMillis, int initLimit) {
        approach.hasTick(tickMillis, initLimit);
    }

    /** Marks the server as an observer that stops logging transactions once it is synchronized. */
    public void keepsInMemory() {
        mayDiskLag = true;
        wire.keepsInMemory();
    }

    /** Records that the disk was replaced by an empty one while the server was down. */
    public void diskLost() {
        log.diskLost();
        epochs.diskLost();
        wire.diskLost();
        isDiskNew = true;
        holdsCopy = false;
    }

    /** Returns false if this server would take {@code other} for new after the loss of its disk, which the fault model excludes. */
    public boolean knowsOf(int other) {
        return !admissions.isNew(new ServerId(other), Admissions.UNKNOWN);
    }

    /** Files were corrupted or deleted while no process ran. */
    public void filesDamaged() {
        log.filesDamaged();
        mayBeDamaged = true;
    }

    public DigestChecks digests() {
        return digests;
    }

    /** Returns whether the disk was replaced and no leader has synchronized the server yet. */
    public boolean isDiskNew() {
        return isDiskNew;
    }

    /** Whether the history on disk is a provisional copy (ZAB-21). */
    public boolean holdsCopy() {
        return holdsCopy;
    }

    /** Checks the result of recovery, at startup or on a reload. */
    public void recovered(ServerLog.Found found, Recovered recovered) {
        if (mayBeDamaged && !recovered.isTrusted()) {
            // The server makes no claim about its log. Once it trusts the log again, the log must contain everything
            // that was fsynced.
            log.foundDamaged();
            database.damaged();
            isServing = false;
            return;
        }
        log.recovered(found);
        DirectoryRecord record = recovered.origin().record();
        boolean wasCopy = holdsCopy;
        holdsCopy = record != null && record.isCopy();
        isDiskNew &= !wasCopy || holdsCopy || log.lastForced() == 0;
        epochs.check(log);
        isServing = false;
        require(
                recovered.isTrusted() || isDiskNew,
                Invariant.RECOVERY,
                () -> "server " + sid + " does not trust its own disk after a crash");
        digests.applied(recovered.tree());
        require(
                (isDiskNew || recovered.lastLogged().value() == log.lastForced())
                        && recovered.acceptedEpoch() >= epochs.accepted()
                        && recovered.currentEpoch() >= epochs.current(),
                Invariant.RECOVERY,
                () -> "server " + sid + " recovers up to " + recovered.lastLogged() + " with epochs "
                        + recovered.acceptedEpoch() + " and " + recovered.currentEpoch() + "; the disk has "
                        + Zxids.show(log.lastForced()) + ", " + epochs.accepted() + ", " + epochs.current());
    }

    /** Records an unchecked vote: that of a ZooKeeper server, or of a server with foreign data. */
    public void candidacy(Notification vote) {
        votes.candidacy(vote);
    }

    /** Records a ZooKeeper server's response to a non-voter. */
    public void respondedToNonVoter(Notification vote) {
        votes.toldStranger(vote);
    }

    private void leftLeader() {
        if (!isZooKeeper) {
            return;
        }
        staleLeaders.left(servedEpoch);
        staleLeaders.left(epochs.current());
        staleLeaders.left(epochs.accepted());
    }

    /** Records that the leader has completed discovery. A learner that joins later with a newer history is truncated. */
    public void historyFinal() {
        wire.historyFinal();
    }

    /** Records that the server has left its role and is looking again. */
    public void roleEnded() {
        votes.stayEnded();
        wire.looksAgain();
        isServing = false;
        isLeading = false;
    }

    /** Records the configurations with which a process starts. */
    public void knows(Configuration committed, Configuration lastSeen) {
        quorums.recovers(committed, lastSeen);
        log.configurationStored(Math.max(committed.version(), lastSeen.version()));
    }

    // --- storage -----------------------------------------------------------------------------------------------------

    public void begun(Effect.StorageEffect effect) {
        boolean leavesBlankHistory = effect instanceof Effect.StoreCurrentEpoch store
                && store.epoch() == 0
                && new Zxid(log.lastForced()).counter() == 0;
        if (effect instanceof Effect.DiscardHistory || leavesBlankHistory) {
            epochs.historyDiscarded();
        }
        log.begun(effect);
    }

    public void done(Effect.StorageEffect effect) {
        log.done(effect);
        if (effect instanceof Effect.StoreAdmissions store) {
            admissions = store.record().provenance().admissions();
            isDiskNew &= !holdsCopy || store.record().isCopy() || log.lastForced() == 0;
            holdsCopy = store.record().isCopy();
        } else if (effect instanceof Effect.DiscardHistory) {
            holdsCopy = false;
        }
        if (isDiskNew
                && !holdsCopy
                && (effect instanceof Effect.StoreCurrentEpoch
                        || (mayDiskLag && effect instanceof Effect.InstallSnapshot))) {
            isDiskNew = false;
        }
        if (!(effect instanceof Effect.Append)) {
            epochs.check(log);
        }
        if (effect instanceof Effect.StoreConfiguration store) {
            log.configurationStored(store.lastSeen().version());
        }
        if (effect instanceof Effect.StoreCurrentEpoch store) {
            wire.currentEpochStored(store.epoch());
        }
    }

    /** Returns the leader of this epoch, or null if no server has sent NEWLEADER for it to a voter. */
    public @Nullable Integer leaderOf(long epoch) {
        return wire.leaderOf(epoch);
    }

    /** Records that a ZooKeeper server stored a configuration, which does not fsync its log. */
    public void storedAside(Configuration lastSeen) {
        log.configurationStored(lastSeen.version());
    }

    public void forced() {
        log.forced();
        epochs.check(log);
    }

    // --- events and effects ------------------------------------------------------------------------------------------

    /** Called before each step. */
    public void beforeStep(Event event, long localNanos) {
        arrivedRead = event instanceof Event.ClientFrame frame && isRead(frame.frame()) ? frame : null;
        staleLeaders.steps(sid, localNanos);
        approach.aboutTo(event);
        if (event instanceof Event.NotificationReceived heard) {
            votes.heard((int) heard.from().value(), heard.notification());
            attempt.heard((int) heard.from().value(), heard.notification());
        } else if (event instanceof Event.PacketReceived received) {
            packetReceived(received, localNanos);
        } else if (event instanceof Event.Stored stored) {
            wire.stored(stored.ticket());
        } else if (event instanceof Event.LinkDown down) {
            wire.linkEnded(down.link());
        } else if (event instanceof Event.ClientFrame frame) {
            local.heard(frame.link(), localNanos);
        } else if (event instanceof Event.RestoreRequested restore && !restore.waitsForLeases()) {
            restores.waived();
        }
    }

    private static boolean isRead(Bytes frame) {
        return frame.length() >= 2 * Integer.BYTES
                && OpType.of(ClientRequest.decode(frame).opcode()).kind() == OpType.Kind.READ;
    }

    private boolean answersArrivedRead(Effect.SendReply send) {
        return arrivedRead != null
                && send.link().equals(arrivedRead.link())
                && send.reply().xid()
                        == ClientRequest.decode(arrivedRead.frame()).xid()
                && (send.reply().err() == ErrorCode.OK || send.reply().err() == ErrorCode.NO_NODE);
    }

    private void packetReceived(Event.PacketReceived received, long localNanos) {
        QuorumPacket packet = received.packet();
        wire.received(received.link(), packet);
        if (packet.type() == PacketType.FOLLOWERINFO) {
            votes.joined((int) LearnerInfo.decode(packet.data()).sid().value());
        }
        if (isServing && packet.type() == PacketType.UPTODATE) {
            // An epoch rollover, without an election.
            servedEpoch = epochs.current();
        }
        Bytes data = packet.data();
        if (isLeading && packet.type() == PacketType.PING && data != null && expiry.isHeard(received.link())) {
            for (int at = 0; at + TOUCH_BYTES <= data.length(); at += TOUCH_BYTES) {
                expiry.touched(new JuteReader(data.slice(at, at + TOUCH_BYTES)).readLong(), localNanos);
            }
        }
    }

    /** Checks one effect of a step. Effects are passed in order, before they are performed. */
    public void emitted(Effect effect, long localNanos) {
        database.emitted(effect);
        if (effect instanceof Effect.StorageEffect storage) {
            log.ordered(storage);
            if (storage instanceof Effect.StoreConfiguration store) {
                quorums.knows(sid, store.committed(), store.lastSeen());
                history.agreed(store.committed(), log);
            }
            if (storage instanceof Effect.StoreCurrentEpoch) {
                wire.currentEpochRequested(storage.ticket());
            }
            readOnly.emitted(storage);
            if (isLeading && storage instanceof Effect.Append append) {
                log.proposed(append.entry());
                expiry.proposed(append.entry(), localNanos);
            }
        } else if (effect instanceof Effect.SendPacket send) {
            wire.sent(send.link(), send.packet());
        } else if (effect instanceof Effect.SendRepair send
                && send.message() instanceof CopyMessage.Piece piece
                && piece.header() != null) {
            log.snapshotSent(piece.header().lastLogged().value());
        } else if (effect instanceof Effect.SendConnectResponse send
                && send.response().timeoutMillis() > 0) {
            welcomed(send.response().sessionId());
            ConnectResponse response = send.response();
            expiry.connected(send.link(), response.sessionId());
            local.welcomed(
                    send.link(), response.sessionId(), response.timeoutMillis(), response.readOnly(), localNanos);
        } else if (effect instanceof Effect.SendReply send && answersArrivedRead(send)) {
            staleLeaders.answered(sid, localNanos);
        } else if (effect instanceof Effect.SendNotification send) {
            votes.sent(send.to(), send.notification());
            if (isServing) {
                votes.announced(send.notification(), servedEpoch);
            }
        } else if (effect instanceof Effect.CloseLink close) {
            local.closed(close.link());
            expiry.hungUp(close.link());
            if (close.discardsOutput()) {
                expiry.evicted(close.link());
            }
        } else if (effect instanceof Effect.Trace trace) {
            traced(trace.event(), localNanos);
        }
    }

    /** A lagging server may resume a closed session, but a server that has delivered the close must not. */
    private void welcomed(long sessionId) {
        Long closed = history.tree().closedAt(sessionId);
        require(
                closed == null || closed > verified,
                Invariant.SESSION_ANSWER,
                () -> "server " + sid + " at " + Zxids.show(verified) + " resumes session " + Hex.of(sessionId)
                        + ", which ended at " + Zxids.show(Objects.requireNonNull(closed)));
    }

    private void traced(TraceEvent event, long localNanos) {
        approach.traced(event, localNanos);
        attempt.traced(event, localNanos);
        if (event instanceof TraceEvent.VoteReceived word) {
            votes.counts(word);
        } else if (event instanceof TraceEvent.LeaderDecided decided) {
            votes.decided(decided);
        } else if (event instanceof TraceEvent.QuorumAgreed agreed) {
            votes.agreed(agreed.vote());
        } else if (event instanceof TraceEvent.SessionClosed closed
                && closed.reason().equals("expired")) {
            local.expired(closed.sessionId(), localNanos);
        } else if (event instanceof TraceEvent.DigestMismatch mismatch) {
            digests.disputed(mismatch.zxid());
        } else if (event instanceof TraceEvent.LeadHandedOver handed) {
            handedOverAt = handed.last().counter() > 0 ? handed.last().value() : 0;
        } else if (event instanceof TraceEvent.Warning warning && warning.text().startsWith("a quorum disagrees")) {
            digests.lostDispute();
        } else if (event instanceof TraceEvent.Notice notice && notice.text().startsWith("waiting for a read lease")) {
            wire.awaitsLease(localNanos);
        } else if (event instanceof TraceEvent.ReadOnlyChanged) {
            readOnly.ended();
            staleLeaders.ended(sid);
        } else if (event instanceof TraceEvent.PhaseEntered entered) {
            if (!entered.phase().equals("discovery")) {
                wire.historyFinal();
            }
        } else if (event instanceof TraceEvent.ConfigurationAgreed) {
            wire.configurationAgreed();
        } else if (event instanceof TraceEvent.LeaderEstablished) {
            mayHaveAnswered = true; // even if the newly committed configuration makes it step down immediately
        } else if (event instanceof TraceEvent.EpochRolledOver rolled) {
            servedEpoch = rolled.epoch();
            staleLeaders.leads(sid, servedEpoch);
        } else if (event instanceof TraceEvent.RoleChanged changed) {
            if (changed.from() == PeerState.LEADING) {
                wire.roleEnded(isServing, localNanos);
                votes.leadershipEnded();
            } else if (changed.from() == PeerState.FOLLOWING && !isOfSilence(changed.reason())) {
                leftLeader();
            }

            votes.roleChanged(changed.to());
            if (changed.to() == PeerState.LEADING) {
                votes.leads();
            }
            roleEnded();
        }
    }

    private static boolean isOfSilence(String reason) {
        return reason.startsWith("no heartbeat from the leader")
                || reason.contains(" was silent for ")
                || reason.contains("the leader hands over to server ");
    }

    public void linkEnded(LinkId link) {
        wire.linkEnded(link);
    }

    // --- the state after a step --------------------------------------------------------------------------------------

    /** Checks the server's role and tree after each step. */
    public void stepped(PeerState role, boolean isNowServing, DataTree tree, long localNanos) {
        if (isNowServing && !isServing) {
            servedEpoch = epochs.current();
        }
        require(
                !quorums.isObserver(sid)
                        || (role == PeerState.LEADING && quorums.hasChanged())
                        || role == PeerState.LOOKING
                        || role == PeerState.OBSERVING,
                Invariant.OBSERVERS_UNCOUNTED,
                () -> "server " + sid + ", an observer, is " + role);
        requireCommittedAtHandOver(tree);
        digests.stepped(tree);
        leaderMayHope(role == PeerState.LEADING && !isNowServing, localNanos);
        approach.stepped(localNanos);
        attempt.stepped();
        if (!isNowServing) {
            isServing = false;
            return;
        }
        approach.served();
        long applied = tree.lastApplied().value();
        mayHaveAnswered = true;
        if (!isServing) {
            isServing = true;
            verified = 0;
            isLeading = role == PeerState.LEADING;
            staleLeaders.ended(sid);
            if (isLeading) {
                expiry.leads(localNanos);
                staleLeaders.leads(sid, servedEpoch);
            }
        } else if (applied == verified) {
            return;
        }
        require(
                applied >= verified,
                Invariant.PREFIX_CONSISTENCY,
                () -> "server " + sid + " serves at " + Zxids.show(applied) + " after " + Zxids.show(verified));
        digests.serves(tree, servedEpoch);
        delivers(tree);
        if (isLeading) {
            restores.led(sid, tree, expiry.ledNanos(localNanos));
        }
    }

    /**
     * Checks a step after which the server is not serving. If it served before or during the step, it may have replied with the
     * transactions that it applied.
     */
    public void idle(DataTree tree) {
        if (mayHaveAnswered && tree.lastApplied().value() > verified) {
            delivers(tree);
        }
        mayHaveAnswered = false;
    }

    private void delivers(DataTree tree) {
        long applied = tree.lastApplied().value();
        digests.applied(tree);
        if (mayDiskLag) {
            // The log lacks these transactions. Digests verify them now, and the reference model does at the end of the
            // run.
            history.servedFromMemory(sid, applied);
        } else {
            history.served(sid, log, verified, applied);
        }
        if (!DigestChecks.isChanged(tree)) {
            history.digest(sid, applied, tree.digest());
        }
        verified = applied;
    }

    /** Checks the state of a read-only server after each step. */
    public void readOnly(PeerStatus status, DataTree tree) {
        readOnly.stepped(status, tree);
    }

    /** Learners forward their open requests to the next leader, which is safe only if this leader has none in flight. */
    private void requireCommittedAtHandOver(DataTree tree) {
        long proposed = handedOverAt;
        handedOverAt = 0;
        require(
                tree.lastApplied().value() >= proposed,
                Invariant.HANDED_OVER,
                () -> "server " + sid + " hands over before it has committed " + Zxids.show(proposed));
    }

    private void leaderMayHope(boolean awaitsQuorum, long localNanos) {
        if (!awaitsQuorum || !votes.isHopeless()) {
            hopelessSinceNanos = Long.MIN_VALUE;
        } else if (hopelessSinceNanos == Long.MIN_VALUE) {
            hopelessSinceNanos = localNanos;
        } else {
            long millis = (localNanos - hopelessSinceNanos) / 1_000_000;
            require(
                    millis < HOPELESS_MILLIS,
                    Invariant.HOPELESS_LEADER,
                    () -> "server " + sid + " has waited for a quorum for " + millis
                            + " ms after too many voted for others");
        }
    }

    /** Checks /zookeeper/config at the end of a run in which the configuration never changed. */
    public void showsConfiguration(DataTree tree, String configuration) {
        Znode node = tree.find(DataTree.CONFIG);
        Bytes shown = node == null ? null : node.data();
        require(
                shown != null && shown.asUtf8().equals(configuration),
                Invariant.OWN_CONFIGURATION,
                () -> "server " + sid + " shows " + (shown == null ? "nothing" : shown.asUtf8()) + " instead of "
                        + configuration);
    }

    /** Compares the tree with the reference model at the end of a run, when all servers are at the same zxid. */
    public void compareInFull(DataTree tree) {
        ReferenceTree expected = history.tree();
        require(
                tree.sessions().keySet().equals(expected.openSessions()),
                Invariant.SESSION_ONCE,
                () -> "server " + sid + " has sessions " + tree.sessions().keySet() + " instead of "
                        + expected.openSessions());
        for (long session : expected.openSessions()) {
            require(
                    Set.copyOf(tree.ephemerals(session)).equals(Set.copyOf(expected.ephemerals(session))),
                    Invariant.SESSION_EPHEMERALS,
                    () -> "server " + sid + " has " + tree.ephemerals(session) + " of session " + Hex.of(session)
                            + " instead of " + expected.ephemerals(session));
        }
        Map<String, NodeState> present = expected.present();
        for (Map.Entry<String, NodeState> entry : present.entrySet()) {
            String path = entry.getKey();
            Znode node = tree.find(path);
            if (node == null) {
                throw new InvariantViolation(Invariant.EQUAL_TREES, "server " + sid + " has no " + path);
            }
            // The digest does not cover ACLs.
            List<Acl> acl = entry.getValue().acl();
            require(
                    node.acl().equals(acl),
                    Invariant.ACL_STORED,
                    () -> "server " + sid + " has " + node.acl() + " on " + path + " instead of " + acl);
        }
        int reserved = 3;
        require(
                tree.nodeCount() == present.size() + reserved,
                Invariant.EQUAL_TREES,
                () -> "server " + sid + " has " + tree.nodeCount() + " znodes instead of "
                        + (present.size() + reserved));
    }

    /** Records that the server has released its tree (ZAB-R34). */
    public void treeReleased() {
        database.released();
    }
}
