package io.matriarch.server.client;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.link.EventQueue;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Rate-limits warnings that clients can trigger: one of each kind per minute, with the number of suppressed warnings.
 * Evictions get more lines, so that one client does not hide another. Core thread only.
 */
final class ClientWarnings {
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int EVICTION_LINES = 20;

    private final EventQueue events;
    private final Map<Kind, Pause> pauses = new EnumMap<>(Kind.class);

    enum Kind {
        /** A connection that does not use the ZooKeeper protocol. */
        STRANGER,
        /** A connection that exceeds a limit. */
        REFUSED,
        TOO_LARGE,
        /** A connection that is closed to free memory. */
        MEMORY,
        /** A request that waits for memory. */
        DELAYED,
        NOT_AUTHENTICATED,
        NOT_READING
    }

    private record Pause(long untilNanos, int lines, int leftOut) {}

    ClientWarnings(EventQueue events) {
        this.events = events;
    }

    void warn(Kind kind, String text) {
        long now = System.nanoTime();
        Pause pause = pauses.get(kind);
        if (pause != null && now - pause.untilNanos < 0) {
            if (pause.lines >= (kind == Kind.MEMORY || kind == Kind.NOT_READING ? EVICTION_LINES : 1)) {
                pauses.put(kind, new Pause(pause.untilNanos, pause.lines, pause.leftOut + 1));
                return;
            }
            pauses.put(kind, new Pause(pause.untilNanos, pause.lines + 1, 0));
        } else {
            pauses.put(kind, new Pause(now + PAUSE_NANOS, 1, 0));
        }
        String more =
                pause == null || pause.leftOut == 0 ? "" : " (" + pause.leftOut + " similar warnings were suppressed)";
        events.trace(new TraceEvent.Warning(TraceEvent.Topic.SESSION, text + more));
    }
}
