package io.matriarch.sim.apache;

import static java.util.Objects.requireNonNull;

import io.matriarch.core.port.LogEntry;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.sim.net.VirtualNetwork;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.Capabilities;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Models the connection and the discovery phase of a ZooKeeper follower or observer (ZAB-2.1, ZAB-7.1). */
final class ApacheLearner implements StreamEnd, VirtualNetwork.Dialler, Inbound.Reader {
    private static final long MILLI = 1_000_000;
    private static final int CONNECT_TRIES = 5;

    private enum Phase {
        CONNECTING,
        DISCOVERY,
        SYNCHRONIZATION,
        BROADCAST,
        OVER
    }

    private final ApacheServer server;
    private final ApacheEnvironment around;
    /** The server to connect to: the elected leader or an observer master. */
    private final int leader;
    /** Whether the connection is to the observer master port, on which a leader refuses connections. */
    private final boolean isToMaster;

    private final ApacheActivation activation;
    private final Inbound inbound;

    private Phase phase = Phase.CONNECTING;
    private @Nullable ApacheLink link;
    private @Nullable LearnerSynchronization synchronization;
    private @Nullable LearnerBroadcast broadcast;
    private boolean isNewLeaderAcked;

    private long epoch;
    private int tries;
    private long limitNanos;

    /**
     * Creates a learner.
     * @param leader the server to connect to: the elected leader or an observer master
     */
    ApacheLearner(ApacheServer server, int leader) {
        this.server = server;
        this.around = server.around();
        this.leader = leader;
        this.isToMaster = server.usesObserverMasters();
        this.activation = new ApacheActivation(server.membership());
        this.inbound = new Inbound(around, this);
        this.limitNanos = server.setup().initNanos();
    }

    /** Returns whether this follower accepts observers. */
    boolean isListening() {
        return broadcast != null && broadcast.isListening() && phase == Phase.BROADCAST;
    }

    StreamEnd accept(Stream stream) {
        return requireNonNull(broadcast).accept(stream);
    }

    boolean isServing() {
        return phase == Phase.BROADCAST;
    }

    @Override
    public String toString() {
        return "learner of " + leader + " in " + (phase == Phase.SYNCHRONIZATION ? synchronization : phase);
    }

    // --- connecting (ZAB-2.1) -------------------------------------------------------------------------------------

    void start() {
        inbound.hear();
        if (!server.membership().isMember(leader)) {
            leave("does not know where server " + leader + " is");
            return;
        }
        connect();
        watch();
    }

    private void connect() {
        tries++;
        if (isToMaster) {
            around.dialObserverMaster(leader, this);
        } else {
            around.dial(leader, this);
        }
    }

    @Override
    public @Nullable StreamEnd connected(Stream stream) {
        if (phase != Phase.CONNECTING) {
            return null;
        }
        ApacheLink up = new ApacheLink(server, stream, 0);
        link = up;
        phase = Phase.DISCOVERY;
        inbound.hear();
        LearnerInfo us = new LearnerInfo(
                new ServerId(server.sid()),
                LearnerInfo.PROTOCOL_VERSION,
                server.membership().version(),
                Capabilities.NONE);
        int type = server.isObserver() ? PacketType.OBSERVERINFO : PacketType.FOLLOWERINFO;
        up.send(type, Zxid.of(server.disk().acceptedEpoch(), 0).value(), us.encode());
        return this;
    }

    @Override
    public void failed(String reason) {
        if (phase != Phase.CONNECTING) {
            return;
        }
        if (tries == CONNECT_TRIES) {
            leave("leader " + leader + " cannot be reached: " + reason);
        } else {
            around.after(server.release().connectPauseMillis * MILLI, () -> {
                if (phase == Phase.CONNECTING) {
                    connect();
                }
            });
        }
    }

    private void watch() {
        around.after(server.setup().tickNanos() / 2, () -> {
            if (phase == Phase.OVER) {
                return;
            }
            if (inbound.isSilentFor(limitNanos)) {
                leave("read timed out");
            } else {
                watch();
            }
        });
    }

    // --- shutdown ----------------------------------------------------------------------------------------------------

    void leave(String why) {
        if (phase == Phase.OVER) {
            return;
        }
        LearnerSynchronization under = synchronization;
        boolean isSpoiled = phase == Phase.SYNCHRONIZATION && under != null && under.isSpoiled();
        phase = Phase.OVER;
        ApacheLink up = link;
        if (up != null) {
            up.close(why);
        }
        if (broadcast != null) {
            broadcast.stop(why);
        }
        server.leave(why, isSpoiled);
    }

    /** Handles an event that a correct leader never causes. It violates an invariant if the upstream server is Matriarch. */
    void harmed(String what) {
        if (around.isMatriarch(leader)) {
            throw new InvariantViolation(
                    Invariant.PEER_UNHARMED,
                    "server " + server.sid() + ", ZooKeeper " + server.release() + ", " + what + " under server "
                            + leader);
        }
        leave(what);
    }

    /** Like {@link #harmed}, but blames the leader even through a ZooKeeper observer master, which forwards everything in order. */
    void misled(String what) {
        if (isLedByMatriarch()) {
            throw new InvariantViolation(
                    Invariant.PEER_UNHARMED,
                    "server " + server.sid() + ", ZooKeeper " + server.release() + ", " + what + " by server " + leader
                            + " in epoch " + epoch);
        }
        leave(what);
    }

    /**
     * Returns whether the leader is a Matriarch server. An observer master may follow another leader than the one that this server elected.
     */
    boolean isLedByMatriarch() {
        Integer leads = isToMaster ? around.checks().leaderOf(epoch) : Integer.valueOf(leader);
        return leads != null && around.isMatriarch(leads);
    }

    /** Exits the process, as ZooKeeper does (ZAB-8.3, ZAB-10.2). */
    void exit(String what) {
        harmed(what);
        around.exit(what);
    }

    // --- packets -----------------------------------------------------------------------------------------------------

    @Override
    public void received(Object message) {
        inbound.received(message);
    }

    @Override
    public void closed(String reason) {
        inbound.closed(reason);
    }

    @Override
    public boolean isOver() {
        return phase == Phase.OVER;
    }

    @Override
    public void ended(String reason) {
        leave("lost leader " + leader + ": " + reason);
    }

    @Override
    public void piece(SnapshotPiece piece) {
        requireNonNull(synchronization).piece(piece);
    }

    @Override
    public void packet(QuorumPacket packet) {
        link().received(packet);
        handle(packet);
    }

    /** Blocks the learner thread for one fsync and then runs {@code work}. */
    void afterForce(Runnable work) {
        inbound.afterWait(around.forceNanos(), work);
    }

    private ApacheLink link() {
        return requireNonNull(link);
    }

    private void handle(QuorumPacket packet) {
        switch (phase) {
            case DISCOVERY -> discovery(packet);
            case SYNCHRONIZATION -> requireNonNull(synchronization).packet(packet);
            case BROADCAST -> requireNonNull(broadcast).packet(packet);
            case CONNECTING, OVER -> {}
        }
    }

    private void discovery(QuorumPacket packet) {
        epoch = new Zxid(packet.zxid()).epoch();
        long accepted = server.disk().acceptedEpoch();
        if (packet.type() != PacketType.LEADERINFO) {
            harmed("receives " + PacketType.name(packet.type()) + " instead of LEADERINFO");
        } else if (epoch < accepted) {
            leave("leader " + leader + " has epoch " + epoch + ", " + accepted + " is promised");
        } else if (epoch == accepted) {
            ackEpoch(AckEpoch.DO_NOT_COUNT);
        } else {
            afterForce(() -> {
                server.disk().storeAcceptedEpoch(epoch);
                ackEpoch((int) server.disk().currentEpoch());
            });
        }
    }

    private void ackEpoch(int reported) {
        phase = Phase.SYNCHRONIZATION;
        synchronization = new LearnerSynchronization(this, server, activation, inbound, epoch);
        link().send(PacketType.ACKEPOCH, server.last().value(), new AckEpoch(reported).encode());
    }

    // --- for the phases after discovery ------------------------------------------------------------------------------

    /** Returns the log entry in a PROPOSAL or an INFORM. */
    static LogEntry entryIn(QuorumPacket packet) {
        return new LogEntry(new Zxid(packet.zxid()), requireNonNull(packet.data()));
    }

    int leader() {
        return leader;
    }

    long epoch() {
        return epoch;
    }

    /** Switches to the syncLimit timeout, because the leader sends pings after NEWLEADER. */
    void expectPings() {
        limitNanos = server.setup().syncNanos();
    }

    void ackNewLeader() {
        isNewLeaderAcked = true;
        link().send(PacketType.ACK, Zxid.of(epoch, 0).value(), null);
    }

    void ack(long zxid) {
        if (phase == Phase.OVER) {
            return;
        }
        if (!isNewLeaderAcked) {
            link().sendEarly(QuorumPacket.of(PacketType.ACK, zxid));
        } else {
            link().send(PacketType.ACK, zxid, null);
        }
    }

    /** Handles UPTODATE: acknowledges NEWLEADER again and starts serving. */
    LearnerBroadcast serve(ArrayDeque<LogEntry> pending) {
        LearnerBroadcast begun = new LearnerBroadcast(this, server, link(), activation, pending);
        broadcast = begun;
        phase = Phase.BROADCAST;
        ack(Zxid.of(epoch, 0).value());
        return begun;
    }
}
