package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * The data of TREELIMIT: the largest tree that a learner can hold. Sent only to a server that announced the capability in LEADERINFO.
 * A leader responds with the size of its tree if the learner is too small for it.
 *
 * <pre>
 * serverid long | limitBytes long | optional: usableBytes long
 * </pre>
 *
 * @param sid the sender
 * @param limitBytes the limit on the tree's estimated heap use, at least 1; Long.MAX_VALUE for none
 * @param usableBytes the sender's usable heap, which no tree can exceed; Long.MAX_VALUE if it is unknown
 */
public record TreeLimit(ServerId sid, long limitBytes, long usableBytes) {
    /** A limit without the size of the heap, as in the response of a leader. */
    public TreeLimit(ServerId sid, long limitBytes) {
        this(sid, limitBytes, Long.MAX_VALUE);
    }

    /** Rejects a limit that is not positive. */
    public TreeLimit {
        if (limitBytes < 1) {
            throw new MalformedException("invalid tree limit: " + limitBytes + " bytes");
        }
    }

    /**
     * Reads the packet's data and ignores trailing bytes.
     *
     * @throws MalformedException if it is missing or too short
     */
    public static TreeLimit decode(@Nullable Bytes data) {
        JuteReader in = new JuteReader(data == null ? Bytes.EMPTY : data);
        ServerId sid = new ServerId(in.readLong());
        return new TreeLimit(sid, in.readLong(), in.remaining() < Long.BYTES ? Long.MAX_VALUE : in.readLong());
    }

    /** The whole packet. */
    public QuorumPacket packet() {
        JuteWriter out = new JuteWriter(3 * Long.BYTES);
        out.writeLong(sid.value());
        out.writeLong(limitBytes);
        if (usableBytes != Long.MAX_VALUE) {
            out.writeLong(usableBytes);
        }
        return new QuorumPacket(PacketType.TREELIMIT, -1, out.toBytes(), null);
    }
}
