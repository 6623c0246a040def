package io.matriarch.testkit;

import io.matriarch.core.port.TraceEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;

/** A bounded, chronological record of server events and test actions. Thread-safe. */
final class Transcript {
    /** The number of lines to keep. An election among five servers produces about a hundred. */
    static final int MAX_LINES = 2_000;

    private final long beganNanos = System.nanoTime();
    private final Deque<Line> lines = new ArrayDeque<>();
    private long forgotten;

    private record Line(long nanos, String who, Object what) {}

    /** Records a server event. */
    void traced(long sid, TraceEvent event) {
        // TRACE events, one per election message, are too verbose.
        if (event.level() != TraceEvent.Level.TRACE) {
            add("s" + sid, event);
        }
    }

    /** Records a test action. */
    void note(String what) {
        add("**", what);
    }

    private synchronized void add(String who, Object what) {
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
            forgotten++;
        }
        lines.addLast(new Line(System.nanoTime(), who, what));
    }

    /** Formats one line per event: the seconds since the ensemble was created, the server, and the event. */
    synchronized String text() {
        StringBuilder text = new StringBuilder();
        if (forgotten > 0) {
            text.append("  ... ").append(forgotten).append(" earlier lines omitted\n");
        }
        for (Line line : lines) {
            String what = line.what instanceof TraceEvent.Warning warning ? warning.text() : line.what.toString();
            text.append(String.format(Locale.ROOT, "%10.3f %-3s ", (line.nanos - beganNanos) / 1e9, line.who))
                    .append(what)
                    .append('\n');
        }
        return text.toString();
    }
}
