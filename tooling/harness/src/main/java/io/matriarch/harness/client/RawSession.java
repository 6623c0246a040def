package io.matriarch.harness.client;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.client.WatchEvent;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A session on one {@link RawConnection}, without threads, pings or retries. It checks that replies arrive in the order of their requests.
 * Closing it only drops the connection. One thread may send while another receives.
 */
public final class RawSession implements AutoCloseable {
    private static final int READ_TIMEOUT_MILLIS = 120_000;
    private static final int ZXID_AT = 4;
    private static final int ERROR_AT = 12;
    private static final int START_BYTES = 4096;

    /** Shared by all threads, because its content is never used. */
    private static final byte[] DISCARDED = new byte[128 << 10];

    private final RawConnection connection;
    private final ConnectResponse granted;
    private final Queue<Sent> inFlight = new ConcurrentLinkedQueue<>();
    private final List<WatchEvent> events = new ArrayList<>();
    private final ByteBuffer start = ByteBuffer.allocate(START_BYTES);
    private int nextXid = 1;
    private int lastOpcode;
    private long lastZxid;
    private long eventCount;
    private long replyBytes;

    private record Sent(int xid, int opcode) {}

    private RawSession(RawConnection connection, ConnectResponse granted) {
        this.connection = connection;
        this.granted = granted;
    }

    /** Opens a session at a loopback port. Each read times out after two minutes. */
    public static RawSession open(int port, int sessionMillis) throws IOException {
        return open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), sessionMillis);
    }

    /** Opens a session in plaintext. Each read times out after two minutes. */
    public static RawSession open(InetSocketAddress server, int sessionMillis) throws IOException {
        return open(server, sessionMillis, null);
    }

    /** Opens a session over TLS, or in plaintext if {@code tls} is null. Each read times out after two minutes. */
    public static RawSession open(InetSocketAddress server, int sessionMillis, @Nullable SSLContext tls)
            throws IOException {
        return open(new RawConnection(server, READ_TIMEOUT_MILLIS, tls), sessionMillis);
    }

    /** Opens a session on a connected socket, and keeps the socket's options. */
    public static RawSession open(Socket socket, int sessionMillis) throws IOException {
        return open(new RawConnection(socket), sessionMillis);
    }

    /** Opens a session on a new connection. */
    public static RawSession open(RawConnection connection, int sessionMillis) throws IOException {
        return connect(connection, RawConnection.newSession(sessionMillis));
    }

    /**
     * Performs any handshake on a new connection, and closes the connection if that fails.
     * @throws RejectedException with SessionExpired, or with ConnectionLoss if the server closed the connection
     */
    public static RawSession connect(RawConnection connection, ConnectRequest request) throws IOException {
        try {
            ConnectResponse response = connection.connect(request);
            if (response == null || response.timeoutMillis() <= 0) {
                throw new RejectedException(
                        OpCode.CREATE_SESSION,
                        response == null ? ErrorCode.CONNECTION_LOSS : ErrorCode.SESSION_EXPIRED);
            }
            return new RawSession(connection, response);
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    /** Continues this session on a new plaintext connection to the same server. */
    public RawSession resume() throws IOException {
        return resume(connection.server().getPort());
    }

    /** Continues this session on a new plaintext connection to another port of the same host. */
    public RawSession resume(int port) throws IOException {
        InetSocketAddress server = new InetSocketAddress(connection.server().getAddress(), port);
        return resume(new RawConnection(server, READ_TIMEOUT_MILLIS));
    }

    /** Continues this session on a new connection. It reports no last zxid, so a server that lags accepts it too. */
    public RawSession resume(RawConnection next) throws IOException {
        return connect(next, new ConnectRequest(0, 0, granted.timeoutMillis(), id(), granted.passwd(), true, false));
    }

    /** Returns the session ID. */
    public long id() {
        return granted.sessionId();
    }

    /** Returns the server's response to the handshake. */
    public ConnectResponse granted() {
        return granted;
    }

    /** Returns the highest zxid of any reply. */
    public long lastZxid() {
        return lastZxid;
    }

    /** Returns the total size of the replies, without watch events. */
    public long replyBytes() {
        return replyBytes;
    }

    /** Returns the watch events that {@link #receive} has passed. */
    public List<WatchEvent> events() {
        return List.copyOf(events);
    }

    /** Returns the number of all watch events, including those that were not decoded. */
    public long eventCount() {
        return eventCount;
    }

    /** Returns whether every request has received its reply. */
    public boolean isIdle() {
        return inFlight.isEmpty();
    }

    /** Sets the xid of the next request. After the largest int comes 1, because negative xids have special meanings. */
    public void setNextXid(int xid) {
        nextXid = xid;
    }

    /** Buffers a request until {@link #flush}, so that several requests can leave in one packet. */
    public void enqueue(Request request) throws IOException {
        int xid = switch (request.opcode()) {
            case OpCode.PING -> Reply.XID_PING;
            case OpCode.AUTH -> Reply.XID_AUTH;
            default -> nextXid;
        };
        if (xid == nextXid) {
            nextXid = xid == Integer.MAX_VALUE ? 1 : xid + 1;
        }
        inFlight.add(new Sent(xid, request.opcode()));
        connection.enqueue(xid, request);
    }

    /** Sends the buffered requests. */
    public void flush() throws IOException {
        connection.flush();
    }

    /** Sends a request without waiting for its reply. */
    public void send(Request request) throws IOException {
        enqueue(request);
        flush();
    }

    /** Returns the next reply, which may have an error. Throws if the connection is closed. */
    public Reply receive() throws IOException {
        while (true) {
            byte[] frame = connection.read();
            ByteBuffer header = ByteBuffer.wrap(frame);
            Sent request = match(header, frame.length);
            if (request != null) {
                return Reply.decode(request.opcode(), Bytes.wrap(frame));
            }
            if (header.getInt(0) == Reply.XID_WATCH
                    && Reply.decode(OpCode.NOTIFICATION, Bytes.wrap(frame)).body() instanceof WatchEvent event) {
                events.add(event);
            }
        }
    }

    /** Returns the next reply, and throws {@link RejectedException} if it has an error. */
    public Reply receiveOk() throws IOException {
        Reply reply = receive();
        if (reply.err() != ErrorCode.OK) {
            throw new RejectedException(lastOpcode, reply.err());
        }
        return reply;
    }

    /** Returns the opcode of the request that received the last reply. */
    public int lastOpcode() {
        return lastOpcode;
    }

    /**
     * Discards the next reply except for its {@link #replyStart}, and returns its error code. Nothing is decoded, so that a client under
     * load needs less CPU than the server.
     */
    public int skipReply() throws IOException {
        while (skipFrame() == null) {
            // Events are only counted.
        }
        return start.getInt(ERROR_AT);
    }

    /** Returns up to 4 KB of the last skipped reply, from its header on. The buffer is reused. */
    public ByteBuffer replyStart() {
        return start;
    }

    /** Discards frames until {@link #eventCount} reaches {@code count}. No request may be in flight. */
    public void awaitEvents(long count) throws IOException {
        while (eventCount < count) {
            skipFrame();
        }
    }

    /** Sends a request that must succeed, and returns its reply. */
    public Reply call(Request request) throws IOException {
        send(request);
        return receiveOk();
    }

    /** Sends a request that must succeed, and returns the body of its reply. */
    public <T extends Response> T call(Request request, Class<T> body) throws IOException {
        Response response = call(request).body();
        if (response == null) {
            throw new IllegalArgumentException("the reply to " + OpCode.name(request.opcode()) + " has no body");
        }
        return body.cast(response);
    }

    /** Sends a ping and waits for its reply. */
    public void ping() throws IOException {
        call(new Request.Ping());
    }

    /** Sends a request and returns its reply, as {@link #attemptAll} does. */
    public Reply attempt(Request request) throws IOException {
        return attemptAll(List.of(request)).getFirst();
    }

    /** Sends all requests before it reads a reply. A reply that a closed connection prevents has the xid 0 and ConnectionLoss. */
    public List<Reply> attemptAll(List<Request> requests) throws IOException {
        List<Reply> replies = new ArrayList<>();
        try {
            for (Request request : requests) {
                enqueue(request);
            }
            flush();
            while (replies.size() < requests.size()) {
                replies.add(receive());
            }
        } catch (EOFException | SocketException closed) {
            while (replies.size() < requests.size()) {
                replies.add(Reply.failed(0, 0, ErrorCode.CONNECTION_LOSS));
            }
        }
        return replies;
    }

    /** Discards input until the server closes the connection, and then returns true. Throws if a read times out. */
    public boolean isClosedByServer() throws IOException {
        return connection.isClosedByServer();
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }

    private @Nullable Sent skipFrame() throws IOException {
        int length = connection.readUpTo(start.array(), DISCARDED);
        return match(start.limit(Math.min(length, START_BYTES)), length);
    }

    /** Returns the request that a frame responds to, or null for an event or for a ping that a server sends to a waiting client. */
    private @Nullable Sent match(ByteBuffer header, int length) {
        int xid = header.getInt(0);
        Sent oldest = inFlight.peek();
        if (oldest != null && oldest.xid() == xid) {
            lastZxid = Math.max(lastZxid, header.getLong(ZXID_AT));
            lastOpcode = oldest.opcode();
            replyBytes += length;
            return inFlight.remove();
        }
        if (xid == Reply.XID_WATCH) {
            eventCount++;
        } else if (xid != Reply.XID_PING) {
            throw new IllegalStateException(
                    "received the reply to xid " + xid + ", but the oldest request is " + oldest);
        }
        return null;
    }
}
