package io.matriarch.server.history;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.history.SessionEvent.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps the latest event of each kind for recent sessions, in memory. Used on the event loop, where the core traces these events. */
public final class RecentSessionEvents {
    /** About 1 MB. */
    private static final int MAX_EVENTS = 3_000;

    private final Map<Key, SessionEvent> events = new LinkedHashMap<>();
    private final long server;

    private record Key(long session, Kind kind) {}

    public RecentSessionEvents(long server) {
        this.server = server;
    }

    /** Receives every trace event. */
    public void traced(TraceEvent event) {
        if (event instanceof TraceEvent.SessionDisconnected lost) {
            add(lost.sessionId(), Kind.DISCONNECTED, lost.client(), lost.reason());
        } else if (event instanceof TraceEvent.SessionTimedOut timedOut) {
            add(timedOut.sessionId(), Kind.TIMED_OUT, "", "");
        } else if (event instanceof TraceEvent.SessionExpired expired) {
            add(expired.sessionId(), Kind.EXPIRED, expired.client(), expired.connection());
        }
    }

    private void add(long session, Kind kind, String client, String connection) {
        Key key = new Key(session, kind);
        events.remove(key);
        events.put(key, new SessionEvent(kind, System.currentTimeMillis(), server, client, connection));
        if (events.size() > MAX_EVENTS) {
            events.remove(events.keySet().iterator().next());
        }
    }

    public List<SessionEvent> of(long session) {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.ofNullable(events.get(new Key(session, kind))))
                .toList();
    }
}
