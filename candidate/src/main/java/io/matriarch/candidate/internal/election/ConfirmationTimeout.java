package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.client.LeaseAwareClient;
import io.matriarch.candidate.internal.concurrent.SharedProbe;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledFuture;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Moves the session if another server commits a write while a confirmation is still waiting (ADR 8). ZooKeeper's client would leave a
 * silent server only after the leases have ended, and stays even longer with one that has lost the quorum.
 *
 * <p>The connection is kept until a probe has succeeded. If the whole ensemble or the network is slow, a move would only discard the
 * confirmation that is closest to its reply. The sessions of a process that wait for the same server share their probes. Used on the
 * session's thread.
 */
final class ConfirmationTimeout implements SessionListener {
    /** As many as fit into the rest of a lease. */
    private static final int MAX_PROBES = 5;

    private static final SharedProbe<InetSocketAddress> OTHER_SERVER = new SharedProbe<>();

    private final Session session;

    /** The confirmations in flight on the current connection, oldest first. Only the oldest causes probes. */
    private final Deque<Confirmation> timed = new ArrayDeque<>();

    /** The granted session timeout while the session is connected and not moving, and otherwise 0. */
    private int grantedMillis;

    private long previousWaitNanos;

    /** The client of the last committed confirmation, and the latest end of its leases. Guarded by this instance. */
    private @Nullable ZooKeeper lastConfirmed;

    private long leasesEndNanos;

    ConfirmationTimeout(Session session) {
        this.session = session;
    }

    /** Starts the timer of a confirmation that is about to be sent. Returns null for a client from the user's factory. */
    @Nullable
    Confirmation start(ZooKeeper client) {
        if (!(client instanceof LeaseAwareClient movable)) {
            return null;
        }
        Confirmation confirmation = new Confirmation(movable);
        if (grantedMillis > 0) {
            timed.add(confirmation);
            // An ensemble that is slow all the time must not get a probe for each confirmation.
            long intervalNanos = Lease.renewalNanos(grantedMillis);
            confirmation.schedule(Math.max(intervalNanos / 2, Math.min(2 * previousWaitNanos, 2 * intervalNanos)));
        }
        return confirmation;
    }

    /** Notifies the client of the end of a lease, so that it reconnects in time. Any thread may call this. */
    synchronized void leaseEndsAt(ZooKeeper client, long endNanos) {
        if (client instanceof LeaseAwareClient aware) {
            // A lease that counts from its create can end before those that were renewed since.
            leasesEndNanos = client.equals(lastConfirmed) && leasesEndNanos - endNanos > 0 ? leasesEndNanos : endNanos;
            lastConfirmed = client;
            aware.leasesEndAt(leasesEndNanos);
        }
    }

    @Override
    public void connected(long sessionId, int timeoutMillis) {
        grantedMillis = timeoutMillis;
    }

    @Override
    public void disconnected() {
        grantedMillis = 0;
        timed.forEach(Confirmation::cancel);
        timed.clear();
    }

    @Override
    public void expired() {
        disconnected();
    }

    @Override
    public void closed() {
        disconnected();
    }

    private static String text(InetSocketAddress server) {
        return (server.isUnresolved()
                        ? server.getHostString()
                        : server.getAddress().getHostAddress()) + ":" + server.getPort();
    }

    /** One confirmation in flight. */
    final class Confirmation {
        private final LeaseAwareClient client;
        private final long sentNanos = System.nanoTime();
        private int probes;
        private @Nullable ScheduledFuture<?> timer;

        /** Null until this confirmation is overdue. */
        private volatile SharedProbe<InetSocketAddress>.@Nullable Subscription otherServer;

        private Confirmation(LeaseAwareClient client) {
            this.client = client;
        }

        private void schedule(long nanos) {
            timer = session.keeper().urgentlyAfter(nanos, this::overdue);
        }

        private void cancel() {
            if (timer != null) {
                timer.cancel(false);
            }
            Optional.ofNullable(otherServer).ifPresent(SharedProbe.Subscription::cancel);
        }

        private long waitedNanos() {
            return System.nanoTime() - sentNanos;
        }

        /** Call on the client's event thread. */
        void answered(Code code) {
            if (code == Code.OK) {
                leaseEndsAt(client, Lease.endNanos(sentNanos, client.getSessionTimeout()));
                Optional.ofNullable(otherServer).ifPresent(SharedProbe.Subscription::outdateResults);
            }
            session.keeper().urgently(() -> {
                cancel();
                boolean isOnThisConnection = timed.remove(this);
                if (isOnThisConnection && code == Code.SESSIONMOVED) {
                    // A server that was frozen has processed an abandoned attempt to connect.
                    client.server().ifPresent(same -> move(same, "another server has claimed the session"));
                } else if (isOnThisConnection && !ResultCodes.isUnanswered(code)) {
                    previousWaitNanos = waitedNanos();
                }
            });
        }

        /** Probes overlap, because the next server may be silent too. */
        private void overdue() {
            long intervalNanos = Lease.renewalNanos(grantedMillis) / 2;
            if (equals(timed.peek())) {
                probes++;
                SharedProbe<InetSocketAddress>.Subscription known = otherServer;
                if (known == null) {
                    known = OTHER_SERVER.subscribe(
                            List.of(session.probeKey(), client.server()),
                            sentNanos,
                            client::probe,
                            server -> session.keeper().urgently(() -> found(server)));
                    otherServer = known;
                }
                // Slightly less than the interval, so that a timer that fires early does not skip a probe.
                known.request(intervalNanos * 3 / 4, session.userThreads());
            }
            if (probes < MAX_PROBES) {
                schedule(intervalNanos);
            }
        }

        /**
         * A move fails all requests in flight, so the server has until the next confirmation is due. A slow probe may have waited for the
         * same stall as this confirmation, so the server then also gets a moment to respond.
         */
        private void found(InetSocketAddress server) {
            if (timed.contains(this)) {
                cancel();
                long intervalNanos = Lease.renewalNanos(grantedMillis);
                long graceNanos = Math.min(resultAgeNanos().orElse(0), intervalNanos / 4);
                timer = session.keeper()
                        .urgentlyAfter(
                                Math.max(intervalNanos - waitedNanos(), graceNanos), () -> moveIfStillSilent(server));
            }
        }

        private OptionalLong resultAgeNanos() {
            return Objects.requireNonNull(otherServer).resultAgeNanos();
        }

        /** A server that has given another session a late reply is working through its backlog. Only a new probe can show otherwise. */
        private void moveIfStillSilent(InetSocketAddress server) {
            if (resultAgeNanos().isPresent()) {
                previousWaitNanos = waitedNanos();
                move(server, "it has not confirmed a lease in time");
            } else {
                otherServer = null;
                schedule(Lease.renewalNanos(grantedMillis) / 2);
            }
        }

        private void move(InetSocketAddress server, String why) {
            disconnected();
            String leaving = "leaving server "
                    + client.server().map(ConfirmationTimeout::text).orElse("") + ": " + why;
            try {
                client.moveTo(server);
                session.keeper().warn(leaving + "; connecting to " + text(server));
            } catch (ReflectiveOperationException e) {
                session.keeper().warn(leaving + ", but ZooKeeper's client cannot be made to reconnect: " + e);
            }
        }
    }
}
