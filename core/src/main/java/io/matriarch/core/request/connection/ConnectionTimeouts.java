package io.matriarch.core.request.connection;

import io.matriarch.core.database.Overload;
import io.matriarch.core.database.OverloadLog;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.ClientServiceConfig;
import io.matriarch.wire.text.Sizes;
import org.jspecify.annotations.Nullable;

/**
 * Scans the connections several times per tick, and closes those that have timed out.
 *
 * <p>A request has one deadline, wherever it waits (ADR 14): the session timeout, from its header or from the connection's previous
 * response. Until then its session stays alive.
 */
public final class ConnectionTimeouts {
    private static final int SCANS_PER_TICK = 4;
    private static final int LOGGED_WAIT_MILLIS = 1000;

    /** The longest pause of ZooKeeper's client before it reconnects. Holding a connection for longer costs more than it can save. */
    private static final int RECONNECT_MILLIS = 2000;

    private final ClientServiceConfig config;
    private final ServingState serving;
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final OverloadLog overload;
    private final EffectSink out;
    private long nextScanNanos;
    /** The last scan at which this server had a quorum or answered reads; null before the first. */
    private @Nullable Now lastAvailable;

    /** The times from which the timeouts of one connection run. */
    public static final class Timers {
        private final long upNanos;
        private long lastHeardNanos;
        private long heldSinceNanos;
        private long waitingSinceNanos;

        Timers(Now now) {
            this.upNanos = now.nanos();
            this.lastHeardNanos = now.nanos();
        }

        /** Restarts the timeout for a silent client. */
        void heard(Now now) {
            lastHeardNanos = now.nanos();
        }

        /** Starts the timeout for this server to serve the connection. */
        public void startHolding(Now now) {
            heldSinceNanos = now.nanos();
        }

        /** Starts the deadline of a request that has become the connection's oldest. */
        public void startWaiting(Now now) {
            waitingSinceNanos = now.nanos();
        }

        long lastHeardNanos() {
            return lastHeardNanos;
        }
    }

    public ConnectionTimeouts(
            ClientServiceConfig config,
            ServingState serving,
            ClientConnections connections,
            ClientSessions sessions,
            OverloadLog overload,
            EffectSink out) {
        this.config = config;
        this.serving = serving;
        this.connections = connections;
        this.sessions = sessions;
        this.overload = overload;
        this.out = out;
    }

    /** Returns the time of the next scan, or Long.MAX_VALUE if there are no connections. */
    public long deadlineNanos() {
        return connections.isEmpty() ? Long.MAX_VALUE : nextScanNanos;
    }

    public boolean isDue(Now now) {
        return now.isAtOrAfter(deadlineNanos());
    }

    /** Schedules the next scan one full interval from now. */
    public void scheduleScan(Now now) {
        nextScanNanos = now.plusMillis(Math.max(1, config.tickMillis() / SCANS_PER_TICK));
    }

    /** Starts the timeout for held connections if the leader's lease has just ended. */
    public void noteEndOfLease(Now now) {
        if (serving.hasLeaseJustEnded(now)) {
            connections.all().forEach(link -> link.timers().startHolding(now));
        }
    }

    public void scan(Now now) {
        noteEndOfLease(now);
        scheduleScan(now);
        if (serving.hasQuorum() || serving.allowsHeldReads(now)) {
            lastAvailable = now;
        }
        for (ClientConnection link : connections.copy()) {
            link.requests().trim();
            link.output().trim();
            if (link.output().takeProgress()) {
                link.timers().startWaiting(now); // a response counts when it is sent, not when it is queued
            }
            boolean isServed = serving.serves(now, link);
            if (isUnread(link) && isServed) {
                sessions.recordActivity(now, link);
            }
            String reason = reason(now, link, isServed);
            boolean hasRequest = link.hasSession() && connections.admission().hasRequest(link);
            if (reason != null) {
                if (hasRequest && !isServed) {
                    // One line is enough, because all connections end for the same cause.
                    reportDeadline(now, link, 0);
                }
                connections.close(link, reason);
            } else if (hasRequest && !link.output().unread().isAwaited()) {
                checkOldestRequest(now, link);
            }
        }
    }

    private boolean isUnread(ClientConnection link) {
        return link.requests().isPaused() || connections.admission().isWaiting(link);
    }

    private void checkOldestRequest(Now now, ClientConnection link) {
        long millis = now.millisSince(link.timers().waitingSinceNanos);
        Overload cause = causeOfWait(link);
        if (millis > link.timeoutMillis()) {
            reportDeadline(now, link, link.sessionId());
            connections.close(link, "a request waited longer than its session timeout");
        } else if (millis >= LOGGED_WAIT_MILLIS && cause != null && cause != Overload.COMMIT_DELAYED) {
            overload.log(cause, link.sessionId(), now.wallMillis(), out, () -> "Delaying " + describeWait(now, link));
        }
    }

    /** Returns null if the oldest request waits for no other client or server. */
    private @Nullable Overload causeOfWait(ClientConnection link) {
        if (link.requests().hasUnresolved()) {
            return Overload.COMMIT_DELAYED;
        } else if (link.output().isWaitingForOthers()) {
            return Overload.RESPONSE_DELAYED;
        }
        return connections.admission().isWaiting(link) || link.requests().isWaitingForTurn()
                ? Overload.REQUEST_DELAYED
                : null;
    }

    private void reportDeadline(Now now, ClientConnection link, long subject) {
        overload.add(
                Overload.DEADLINE_EXCEEDED,
                subject,
                now.wallMillis(),
                out,
                () -> "Closing the connection of " + describeWait(now, link) + " The session stays open.");
    }

    private String describeWait(Now now, ClientConnection link) {
        long millis = now.millisSince(link.timers().waitingSinceNanos);
        Overload cause = causeOfWait(link);
        String awaited = "the rest of its bytes, or the check of its credentials.";
        if (!serving.serves(now, link)) {
            awaited = "a leader with a quorum.";
        } else if (cause == Overload.COMMIT_DELAYED) {
            awaited = "a commit. The leader's log names the slow server.";
        } else if (cause == Overload.RESPONSE_DELAYED) {
            awaited = "the large responses of other clients. Check their network, or raise -Xmx.";
        } else if (link.requests().isWaitingForTurn()) {
            awaited = "the writes of other clients, which request_throttle_max_requests limits.";
        } else if (cause == Overload.REQUEST_DELAYED) {
            awaited = "memory. Other requests fill the limit of "
                    + Sizes.memory(connections.admission().limitBytes()) + ", which grows with -Xmx.";
        }
        return RefusalLog.describe(link) + ": its request has waited " + millis + " ms for " + awaited;
    }

    /** Returns the reason to close the connection, or null to keep it. {@code isServed} is false while its frames are being held. */
    private @Nullable String reason(Now now, ClientConnection link, boolean isServed) {
        Timers timers = link.timers();
        if (link.isConnecting()) {
            if (!link.requests().hasHeld()) {
                return now.millisSince(timers.upNanos) > config.handshakeMillis() ? "connect request timed out" : null;
            }
            return now.millisSince(timers.heldSinceNanos) > config.tickMillis() ? "this server is not serving" : null;
        }
        if (!link.hasSession()) {
            return null;
        }
        if (!isServed) {
            return now.millisSince(timers.heldSinceNanos) > holdMillis(now, link) ? "this server is not serving" : null;
        }
        boolean isSilent = !isUnread(link) && now.millisSince(timers.lastHeardNanos) > link.timeoutMillis();
        return isSilent ? "no request received within the session timeout" : null;
    }

    /** Returns how long a connection may be held before its client has to try another server (ADR 5). */
    private int holdMillis(Now now, ClientConnection link) {
        int thirdMillis = link.timeoutMillis() / 3;
        boolean wasAvailable = lastAvailable != null && now.millisSince(lastAvailable.nanos()) <= RECONNECT_MILLIS;
        return wasAvailable ? thirdMillis : Math.min(thirdMillis, RECONNECT_MILLIS);
    }
}
