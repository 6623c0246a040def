package io.matriarch.admin.observer;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.report.Progress;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.log.ActivationPackets;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a passive observer to the leader. The observer does not vote, accept an epoch or acknowledge transactions, so it never
 * counts toward a quorum (ZAB-4, ZAB-7.2, ZAB-15). It leaves by closing the connection.
 *
 * <p>One thread at a time may read. Any thread may close the connection. Invalid packets cause a {@link MalformedException}.
 */
public final class ObserverConnection implements Closeable {
    private final QuorumSocket socket;
    private final Address leader;
    private final long leaderSid;
    private long epoch;
    private EnsembleId ensemble = EnsembleId.NONE;

    /** Continues with a server that has responded as the leader. If it throws a checked exception, the next server is tried. */
    @FunctionalInterface
    public interface Joiner<T> {
        T joined(ObserverConnection connection) throws IOException;
    }

    /** Receives the leader's history during synchronization (ZAB-8). */
    public interface SyncListener {
        /** Called when a snapshot starts to arrive. The listener can release its former tree. */
        default void snapshotStarts() {}

        /** Receives the leader's tree, which replaces the observer's history. A ZooKeeper leader's tree is fuzzy until NEWLEADER. */
        void snapshot(DataTree tree);

        /** Receives the next transaction. A new leader sends some that are committed only when synchronization completes. */
        void transaction(LogEntry entry);

        /** Receives the configuration text in NEWLEADER, if there is one. An exception prevents the acknowledgment. */
        default void configuration(String text) throws IOException {}

        /** Called at NEWLEADER. */
        void newLeader();
    }

    private ObserverConnection(QuorumSocket socket, Address leader, long leaderSid) {
        this.socket = socket;
        this.leader = leader;
        this.leaderSid = leaderSid;
    }

    /**
     * Finds the leader and passes the connection to {@code joiner}. Only the leader responds on its quorum port.
     *
     * @param servers the quorum addresses by server id, in the order in which to try them
     * @param ownId a server id that no other learner uses
     * @throws CannotVerifyException if no server responds as a leader
     */
    public static <T> T join(Map<Long, List<Address>> servers, long ownId, QuorumConnector connector, Joiner<T> joiner)
            throws CannotVerifyException {
        List<String> refusals = new ArrayList<>();
        Map<Long, String> ifLeading = new HashMap<>();
        for (Map.Entry<Long, List<Address>> member : servers.entrySet()) {
            for (Address address : connector.serversAt(member.getValue())) {
                ObserverConnection unused = null;
                boolean isGreeting = false;
                try {
                    Socket plain = connector.connect(address);
                    isGreeting = true;
                    unused = new ObserverConnection(connector.start(plain, address), address, member.getKey());
                    unused.introduce(ownId);
                    isGreeting = false;
                    T result = joiner.joined(unused);
                    unused = null;
                    return result;
                } catch (IOException | MalformedException e) {
                    String reason = unused == null ? e.getMessage() : connector.explain(e);
                    refusals.add("server " + member.getKey() + " at " + address + ": " + reason);
                    if (isGreeting && e instanceof IOException && !(e instanceof SocketTimeoutException)) {
                        ifLeading.put(
                                member.getKey(),
                                address + ", was refused: " + (unused == null ? reason : connector.explainRefusal()));
                    }
                } finally {
                    if (unused != null) {
                        unused.close();
                    }
                }
            }
        }
        Long leading = ifLeading.isEmpty() ? null : connector.servingLeader();
        if (leading != null && ifLeading.containsKey(leading)) {
            throw new CannotVerifyException(
                    "the connection to the leader, server " + leading + " at " + ifLeading.get(leading));
        }
        throw new CannotVerifyException(
                "no leader found. Either the ensemble has no quorum, or this host cannot reach or use its quorum"
                        + " ports:\n  " + String.join("\n  ", refusals));
    }

    /** Exchanges OBSERVERINFO and LEADERINFO. The observer reports no epoch and no ensemble ID, so that the leader adopts neither. */
    private void introduce(long ownId) throws IOException {
        LearnerInfo ownInfo =
                new LearnerInfo(new ServerId(ownId), LearnerInfo.PROTOCOL_VERSION, 0, Capabilities.IDENTIFIES);
        socket.send(QuorumPacket.of(PacketType.OBSERVERINFO, 0, ownInfo.encode()));
        QuorumPacket answer = socket.read();
        if (answer.type() != PacketType.LEADERINFO) {
            throw new MalformedException("expected LEADERINFO but received " + PacketType.name(answer.type()));
        }
        epoch = new Zxid(answer.zxid()).epoch();
        ensemble = LeaderInfo.decode(answer.data()).ensemble();
    }

    /**
     * Receives the history after {@code from}, or a snapshot if the leader no longer has it. Call it once, before {@link #next}.
     *
     * @param from the observer's last zxid, or {@link Zxid#NONE} to request the whole tree
     * @return false if the leader sent TRUNC because its history lacks {@code from}; the connection is then unusable
     */
    public boolean synchronize(Zxid from, SyncListener listener, Progress progress) throws IOException {
        socket.send(QuorumPacket.of(PacketType.ACKEPOCH, from.value(), new AckEpoch(AckEpoch.DO_NOT_COUNT).encode()));
        Map<Long, LogEntry> proposed = new HashMap<>();
        while (true) {
            QuorumPacket packet = socket.read();
            switch (packet.type()) {
                case PacketType.SNAP -> {
                    listener.snapshotStarts();
                    listener.snapshot(socket.readSnapshot(
                            new Zxid(packet.zxid()),
                            soFar -> progress.show(() -> "received %,d znodes".formatted(soFar))));
                }
                case PacketType.TRUNC -> {
                    if (from.equals(Zxid.NONE)) {
                        throw new MalformedException("the leader sent TRUNC to an observer with an empty log");
                    }
                    return false;
                }
                case PacketType.PROPOSAL -> proposed.put(packet.zxid(), entry(packet));
                case PacketType.COMMIT, PacketType.COMMITANDACTIVATE -> {
                    LogEntry entry = proposed.remove(packet.zxid());
                    if (entry != null) {
                        listener.transaction(entry);
                    }
                }
                case PacketType.INFORM, PacketType.INFORMANDACTIVATE -> listener.transaction(entry(packet));
                case PacketType.NEWLEADER -> {
                    Bytes text = packet.data();
                    if (text != null && text.length() > 0) {
                        listener.configuration(text.asUtf8());
                    }
                    listener.newLeader();
                    acknowledgeNewLeader();
                }
                case PacketType.UPTODATE -> {
                    acknowledgeNewLeader();
                    return true;
                }
                default -> {} // Compat: other packets, in particular PING, are ignored during synchronization (ZAB-3).
            }
        }
    }

    private void acknowledgeNewLeader() throws IOException {
        socket.send(QuorumPacket.of(PacketType.ACK, Zxid.of(epoch, 0).value()));
    }

    /** Reads one packet, and responds if it is a ping. Returns the committed transaction in it, or null if it has none. */
    public @Nullable LogEntry next() throws IOException {
        QuorumPacket packet = socket.read();
        switch (packet.type()) {
            case PacketType.INFORM, PacketType.INFORMANDACTIVATE -> {
                return entry(packet);
            }
            case PacketType.PING -> socket.send(QuorumPacket.of(PacketType.PING, packet.zxid(), Bytes.EMPTY));
            case PacketType.ENSEMBLEID -> ensemble = new EnsembleId(packet.zxid());
            default -> {}
        }
        return null;
    }

    /** Sets how long the leader may be silent before a read fails. */
    public void setReadTimeout(int millis) throws IOException {
        socket.setReadTimeout(millis);
    }

    /** Returns whether bytes have arrived that {@link #next} has not read. */
    public boolean hasInput() throws IOException {
        return socket.hasInput();
    }

    private static LogEntry entry(QuorumPacket packet) {
        boolean isActivation = packet.type() == PacketType.INFORMANDACTIVATE;
        Bytes data = (isActivation ? ActivationPackets.withoutDesignated(packet) : packet).data();
        if (data == null) {
            throw new MalformedException(PacketType.name(packet.type()) + " without a transaction");
        }
        return new LogEntry(new Zxid(packet.zxid()), data);
    }

    public Address leader() {
        return leader;
    }

    public long leaderSid() {
        return leaderSid;
    }

    public long epoch() {
        return epoch;
    }

    /** Returns the ensemble's ID, or {@link EnsembleId#NONE} if it has none or the leader is a ZooKeeper server. */
    public EnsembleId ensemble() {
        return ensemble;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is being discarded anyway.
        }
    }
}
