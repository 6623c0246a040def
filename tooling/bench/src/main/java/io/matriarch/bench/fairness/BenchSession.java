package io.matriarch.bench.fairness;

import io.matriarch.harness.client.RawSession;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.IntFunction;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A session that checks and discards its responses. It allocates little, so that this JVM's garbage collector adds no latency. */
final class BenchSession implements AutoCloseable {
    static final int TIMEOUT_MILLIS = 600_000;

    private static final int IN_FLIGHT = 500;

    private final RawSession session;

    BenchSession(InetSocketAddress server) throws IOException {
        this(server, null);
    }

    /** Opens a session over TLS, or in plaintext if {@code tls} is null. */
    BenchSession(InetSocketAddress server, @Nullable SSLContext tls) throws IOException {
        session = RawSession.open(server, TIMEOUT_MILLIS, tls);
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
                session.enqueue(requests.apply(i));
            }
            session.flush();
            for (int i = from; i < to; i++) {
                int error = session.skipReply();
                if (error != ErrorCode.OK) {
                    throw new IOException("a request failed with " + ErrorCode.name(error));
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        session.close();
    }
}
