package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.client.ClientInternals;
import io.matriarch.candidate.internal.client.LeaseAwareClient;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Moves the session to another server if its server has not committed a confirmation by the time the next one is due (ADR 8). ZooKeeper's
 * client would leave a silent server only after the leases have ended, and stays even longer with one that has lost the quorum.
 *
 * <p>A move does not help if the whole ensemble is slow. The timeout therefore grows to twice the previous wait, as far as that leaves
 * time for one more move. Used on the session's thread.
 */
final class ConfirmationTimeout implements SessionListener {
    private final Session session;

    /** The confirmations in flight on the current connection. */
    private final Set<Confirmation> timed = new HashSet<>();

    /** The granted session timeout while the session is connected and not moving, and otherwise 0. */
    private int grantedMillis;

    private long previousWaitNanos;

    /** When the leases end without another confirmation. Written on the client's event thread. */
    private volatile long leasesEndNanos = System.nanoTime();

    ConfirmationTimeout(Session session) {
        this.session = session;
    }

    /** Starts the timer of a confirmation that is about to be sent. */
    Confirmation start(ZooKeeper client) {
        Confirmation confirmation = new Confirmation(client, nextTimeoutNanos());
        if (grantedMillis > 0) {
            timed.add(confirmation);
            // Two timers in a row: after a pause of this process, the client gets time to read a reply that has
            // arrived.
            confirmation.afterHalf(() -> confirmation.afterHalf(confirmation::timedOut));
        }
        return confirmation;
    }

    private long nextTimeoutNanos() {
        long intervalNanos = Lease.renewalNanos(grantedMillis);
        long leftNanos = leasesEndNanos - System.nanoTime();
        long latestNanos = leftNanos > 0 ? leftNanos - intervalNanos / 2 : Long.MAX_VALUE;
        return Math.max(intervalNanos, Math.min(2 * previousWaitNanos, latestNanos));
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

    /** One confirmation in flight. */
    final class Confirmation {
        private final ZooKeeper client;
        private final long timeoutNanos;
        private final long sentNanos = System.nanoTime();
        private @Nullable ScheduledFuture<?> timer;

        private Confirmation(ZooKeeper client, long timeoutNanos) {
            this.client = client;
            this.timeoutNanos = timeoutNanos;
        }

        private void afterHalf(Runnable then) {
            timer = session.after(timeoutNanos / 2, then);
        }

        private void cancel() {
            if (timer != null) {
                timer.cancel(false);
            }
        }

        /** Call on the client's event thread. */
        void answered(Code code) {
            if (code == Code.OK) {
                leasesEndNanos = Lease.endNanos(sentNanos, client.getSessionTimeout());
                if (client instanceof LeaseAwareClient aware) {
                    aware.leasesEndAt(leasesEndNanos);
                }
            }
            session.execute(() -> {
                cancel();
                boolean isOnThisConnection = timed.remove(this);
                if (isOnThisConnection && code == Code.SESSIONMOVED) {
                    // A server that was frozen has processed an abandoned attempt to connect.
                    move("another server has claimed the session");
                } else if (isOnThisConnection && !ResultCodes.isUnanswered(code)) {
                    previousWaitNanos = System.nanoTime() - sentNanos;
                }
            });
        }

        private void timedOut() {
            previousWaitNanos = timeoutNanos;
            move("a lease was not confirmed within " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms");
        }

        private void move(String why) {
            disconnected();
            try {
                String server = ClientInternals.server(client);
                ClientInternals.timeOutConnection(client);
                session.keeper().warn("leaving server " + server + ": " + why + "; reconnecting");
            } catch (ReflectiveOperationException e) {
                session.keeper().warn(why + ", and ZooKeeper's client cannot be made to leave its server: " + e);
            }
        }
    }
}
