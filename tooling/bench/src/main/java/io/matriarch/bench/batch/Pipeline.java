package io.matriarch.bench.batch;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One session that keeps many requests in flight. It decodes every response, and throws if any operation fails. */
final class Pipeline implements AutoCloseable {
    /** ZooKeeper 3.9.7 accepts no more operations in a multiRead. */
    static final int MULTI_OPS = 1000;

    /** A ZooKeeper follower of three servers throttles its clients at 500 requests. */
    private static final int REQUESTS_IN_FLIGHT = 400;

    private static final int MULTIS_IN_FLIGHT = 10;
    private static final int TIMEOUT_MILLIS = 40_000;

    private final RawConnection connection;

    Pipeline(InetSocketAddress server) throws IOException {
        connection = new RawConnection(server, TIMEOUT_MILLIS);
        if (connection.openSession(TIMEOUT_MILLIS) == null) {
            connection.close();
            throw new IOException(server + " refused the session");
        }
    }

    @Nullable
    Response one(Request request) throws IOException {
        return each(List.of(request)).get(0);
    }

    /** Sends each operation as a request of its own. */
    List<@Nullable Response> each(List<Request> ops) throws IOException {
        return send(ops, REQUESTS_IN_FLIGHT);
    }

    /** Sends the operations in multis of {@code size}, and returns the result of each operation. */
    List<@Nullable Response> grouped(List<Request> ops, int size, Function<List<Request>, Request> multi)
            throws IOException {
        List<Request> multis = new ArrayList<>();
        for (int from = 0; from < ops.size(); from += size) {
            multis.add(multi.apply(ops.subList(from, Math.min(ops.size(), from + size))));
        }
        List<@Nullable Response> bodies = new ArrayList<>();
        for (Response response : send(multis, MULTIS_IN_FLIGHT)) {
            if (response instanceof Response.MultiResults multiResults) {
                for (OpResult result : multiResults.results()) {
                    requireOk(result.err(), ops.get(bodies.size()));
                    bodies.add(result.body());
                }
            }
        }
        return bodies;
    }

    private List<@Nullable Response> send(List<Request> requests, int window) throws IOException {
        List<@Nullable Response> bodies = new ArrayList<>();
        int sent = 0;
        while (bodies.size() < requests.size()) {
            // Refilling half a window at a time saves a system call for each request.
            if (sent - bodies.size() <= window / 2) {
                while (sent < requests.size() && sent - bodies.size() < window) {
                    connection.enqueue(requests.get(sent++));
                }
                connection.flush();
            }
            Request request = requests.get(bodies.size());
            Reply reply = Reply.decode(request.opcode(), Bytes.wrap(connection.read()));
            requireOk(reply.err(), request);
            bodies.add(reply.body());
        }
        return bodies;
    }

    private static void requireOk(int error, Request request) throws IOException {
        if (error != 0) {
            throw new IOException("operation " + request.opcode() + " failed with error " + error);
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
