package io.matriarch.core.request;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import org.jspecify.annotations.Nullable;

/** Scans the connections several times per tick, and closes those that have timed out or have stopped reading. */
final class ConnectionTimeouts {
    private static final int SCANS_PER_TICK = 4;

    private final ClientServiceConfig config;
    private final ServingState serving;
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final SendWindow window;
    private final EffectSink out;
    private long nextScanNanos;

    ConnectionTimeouts(
            ClientServiceConfig config,
            ServingState serving,
            ClientConnections connections,
            ClientSessions sessions,
            SendWindow window,
            EffectSink out) {
        this.config = config;
        this.serving = serving;
        this.connections = connections;
        this.sessions = sessions;
        this.window = window;
        this.out = out;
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
            } else if (window.hasTooManyEvents(link)) {
                closeUnread(link);
            }
        }
    }

    /**
     * Closes a connection with too many unread events. Events cannot be dropped, so the client must reconnect and set its watches again.
     */
    private void closeUnread(ClientConnection link) {
        String reason = "the client is not reading, and " + link.unsentEventBytes + " bytes of watch events are queued";
        window.drop(link);
        connections.close(link, reason);
        String session = "session 0x" + Long.toHexString(link.sessionId) + " at " + link.address;
        out.trace(new TraceEvent.Warning(
                TraceEvent.Topic.SESSION, "Closing the connection of " + session + ": " + reason));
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
