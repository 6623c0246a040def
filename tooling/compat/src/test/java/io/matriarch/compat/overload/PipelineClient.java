package io.matriarch.compat.overload;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * A session that pipelines requests and decodes only the start of each response, so that it needs less CPU than the server. Only {@link
 * #disconnect} is thread-safe.
 */
final class PipelineClient {
    /** ZooKeeper retains its last 500 transactions. Larger multis would exhaust its heap and weaken the control. */
    private static final int BATCH_BYTES = 8192;

    private static final int ERROR_AT = 12;
    private static final int CHILD_COUNT_AT = Reply.HEADER_BYTES + 56;
    private static final int MULTI_HEADER_BYTES = 9;
    private static final int SMALL_SOCKET_BUFFER_BYTES = 16_384;

    /** Shared by all threads, because its content is never used. */
    private static final byte[] DISCARDED = new byte[128 << 10];

    private final InetSocketAddress server;
    private final InetAddress source;
    private final Executor threads;
    private final int deadlineMillis;
    private final int sessionMillis;
    private final ByteBuffer start = ByteBuffer.allocate(4096);
    private final Queue<Integer> opcodes = new ConcurrentLinkedQueue<>();
    private volatile Socket socket = new Socket();
    private RawConnection connection;
    private ConnectResponse session = ConnectResponse.expired(true);
    private int lastXid;
    private int lastOpcode;
    private long events;
    private long responseBytes;

    PipelineClient(
            InetSocketAddress server, InetAddress source, Executor threads, int deadlineMillis, int sessionMillis) {
        this.server = server;
        this.source = source;
        this.threads = threads;
        this.deadlineMillis = deadlineMillis;
        this.sessionMillis = sessionMillis;
    }

    /** Opens the session, or resumes it on a new connection. Returns false if the session has expired. */
    boolean connect(Pace pace) throws IOException {
        disconnect();
        Socket next = new Socket();
        socket = next;
        if (pace != Pace.HEALTHY) {
            next.setReceiveBufferSize(SMALL_SOCKET_BUFFER_BYTES);
        }
        next.setTcpNoDelay(true);
        // Sockets in TIME_WAIT would exhaust the local ports.
        next.setSoLinger(true, 0);
        next.setSoTimeout(deadlineMillis);
        if (!source.equals(server.getAddress())) {
            next.bind(new InetSocketAddress(source, 0));
        }
        next.connect(server, deadlineMillis);
        connection = new RawConnection(next);
        opcodes.clear();
        lastXid = 0;
        ConnectResponse response = connection.connect(
                new ConnectRequest(0, 0, sessionMillis, session.sessionId(), session.passwd(), true, false));
        if (response == null) {
            throw new RejectedException(OpCode.CREATE_SESSION, ErrorCode.CONNECTION_LOSS);
        }
        session = response;
        return hasSession();
    }

    long events() {
        return events;
    }

    long responseBytes() {
        return responseBytes;
    }

    /** Returns the socket, for a client that transfers parts of frames. */
    Socket socket() {
        return socket;
    }

    /** Sends a request without waiting for its response. */
    void send(Request request) throws IOException {
        opcodes.add(request.opcode());
        connection.send(request);
    }

    /** Returns the error code of the response. */
    int attempt(Request request) throws IOException {
        send(request);
        return receive();
    }

    /** Sends a request that must succeed. */
    void call(Request request) throws IOException {
        int error = attempt(request);
        if (error != ErrorCode.OK) {
            throw new RejectedException(request.opcode(), error);
        }
    }

    /** Lists children. The session must not have watches. */
    List<String> children(String path) throws IOException {
        connection.send(Requests.list(path));
        lastXid++;
        JuteReader response = new JuteReader(Bytes.wrap(connection.read()));
        response.seek(ERROR_AT);
        int error = response.readInt();
        if (error != ErrorCode.OK) {
            throw new RejectedException(OpCode.GET_CHILDREN, error);
        }
        return response.readStrings("children");
    }

    int childCount(String path) throws IOException {
        call(new Request.Exists(path, false));
        return start.getInt(CHILD_COUNT_AT);
    }

    /** Starts to send requests from another thread, which blocks while the server does not read. */
    CompletableFuture<Void> startSending(int count, IntFunction<Request> requests) {
        RawConnection current = connection;
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        for (int i = 0; i < count; i++) {
                            Request request = requests.apply(i);
                            opcodes.add(request.opcode());
                            current.enqueue(request);
                        }
                        current.flush();
                    } catch (IOException closed) {
                        // The reading thread reports the closed connection.
                    }
                },
                threads);
    }

    /** Pipelines requests that must succeed. */
    void pipeline(int count, IntFunction<Request> requests) throws IOException {
        pipeline(count, requests, error -> false);
    }

    /** Pipelines requests and reads all responses. Then throws the first unexpected error, if any. */
    void pipeline(int count, IntFunction<Request> requests, IntPredicate isExpected) throws IOException {
        CompletableFuture<Void> sending = startSending(count, requests);
        RejectedException rejection = null;
        try {
            for (int i = 0; i < count; i++) {
                int error = receive();
                if (error != ErrorCode.OK && !isExpected.test(error) && rejection == null) {
                    rejection = new RejectedException(lastOpcode, error);
                }
            }
        } catch (IOException | RuntimeException e) {
            disconnect();
            throw e;
        } finally {
            sending.join();
        }
        if (rejection != null) {
            throw rejection;
        }
    }

    /** Pipelines writes in small multis. Each write has about {@code payloadBytes} of names, data and ACLs. */
    void batch(int count, int payloadBytes, IntFunction<Request> writes) throws IOException {
        int size = Math.max(1, BATCH_BYTES / (payloadBytes + 50));
        pipeline(
                (count + size - 1) / size,
                size == 1 ? writes : i -> Requests.multi(i * size, Math.min(count, (i + 1) * size), writes));
    }

    /** Reads until this session has received {@code count} events. No request may be in flight. */
    void awaitEvents(long count) throws IOException {
        while (events < count) {
            if (!readEvent()) {
                throw new IllegalStateException("response " + start.getInt(0) + " has no request");
            }
        }
    }

    /** Closes the session, on a new connection if necessary. */
    void closeSession() throws IOException {
        // A server also closes the connection if it is already closing the session.
        for (int attempt = 0; hasSession(); attempt++) {
            if (attempt == 5) {
                throw new RejectedException(OpCode.CLOSE_SESSION, ErrorCode.CONNECTION_LOSS);
            }
            tryClose();
        }
        disconnect();
    }

    /** Returns whether the session can still write on a new connection. */
    boolean canResume() throws SocketTimeoutException {
        try {
            return connect(Pace.HEALTHY) && attempt(Requests.set(Trial.ROOT, 0)) == ErrorCode.OK;
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException closed) {
            return false;
        }
    }

    void disconnect() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void tryClose() throws SocketTimeoutException {
        try {
            if ((!socket.isClosed() && opcodes.isEmpty()) || connect(Pace.HEALTHY)) {
                call(new Request.CloseSession());
                session = ConnectResponse.expired(true);
            }
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException closed) {
            disconnect();
        }
    }

    private boolean hasSession() {
        return session.timeoutMillis() > 0;
    }

    /** Reads a frame and returns whether it is an event. */
    private boolean readEvent() throws IOException {
        int length = connection.readUpTo(start.array(), DISCARDED);
        start.limit(Math.min(length, start.capacity()));
        if (start.getInt(0) == Reply.XID_WATCH) {
            events++;
            return true;
        }
        responseBytes += length;
        return false;
    }

    private int receive() throws IOException {
        while (readEvent()) {
            // Events are only counted.
        }
        lastOpcode = opcodes.remove();
        lastXid++;
        int xid = start.getInt(0);
        if (xid > 0 && xid != lastXid) {
            throw new IllegalStateException("received response " + xid + " instead of " + lastXid);
        }
        int error = start.getInt(ERROR_AT);
        boolean isFailedMulti =
                error == ErrorCode.OK && lastOpcode == OpCode.MULTI && start.getInt(Reply.HEADER_BYTES) == OpCode.ERROR;
        return isFailedMulti ? multiError() : error;
    }

    private int multiError() {
        for (int at = Reply.HEADER_BYTES + MULTI_HEADER_BYTES;
                at + Integer.BYTES <= start.limit();
                at += MULTI_HEADER_BYTES + Integer.BYTES) {
            if (start.getInt(at) != ErrorCode.OK) {
                return start.getInt(at);
            }
        }
        return ErrorCode.RUNTIME_INCONSISTENCY;
    }
}
