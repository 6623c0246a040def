package io.matriarch.server.link;

import io.matriarch.core.port.TraceEvent;
import java.util.LinkedHashMap;
import java.util.Map;

/** Logs one kind of message that a peer or a client can trigger repeatedly, under the server's rate limit. Core thread only. */
public final class RepeatedWarnings {
    private static final int HARMLESS_OCCURRENCES = 3;
    private static final int MAX_COUNTED_TEXTS = 1000;

    private final EventQueue events;
    private final TraceEvent.Topic topic;
    private final Map<String, Integer> occurrences = new LinkedHashMap<>();

    /** Creates a source of warnings about other servers. */
    public RepeatedWarnings(EventQueue events) {
        this(events, TraceEvent.Topic.ELECTION);
    }

    private RepeatedWarnings(EventQueue events, TraceEvent.Topic topic) {
        this.events = events;
        this.topic = topic;
    }

    /** Creates a source of warnings about clients. */
    public static RepeatedWarnings ofClients(EventQueue events) {
        return new RepeatedWarnings(events, TraceEvent.Topic.SESSION);
    }

    /** Creates a source of messages about learners. */
    public static RepeatedWarnings ofLearners(EventQueue events) {
        return new RepeatedWarnings(events, TraceEvent.Topic.ZAB);
    }

    /** Logs {@code text} and {@code detail} at the level INFO. Messages that differ only in the detail are repetitions. */
    public void notice(String text, String detail) {
        events.traceLimited(this, text, new TraceEvent.Notice(topic, text + detail));
    }

    /** Logs {@code text}, subject to the rate limit. */
    public void warn(String text) {
        events.traceLimited(this, text, new TraceEvent.Warning(topic, text));
    }

    /** Logs {@code text} from its fourth occurrence on, for conditions that are harmless when they are rare. */
    public void warnIfRepeated(String text) {
        if (occurrences.merge(text, 1, Integer::sum) > HARMLESS_OCCURRENCES) {
            warn(text);
        }
        if (occurrences.size() > MAX_COUNTED_TEXTS) {
            occurrences.remove(occurrences.keySet().iterator().next());
        }
    }
}
