package io.matriarch.core.zab.learner;

import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.database.Overload;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.log.Configurations;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.PacketSender;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.EnsembleSecret;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.TreeLimit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Discovery and synchronization on a learner, from LEADERINFO to UPTODATE. Followers and observers behave identically here.
 *
 * <p>The ordered write queue and the durability gate enforce ZAB-R14. First the leader's history is logged or its snapshot installed, then
 * currentEpoch is stored, and the ACK of NEWLEADER is sent only when both are durable.
 */
final class LearnerSynchronization {
    private enum Phase {
        DISCOVERY,
        SYNCHRONIZATION,
        RELOADING,
        WRITING,
        AWAITING_UPTODATE,
        DONE
    }

    private final ZabContext zab;
    private final History history;
    private final Epochs epochs;
    private final Configurations configurations;
    private final DurabilityGate gate;
    private final PacketSender packets;
    private final EffectSink out;
    private final StepClock clock;
    private final LinkId link;
    private final LearnerMaster end;
    private final RoleExit exit;

    private Phase phase = Phase.DISCOVERY;
    private long epoch;
    /** The capabilities from LEADERINFO; 0 for a ZooKeeper leader. */
    private int leaderCapabilities;

    private boolean isLeaderOf34;
    private Provenance provenance = Provenance.unrecorded(EnsembleId.NONE);

    private EnsembleSecret secret = EnsembleSecret.NONE;
    private SynchronizationBuffer buffer;
    private String method = "";
    private boolean wasTooSmall;
    /** The configuration from NEWLEADER, which is committed at UPTODATE. */
    private @Nullable Configuration offered;

    private @Nullable RetainedLog retained;

    LearnerSynchronization(ZabContext zab, LinkId link, LearnerMaster end, RoleExit exit) {
        this.zab = zab;
        this.history = zab.history();
        this.epochs = zab.epochs();
        this.configurations = zab.configurations();
        this.gate = zab.gate();
        this.packets = zab.packets();
        this.out = zab.out();
        this.clock = zab.clock();
        this.link = link;
        this.end = end;
        this.exit = exit;
        this.buffer = new SynchronizationBuffer(zab, false);
    }

    // --- results -----------------------------------------------------------------------------------------------------

    /** The leader's epoch. Valid from LEADERINFO on. */
    long epoch() {
        return epoch;
    }

    /** Whether the leader supports {@code capability}. */
    boolean leaderSupports(int capability) {
        return (leaderCapabilities & capability) != 0;
    }

    int leaderCapabilities() {
        return leaderCapabilities;
    }

    /** Whether the leader runs ZooKeeper 3.4, which sends no configuration with NEWLEADER. */
    boolean isLeaderOf34() {
        return isLeaderOf34;
    }

    /** DIFF, TRUNC or SNAP. */
    String method() {
        return method;
    }

    /** The proposals and commits received during synchronization. */
    SynchronizationBuffer buffer() {
        return buffer;
    }

    /** The log suffix that was kept despite a TRUNC; null if there is none. */
    @Nullable
    RetainedLog retained() {
        return retained;
    }

    boolean isInDiscovery() {
        return phase == Phase.DISCOVERY;
    }

    /** Whether the tree is being read from disk or written to it. The caller must buffer packets meanwhile. */
    boolean isAwaitingDisk() {
        return phase == Phase.RELOADING || phase == Phase.WRITING;
    }

    boolean isReloading() {
        return phase == Phase.RELOADING;
    }

    /** Whether this server has adopted the leader's history, which happens at NEWLEADER. */
    boolean hasHistory() {
        return phase == Phase.AWAITING_UPTODATE || phase == Phase.DONE;
    }

    /** Whether UPTODATE has arrived. */
    boolean isDone() {
        return phase == Phase.DONE;
    }

    // --- events ------------------------------------------------------------------------------------------------------

    void received(QuorumPacket packet) {
        switch (phase) {
            case DISCOVERY -> discovery(packet);
            case SYNCHRONIZATION -> synchronization(packet);
            case AWAITING_UPTODATE -> awaitUpToDate(packet);
            case RELOADING, WRITING, DONE ->
                throw new IllegalStateException(PacketType.name(packet.type()) + " in " + phase);
        }
    }

    void snapshotPieceReceived(SnapshotPiece piece) {
        buffer.snapshotPiece(piece);
    }

    /** Resumes after the tree was rebuilt because a TRUNC removed applied transactions. */
    void reloaded() {
        if (history.isTrusted()) {
            Zxid cut = buffer.truncateTo();
            if (cut != null && history.lastLogged().isAfter(cut)) {
                throw new IllegalStateException(
                        "the log ends at " + history.lastLogged() + " after its truncation to " + cut);
            }
            phase = Phase.SYNCHRONIZATION;
            takeOver();
        } else {
            exit.because("the log is unreadable after truncation");
        }
    }

    /** Continues to write the incoming tree, and adopts it after the last piece. */
    void snapshotPieceWritten(long snapshotId) {
        IncomingTree unwritten = buffer.unwritten();
        if (phase == Phase.WRITING
                && unwritten != null
                && unwritten.pieceWritten(snapshotId)
                && unwritten.isWritten()) {
            takeOver();
        }
    }

    /** Discards an incomplete synchronization after the connection has closed. */
    void abandon() {
        buffer.abandon();
    }

    // --- discovery (ZAB-7.1) ----------------------------------------------------------------------------------

    static QuorumPacket greeting(ZabContext zab, ServerId leader) {
        long configVersion = zab.membership().committed().version();
        boolean commitsIfDurable = zab.hasConditionalCommits()
                && !zab.isObserver()
                && !zab.observers().isServed();
        int capabilities = zab.capabilities()
                | (zab.isObserver() ? Capabilities.RELAYS_EXACT_DIGESTS : 0)
                | (commitsIfDurable ? Capabilities.COMMITS_IF_DURABLE : 0)
                | (zab.membership().isReverted() ? Capabilities.REVERTED : 0)
                | (zab.guard().isUnjoined() ? Capabilities.EMPTY : 0);
        LearnerInfo us = new LearnerInfo(
                zab.self(),
                LearnerInfo.PROTOCOL_VERSION,
                configVersion,
                capabilities,
                zab.guard().idFor(leader),
                zab.guard().firstDirectory());
        long promised = Zxid.of(zab.epochs().promisedBefore(leader), 0).value();
        int type = zab.isObserver() ? PacketType.OBSERVERINFO : PacketType.FOLLOWERINFO;
        return new QuorumPacket(type, promised, us.encode(), null);
    }

    /** Handles PROVENANCE or ENSEMBLEID. The leader's provenance is stored only together with its history. */
    void provenanceChanged(QuorumPacket packet) {
        provenance = packet.type() == PacketType.ENSEMBLEID
                ? provenance.with(new EnsembleId(packet.zxid()))
                : Provenance.decode(new JuteReader(Objects.requireNonNullElse(packet.data(), Bytes.EMPTY)));
        if (hasHistory()) {
            zab.guard().follow(end.leader(), provenance);
        }
    }

    /** Handles SESSIONSECRET. Like the provenance, the secret is stored only together with the leader's history (ZAB-23). */
    void secretReceived(QuorumPacket packet) {
        secret = EnsembleSecret.decode(packet.data());
        if (hasHistory()) {
            followSecret();
        }
    }

    private void followSecret() {
        zab.clientService().secrets().follow(end.toString(), secret);
    }

    /** A leader of the same ensemble may have lost the secret, or missed its retirement. */
    private void reportSecret(EnsembleId leader) {
        EnsembleSecret own = zab.clientService().secrets().shared();
        boolean isSameEnsemble =
                leader.isKnown() && leader.equals(zab.guard().provenance().ensemble());
        if (own.hasValue() && isSameEnsemble && leaderSupports(Capabilities.SHARES_SECRET)) {
            packets.send(link, own.packet());
        }
    }

    private void discovery(QuorumPacket packet) {
        if (packet.type() != PacketType.LEADERINFO) {
            throw new MalformedException(PacketType.name(packet.type()) + " instead of LEADERINFO");
        }
        epoch = new Zxid(packet.zxid()).epoch();
        LeaderInfo info = LeaderInfo.decode(packet.data());
        leaderCapabilities = info.capabilities();
        provenance = Objects.requireNonNullElse(info.provenance(), Provenance.unrecorded(info.ensemble()));
        buffer = new SynchronizationBuffer(zab, leaderSupports(Capabilities.TRUNCATES_EXACTLY));
        if (!zab.guard().accept(provenance)) {
            exit.because(end + " belongs to another ensemble, " + info.ensemble());
            return;
        }
        if (epoch < epochs.accepted()) {
            exit.because(end + " offers epoch " + epoch + ", but acceptedEpoch is " + epochs.accepted());
            return;
        }
        if (leaderSupports(Capabilities.LIMITS_TREE)) {
            packets.send(link, MemoryReports.treeLimit(zab));
        }
        reportSecret(info.ensemble());
        // The leader must not count an untrusted history (ZAB-R3), or an epoch that was already promised (ZAB-7.1).
        boolean isUnverified = !info.ensemble().isKnown() && zab.guard().mustCompare(end.leader());
        boolean isComparable = history.isTrusted() && !isUnverified;
        boolean isCounted = epoch > epochs.promisedBefore(end.leader()) && isComparable;
        epochs.accept(epoch);
        int reported = isCounted ? (int) epochs.current() : AckEpoch.DO_NOT_COUNT;
        Zxid last = isComparable ? history.lastLogged() : Zxid.NONE;
        gate.promise(new Effect.SendPacket(
                link, new QuorumPacket(PacketType.ACKEPOCH, last.value(), new AckEpoch(reported).encode(), null)));
        phase = Phase.SYNCHRONIZATION;
        out.trace(new TraceEvent.PhaseEntered("synchronization", epoch));
    }

    // --- synchronization (ZAB-8) ------------------------------------------------------------------------------

    private void synchronization(QuorumPacket packet) {
        switch (packet.type()) {
            case PacketType.DIFF, PacketType.TRUNC, PacketType.SNAP -> {
                boolean isWhole = packet.type() == PacketType.DIFF;
                if (end.isObserverMaster() && !isWhole && history.isCommittedAbove(new Zxid(packet.zxid()))) {
                    // Compat: a lagging ZooKeeper observer master would remove committed transactions that clients have
                    // seen.
                    exit.because(end + " is behind this server's last committed zxid");
                    return;
                }
                buffer.begin(packet);
                method = PacketType.name(packet.type());
            }
            case PacketType.PROPOSAL -> buffer.propose(new Zxid(packet.zxid()), Proposal.in(packet));
            case PacketType.COMMIT, PacketType.COMMITANDACTIVATE -> buffer.commit(new Zxid(packet.zxid()));
            case PacketType.INFORM, PacketType.INFORMANDACTIVATE -> stageInformed(packet);
            case PacketType.PROVENANCE -> provenanceChanged(packet);
            case PacketType.NEWLEADER -> newLeader(packet);
            case PacketType.TREELIMIT ->
                reportTooSmall(TreeLimit.decode(packet.data()).limitBytes());
            default -> {} // Compat: other packets, notably PING, are ignored here (ZAB-3)
        }
        if (phase == Phase.SYNCHRONIZATION && !exit.isDue() && !buffer.compact()) {
            history.distrust();
            exit.because("the transactions after TRUNC do not fit into the heap; a snapshot is needed");
        }
    }

    /** Whether the leader withholds its history, because the tree does not fit into this heap (ZAB-R39). */
    boolean isTooSmall() {
        return wasTooSmall && method.isEmpty();
    }

    private void reportTooSmall(long treeBytes) {
        wasTooSmall = true;
        zab.report(
                Overload.LEARNER_TOO_SMALL,
                zab.self().value(),
                () -> MemoryLimits.describeTooSmall(
                        "this server", treeBytes, history.memory().ledger().treeLimitBytes()));
    }

    private void newLeader(QuorumPacket packet) {
        if (packet.zxid() != Zxid.of(epoch, 0).value() || !buffer.isComplete()) {
            throw new MalformedException(
                    "NEWLEADER " + new Zxid(packet.zxid()) + " before the history of epoch " + epoch);
        }
        buffer.completeSnapshot();
        DataTree snapshot = buffer.tree();
        if (snapshot != null && zab.guard().refuse(provenance, snapshot)) {
            exit.because(end + " belongs to another ensemble: its snapshot has none of this server's top-level znodes");
            return;
        }
        Bytes configuration = packet.data();
        isLeaderOf34 = configuration == null && leaderCapabilities == 0;
        if (configurations.mayChange() && configuration != null && configuration.length() > 1) {
            offered = Configurations.parse(configuration);
        }
        IncomingTree unwritten = buffer.unwritten();
        if (unwritten != null) {
            phase = Phase.WRITING;
            unwritten.completeFile();
            return;
        }
        Zxid cut = buffer.truncateTo();
        retained = RetainedLog.of(zab, buffer, epoch);
        boolean isLonger = cut != null && history.lastLogged().isAfter(cut);
        if (retained == null && cut != null && isLonger) {
            if (!history.canTruncate(cut)) {
                history.distrust();
                exit.because("cannot truncate the log to " + cut + ", below the oldest snapshot; a snapshot is needed");
                return;
            }
            if (history.truncate(cut)) {
                phase = Phase.RELOADING;
                if (!history.hasRoomFor(history.tree().heapBytes())) {
                    history.release(clock.now());
                }
                history.reload(out);
                return;
            }
        }
        takeOver();
    }

    /** ZAB-R14: stores the history, then currentEpoch, and then acknowledges NEWLEADER. */
    private void takeOver() {
        configurations.seeNewer(offered); // must be stored before a snapshot that contains it
        followSecret();
        zab.guard().join(end.leader(), provenance);
        buffer.installSnapshot();
        buffer.logCommitted();
        configurations.see(offered); // if it is older than the pending configuration, that one was abandoned
        epochs.enter(epoch, history);
        if (zab.isObserver()) {
            acknowledge();
        } else {
            zab.promise().release(end.leader());
            zab.promise().whenOver(this::acknowledge);
        }
        phase = Phase.AWAITING_UPTODATE;
    }

    /** The leader's lease starts with this ACK, so the promise starts when it is sent. */
    private void acknowledge() {
        if (leaderSupports(Capabilities.HEARTBEATS)) {
            gate.whenStored(() -> zab.promise().giveTo(List.of(end.leader())));
        }
        packets.promiseAck(link, Zxid.of(epoch, 0).value());
    }

    private void awaitUpToDate(QuorumPacket packet) {
        switch (packet.type()) {
            case PacketType.PROPOSAL -> buffer.propose(new Zxid(packet.zxid()), Proposal.in(packet));
            case PacketType.COMMIT, PacketType.COMMITANDACTIVATE -> buffer.commit(new Zxid(packet.zxid()));
            case PacketType.INFORM, PacketType.INFORMANDACTIVATE -> stageInformed(packet);
            case PacketType.PROVENANCE -> provenanceChanged(packet);
            case PacketType.UPTODATE -> {
                zab.guard().shared();
                phase = Phase.DONE;
            }
            default -> {}
        }
        // A commit in the leader's own epoch shows that a quorum has adopted its history.
        if (phase != Phase.DONE
                && retained == null
                && buffer.isFull()
                && buffer.committed().epoch() == epoch) {
            buffer.drain();
            // A Matriarch leader may send any amount from its log (ZAB-R38).
            if (buffer.isFull() && buffer.isLeaderMatriarch()) {
                exit.because("the transactions after a reconfiguration do not fit into the heap");
            }
        }
    }

    /** Compat: a ZooKeeper leader does not withhold its commits until UPTODATE (ZAB-8.2, step 3). */
    private void stageInformed(QuorumPacket packet) {
        Zxid zxid = new Zxid(packet.zxid());
        buffer.propose(zxid, Proposal.in(packet));
        buffer.commit(zxid);
    }

    /** Commits the configuration from NEWLEADER, now that the leader's committed transactions are in the tree. */
    void agree() {
        if (offered != null && !isOnlyProposed(offered) && configurations.commit(offered)) {
            history.showConfig(clock.now());
        }
    }

    /**
     * Compat: during a reconfiguration, a ZooKeeper leader sends the uncommitted configuration in NEWLEADER (ZAB-14), and an observer does
     * not receive the proposal. Such a configuration has a version from this epoch that is above the last applied zxid. With a
     * retained log, the tree can contain uncommitted transactions, so the last committed zxid counts instead.
     */
    private boolean isOnlyProposed(Configuration configuration) {
        Zxid version = new Zxid(configuration.version());
        Zxid committed = retained == null ? history.tree().lastApplied() : history.lastCommitted();
        return version.epoch() == epoch && version.counter() > 0 && version.isAfter(committed);
    }
}
