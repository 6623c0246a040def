package io.matriarch.sim.time;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The queue of scheduled events, ordered by virtual time in nanoseconds since the start of the run. Simultaneous events run in the order in
 * which they were scheduled.
 */
public final class EventHeap {
    /** A scheduled event; {@link #cancel} makes it a no-op. */
    public static final class Scheduled implements Comparable<Scheduled> {
        private final long nanos;
        private final long order;
        private @Nullable Runnable action;

        private Scheduled(long nanos, long order, Runnable action) {
            this.nanos = nanos;
            this.order = order;
            this.action = action;
        }

        /** Returns the virtual time at which the event is due. */
        public long nanos() {
            return nanos;
        }

        public void cancel() {
            action = null;
        }

        @Override
        public int compareTo(Scheduled other) {
            int byTime = Long.compare(nanos, other.nanos);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(order);
        }
    }

    private final PriorityQueue<Scheduled> heap = new PriorityQueue<>();
    private long nowNanos;
    private long nextOrder;
    private long executed;

    /** Returns the current virtual time. */
    public long nowNanos() {
        return nowNanos;
    }

    /** Returns the number of events executed so far. */
    public long executed() {
        return executed;
    }

    /** Schedules an action after {@code delayNanos}. A negative delay is treated as 0. */
    public Scheduled after(long delayNanos, Runnable action) {
        return at(nowNanos + Math.max(0, delayNanos), action);
    }

    /** Schedules an action at this time, or now if the time has passed. */
    public Scheduled at(long nanos, Runnable action) {
        Scheduled scheduled = new Scheduled(Math.max(nowNanos, nanos), nextOrder++, action);
        heap.add(scheduled);
        return scheduled;
    }

    /** Runs all events that are due up to and including {@code untilNanos}, and advances the clock to that time. */
    public void runUntil(long untilNanos) {
        while (!heap.isEmpty() && heap.peek().nanos <= untilNanos) {
            Scheduled next = heap.poll();
            nowNanos = next.nanos;
            Runnable action = next.action;
            if (action != null) {
                executed++;
                action.run();
            }
        }
        nowNanos = Math.max(nowNanos, untilNanos);
    }
}
