package io.matriarch.server.link;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.internal.Internal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Rate-limits warnings that a peer can trigger repeatedly. A message is logged the first time. Repeats are logged with a count, at
 * intervals that double from {@link #FIRST_PAUSE_SECONDS} to {@link #LAST_PAUSE_SECONDS}. Core thread only.
 */
public final class RepeatedWarnings {
    /** The number of distinct messages to track. The oldest is evicted first. */
    static final int MAX_TEXTS = 64;

    static final int FIRST_PAUSE_SECONDS = 10;
    static final int LAST_PAUSE_SECONDS = 640;

    /** The same limit for clients, which are more numerous and may each cause a distinct message. */
    static final int CLIENT_TEXTS = 1000;

    static final int CLIENT_LINES_PER_MINUTE = 30;
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final EventQueue events;
    private final LongSupplier nanos;
    private final TraceEvent.Topic topic;
    private final int maxTexts;
    private final int linesPerMinute;
    private final Map<String, Repetitions> repetitions = new LinkedHashMap<>();
    private long minuteNanos;
    private int linesInMinute;
    private int leftOut;

    private static final class Repetitions {
        int count;
        long dueNanos;
        long pauseSeconds = FIRST_PAUSE_SECONDS;
    }

    /** Creates a limiter that logs to {@code events}. */
    public RepeatedWarnings(EventQueue events) {
        this(events, System::nanoTime);
    }

    /** Creates a limiter with the monotonic clock {@code nanos}. */
    RepeatedWarnings(EventQueue events, LongSupplier nanos) {
        this(events, nanos, TraceEvent.Topic.ELECTION, MAX_TEXTS, Integer.MAX_VALUE);
    }

    private RepeatedWarnings(
            EventQueue events, LongSupplier nanos, TraceEvent.Topic topic, int maxTexts, int linesPerMinute) {
        this.events = events;
        this.nanos = nanos;
        this.topic = topic;
        this.maxTexts = maxTexts;
        this.linesPerMinute = linesPerMinute;
        this.minuteNanos = nanos.getAsLong();
    }

    /**
     * Creates a limiter for client warnings. There may be thousands of clients, so it also logs at most {@link #CLIENT_LINES_PER_MINUTE}
     * lines per minute.
     */
    public static RepeatedWarnings ofClients(EventQueue events) {
        return ofClients(events, System::nanoTime);
    }

    static RepeatedWarnings ofClients(EventQueue events, LongSupplier nanos) {
        return new RepeatedWarnings(events, nanos, TraceEvent.Topic.SESSION, CLIENT_TEXTS, CLIENT_LINES_PER_MINUTE);
    }

    /** Creates a limiter for messages about learners. */
    @Internal
    public static RepeatedWarnings ofLearners(EventQueue events) {
        return new RepeatedWarnings(events, System::nanoTime, TraceEvent.Topic.ZAB, MAX_TEXTS, Integer.MAX_VALUE);
    }

    /** Logs {@code text} and {@code detail} at the level INFO. Messages that differ only in the detail are repetitions. */
    @Internal
    public void notice(String text, String detail) {
        log(text, 1, suffix -> new TraceEvent.Notice(topic, text + detail + suffix));
    }

    /** Logs {@code text}, subject to the rate limit. */
    public void warn(String text) {
        warn(text, 1);
    }

    /** Logs {@code text} from its fourth occurrence on, for conditions that are harmless when they are rare. */
    public void warnIfRepeated(String text) {
        warn(text, 4);
    }

    private void warn(String text, int least) {
        log(text, least, suffix -> new TraceEvent.Warning(topic, text + suffix));
    }

    private void log(String text, int least, Function<String, TraceEvent> withSuffix) {
        long now = nanos.getAsLong();
        Repetitions repetition = repetitions.computeIfAbsent(text, added -> new Repetitions());
        if (repetitions.size() > maxTexts) {
            repetitions.remove(repetitions.keySet().iterator().next());
        }
        repetition.count++;
        if (repetition.count == least || (repetition.count > least && now - repetition.dueNanos >= 0)) {
            repetition.dueNanos = now + TimeUnit.SECONDS.toNanos(repetition.pauseSeconds);
            repetition.pauseSeconds = Math.min(2 * repetition.pauseSeconds, LAST_PAUSE_SECONDS);
            trace(withSuffix, repetition.count == 1 ? "" : " (" + repetition.count + " times)", now);
        }
    }

    private void trace(Function<String, TraceEvent> withSuffix, String count, long now) {
        if (now - minuteNanos >= MINUTE_NANOS) {
            minuteNanos = now;
            linesInMinute = 0;
        }
        if (linesInMinute++ >= linesPerMinute) {
            leftOut++;
            return;
        }
        String others = leftOut == 0 ? "" : "; " + leftOut + " similar warnings were suppressed";
        leftOut = 0;
        events.trace(withSuffix.apply(count + others));
    }
}
