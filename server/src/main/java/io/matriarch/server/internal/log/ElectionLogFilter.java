package io.matriarch.server.internal.log;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Demotes repetitive election events from INFO to DEBUG. A server without a leader may start a new round every few seconds for days, and
 * one that keeps losing its leader may do so many times per second. A separate warning explains why it is not serving.
 */
final class ElectionLogFilter {
    /** The number of consecutive failed rounds, or short periods of service, that are logged at their normal level. */
    static final int TOLD = 3;

    /** A server that has served for this long counts as stable. */
    static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The number of learners to track, which is more than any ensemble has. */
    private static final int MAX_LEARNERS = 300;

    private final LongSupplier nanos;
    private final Map<ServerId, Joins> learners = new TreeMap<>();
    private int rounds;
    private int services;
    private boolean isServing;
    private long servingNanos;

    private record Joins(int count, long nanos) {}

    /**
     * Creates the filter.
     *
     * @param nanos the monotonic clock
     */
    ElectionLogFilter(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns the log level for {@code event}. Call once for each event, in order. */
    TraceEvent.Level levelOf(TraceEvent event) {
        long now = nanos.getAsLong();
        if (isServing && now - servingNanos >= STEADY_NANOS) {
            rounds = 0;
            services = 0;
        }
        if (event instanceof TraceEvent.ElectionStarted) {
            rounds++;
            isServing = false;
        } else if (!isServing && isService(event)) {
            isServing = true;
            servingNanos = now;
            services++;
            rounds = services > TOLD ? TOLD + 1 : 0;
        }
        return event.level() == TraceEvent.Level.INFO && isRepeated(now, event)
                ? TraceEvent.Level.DEBUG
                : event.level();
    }

    private static boolean isService(TraceEvent event) {
        return event instanceof TraceEvent.LeaderEstablished
                || (event instanceof TraceEvent.PhaseEntered entered
                        && entered.phase().equals("broadcast"));
    }

    private boolean isRepeated(long now, TraceEvent event) {
        if (event instanceof TraceEvent.LearnerSynced synced) {
            return joins(now, synced.learner()) > TOLD;
        }
        return rounds > TOLD && event.topic() == TraceEvent.Topic.ELECTION && !(event instanceof TraceEvent.Notice);
    }

    private int joins(long now, ServerId learner) {
        Joins before = learners.get(learner);
        int count = before != null && now - before.nanos() < STEADY_NANOS ? before.count() + 1 : 1;
        if (learners.size() >= MAX_LEARNERS) {
            learners.clear();
        }
        learners.put(learner, new Joins(count, now));
        return count;
    }
}
