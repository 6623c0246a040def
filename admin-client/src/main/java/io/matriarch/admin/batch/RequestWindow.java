package io.matriarch.admin.batch;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Pipelines the requests of a tree traversal, and limits their number and size in flight. */
final class RequestWindow {
    static final int DEFAULT_REQUESTS = 1000;
    static final int MAX_PATH_CHARS = 256 << 10;

    private final ZooKeeper client;

    RequestWindow(ZooKeeper client) {
        this.client = client;
    }

    /** The response to a request in flight. Its accessors block. */
    static final class Response<T> {
        final String path;
        private final CountDownLatch done = new CountDownLatch(1);
        private int code;
        private @Nullable T value;

        private Response(String path) {
            this.path = path;
        }

        private void complete(int result, @Nullable T found) {
            code = result;
            value = found;
            done.countDown();
        }

        Code code() throws InterruptedException {
            done.await();
            return Code.get(code);
        }

        T value() throws KeeperException, InterruptedException {
            if (code() != Code.OK) {
                throw KeeperException.create(code(), path);
            }
            return Objects.requireNonNull(value);
        }
    }

    interface Handler<T> {
        void handle(Response<T> response) throws KeeperException, InterruptedException;
    }

    /** Sends a request for each item, and handles the responses in order on the calling thread. */
    static <T> void forEach(List<String> items, int maxRequests, Function<String, Response<T>> send, Handler<T> handler)
            throws KeeperException, InterruptedException {
        Deque<Response<T>> inFlight = new ArrayDeque<>();
        long chars = 0;
        for (int next = 0; next < items.size() || !inFlight.isEmpty(); ) {
            if (next < items.size() && inFlight.size() < maxRequests && chars < MAX_PATH_CHARS) {
                inFlight.add(send.apply(items.get(next++)));
                chars += inFlight.getLast().path.length();
            } else {
                chars -= inFlight.getFirst().path.length();
                handler.handle(inFlight.remove());
            }
        }
    }

    Response<Stat> stat(String path) {
        Response<Stat> response = new Response<>(path);
        client.exists(path, false, (code, at, context, stat) -> response.complete(code, stat), null);
        return response;
    }

    Response<List<String>> children(String path, boolean isWatching) {
        Response<List<String>> response = new Response<>(path);
        client.getChildren(path, isWatching, (code, at, context, names) -> response.complete(code, names), null);
        return response;
    }

    Response<Void> delete(String path, int version) {
        Response<Void> response = new Response<>(path);
        client.delete(path, version, (code, at, context) -> response.complete(code, null), null);
        return response;
    }
}
