package io.matriarch.core.request.connection;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.ClientServiceConfig;
import org.jspecify.annotations.Nullable;

/** Scans the connections several times per tick, and closes those that have timed out. */
public final class ConnectionTimeouts {
    private static final int SCANS_PER_TICK = 4;

    private final ClientServiceConfig config;
    private final ServingState serving;
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private long nextScanNanos;

    /** The times from which the timeouts of one connection run. */
    public static final class Timers {
        private final long upNanos;
        private long lastHeardNanos;
        private long heldSinceNanos;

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

        long lastHeardNanos() {
            return lastHeardNanos;
        }
    }

    public ConnectionTimeouts(
            ClientServiceConfig config, ServingState serving, ClientConnections connections, ClientSessions sessions) {
        this.config = config;
        this.serving = serving;
        this.connections = connections;
        this.sessions = sessions;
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
        for (ClientConnection link : connections.copy()) {
            link.requests().trim();
            link.output().trim();
            boolean isServed = serving.serves(now, link);
            if (link.requests().isPaused() && isServed) {
                sessions.recordActivity(now, link);
            }
            String reason = reason(now, link, isServed);
            if (reason != null) {
                connections.close(link, reason);
            }
        }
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
            return now.millisSince(timers.heldSinceNanos) > link.timeoutMillis() / 3
                    ? "this server is not serving"
                    : null;
        }
        boolean isSilent = !link.requests().isPaused() && now.millisSince(timers.lastHeardNanos) > link.timeoutMillis();
        return isSilent ? "no request received within the session timeout" : null;
    }
}
