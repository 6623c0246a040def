package io.matriarch.server.client;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.link.EventQueue;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Warnings that clients can cause as often as they like: at most one of each kind in a minute, and it tells how many were
 * left out. For the core thread only.
 */
final class ClientWarnings {
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final EventQueue events;
    private final Map<Kind, Pause> pauses = new EnumMap<>(Kind.class);

    enum Kind {
        /** A caller that is no client. */
        STRANGER,
        /** A connection beyond a bound. */
        REFUSED,
        TOO_LARGE,
        /** A connection that is closed to free memory. */
        MEMORY,
        NOT_AUTHENTICATED,
        NOT_READING
    }

    private record Pause(long untilNanos, int leftOut) {}

    ClientWarnings(EventQueue events) {
        this.events = events;
    }

    void warn(Kind kind, String text) {
        long now = System.nanoTime();
        Pause pause = pauses.get(kind);
        if (pause != null && now - pause.untilNanos < 0) {
            pauses.put(kind, new Pause(pause.untilNanos, pause.leftOut + 1));
            return;
        }
        pauses.put(kind, new Pause(now + PAUSE_NANOS, 0));
        String more =
                pause == null || pause.leftOut == 0 ? "" : " (" + pause.leftOut + " similar warnings were suppressed)";
        events.trace(new TraceEvent.Warning(TraceEvent.Topic.SESSION, text + more));
    }
}
