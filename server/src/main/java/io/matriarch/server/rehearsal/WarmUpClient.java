package io.matriarch.server.rehearsal;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.SessionPassword;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;

/** A minimal blocking client for a {@link WarmUpRound}. The server module does not depend on ZooKeeper's client. */
final class WarmUpClient {
    private static final int SESSION_MILLIS = 30_000;
    private static final int EVENT_XID = -1;
    private static final int PING_XID = -2;
    /** The error code follows the xid and the zxid. */
    private static final int ERROR_OFFSET = Integer.BYTES + Long.BYTES;

    private final DataInputStream in;
    private final OutputStream out;
    private int xid;

    /** Opens a session. The caller closes the socket. */
    WarmUpClient(Socket socket) throws IOException {
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = socket.getOutputStream();
        write(new ConnectRequest(0, 0, SESSION_MILLIS, 0, SessionPassword.of(0), true, false).encode());
        read();
    }

    /** Sends all requests, and then waits for their responses. Throws if one fails. */
    void call(Request... requests) throws IOException {
        for (Request request : requests) {
            write(new ClientRequest(
                            request instanceof Request.Ping ? PING_XID : ++xid, request.opcode(), request.encode())
                    .encode());
        }
        for (Request request : requests) {
            ByteBuffer response = read();
            while (response.getInt(0) == EVENT_XID) {
                response = read();
            }
            if (response.getInt(ERROR_OFFSET) != 0) {
                throw new IOException(
                        "opcode " + request.opcode() + " failed with error " + response.getInt(ERROR_OFFSET));
            }
        }
    }

    private void write(Bytes frame) throws IOException {
        byte[] bytes = new byte[Integer.BYTES + frame.length()];
        ByteBuffer.wrap(bytes).putInt(frame.length()).put(frame.array(), frame.offset(), frame.length());
        out.write(bytes);
    }

    private ByteBuffer read() throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }
}
