package io.matriarch.bench.fairness;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A session that checks and discards its responses. It allocates little, so that this JVM's garbage collector adds no latency. */
final class BenchSession implements AutoCloseable {
    static final int TIMEOUT_MILLIS = 600_000;

    private static final int IN_FLIGHT = 500;
    private static final int READ_TIMEOUT_MILLIS = 120_000;
    private static final int ERROR_AT = 12;

    private final RawConnection connection;
    private final ByteBuffer header = ByteBuffer.allocate(Reply.HEADER_BYTES);
    private final byte[] scratch = new byte[64 * 1024];

    BenchSession(InetSocketAddress server) throws IOException {
        this(server, null);
    }

    /** Opens a session over TLS, or in plaintext if {@code tls} is null. */
    BenchSession(InetSocketAddress server, @Nullable SSLContext tls) throws IOException {
        connection = tls == null ? new RawConnection(server, READ_TIMEOUT_MILLIS) : connect(server, tls);
        if (connection.openSession(TIMEOUT_MILLIS) == null) {
            connection.close();
            throw new IOException("the server at " + server + " refused a session");
        }
    }

    private static RawConnection connect(InetSocketAddress server, SSLContext tls) throws IOException {
        Socket socket = tls.getSocketFactory().createSocket(server.getAddress(), server.getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(READ_TIMEOUT_MILLIS);
        return new RawConnection(socket);
    }

    /** Sends one request and waits for its response. */
    void call(Request request) throws IOException {
        pipeline(1, i -> request);
    }

    /** Sends {@code count} requests, {@value #IN_FLIGHT} at a time, and waits for their responses. */
    void pipeline(int count, IntFunction<Request> requests) throws IOException {
        for (int from = 0; from < count; from += IN_FLIGHT) {
            int to = Math.min(count, from + IN_FLIGHT);
            for (int i = from; i < to; i++) {
                connection.enqueue(requests.apply(i));
            }
            connection.flush();
            for (int i = from; i < to; i++) {
                awaitResponse();
            }
        }
    }

    private void awaitResponse() throws IOException {
        do {
            connection.readStart(header.array(), scratch);
        } while (header.getInt(0) == Reply.XID_WATCH);
        if (header.getInt(ERROR_AT) != ErrorCode.OK) {
            throw new IOException("a request failed with " + ErrorCode.name(header.getInt(ERROR_AT)));
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
