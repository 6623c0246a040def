package io.matriarch.cli.restore;

import io.matriarch.cli.contact.Address;
import io.matriarch.cli.contact.LimitHints;
import io.matriarch.cli.contact.Network;
import io.matriarch.cli.ensemble.discovery.LeaseWaitProbe;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** A client session with the running ensemble that survives lost connections and expiry. Paths are absolute, without a chroot. */
final class LiveEnsemble implements AutoCloseable {
    /** The number of znodes with requests in flight. It bounds the memory for their data. */
    static final int WINDOW = 100;

    /** A request that loses the connection this often probably causes the loss. */
    static final int MAX_ATTEMPTS = 5;

    private static final int SESSION_TIMEOUT_MILLIS = 30_000;
    private static final int WORD_TIMEOUT_MILLIS = 5_000;
    private static final int POLL_MILLIS = 100;

    private final List<Address> servers;
    private final Network network;
    private final int maxRequestBytes;
    private @Nullable ZooKeeper client;

    /** Requests that are safe to repeat. */
    @FunctionalInterface
    interface Call<T> {
        T on(ZooKeeper client) throws KeeperException, InterruptedException;
    }

    LiveEnsemble(List<Address> servers, Network network) {
        this.servers = servers;
        this.network = network;
        ZKClientConfig settings = network.access().settings();
        maxRequestBytes = settings.getInt(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);
        // A list of children can be much larger than any request.
        settings.setProperty(
                ZKConfig.JUTE_MAXBUFFER, Integer.toString(Math.max(maxRequestBytes, Network.MAX_LENGTH_BYTES)));
    }

    List<Address> servers() {
        return servers;
    }

    Network network() {
        return network;
    }

    /** The settings for four-letter words, whose timeout need not outlast an election. */
    Network quickNetwork() {
        return new Network(null, Math.min(network.timeoutMillis(), WORD_TIMEOUT_MILLIS), network.access());
    }

    /** This client's jute.maxbuffer, which is assumed to be that of the servers. */
    int maxRequestBytes() {
        return maxRequestBytes;
    }

    /** Whether a request that ended with {@code code} may or may not have been executed. */
    static boolean isLost(Code code) {
        return code == Code.CONNECTIONLOSS
                || code == Code.SESSIONEXPIRED
                || code == Code.SESSIONMOVED
                || code == Code.OPERATIONTIMEOUT
                || code == Code.REQUESTTIMEOUT
                || code == Code.THROTTLEDOP;
    }

    /** Returns a client whose server has applied everything that the leader had committed. Blocks until there is one. */
    ZooKeeper synced() throws IOException, InterruptedException {
        String obstacle = network.access().loginObstacle();
        if (obstacle != null) {
            throw new RestoreException(obstacle);
        }
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(network.timeoutMillis());
        while (true) {
            ZooKeeper open = client;
            if (open == null || open.getState() == ZooKeeper.States.CLOSED) {
                open = new ZooKeeper(
                        toString(),
                        SESSION_TIMEOUT_MILLIS,
                        event -> {},
                        network.access().settings());
                network.access().authenticate(open);
                client = open;
            }
            Code code = sync(open, deadline);
            if (code == Code.OK) {
                return open;
            } else if (!isLost(code) || open.getState() == ZooKeeper.States.AUTH_FAILED) {
                throw new RestoreException(
                        this + " rejected the session (" + code + "). Check --auth and --client-configuration.");
            } else if (System.nanoTime() - deadline >= 0) {
                throw noSession();
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private RestoreException noSession() {
        String wait = new LeaseWaitProbe(network, servers).find();
        return new RestoreException(
                "No session with " + this + " after " + TimeSpan.format(network.timeoutMillis())
                        + (wait != null
                                ? ": " + wait + "."
                                : ". Check --servers, the TLS settings, and that the servers have a quorum (matriarch ensemble status)."));
    }

    /** Opens the session, and warns meanwhile if a wait for old leases delays it. */
    void connect(RestoreOutput output) throws IOException, InterruptedException {
        Future<?> notice = new LeaseWaitProbe(network, servers).reportIfSlow(output::warn);
        try {
            synced();
        } finally {
            notice.cancel(false);
        }
    }

    private static Code sync(ZooKeeper open, long deadlineNanos) {
        CompletableFuture<Code> done = new CompletableFuture<>();
        open.sync("/", (code, path, context) -> done.complete(Code.get(code)), null);
        return done.completeOnTimeout(Code.OPERATIONTIMEOUT, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                .join();
    }

    /** Returns the current client, which may be disconnected. */
    ZooKeeper client() throws IOException, InterruptedException {
        ZooKeeper open = client;
        return open != null ? open : synced();
    }

    /** Runs {@code call}, and repeats it after a lost connection. */
    <T> T call(String what, Call<T> call) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.on(attempt == 1 ? client() : synced());
            } catch (KeeperException e) {
                if (e.code() == Code.BADARGUMENTS) {
                    throw new RestoreException(
                            "Cannot " + what + ": " + e.getMessage() + "; " + LimitHints.LARGE_LISTING + ".", e);
                }
                if (!isLost(e.code()) || attempt == MAX_ATTEMPTS) {
                    throw new RestoreException(
                            "Cannot " + what + ": " + e.getMessage() + ". If a znode is larger than 1 MB, set"
                                    + " -Djute.maxbuffer in JVMFLAGS to the servers' value.",
                            e);
                }
            }
        }
    }

    /** Reads znodes with pipelined requests. The result has no entry for a znode that does not exist. */
    Map<String, LiveZnode> read(List<String> paths) throws IOException, InterruptedException {
        return call("read " + paths.stream().limit(1).toList(), open -> {
            List<Reading> readings =
                    paths.stream().map(path -> new Reading(open, path)).toList();
            Map<String, LiveZnode> found = new HashMap<>();
            for (Reading reading : readings) {
                reading.addTo(found);
            }
            return found;
        });
    }

    /** Like {@link #read}, but returns only the stats, and none for an unreadable znode. */
    Map<String, Stat> stats(List<String> paths) throws IOException, InterruptedException {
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

    /** The three requests that read one znode. */
    private static final class Reading {
        private final String path;
        private final CountDownLatch replies = new CountDownLatch(3);
        private Code failure = Code.OK;
        private @Nullable Stat stat;
        private @Nullable Bytes data;
        private List<ACL> acl = List.of();
        private List<String> children = List.of();

        Reading(ZooKeeper client, String path) {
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

    @Override
    public void close() {
        ZooKeeper open = client;
        client = null;
        if (open == null) {
            return;
        }
        // A disconnected client blocks in close() until its next connection attempt ends.
        Thread closing = new Thread(() -> end(open), "restore-closing");
        closing.setDaemon(true);
        if (open.getState().isConnected()) {
            end(open);
        } else {
            closing.start();
        }
    }

    private static void end(ZooKeeper open) {
        try {
            open.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The connect string. */
    @Override
    public String toString() {
        return servers.stream().map(Address::toString).collect(Collectors.joining(","));
    }
}
