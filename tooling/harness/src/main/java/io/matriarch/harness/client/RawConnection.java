package io.matriarch.harness.client;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.Request;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A client connection that sends only the frames that it is given: no pings, retries or reconnects (CLIENT-2 to CLIENT-6). For
 * well-formed requests, use a {@link RawSession}. Not thread-safe.
 */
public final class RawConnection implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Socket socket;
    private final DataOutputStream out;
    private final DataInputStream in;
    private int lastXid;

    /** Connects without sending anything. Connecting and each read time out after ten seconds. */
    public RawConnection(InetSocketAddress server) throws IOException {
        this(server, TIMEOUT_MILLIS);
    }

    /** Connects without sending anything, with this timeout for connecting and for each read. */
    public RawConnection(InetSocketAddress server, int timeoutMillis) throws IOException {
        this(server, timeoutMillis, null);
    }

    /** Connects over TLS, or in plaintext if {@code tls} is null, with this timeout for connecting and for each read. */
    public RawConnection(InetSocketAddress server, int timeoutMillis, @Nullable SSLContext tls) throws IOException {
        this(open(server, timeoutMillis, tls));
    }

    /** Takes ownership of a connected socket, such as a TLS socket, and keeps its options. */
    public RawConnection(Socket socket) throws IOException {
        this.socket = socket;
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    private static Socket open(InetSocketAddress server, int timeoutMillis, @Nullable SSLContext tls)
            throws IOException {
        Socket socket = tls == null ? new Socket() : tls.getSocketFactory().createSocket();
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMillis);
            socket.connect(server, timeoutMillis);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** The content of a frame, written field by field. */
    public interface Content {
        /** Writes the fields. */
        void write(DataOutputStream fields) throws IOException;
    }

    /** Sends a frame with its length prefix. */
    public void send(Content content) throws IOException {
        send(Bytes.wrap(bytes(content)));
    }

    /** Sends a frame with its length prefix. */
    public void send(Bytes frame) throws IOException {
        write(frame);
        flush();
    }

    /** Sends a request with the next xid, starting at 1. */
    public void send(Request request) throws IOException {
        enqueue(request);
        flush();
    }

    /** Sends a request with this xid. */
    public void send(int xid, Request request) throws IOException {
        enqueue(xid, request);
        flush();
    }

    /** Buffers a request with the next xid, so that several requests can leave in one packet. */
    public void enqueue(Request request) throws IOException {
        enqueue(++lastXid, request);
    }

    void enqueue(int xid, Request request) throws IOException {
        write(new ClientRequest(xid, request.opcode(), request.encode()).encode());
    }

    InetSocketAddress server() {
        return new InetSocketAddress(socket.getInetAddress(), socket.getPort());
    }

    /** Sends the buffered requests. */
    public void flush() throws IOException {
        out.flush();
    }

    /** Sends the content in one write, without a length prefix. */
    public void sendRaw(Content content) throws IOException {
        out.write(bytes(content));
        flush();
    }

    /**
     * Returns the content of the next frame.
     * @throws IOException if the connection is closed
     */
    public byte[] read() throws IOException {
        byte[] content = new byte[in.readInt()];
        in.readFully(content);
        return content;
    }

    /** Reads the start of the next frame without allocating, discards the rest through {@code scratch}, and returns its length. */
    int readUpTo(byte[] start, byte[] scratch) throws IOException {
        int length = in.readInt();
        in.readFully(start, 0, Math.min(length, start.length));
        for (int left = length - start.length; left > 0; left -= scratch.length) {
            in.readFully(scratch, 0, Math.min(left, scratch.length));
        }
        return length;
    }

    /** Returns the content of the next frame, or null if the server closed the connection. */
    public byte @Nullable [] receive() throws IOException {
        try {
            return read();
        } catch (EOFException | SocketException closed) {
            return null;
        }
    }

    /** Discards input until the server closes the connection, and then returns true. Throws if a read times out. */
    public boolean isClosedByServer() throws IOException {
        try {
            in.transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (SocketException reset) {
            return true;
        }
    }

    /** Performs the handshake. Returns null if the server closed the connection. */
    public @Nullable ConnectResponse connect(ConnectRequest request) throws IOException {
        send(request.encode());
        byte[] response = receive();
        return response == null ? null : ConnectResponse.decode(Bytes.wrap(response));
    }

    /** Opens a new session and returns the encoded ConnectResponse, or null if the server closed the connection. */
    public byte @Nullable [] openSession(int timeoutMillis) throws IOException {
        send(newSession(timeoutMillis).encode());
        return receive();
    }

    static ConnectRequest newSession(int timeoutMillis) {
        Bytes password = Bytes.wrap(new byte[ConnectResponse.PASSWORD_BYTES]);
        return new ConnectRequest(0, 0, timeoutMillis, 0, password, true, false);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    @Override
    public String toString() {
        return "raw connection to " + socket.getRemoteSocketAddress();
    }

    private void write(Bytes frame) throws IOException {
        out.writeInt(frame.length());
        out.write(frame.array(), frame.offset(), frame.length());
    }

    private static byte[] bytes(Content content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        content.write(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }
}
