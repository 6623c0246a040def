package io.matriarch.candidate.internal.client;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * A ZooKeeper client that reconnects by a {@link ReconnectPlan} while a lease depends on it. At other times it keeps ZooKeeper's pauses and
 * timeouts, which spread the reconnects of many clients but can take longer than a lease lasts.
 */
@SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
public final class LeaseAwareClient extends ZooKeeper {
    private final PlannedAttempts attempts;

    LeaseAwareClient(String servers, int timeoutMillis, Watcher watcher, HostProvider hosts, ZKClientConfig settings)
            throws IOException {
        this(new PlannedAttempts(hosts), servers, timeoutMillis, watcher, settings);
    }

    private LeaseAwareClient(
            PlannedAttempts attempts, String servers, int timeoutMillis, Watcher watcher, ZKClientConfig settings)
            throws IOException {
        super(servers, timeoutMillis, watcher, false, attempts, settings);
        this.attempts = attempts;
    }

    /** Records when the session's leases end without another confirmation, by {@link System#nanoTime}. */
    public void leasesEndAt(long nanos) {
        attempts.leases = new Leases(this, nanos);
    }

    private record Leases(ZooKeeper client, long endNanos) {}

    /** The client asks its provider before each attempt, on the thread that makes the attempt. */
    private static final class PlannedAttempts implements HostProvider {
        private final HostProvider hosts;
        private volatile @Nullable Leases leases;

        /** The planned attempts since the last connection. */
        private final AtomicInteger failures = new AtomicInteger();

        PlannedAttempts(HostProvider hosts) {
            this.hosts = hosts;
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            Leases current = leases;
            try {
                return hosts.next(current != null && prepareAttempt(current) ? 0 : spinDelay);
            } catch (ReflectiveOperationException e) {
                leases = null;
                System.getLogger("io.matriarch.candidate")
                        .log(
                                Level.WARNING,
                                "cannot shorten the reconnect of ZooKeeper's client, so a lease may end: " + e);
                return hosts.next(spinDelay);
            }
        }

        /** Returns false if the leases have ended. */
        private boolean prepareAttempt(Leases current) throws ReflectiveOperationException {
            int timeoutMillis = current.client.getSessionTimeout();
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(current.endNanos - System.nanoTime());
            if (leftMillis <= 0) {
                ClientInternals.configureAttempt(current.client, timeoutMillis / size(), false);
                return false;
            }
            ReconnectPlan plan = new ReconnectPlan(timeoutMillis, leftMillis, size());
            ClientInternals.configureAttempt(current.client, plan.attemptMillis(), true);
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
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return hosts.updateServerList(servers, current);
        }
    }
}
