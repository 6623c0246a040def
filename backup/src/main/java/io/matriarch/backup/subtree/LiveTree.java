package io.matriarch.backup.subtree;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.report.LimitHints;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Reads the tree of a running ensemble, and repeats a read after a lost connection. */
public final class LiveTree {
    /** The number of znodes with requests in flight. It bounds the memory for their data. */
    static final int WINDOW = 100;

    /** A request that loses the connection this often probably causes the loss. */
    static final int MAX_ATTEMPTS = 5;

    private final Session session;

    /** The connection to the ensemble. */
    public interface Session {
        /** Returns the current client, which may be disconnected. */
        ZooKeeper client() throws IOException, InterruptedException;

        /** Returns a client whose server has applied everything that the leader had committed. Blocks until there is one. */
        ZooKeeper synced() throws IOException, InterruptedException;

        /** This client's jute.maxbuffer, which is probably that of the servers. */
        int maxRequestBytes();

        /** Returns what explains a connection that is lost because of a size. */
        BufferLimit bufferLimit();
    }

    /** Requests that are safe to repeat. */
    @FunctionalInterface
    private interface Call<T> {
        T on(ZooKeeper client) throws KeeperException, InterruptedException;
    }

    public LiveTree(Session session) {
        this.session = session;
    }

    Session session() {
        return session;
    }

    /** Whether a request that ended with {@code code} may or may not have been executed. */
    public static boolean isLost(Code code) {
        return code == Code.CONNECTIONLOSS
                || code == Code.SESSIONEXPIRED
                || code == Code.SESSIONMOVED
                || code == Code.OPERATIONTIMEOUT
                || code == Code.REQUESTTIMEOUT
                || code == Code.THROTTLEDOP;
    }

    /** Runs {@code call}, and repeats it after a lost connection. */
    private <T> T call(String what, Call<T> call) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.on(attempt == 1 ? session.client() : session.synced());
            } catch (KeeperException e) {
                if (e.code() == Code.BADARGUMENTS) {
                    throw new SubtreeException(
                            e.code(), "Cannot " + what + ": " + e.getMessage() + "; " + LimitHints.LARGE_LISTING + ".");
                }
                if (!isLost(e.code()) || attempt == MAX_ATTEMPTS) {
                    String size = e.code() == Code.CONNECTIONLOSS && e.getPath() != null
                            ? BufferLimit.explainLostRead(session.client(), e.getPath())
                            : null;
                    throw new SubtreeException(
                            e.code(), "Cannot " + what + ": " + (size == null ? e.getMessage() : size) + ".");
                }
            }
        }
    }

    /** Reads znodes with pipelined requests. The result has no entry for a znode that does not exist. */
    public Map<String, LiveZnode> read(List<String> paths, Predicate<String> listsChildren)
            throws IOException, InterruptedException {
        return call("read " + paths.stream().limit(1).toList(), open -> {
            List<Reading> readings = paths.stream()
                    .map(path -> new Reading(open, path, listsChildren.test(path)))
                    .toList();
            Map<String, LiveZnode> found = new HashMap<>();
            for (Reading reading : readings) {
                reading.addTo(found);
            }
            return found;
        });
    }

    /** Reads one znode. Returns null if it does not exist. */
    public @Nullable LiveZnode read(String path, boolean listsChildren) throws IOException, InterruptedException {
        return read(List.of(path), any -> listsChildren).get(path);
    }

    /** Like {@link #read(List, Predicate)}, but returns only the stats, and none for an unreadable znode. */
    public Map<String, Stat> stats(List<String> paths) throws IOException, InterruptedException {
        return call("read " + paths.stream().limit(1).toList(), open -> {
            Map<String, Stat> found = Collections.synchronizedMap(new HashMap<>());
            List<CompletableFuture<Code>> replies = new ArrayList<>();
            for (String path : paths) {
                CompletableFuture<Code> reply = new CompletableFuture<>();
                replies.add(reply);
                open.exists(
                        path,
                        false,
                        (code, ignored, context, stat) -> {
                            if (stat != null) {
                                found.put(path, stat);
                            }
                            reply.complete(Code.get(code));
                        },
                        null);
            }
            for (CompletableFuture<Code> reply : replies) {
                if (isLost(reply.join())) {
                    throw KeeperException.create(reply.join());
                }
            }
            return found;
        });
    }

    /** The requests that read one znode. */
    private static final class Reading {
        private final String path;
        private final CountDownLatch replies = new CountDownLatch(3);
        private Code failure = Code.OK;
        private @Nullable Stat stat;
        private @Nullable Bytes data;
        private List<ACL> acl = List.of();
        private List<String> children = List.of();

        Reading(ZooKeeper client, String path, boolean listsChildren) {
            this.path = path;
            // The versions come from the first reply, so a change between the replies makes a later write fail.
            client.getData(
                    path,
                    false,
                    (code, ignored, context, bytes, read) -> {
                        stat = read;
                        data = bytes == null ? null : Bytes.wrap(bytes);
                        replied(code);
                    },
                    null);
            client.getACL(
                    path,
                    null,
                    (code, ignored, context, entries, read) -> {
                        acl = entries;
                        replied(code);
                    },
                    null);
            if (!listsChildren) {
                replies.countDown();
                return;
            }
            client.getChildren(
                    path,
                    false,
                    (code, ignored, context, names) -> {
                        children = names;
                        replied(code);
                    },
                    null);
        }

        private void replied(int code) {
            failure = failure == Code.OK ? Code.get(code) : failure;
            replies.countDown();
        }

        void addTo(Map<String, LiveZnode> found) throws KeeperException, InterruptedException {
            replies.await();
            switch (failure) {
                case OK -> found.put(path, new LiveZnode(stat, data, acl, children));
                case NOAUTH -> found.put(path, LiveZnode.UNREADABLE);
                case NONODE -> {}
                default -> throw KeeperException.create(failure, path);
            }
        }
    }
}
