package io.matriarch.core.zab.learner;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.keeper.KeeperService;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.leader.LeaderHeartbeats;
import io.matriarch.core.zab.leader.ObserverMaster;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.Forwarding;
import io.matriarch.core.zab.role.NextLeader;
import io.matriarch.core.zab.role.ObserverLink;
import io.matriarch.core.zab.role.PacketSender;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.TransferRequester;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.core.zab.role.ZabRole;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.KeeperMembers;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.SessionTouch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A follower's or observer's side of one connection to its leader, from LEADERINFO until it closes. {@link LearnerSynchronization} handles
 * everything up to UPTODATE, identically for both roles, and {@link LearnerBroadcast} handles the rest.
 */
public final class Learner implements ZabRole {
    /** The limit on packets buffered while the tree is reloaded. A Matriarch leader sends fewer before UPTODATE. */
    private static final int MAX_PACKETS_DURING_RELOAD = 100_000;

    /** What the host may still deliver after it has stopped reading. */
    private static final int READ_AHEAD_BYTES = 4 << 20;

    private static final int PACKET_BYTES = 64;

    private final ZabContext zab;
    private final PacketSender packets;
    private final EffectSink out;
    private final StepClock clock;
    private final Limits limits;
    private final ClientService clientService;
    private final LinkId link;
    private final LearnerMaster end;
    private final Forwarding forwarding;
    private final RoleExit exit = new RoleExit();
    private final Deque<QuorumPacket> heldPackets = new ArrayDeque<>();

    private final LearnerSynchronization synchronization;
    /** Null until UPTODATE. */
    private @Nullable LearnerBroadcast broadcast;

    private long heldBytes;
    private long lastHeardNanos;

    private final PingResponder echoes;
    private final LeaderTimeout watch;
    private final KeepAlives keepAlives;
    private final MemoryReports reports;
    private boolean isSnapshotBehind;
    private final TransferForwarding transfers;

    /**
     * Creates a learner on an open connection.
     *
     * @param leader the leader
     * @param master the server at the other end: the leader or an observer master
     */
    public Learner(ZabContext zab, LinkId link, ServerId leader, ServerId master) {
        this.zab = zab;
        this.packets = zab.packets();
        this.out = zab.out();
        this.clock = zab.clock();
        this.limits = zab.limits();
        this.clientService = zab.clientService();
        this.link = link;
        this.end = new LearnerMaster(leader, master);
        this.forwarding = new Forwarding(
                zab.clock(), zab.clientService(), zab.packets(), link, end.isObserverMaster() ? null : leader);
        this.synchronization = new LearnerSynchronization(zab, link, end, exit);
        this.lastHeardNanos = zab.now().nanos();
        this.transfers = new TransferForwarding(zab, link);
        this.echoes = new PingResponder(zab.limits(), zab.clock(), zab.history(), zab.packets(), link, this::touches);
        this.reports = new MemoryReports(zab, link);
        this.keepAlives = new KeepAlives(zab, link);
        this.watch = new LeaderTimeout(zab, link, echoes);
    }

    /** Builds FOLLOWERINFO or OBSERVERINFO for {@code leader}, with this server's acceptedEpoch and id (ZAB-7.1). */
    public static QuorumPacket learnerInfo(ZabContext zab, ServerId leader) {
        return LearnerSynchronization.greeting(zab, leader);
    }

    public LinkId link() {
        return link;
    }

    /** The server at the other end: the leader or an observer master. */
    public ServerId learnerMaster() {
        return end.sid();
    }

    /** This server's observer master; null unless it is an up-to-date follower with that feature enabled. */
    public @Nullable ObserverMaster observers() {
        return broadcast == null ? null : broadcast.observers();
    }

    @Override
    public List<ObserverLink> observerLinks() {
        ObserverMaster observers = observers();
        return observers == null ? List.of() : observers.observerLinks();
    }

    /** The leader's epoch. Valid from LEADERINFO on. */
    public long epoch() {
        return broadcast == null ? synchronization.epoch() : broadcast.epoch();
    }

    /** Whether this server is serving clients: it is up to date, and its tree holds only transactions known to be committed. */
    @Override
    public boolean isServing() {
        return broadcast != null && broadcast.isServing();
    }

    @Override
    public String phaseName() {
        if (synchronization.isInDiscovery()) {
            return "discovery";
        }
        return isServing() ? "broadcast" : "synchronization";
    }

    /** Whether this server waits until the tree fits into its heap. */
    public boolean isTooSmall() {
        return synchronization.isTooSmall();
    }

    /** The reason why this role must end; null if there is none. */
    public @Nullable String exitReason() {
        return exit.reason();
    }

    /** The designated leader, which is unchanged if only this server's role changed; null if an election is needed. */
    public @Nullable ServerId successor() {
        return exit.successor();
    }

    /** Whether the leader has transferred leadership and will propose nothing more. */
    public boolean isHandedOver() {
        return exit.isHandOver();
    }

    /** Asks the leader to transfer leadership to {@code server}. */
    @Override
    public void transfer(@Nullable ServerId server, boolean isLeaving, TransferRequester requester) {
        if (server == null) {
            requester.answered(false, "this server is not the leader");
        } else if (isServing() && synchronization.leaderSupports(Capabilities.TRANSFERS) && !exit.isDue()) {
            transfers.ask(server, requester);
        } else {
            requester.answered(
                    false,
                    end + " cannot transfer leadership: it runs ZooKeeper or an older Matriarch release,"
                            + " or this server is still synchronizing");
        }
    }

    /** The next leader, as last announced; null if none was announced. */
    @Override
    public @Nullable NextLeader announced() {
        return transfers.announced();
    }

    /** Reports to the leader that this server is ready to switch to {@code next}. */
    @Override
    public void prepared(NextLeader next) {
        transfers.prepared(next);
    }

    // --- events --------------------------------------------------------------------------------------------------

    @Override
    public void received(LinkId from, QuorumPacket packet) {
        // An echo is not progress, so it does not extend initLimit.
        if (packet.type() != PacketType.KEEPALIVE) {
            lastHeardNanos = clock.now().nanos();
            try {
                dispatch(packet);
            } catch (MalformedException e) {
                exit.because(end + " sent an invalid packet: " + e.getMessage());
            }
        }
        // Pings arrive even if nothing reaches the leader.
        if (packet.type() != PacketType.PING || watch.hasHeard()) {
            keepAlives.heard(expectsEchoes());
        }
    }

    /** A large packet on a slow link delays the heartbeats and echoes behind it, so its bytes count as contact (ZAB-R33). */
    @Override
    public void packetArriving(LinkId from) {
        lastHeardNanos = clock.now().nanos();
        keepAlives.heard(expectsEchoes());
        if (watch.hasHeard()) {
            watch.restart();
        }
        reportDelay();
    }

    /** Tells the leader that this server still follows, although its heartbeats or their responses are delayed (ZAB-R33). */
    private void reportDelay() {
        if (synchronization.leaderSupports(Capabilities.KEEPS_ALIVE) && !end.isObserverMaster()) {
            packets.send(link, PacketType.KEEPALIVE, LeaderHeartbeats.RECEIVING, null);
        }
    }

    /** A snapshot has no room for packets, so only {@code initLimit} applies to its transfer. */
    private boolean expectsEchoes() {
        boolean isInSnapshot = synchronization.method().equals("SNAP") && !synchronization.hasHistory();
        return synchronization.leaderSupports(Capabilities.KEEPS_ALIVE)
                && !end.isObserverMaster()
                && !isInSnapshot
                && !watch.hasHeard();
    }

    @Override
    public void snapshotPieceReceived(LinkId from, SnapshotPiece piece) {
        lastHeardNanos = clock.now().nanos();
        try {
            synchronization.snapshotPieceReceived(piece);
        } catch (MalformedException e) {
            exit.because(end + " sent an invalid snapshot: " + e.getMessage());
        }
    }

    @Override
    public void linkDown(LinkId down, String reason) {
        exit.because("lost " + end + ": " + reason);
    }

    /** Handles a probe response. {@code isRefused} means that the machine is up but the leader's process is not listening. */
    @Override
    public void machineAnswered(LinkId asked, boolean isRefused) {
        watch.machineAnswered(isRefused, exit);
    }

    /** Resumes after the tree was rebuilt because a TRUNC removed applied transactions. */
    @Override
    public void reloaded() {
        if (!synchronization.isReloading()) {
            return;
        }
        synchronization.reloaded();
        receiveHeld();
    }

    @Override
    public void snapshotPieceWritten(long snapshotId) {
        if (synchronization.isAwaitingDisk() && !exit.isDue()) {
            lastHeardNanos = clock.now().nanos(); // the leader is waiting for this server
            synchronization.snapshotPieceWritten(snapshotId);
            if (!synchronization.isAwaitingDisk()) {
                receiveHeld();
            }
        }
    }

    @Override
    public void setSnapshotBehind(boolean isBehind) {
        if (!isServing()) {
            return;
        }
        if (synchronization.leaderSupports(Capabilities.LIMITS_TREE)) {
            reports.reportTreeLimit();
        }
        if (synchronization.leaderSupports(Capabilities.SLOWS_DOWN)) {
            reports.report(isBehind);
        } else {
            isSnapshotBehind = isBehind;
        }
    }

    @Override
    public boolean isSaturated() {
        return isSnapshotBehind
                || heldBytes > zab.history().buffers().shareBytes()
                || heldPackets.size() > MAX_PACKETS_DURING_RELOAD / 2;
    }

    private void receiveHeld() {
        heldBytes = 0;
        while (!heldPackets.isEmpty() && !exit.isDue()) {
            received(link, heldPackets.removeFirst());
        }
    }

    @Override
    public void timePassed(Now now) {
        if (now.isAtOrAfter(silenceNanos())) {
            exit.because(end + " was silent for " + now.millisSince(lastHeardNanos) + " ms");
        }
        watch.timePassed(now, exit);
        keepAlives.timePassed(now, exit);
        if (isServing() && !exit.isDue()) {
            echoes.timePassed(now);
        }
        ObserverMaster observers = observers();
        if (observers != null) {
            observers.timePassed(now);
        }
    }

    @Override
    public long deadlineNanos() {
        long untoldNanos = isServing() ? echoes.deadlineNanos() : Long.MAX_VALUE;
        ObserverMaster observers = observers();
        long observersNanos = observers == null ? Long.MAX_VALUE : observers.deadlineNanos();
        long leaderNanos = Math.min(silenceNanos(), Math.min(watch.deadlineNanos(), keepAlives.deadlineNanos()));
        return Math.min(leaderNanos, Math.min(untoldNanos, observersNanos));
    }

    /** If only the heartbeats are missing, returns the time until which a ZooKeeper learner would continue to serve. */
    public OptionalLong earlyExitUntilNanos() {
        return isServing() && watch.hasExpired() ? OptionalLong.of(silenceNanos()) : OptionalLong.empty();
    }

    private long silenceNanos() {
        int limitMillis = synchronization.hasHistory() ? limits.syncMillis() : limits.initMillis();
        return lastHeardNanos + limitMillis * 1_000_000L;
    }

    /** Ends the role and closes the connection. */
    public void leave(String reason) {
        transfers.leave(reason);
        ObserverMaster observers = observers();
        if (observers != null) {
            observers.leave(reason);
        }
        packets.close(link, reason);
        if (isServing()) {
            out.trace(new TraceEvent.LeaderLost(end.leader(), clock.now().millisSince(lastHeardNanos), reason));
        } else {
            synchronization.abandon();
        }
    }

    private void dispatch(QuorumPacket packet) {
        if (synchronization.isAwaitingDisk()) {
            hold(packet);
        } else if (packet.type() == PacketType.KEEPERMEMBERS && synchronization.leaderSupports(Capabilities.KEEPER)) {
            keeperMembersReceived(KeeperMembers.decode(packet.data()));
        } else if (packet.type() == PacketType.SESSIONSECRET
                && synchronization.leaderSupports(Capabilities.SHARES_SECRET)) {
            synchronization.secretReceived(packet);
        } else if (broadcast != null) {
            upToDate(broadcast, packet);
        } else {
            synchronization.received(packet);
            if (synchronization.isDone()) {
                forwarding.setPeerCapabilities(synchronization.leaderCapabilities());
                if (synchronization.isLeaderOf34()) {
                    forwarding.leaderIsOf34();
                }
                recordLeaderWithoutKeeper();
                broadcast = new LearnerBroadcast(zab, link, end.leader(), exit, forwarding, synchronization);
                broadcast.start(synchronization);
            }
        }
    }

    private void keeperMembersReceived(KeeperMembers members) {
        ObserverMaster observers = observers();
        if (clientService.keeper().update(members) && observers != null) {
            observers.keeperMembersChanged();
        }
    }

    /** A leader without the capability sends no KEEPERMEMBERS. It may lead again, so the flags stay off after it is gone. */
    private void recordLeaderWithoutKeeper() {
        if (!end.isObserverMaster() && !forwarding.acceptsKeeperWrites()) {
            KeeperService keeper = clientService.keeper();
            keeper.update(keeper.members()
                    .with(end.leader(), Capabilities.keeperSupport(synchronization.leaderCapabilities())));
        }
    }

    private void upToDate(LearnerBroadcast replication, QuorumPacket packet) {
        switch (packet.type()) {
            case PacketType.PING -> pinged(packet);
            case PacketType.REVALIDATE -> forwarding.revalidated(packet);
            case PacketType.SYNC -> forwarding.synced(packet);
            case PacketType.ENSEMBLEID, PacketType.PROVENANCE -> synchronization.provenanceChanged(packet);
            case PacketType.TRANSFER -> transfers.received(packet, exit);
            default -> replication.received(packet);
        }
    }

    private void hold(QuorumPacket packet) {
        Bytes data = packet.data();
        heldBytes += HeapEstimate.ofArray(PACKET_BYTES + (data == null ? 0L : data.length()));
        if (heldPackets.size() == MAX_PACKETS_DURING_RELOAD
                || heldBytes > zab.history().buffers().tailLimitBytes() + READ_AHEAD_BYTES) {
            exit.because(end + " sent too much data while the database was reloading");
        } else {
            heldPackets.addLast(packet);
        }
    }

    private void pinged(QuorumPacket ping) {
        if (LeaderTimeout.isHeartbeat(ping)) {
            if (watch.isEchoHeld()) {
                reportDelay();
            }
            watch.heard(ping);
            zab.promise().giveTo(List.of(end.leader()), watch.minTimeoutMillis());
        } else {
            echoes.send(ping.zxid());
        }
    }

    private List<SessionTouch> touches() {
        List<SessionTouch> active = clientService.touches();
        ObserverMaster observers = observers();
        if (observers != null) {
            active.addAll(observers.touches());
        }
        return active;
    }

    /** Handles log entries that were read for an observer's synchronization. */
    @Override
    public void logRead(Event.LogRead read) {
        ObserverMaster observers = observers();
        if (observers != null) {
            observers.logRead(read);
        }
    }
}
