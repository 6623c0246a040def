package io.matriarch.server.client;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.link.EventQueue;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Rate-limits warnings that clients can trigger: one of each kind per minute, with the number of suppressed warnings.
 * Core thread only.
 */
final class ClientWarnings {
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final EventQueue events;
    private final Map<Kind, Pause> pauses = new EnumMap<>(Kind.class);

    enum Kind {
        /** A connection that does not use the ZooKeeper protocol. */
        STRANGER,
        /** A connection that exceeds a limit. */
        REFUSED,
        TOO_LARGE,
        NOT_AUTHENTICATED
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
