package io.matriarch.backup.transfer;

import io.matriarch.backup.subtree.SavedZnode;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Sends requests without waiting for their responses, and repeats a batch of them after a lost connection. */
final class PipelinedRequests {
    private final ZooKeeper client;

    PipelinedRequests(ZooKeeper client) {
        this.client = client;
    }

    /** A request in flight. */
    static final class Pending<T> {
        private final String path;
        private final CompletableFuture<Code> code = new CompletableFuture<>();
        private @Nullable T value;

        private Pending(String path) {
            this.path = path;
        }

        private void complete(int result, @Nullable T found) {
            value = found;
            code.complete(Code.get(result));
        }

        /** Waits for the response. Returns its code if that is OK or one of {@code expected}, and throws otherwise. */
        Code await(Code... expected) throws KeeperException, InterruptedException {
            try {
                Code result = code.get();
                if (result != Code.OK && !List.of(expected).contains(result)) {
                    throw KeeperException.create(result, path);
                }
                return result;
            } catch (ExecutionException e) {
                throw new IllegalStateException("a callback never completes exceptionally", e);
            }
        }

        /** Waits for the result of a successful read. */
        T value() throws KeeperException, InterruptedException {
            await();
            return Objects.requireNonNull(value);
        }
    }

    /** A znode's data and stat. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Content(byte @Nullable [] data, Stat stat) {}

    /** Work that is safe to repeat. */
    interface Batch<T> {
        T run(boolean isRetry) throws KeeperException, InterruptedException;
    }

    /** Runs {@code batch}, and runs it again after each lost connection for up to one session timeout. */
    <T> T retrying(Batch<T> batch) throws KeeperException, InterruptedException {
        Long firstLossNanos = null;
        while (true) {
            try {
                if (firstLossNanos != null) {
                    sync(); // the new server may not have applied the writes whose responses were lost
                }
                return batch.run(firstLossNanos != null);
            } catch (KeeperException.ConnectionLossException e) {
                firstLossNanos = firstLossNanos == null ? System.nanoTime() : firstLossNanos;
                if (System.nanoTime() - firstLossNanos > TimeUnit.MILLISECONDS.toNanos(client.getSessionTimeout())) {
                    throw e;
                }
            }
        }
    }

    /** Waits until the server has caught up with the leader. A read-only server cannot, and serves what it has. */
    void sync() throws KeeperException, InterruptedException {
        Pending<Void> done = new Pending<>("/");
        client.sync("/", (code, path, context) -> done.complete(code, null), null);
        done.await(Code.NOTREADONLY);
    }

    Pending<Content> content(String path) {
        Pending<Content> read = new Pending<>(path);
        client.getData(
                path,
                false,
                (code, at, context, data, stat) -> read.complete(code, stat == null ? null : new Content(data, stat)),
                null);
        return read;
    }

    Pending<List<ACL>> acl(String path) {
        Pending<List<ACL>> read = new Pending<>(path);
        client.getACL(path, null, (code, at, context, acl, stat) -> read.complete(code, acl), null);
        return read;
    }

    Pending<List<String>> children(String path) {
        Pending<List<String>> read = new Pending<>(path);
        client.getChildren(path, false, (code, at, context, names) -> read.complete(code, names), null);
        return read;
    }

    Pending<Void> create(SavedZnode znode) {
        Pending<Void> write = new Pending<>(znode.path());
        if (znode.mode().isTTL()) {
            AsyncCallback.Create2Callback done = (code, at, context, name, stat) -> write.complete(code, null);
            client.create(znode.path(), znode.data(), znode.acl(), znode.mode(), done, null, znode.ttlMillis());
        } else {
            AsyncCallback.StringCallback done = (code, at, context, name) -> write.complete(code, null);
            client.create(znode.path(), znode.data(), znode.acl(), znode.mode(), done, null);
        }
        return write;
    }
}
