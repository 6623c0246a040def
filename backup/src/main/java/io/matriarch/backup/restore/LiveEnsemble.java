package io.matriarch.backup.restore;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.SessionProbe;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.discovery.LeaseWaitProbe;
import io.matriarch.backup.subtree.LiveTree;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.DurationUnit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** A client session with the running ensemble that survives lost connections and expiry. Paths are absolute, without a chroot. */
final class LiveEnsemble implements LiveTree.Session, AutoCloseable {
    private static final int SESSION_TIMEOUT_MILLIS = 30_000;
    private static final int WORD_TIMEOUT_MILLIS = 5_000;
    private static final int POLL_MILLIS = 100;
    private static final int LEASE_POLL_MILLIS = 500;

    private final List<Address> servers;
    private final Network network;
    private final RestoreTarget target;
    private @Nullable ZooKeeper client;

    LiveEnsemble(RestoreTarget target) {
        this.target = target;
        this.servers = target.servers();
        this.network = target.network();
    }

    RestoreTarget target() {
        return target;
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

    /** Returns the highest zxid that a server reports; empty if none does. */
    Optional<Zxid> lastZxid() {
        return lastZxid(quickNetwork(), servers);
    }

    static Optional<Zxid> lastZxid(Network network, List<Address> addresses) {
        List<Zxid> reported = new ArrayList<>();
        for (Address server : network.serversAt(addresses)) {
            try {
                reported.add(LeaderLocator.zxidOf(network, server));
            } catch (IOException e) {
                // Another server may respond.
            }
        }
        return reported.stream().max(Comparator.naturalOrder());
    }

    LiveTree tree() {
        return new LiveTree(this);
    }

    @Override
    public BufferLimit bufferLimit() {
        return new BufferLimit(network.access().settings(), toString());
    }

    @Override
    public int maxRequestBytes() {
        return target.maxRequestBytes();
    }

    @Override
    public ZooKeeper synced() throws IOException, InterruptedException {
        return synced(TimeLimit.after(network.timeoutMillis()));
    }

    /** Like {@link #synced()}, as part of a wait that has its own deadline. */
    ZooKeeper synced(TimeLimit limit) throws IOException, InterruptedException {
        String obstacle = network.access().loginObstacle();
        if (obstacle != null) {
            throw new RestoreException(obstacle);
        }
        SessionProbe probe = new SessionProbe(network.access(), servers, limit);
        while (true) {
            ZooKeeper open = client;
            if (open == null || open.getState() == ZooKeeper.States.CLOSED) {
                open = BatchClient.open(
                        toString(),
                        SESSION_TIMEOUT_MILLIS,
                        event -> {},
                        false,
                        network.access().settings());
                network.access().authenticate(open);
                client = open;
            }
            Code code = sync(open, limit);
            if (code == Code.OK) {
                return open;
            } else if (!LiveTree.isLost(code) || open.getState() == ZooKeeper.States.AUTH_FAILED) {
                throw new RestoreException(
                        this + " rejected the session (" + code + "). Check --auth and --client-configuration.");
            } else if (probe.isHopeless(true) || !limit.pause(POLL_MILLIS)) {
                throw noSession(probe, limit);
            }
        }
    }

    private RestoreException noSession(SessionProbe probe, TimeLimit limit) {
        if (probe.hasTlsMismatch()) {
            return new RestoreException("No session with " + this + ": " + probe.summary() + ".");
        }
        String wait = new LeaseWaitProbe(network, servers).find();
        return new RestoreException(
                "No session with " + this + " after " + DurationUnit.format(limit.millis())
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

    /** Outlasts the wait of an earlier restore, however long. The old leases must run out before an undo serves clients too. */
    void awaitEndOfLeaseWait(RestoreOutput output) throws InterruptedException {
        LeaseWaitProbe probe = new LeaseWaitProbe(network, servers);
        String wait = probe.find();
        if (wait != null) {
            output.warn(wait + ". This command continues after that wait.");
        }
        for (; wait != null; wait = probe.find()) {
            output.progress().show(() -> "Waiting for old leases");
            Thread.sleep(LEASE_POLL_MILLIS);
        }
    }

    private static Code sync(ZooKeeper open, TimeLimit limit) {
        CompletableFuture<Code> done = new CompletableFuture<>();
        open.sync("/", (code, path, context) -> done.complete(Code.get(code)), null);
        return done.completeOnTimeout(Code.OPERATIONTIMEOUT, limit.leftMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public ZooKeeper client() throws IOException, InterruptedException {
        ZooKeeper open = client;
        return open != null ? open : synced();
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
        return target.connectString();
    }
}
