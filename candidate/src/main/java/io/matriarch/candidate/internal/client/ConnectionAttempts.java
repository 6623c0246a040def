package io.matriarch.candidate.internal.client;

import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the server and the timing of each connection attempt of one client, which asks its provider on the thread that makes the attempt.
 * While a lease is valid, the attempts follow a {@link ReconnectPlan}. At other times they keep ZooKeeper's pauses and timeouts, which
 * spread the reconnects of many clients but can take longer than a lease lasts. Thread-safe.
 */
final class ConnectionAttempts implements HostProvider {
    private final HostProvider hosts;

    /** The planned attempts since the last connection. */
    private final AtomicInteger failures = new AtomicInteger();

    private volatile @Nullable Leases leases;
    private volatile @Nullable InetSocketAddress current;
    private volatile @Nullable InetSocketAddress preferred;

    private record Leases(ZooKeeper client, long endNanos) {}

    ConnectionAttempts(HostProvider hosts) {
        this.hosts = hosts;
    }

    void leasesEndAt(ZooKeeper client, long nanos) {
        leases = new Leases(client, nanos);
    }

    /** The server of the connection or of the last attempt. */
    @Nullable
    InetSocketAddress current() {
        return current;
    }

    /** Sets the server of the next attempt. */
    void prefer(InetSocketAddress server) {
        preferred = server;
    }

    /** Returns the next server in turn that is not the current one, if there is a choice. May block for a lookup. */
    InetSocketAddress other() {
        InetSocketAddress next = nextInTurn(0);
        return next.equals(current) ? nextInTurn(0) : next;
    }

    /** A user's provider need not be thread-safe. */
    private synchronized InetSocketAddress nextInTurn(long spinDelay) {
        return hosts.next(spinDelay);
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
        boolean isPlanned = false;
        try {
            Leases held = leases;
            isPlanned = held != null && prepareAttempt(held);
        } catch (ReflectiveOperationException e) {
            leases = null;
            System.getLogger("io.matriarch.candidate")
                    .log(Level.WARNING, "cannot shorten the reconnect of ZooKeeper's client, so a lease may end: " + e);
        }
        InetSocketAddress next = preferred;
        preferred = null;
        if (next == null) {
            next = isPlanned ? other() : nextInTurn(spinDelay);
        }
        current = next;
        return next;
    }

    /** Returns false if the leases have ended. */
    private boolean prepareAttempt(Leases held) throws ReflectiveOperationException {
        int timeoutMillis = held.client.getSessionTimeout();
        long leftMillis = TimeUnit.NANOSECONDS.toMillis(held.endNanos - System.nanoTime());
        if (leftMillis <= 0) {
            ClientInternals.configureAttempt(held.client, timeoutMillis / size(), false);
            return false;
        }
        ReconnectPlan plan = new ReconnectPlan(timeoutMillis, leftMillis, size());
        ClientInternals.configureAttempt(held.client, plan.attemptMillis(preferred != null), true);
        long pauseMillis = plan.pauseMillis(failures.getAndIncrement());
        ServerRotation.pause(pauseMillis + ThreadLocalRandom.current().nextLong(pauseMillis + 1));
        return true;
    }

    @Override
    public void onConnected() {
        failures.set(0);
        hosts.onConnected();
    }

    @Override
    public int size() {
        return hosts.size();
    }

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress connected) {
        return hosts.updateServerList(servers, connected);
    }
}
