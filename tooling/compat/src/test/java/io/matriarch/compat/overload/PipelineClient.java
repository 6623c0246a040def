package io.matriarch.compat.overload;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.client.RejectedException;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * A client of a trial, which keeps its session across connections and pipelines requests without decoding their responses. Only {@link
 * #disconnect} is thread-safe.
 */
final class PipelineClient {
    /** ZooKeeper retains its last 500 transactions. Larger multis would exhaust its heap and weaken the control. */
    private static final int BATCH_BYTES = 8192;

    private static final int MULTI_HEADER_BYTES = 9;
    private static final int SMALL_SOCKET_BUFFER_BYTES = 16_384;

    private final InetSocketAddress server;
    private final InetAddress source;
    private final Executor threads;
    private final int deadlineMillis;
    private final int sessionMillis;
    private volatile Socket socket = new Socket();
    private RawSession session;
    private boolean hasSession;
    private long earlierEvents;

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
        RawConnection connection = new RawConnection(next);
        try {
            RawSession connected = hasSession ? session.resume(connection) : RawSession.open(connection, sessionMillis);
            earlierEvents = session == null ? 0 : events();
            session = connected;
            hasSession = true;
        } catch (RejectedException e) {
            if (e.error() != ErrorCode.SESSION_EXPIRED) {
                throw e;
            }
            hasSession = false;
        }
        return hasSession;
    }

    long events() {
        return earlierEvents + session.eventCount();
    }

    /** Returns the size of the responses on the current connection. */
    long responseBytes() {
        return session.replyBytes();
    }

    /** Returns the socket, for a client that transfers parts of frames. */
    Socket socket() {
        return socket;
    }

    /** Returns the error code of the response. */
    int attempt(Request request) throws IOException {
        session.send(request);
        return receive();
    }

    /** Sends a request that must succeed. */
    void call(Request request) throws IOException {
        int error = attempt(request);
        if (error != ErrorCode.OK) {
            throw new RejectedException(request.opcode(), error);
        }
    }

    List<String> children(String path) throws IOException {
        return session.call(Requests.list(path), Response.Children.class).names();
    }

    int childCount(String path) throws IOException {
        return session.call(new Request.Exists(path, false), Response.StatOnly.class)
                .stat()
                .numChildren();
    }

    /** Starts to send requests from another thread, which blocks while the server does not read. */
    CompletableFuture<Void> startSending(int count, IntFunction<Request> requests) {
        RawSession current = session;
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        for (int i = 0; i < count; i++) {
                            current.enqueue(requests.apply(i));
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
                    rejection = new RejectedException(session.lastOpcode(), error);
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
        session.awaitEvents(count - earlierEvents);
    }

    /** Closes the session, on a new connection if necessary. */
    void closeSession() throws IOException {
        // A server also closes the connection if it is already closing the session.
        for (int attempt = 0; hasSession; attempt++) {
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
            if ((!socket.isClosed() && session.isIdle()) || connect(Pace.HEALTHY)) {
                call(new Request.CloseSession());
                hasSession = false;
            }
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException closed) {
            disconnect();
        }
    }

    /** Returns the error code of the next response, or that of its failed operation if it is a multi. */
    private int receive() throws IOException {
        int error = session.skipReply();
        ByteBuffer start = session.replyStart();
        boolean isFailedMulti = error == ErrorCode.OK
                && session.lastOpcode() == OpCode.MULTI
                && start.getInt(Reply.HEADER_BYTES) == OpCode.ERROR;
        return isFailedMulti ? multiError(start) : error;
    }

    private static int multiError(ByteBuffer start) {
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
