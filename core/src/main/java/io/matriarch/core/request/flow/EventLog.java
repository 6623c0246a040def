package io.matriarch.core.request.flow;

import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.WatchEvent;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores each queued watch event once, however many connections wait for it. Events are appended to segments, and a connection's queue has
 * one {@link Run} for each segment, with a bit for each of its events.
 */
final class EventLog {
    private static final int SEGMENT_EVENTS = 256;
    private static final int SEGMENT_BYTES = 56 + 2 * Integer.BYTES * SEGMENT_EVENTS;

    /** A run, its bits and its slot in a queue. */
    private static final int RUN_BYTES = 104;

    /** A {@link Reply} and its {@link WatchEvent}, without the path. */
    private static final int EVENT_BYTES = 56;

    private Segment newest = new Segment();
    private long heapBytes;

    private static final class Segment {
        final @Nullable Reply[] events = new Reply[SEGMENT_EVENTS];

        /** The number of connections that wait for each event. */
        final int[] readers = new int[SEGMENT_EVENTS];

        int size;
        int runs;
    }

    /** Consecutive events of one connection. A queue never holds an empty run. */
    static final class Run implements Unsent {
        private final Segment segment;
        private final BitSet slots = new BitSet(SEGMENT_EVENTS);

        private Run(Segment segment) {
            this.segment = segment;
        }

        boolean isEmpty() {
            return slots.isEmpty();
        }

        Reply first() {
            return Objects.requireNonNull(segment.events[slots.nextSetBit(0)]);
        }
    }

    long heapBytes() {
        return heapBytes;
    }

    /**
     * Stores an event for a queue that ends with {@code tail}. Consecutive calls with the same {@link WatchEvent} instance share it.
     *
     * @return the run to append to the queue, or null if the event extends {@code tail}
     */
    @SuppressWarnings("ReferenceEquality") // equal events of two changes are two events
    @Nullable
    Run add(@Nullable Unsent tail, Reply event) {
        Reply last = newest.size == 0 ? null : newest.events[newest.size - 1];
        if (last == null || last.body() != event.body()) {
            newest = newest.size == SEGMENT_EVENTS ? new Segment() : newest;
            newest.events[newest.size++] = event;
            heapBytes += heapBytesOf(event);
        }
        Run run = runAfter(tail);
        run.slots.set(newest.size - 1);
        newest.readers[newest.size - 1]++;
        return run == tail ? null : run;
    }

    private Run runAfter(@Nullable Unsent tail) {
        if (tail instanceof Run run && run.segment == newest) {
            return run;
        }
        Run run = new Run(newest);
        heapBytes += RUN_BYTES + (newest.runs++ == 0 ? SEGMENT_BYTES : 0);
        return run;
    }

    /** Removes and returns the first event of {@code run}. */
    Reply remove(Run run) {
        Reply event = run.first();
        int slot = run.slots.nextSetBit(0);
        run.slots.clear(slot);
        if (--run.segment.readers[slot] == 0) {
            run.segment.events[slot] = null;
            heapBytes -= heapBytesOf(event);
        }
        if (run.isEmpty()) {
            heapBytes -= RUN_BYTES + (--run.segment.runs == 0 ? SEGMENT_BYTES : 0);
        }
        return event;
    }

    @SuppressWarnings("NullAway") // predates the check
    private static long heapBytesOf(Reply event) {
        return EVENT_BYTES + HeapEstimate.ofString(((WatchEvent) event.body()).path());
    }
}
