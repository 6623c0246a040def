package io.matriarch.harness.proxy;

import io.matriarch.harness.proxy.ClientProxy.Cut;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** Copies one connection of the client protocol frame by frame, until its interceptor cuts it. */
final class FrameInterceptor implements StreamInterceptor {
    private static final int NO_XID = Integer.MIN_VALUE;
    private static final int REQUEST_SESSION_OFFSET = 16;
    private static final int RESPONSE_SESSION_OFFSET = 8;

    /** Above any reply, and below any four-letter word that is read as a length. */
    private static final int MAX_FRAME_BYTES = 256 << 20;

    /** A connect response with a timeout of zero, which means that the session has expired. */
    private static final byte[] EXPIRED = ByteBuffer.allocate(37).putInt(16, 16).array();

    private final ClientProxy.Interceptor interceptor;
    private final CompletableFuture<OutputStream> toClient = new CompletableFuture<>();
    private volatile long sessionId;
    private volatile LastRequest last = new LastRequest(Cut.NONE, NO_XID);

    /** The request at whose reply the connection is cut. A connect request has {@link #NO_XID}. */
    private record LastRequest(Cut cut, int xid) {}

    FrameInterceptor(ClientProxy.Interceptor interceptor) {
        this.interceptor = interceptor;
    }

    @Override
    public void copyToServer(InputStream client, OutputStream server) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(client));
        byte[] frame = read(in);
        if (!interceptor.admits(ByteBuffer.wrap(frame).getLong(REQUEST_SESSION_OFFSET))) {
            write(EXPIRED, toClient.join());
            in.transferTo(OutputStream.nullOutputStream());
            return;
        }
        int xid = NO_XID;
        Cut cut = interceptor.onConnect();
        while (cut == Cut.NONE) {
            write(frame, server);
            frame = read(in);
            xid = ByteBuffer.wrap(frame).getInt();
            cut = interceptor.on(new ClientProxy.Request(
                    sessionId,
                    ByteBuffer.wrap(frame).getInt(Integer.BYTES),
                    new String(frame, StandardCharsets.ISO_8859_1)));
        }
        if (cut != Cut.REQUEST) {
            last = new LastRequest(cut, xid);
            write(frame, server);
            // The other direction closes the connection when the reply arrives.
            in.transferTo(OutputStream.nullOutputStream());
        }
    }

    @Override
    public void copyToClient(InputStream server, OutputStream client) throws IOException {
        toClient.complete(client);
        DataInputStream in = new DataInputStream(new BufferedInputStream(server));
        byte[] frame = read(in);
        sessionId = ByteBuffer.wrap(frame).getLong(RESPONSE_SESSION_OFFSET);
        for (int xid = NO_XID;
                last.cut() == Cut.NONE || xid != last.xid();
                xid = ByteBuffer.wrap(frame).getInt()) {
            write(frame, client);
            frame = read(in);
        }
        if (last.cut() == Cut.AFTER_REPLY) {
            write(frame, client);
        }
    }

    private static byte[] read(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_FRAME_BYTES) {
            // Another test's server can still dial a port that it has lost to this proxy.
            throw new ProtocolException("invalid frame length " + length);
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        return frame;
    }

    private static void write(byte[] frame, OutputStream out) throws IOException {
        out.write(ByteBuffer.allocate(Integer.BYTES + frame.length)
                .putInt(frame.length)
                .put(frame)
                .array());
    }
}
