package io.matriarch.wire.disk;

import io.matriarch.wire.Acl;
import io.matriarch.wire.JuteWriter;
import java.util.List;
import java.util.Map;

/**
 * Encodes snapshot pieces as the stream used both in files and on the wire (DISK-5, ZAB-9). A file adds the header and seals of {@link
 * SnapshotFormat}. The wire format adds {@link #encodeSignature}.
 */
public final class SnapshotEncoder {
    /** The string that terminates a snapshot on the wire. */
    public static final String SIGNATURE = "BenWasHere";

    /** The path that ends the znodes. */
    static final String END_PATH = "/";

    private SnapshotEncoder() {}

    /** Appends one piece. */
    public static void encode(SnapshotPiece piece, JuteWriter out) {
        if (piece instanceof SnapshotPiece.Tables tables) {
            encodeTables(tables, out);
        } else if (piece instanceof SnapshotPiece.MoreAcls more) {
            encodeAcls(more.acls(), out);
        } else if (piece instanceof SnapshotPiece.Nodes nodes) {
            encodeNodes(nodes.nodes(), out);
        } else {
            out.writeString(END_PATH);
        }
    }

    /** Appends one piece for another server, and the signature after the last. */
    public static void encodeForWire(SnapshotPiece piece, JuteWriter out) {
        encode(piece, out);
        if (piece instanceof SnapshotPiece.End) {
            encodeSignature(out);
        }
    }

    /** Returns the number of bytes that {@link #encodeForWire} appends. */
    public static long sizeForWire(SnapshotPiece piece) {
        if (piece instanceof SnapshotPiece.Nodes nodes) {
            long bytes = 0;
            for (NodeRecord node : nodes.nodes()) {
                bytes += JuteWriter.sizeOf(node.path()) + JuteWriter.sizeOf(node.data()) + NodeRecord.FIXED_BYTES;
            }
            return bytes;
        }
        JuteWriter out = new JuteWriter();
        encodeForWire(piece, out);
        return out.length();
    }

    /** Appends some znodes. */
    public static void encodeNodes(List<NodeRecord> nodes, JuteWriter out) {
        for (NodeRecord node : nodes) {
            if (node.path().equals(END_PATH)) {
                throw new IllegalArgumentException("the path / is the end marker of a snapshot, not a znode");
            }
            node.encode(out);
        }
    }

    /** Appends the signature that a learner expects after the stream (ZAB-9). */
    public static void encodeSignature(JuteWriter out) {
        out.writeString(SIGNATURE);
    }

    private static void encodeTables(SnapshotPiece.Tables tables, JuteWriter out) {
        out.writeInt(tables.sessions().size());
        for (Map.Entry<Long, Integer> session : tables.sessions().entrySet()) {
            out.writeLong(session.getKey());
            out.writeInt(session.getValue());
        }
        out.writeInt(tables.aclCount());
        encodeAcls(tables.acls(), out);
    }

    private static void encodeAcls(Map<Long, List<Acl>> acls, JuteWriter out) {
        for (Map.Entry<Long, List<Acl>> acl : acls.entrySet()) {
            out.writeLong(acl.getKey());
            Acl.encodeList(out, acl.getValue());
        }
    }
}
