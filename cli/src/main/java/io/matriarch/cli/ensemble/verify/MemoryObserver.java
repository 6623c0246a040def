package io.matriarch.cli.ensemble.verify;

import io.matriarch.cli.contact.Address;
import io.matriarch.cli.ensemble.discovery.CannotVerifyException;
import io.matriarch.cli.ensemble.discovery.EnsembleMembers;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.Capabilities;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.txn.Txn;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A passive observer that joins the leader under an unused server id and keeps the tree in memory. It leaves by closing the connection. It
 * does not vote, accept an epoch or acknowledge transactions, so it never counts toward a quorum (ZAB-4, ZAB-7.2, ZAB-15).
 */
final class MemoryObserver implements Closeable {
    private static final long MAX_BACKLOG_BYTES = 64L << 20;
    private static final int ACTIVATION_PREFIX_BYTES = 8;

    private final QuorumSocket socket;
    private final UnappliedTransactions backlog = new UnappliedTransactions(MAX_BACKLOG_BYTES);
    private final Address leader;
    private final long leaderSid;
    private final long epoch;
    private final Progress progress;
    private final int timeoutMillis;
    private String method = "";
    private ShadowTree shadow = new ShadowTree(new DataTree());

    private MemoryObserver(
            QuorumSocket socket, Address leader, long leaderSid, long epoch, Progress progress, int timeoutMillis) {
        this.socket = socket;
        this.leader = leader;
        this.leaderSid = leaderSid;
        this.epoch = epoch;
        this.progress = progress;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Finds the leader and synchronizes with it. Only the leader listens on its quorum port, so the server that responds is the leader.
     *
     * @throws CannotVerifyException if no server responds as a leader
     */
    static MemoryObserver join(EnsembleMembers members, long ownId, QuorumConnector connector, Progress progress)
            throws CannotVerifyException, InterruptedException {
        List<String> refusals = new ArrayList<>();
        for (Map.Entry<Long, List<Address>> member : members.quorumAddresses().entrySet()) {
            for (Address address : member.getValue()) {
                QuorumSocket socket = null;
                try {
                    socket = connector.connect(address);
                    long epoch = introduce(socket, ownId);
                    MemoryObserver observer = new MemoryObserver(
                            socket, address, member.getKey(), epoch, progress, connector.timeoutMillis());
                    observer.synchronize();
                    observer.startListening();
                    return observer;
                } catch (IOException | MalformedException e) {
                    String reason = socket == null ? e.getMessage() : connector.explain(e);
                    refusals.add("server " + member.getKey() + " at " + address + ": " + reason);
                    closeQuietly(socket);
                }
            }
        }
        throw new CannotVerifyException(
                "no leader found. Either the ensemble has no quorum, or this host cannot reach or use its quorum"
                        + " ports:\n  " + String.join("\n  ", refusals));
    }

    /** Exchanges OBSERVERINFO, LEADERINFO and ACKEPOCH. Returns the leader's epoch. */
    private static long introduce(QuorumSocket socket, long ownId) throws IOException {
        LearnerInfo us = new LearnerInfo(new ServerId(ownId), LearnerInfo.PROTOCOL_VERSION, 0, Capabilities.NONE);
        socket.send(QuorumPacket.of(PacketType.OBSERVERINFO, 0, us.encode()));
        QuorumPacket answer = socket.read();
        if (answer.type() != PacketType.LEADERINFO) {
            throw new MalformedException("expected LEADERINFO but received " + PacketType.name(answer.type()));
        }
        // Report zxid -1 (no history), so that the leader sends the whole tree.
        socket.send(
                QuorumPacket.of(PacketType.ACKEPOCH, Zxid.NONE.value(), new AckEpoch(AckEpoch.DO_NOT_COUNT).encode()));
        return new Zxid(answer.zxid()).epoch();
    }

    // --- synchronization (ZAB-8) ----------------------------------------------------------------------------------

    private void synchronize() throws IOException {
        Map<Long, UnappliedTransactions.Entry> proposed = new LinkedHashMap<>();
        while (true) {
            QuorumPacket packet = socket.read();
            switch (packet.type()) {
                case PacketType.SNAP -> takeSnapshot(new Zxid(packet.zxid()));
                case PacketType.DIFF -> method = "all transactions";
                case PacketType.TRUNC ->
                    throw new MalformedException("the leader sent TRUNC to an observer with an" + " empty log");
                case PacketType.PROPOSAL -> proposed.put(packet.zxid(), entry(packet));
                case PacketType.COMMIT, PacketType.COMMITANDACTIVATE -> {
                    UnappliedTransactions.Entry entry = proposed.remove(packet.zxid());
                    if (entry != null) {
                        shadow.apply(entry);
                    }
                }
                case PacketType.INFORM, PacketType.INFORMANDACTIVATE -> shadow.apply(entry(packet));
                case PacketType.NEWLEADER -> {
                    shadow.becomeExact();
                    acknowledgeNewLeader();
                }
                case PacketType.UPTODATE -> {
                    acknowledgeNewLeader();
                    shadow.tree().advanceTo(Zxid.of(epoch, 0));
                    return;
                }
                default -> {} // Compat: other packets, in particular PING, are ignored during synchronization (ZAB-3).
            }
        }
    }

    private void takeSnapshot(Zxid label) throws IOException {
        long[] nodes = new long[1];
        DataTree tree = socket.readSnapshot(label, soFar -> {
            nodes[0] = soFar;
            progress.show(() -> "received %,d znodes".formatted(soFar));
        });
        shadow = new ShadowTree(tree);
        method = "a snapshot at " + label;
    }

    private void acknowledgeNewLeader() throws IOException {
        socket.send(QuorumPacket.of(PacketType.ACK, Zxid.of(epoch, 0).value()));
    }

    private static UnappliedTransactions.Entry entry(QuorumPacket packet) {
        Bytes data = packet.data();
        if (data == null) {
            throw new MalformedException(PacketType.name(packet.type()) + " without a transaction");
        }
        boolean isActivation = packet.type() == PacketType.INFORMANDACTIVATE;
        Bytes txn = isActivation ? data.slice(ACTIVATION_PREFIX_BYTES, data.length()) : data;
        return new UnappliedTransactions.Entry(new Zxid(packet.zxid()), Txn.decode(txn), txn.length());
    }

    // --- broadcast ---------------------------------------------------------------------------------------------------

    private void startListening() {
        Thread thread = new Thread(this::listen, "observer");
        thread.setDaemon(true);
        thread.start();
    }

    private void listen() {
        try {
            boolean isWanted = true;
            while (isWanted) {
                QuorumPacket packet = socket.read();
                if (packet.type() == PacketType.PING) {
                    socket.send(QuorumPacket.of(PacketType.PING, packet.zxid(), Bytes.EMPTY));
                } else if (packet.type() == PacketType.INFORM || packet.type() == PacketType.INFORMANDACTIVATE) {
                    isWanted = backlog.put(entry(packet));
                }
            }
        } catch (IOException | MalformedException e) {
            backlog.end("lost the leader " + leader + " (" + e + "): retry when the ensemble is stable");
        } catch (InterruptedException e) {
            backlog.end("interrupted");
        }
    }

    /** Applies incoming transactions up to and including {@code zxid}. */
    void advanceTo(Zxid zxid) throws CannotVerifyException, InterruptedException {
        long deadlineNanos = deadlineNanos();
        while (zxid.isAfter(shadow.tree().lastApplied())) {
            if (!applyNext(deadlineNanos)) {
                throw new CannotVerifyException("the leader " + leader + " did not send transaction " + zxid
                        + " within "
                        + timeoutMillis + " ms, although a server has applied it; the last transaction received was "
                        + shadow.tree().lastApplied());
            }
        }
    }

    /** Applies the next transaction. Returns false if none arrives before the deadline. */
    boolean applyNext(long deadlineNanos) throws CannotVerifyException, InterruptedException {
        UnappliedTransactions.Entry entry = backlog.take(deadlineNanos);
        if (entry == null) {
            return false;
        }
        try {
            shadow.apply(entry);
        } catch (MalformedException e) {
            throw new CannotVerifyException("transaction " + entry.zxid() + " cannot be applied: " + e.getMessage());
        }
        return true;
    }

    long deadlineNanos() {
        return System.nanoTime() + timeoutMillis * 1_000_000L;
    }

    ShadowTree shadow() {
        return shadow;
    }

    Address leader() {
        return leader;
    }

    long leaderSid() {
        return leaderSid;
    }

    long epoch() {
        return epoch;
    }

    /** Describes how the tree was received: as a snapshot or as the full transaction history. */
    String method() {
        return method;
    }

    @Override
    public void close() {
        backlog.leave();
        closeQuietly(socket);
    }

    private static void closeQuietly(@Nullable QuorumSocket socket) {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            // The socket is being discarded anyway.
        }
    }
}
