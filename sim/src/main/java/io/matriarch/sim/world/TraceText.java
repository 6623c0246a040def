package io.matriarch.sim.world;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Recovered;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.Txn;
import java.util.Locale;

/** Formats events and effects for the trace. */
final class TraceText {
    private static final double NANOS_PER_SECOND = 1e9;

    private TraceText() {}

    /** Starts a line with the time and the actor, such as " 12.345678 s2 ". */
    static StringBuilder start(long nanos, String who) {
        return new StringBuilder(String.format(Locale.ROOT, "%11.6f %-5s ", nanos / NANOS_PER_SECOND, who));
    }

    static String of(Event event) {
        if (event instanceof Event.NotificationReceived received) {
            return "receives from s" + received.from() + ": " + of(received.notification());
        } else if (event instanceof Event.PacketReceived received) {
            return "receives on " + received.link() + ": " + of(received.packet());
        } else if (event instanceof Event.SnapshotPieceReceived received) {
            return "receives on " + received.link() + ": " + of(received.piece());
        } else if (event instanceof Event.ClientFrame received) {
            return "client " + received.link() + " sends " + frame(received.frame());
        }
        if (event instanceof Event.Reloaded reloaded) {
            Recovered found = reloaded.recovered();
            return "has reloaded its database: snapshot " + found.snapshotZxid() + ", log up to " + found.lastLogged()
                    + ", digest " + Long.toHexString(found.tree().digest());
        }
        return event.toString();
    }

    static String of(Effect effect) {
        return switch (effect) {
            case Effect.SendNotification send -> "sends to s" + send.to() + ": " + of(send.notification());
            case Effect.SendPacket send -> "sends on " + send.link() + ": " + of(send.packet());
            case Effect.SendSnapshotPiece send -> "sends on " + send.link() + ": " + of(send.piece());
            case Effect.SendReply send -> "replies on " + send.link() + ": " + send.reply();
            case Effect.Append append ->
                "#" + append.ticket() + " appends " + append.entry().zxid() + " "
                        + txn(append.entry().payload());
            case Effect.Trace trace -> "trace " + trace.event();
            case Effect.StorageEffect storage -> "#" + storage.ticket() + " " + storage;
            case Effect.WriteSnapshot write ->
                "writes snapshot " + write.snapshotId() + " at " + write.zxid() + ": " + of(write.piece());
            default -> effect.toString();
        };
    }

    static String of(Notification vote) {
        return vote.state() + " (" + vote.peerEpoch() + ", " + vote.zxid() + ", " + vote.leader() + ") in round "
                + vote.round();
    }

    private static String of(QuorumPacket packet) {
        return packet.toString();
    }

    private static String of(SnapshotPiece piece) {
        return piece instanceof SnapshotPiece.Nodes nodes ? nodes.nodes().size() + " nodes" : piece.toString();
    }

    private static String txn(Bytes payload) {
        Txn txn = Txn.decode(payload);
        return "of " + Hex.of(txn.header().clientId()) + "/" + txn.header().cxid() + " " + txn.body();
    }

    private static String frame(Bytes frame) {
        try {
            ClientRequest request = ClientRequest.decode(frame);
            return "#" + request.xid() + " " + OpCode.name(request.opcode()) + " " + request.body();
        } catch (MalformedException e) {
            return frame.toString();
        }
    }
}
