package io.matriarch.server.quorum;

import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;

/** The traffic counters of a learner's connection. Event loop only. */
public final class LearnerTraffic {
    private final long establishedMillis = System.currentTimeMillis();
    private long received;
    private long sent;
    private long requests;
    private long lastZxid = -1;

    /** Returns when the connection was established, in milliseconds since the Unix epoch. */
    public long establishedMillis() {
        return establishedMillis;
    }

    /** Returns the number of packets received from the learner. */
    public long received() {
        return received;
    }

    /** Returns the number of packets sent to the learner. */
    public long sent() {
        return sent;
    }

    /** Returns the number of client requests that the learner forwarded. */
    public long requests() {
        return requests;
    }

    /** Returns the last zxid sent to the learner, or -1. */
    public long lastZxid() {
        return lastZxid;
    }

    /** Resets the counters. */
    public void reset() {
        received = 0;
        sent = 0;
        requests = 0;
        lastZxid = -1;
    }

    void received(QuorumPacket packet) {
        received++;
        if (packet.type() == PacketType.REQUEST) {
            requests++;
        }
    }

    void sent(QuorumPacket packet) {
        sent++;
        if (packet.zxid() > 0 && hasZxid(packet.type())) {
            lastZxid = packet.zxid();
        }
    }

    /** Other packets use the zxid field for a heartbeat number, an ensemble ID or an echo. */
    private static boolean hasZxid(int type) {
        return switch (type) {
            case PacketType.PROPOSAL, PacketType.COMMIT, PacketType.INFORM -> true;
            case PacketType.COMMITANDACTIVATE, PacketType.INFORMANDACTIVATE -> true;
            case PacketType.LEADERINFO, PacketType.DIFF, PacketType.TRUNC, PacketType.SNAP, PacketType.NEWLEADER ->
                true;
            default -> false;
        };
    }
}
