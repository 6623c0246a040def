package io.matriarch.compat.parity;

import io.matriarch.harness.ensemble.Background;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;

/** A ZooKeeper client of a trial. It tries its servers in turn at their current addresses, so that DNS outages affect only the servers. */
final class ClientSession implements AutoCloseable {
    /** The highest timeout that a server with a tick of 500 ms grants. */
    static final int TIMEOUT_MILLIS = 10_000;

    private final TrialEnsemble ensemble;
    private final Supplier<List<ServerHost>> servers;
    private final AtomicInteger turn;
    private ZooKeeper handle;
    private boolean isClosed;

    private ClientSession(TrialEnsemble ensemble, Supplier<List<ServerHost>> servers, int first) {
        this.ensemble = ensemble;
        this.servers = servers;
        turn = new AtomicInteger(first);
        handle = open();
    }

    /** Opens a session that uses only one server. */
    static ClientSession at(TrialEnsemble ensemble, ServerHost host) {
        return new ClientSession(ensemble, () -> List.of(host), 0);
    }

    /** Opens a session that uses all members, starting with the one at this index. */
    static ClientSession roaming(TrialEnsemble ensemble, int first) {
        return new ClientSession(ensemble, ensemble::members, first);
    }

    /** Returns the client, which is replaced if its session has expired. */
    synchronized ZooKeeper handle() {
        if (hasExpired() && !isClosed) {
            closeInBackground(handle);
            handle = open();
        }
        return handle;
    }

    synchronized boolean hasExpired() {
        return !handle.getState().isAlive();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        closeInBackground(handle);
    }

    private static void closeInBackground(ZooKeeper client) {
        var _ = Background.run(() -> {
            try {
                client.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private ZooKeeper open() {
        try {
            return new ZooKeeper(
                    "127.0.0.1",
                    TIMEOUT_MILLIS,
                    event -> {},
                    false,
                    new CurrentAddresses(),
                    ensemble.clientConfig(ensemble.topology().tls() == Topology.Tls.ALL));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Omits the default provider's pause after each round, which would only blur the measured times. */
    private final class CurrentAddresses implements HostProvider {
        @Override
        public int size() {
            return servers.get().size();
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            List<ServerHost> now = servers.get();
            return ensemble.clientAddress(now.get(turn.getAndIncrement() % now.size()));
        }

        @Override
        public void onConnected() {}

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> addresses, InetSocketAddress current) {
            return false;
        }
    }
}
