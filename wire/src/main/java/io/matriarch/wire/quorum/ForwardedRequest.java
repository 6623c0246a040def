package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/**
 * The data of REQUEST (ZAB-4, ZAB-13): sessionId long, cxid int, opcode int, request record. The client's identities are in the packet's
 * auth field.
 *
 * @param sessionId the requesting session
 * @param cxid the client's xid
 * @param opcode the operation code
 * @param body the operation's record, as the client sent it
 */
public record ForwardedRequest(long sessionId, int cxid, int opcode, Bytes body) {
    /**
     * Decodes the packet's data.
     *
     * @throws MalformedException if the data is missing or truncated
     */
    public static ForwardedRequest decode(@Nullable Bytes data) {
        if (data == null) {
            throw new MalformedException("REQUEST without data");
        }
        JuteReader in = new JuteReader(data);
        long sessionId = in.readLong();
        int cxid = in.readInt();
        int opcode = in.readInt();
        return new ForwardedRequest(sessionId, cxid, opcode, in.readRest());
    }

    /** The packet's data. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(16 + body.length());
        out.writeLong(sessionId);
        out.writeInt(cxid);
        out.writeInt(opcode);
        out.writeRaw(body);
        return out.toBytes();
    }
}
