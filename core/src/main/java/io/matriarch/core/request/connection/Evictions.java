package io.matriarch.core.request.connection;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.connection.RefusalLog.Cause;
import io.matriarch.core.request.flow.SendWindow;
import io.matriarch.core.watch.WatchTable;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Closes connections to free memory, and logs each. A client gets every event or its session ends, so the session is closed too unless a
 * setWatches can restore all that the client waits for.
 */
public final class Evictions {
    private static final int RETRY_MILLIS = 1000;

    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final ServingState serving;
    private final WatchTable watches;
    private final SendWindow window;
    private final Queue<Eviction> pending = new ArrayDeque<>();

    /** The sessions to close, with the time of the next attempt. A request can be lost with the leader. */
    private final Map<Long, Long> ending = new LinkedHashMap<>();

    private long deadlineNanos = Long.MAX_VALUE;

    private record Eviction(ClientConnection link, Cause cause, String reason, boolean endsSession) {}

    public Evictions(
            ClientConnections connections,
            ClientSessions sessions,
            ServingState serving,
            WatchTable watches,
            SendWindow window) {
        this.connections = connections;
        this.sessions = sessions;
        this.serving = serving;
        this.watches = watches;
        this.window = window;
    }

    /** Frees the output of {@code link}, which may be done while watches fire. {@link #complete} must follow in the same step. */
    void begin(ClientConnection link, Cause cause, String reason) {
        pending.add(new Eviction(link, cause, reason, cause == Cause.WATCHES || couldMissEvents(link)));
        link.output().evict(window);
    }

    boolean couldMissEvents(ClientConnection link) {
        return link.output().unsentEventBytes() > 0
                || link.requests().hasSetWatchesInProgress()
                || watches.hasPersistent(link.id());
    }

    /** Closes the connections that were passed to {@link #begin}. */
    void complete(Now now) {
        for (Eviction next = pending.poll(); next != null; next = pending.poll()) {
            String outcome = next.endsSession ? ". The session ends, because it would miss events" : "";
            connections.refusals().evicted(now, next.link, next.cause, next.reason + outcome);
            connections.close(next.link, next.reason);
            if (next.endsSession) {
                end(now, next.link);
            }
        }
    }

    /** Handles a connection that the host closes because of one of its own limits. */
    void closedByHost(Now now, ClientConnection link) {
        if (couldMissEvents(link)) {
            end(now, link);
        }
    }

    /** Only schedules the request, which may not be submitted while a transaction is being applied. */
    private void end(Now now, ClientConnection link) {
        ending.put(link.sessionId(), now.nanos());
        deadlineNanos = now.nanos();
    }

    public long deadlineNanos() {
        return deadlineNanos;
    }

    @SuppressWarnings("NullAway") // predates the check
    public void tick(Now now) {
        if (!now.isAtOrAfter(deadlineNanos)) {
            return;
        }
        ending.keySet().removeIf(sessionId -> !sessions.isKnown(sessionId));
        deadlineNanos = ending.isEmpty() ? Long.MAX_VALUE : now.plusMillis(RETRY_MILLIS);
        for (long sessionId : List.copyOf(ending.keySet())) {
            if (now.isAtOrAfter(ending.get(sessionId))) {
                ending.put(sessionId, now.plusMillis(RETRY_MILLIS));
                sessions.end(sessionId, "a memory limit", connections, serving.upstream());
            }
        }
    }
}
