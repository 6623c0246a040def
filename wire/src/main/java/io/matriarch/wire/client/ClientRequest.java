package io.matriarch.wire.client;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;

/**
 * A client request whose body is still encoded (CLIENT-4): xid int, type int, body.
 *
 * @param xid the client's request number, which is echoed in the reply and never validated
 * @param opcode an {@link OpCode}, possibly an unknown one
 * @param body the operation's record, for {@link Request#decode}
 */
public record ClientRequest(int xid, int opcode, Bytes body) {
    /** Reads a frame without its length prefix. */
    public static ClientRequest decode(Bytes frame) {
        JuteReader in = new JuteReader(frame);
        int xid = in.readInt();
        int opcode = in.readInt();
        return new ClientRequest(xid, opcode, in.readRest());
    }

    /** The frame without its length prefix. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(8 + body.length());
        out.writeInt(xid);
        out.writeInt(opcode);
        out.writeRaw(body);
        return out.toBytes();
    }
}
