package io.matriarch.core.request;

import io.matriarch.core.port.Now;
import org.jspecify.annotations.Nullable;

/** Scans the connections several times per tick, and closes those that have timed out. */
final class ConnectionTimeouts {
    private static final int SCANS_PER_TICK = 4;

    private final ClientServiceConfig config;
    private final ServingState serving;
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private long nextScanNanos;

    ConnectionTimeouts(
            ClientServiceConfig config, ServingState serving, ClientConnections connections, ClientSessions sessions) {
        this.config = config;
        this.serving = serving;
        this.connections = connections;
        this.sessions = sessions;
    }

    /** Returns the time of the next scan, or Long.MAX_VALUE if there are no connections. */
    long deadlineNanos() {
        return connections.isEmpty() ? Long.MAX_VALUE : nextScanNanos;
    }

    boolean isDue(Now now) {
        return now.isAtOrAfter(deadlineNanos());
    }

    /** Schedules the next scan one full interval from now. */
    void pause(Now now) {
        nextScanNanos = now.plusMillis(Math.max(1, config.tickMillis() / SCANS_PER_TICK));
    }

    void close(Now now) {
        pause(now);
        for (ClientConnection link : connections.copy()) {
            link.trim();
            boolean isServed = serving.serves(now, link);
            if (link.isPaused && isServed) {
                sessions.heardOf(now, link);
            }
            String reason = reason(now, link, isServed);
            if (reason != null) {
                connections.close(link, reason);
            }
        }
    }

    /** Returns the reason to close the connection, or null to keep it. {@code isServed} is false while its frames are being held. */
    private @Nullable String reason(Now now, ClientConnection link, boolean isServed) {
        if (link.phase == ClientConnection.Phase.CONNECTING) {
            if (link.inbox.isEmpty()) {
                return now.millisSince(link.upNanos) > config.handshakeMillis() ? "connect request timed out" : null;
            }
            return now.millisSince(link.heldSinceNanos) > config.tickMillis() ? "this server is not serving" : null;
        }
        if (!link.hasSession()) {
            return null;
        }
        if (!isServed) {
            return now.millisSince(link.heldSinceNanos) > link.timeoutMillis / 3 ? "this server is not serving" : null;
        }
        boolean isSilent = !link.isPaused && now.millisSince(link.lastHeardNanos) > link.timeoutMillis;
        return isSilent ? "no request received within the session timeout" : null;
    }
}
