package io.matriarch.server.link;

import io.matriarch.core.database.ReplicationMemory;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.TraceEvent;

/** The queue through which the ports deliver events to the core. Core thread only. */
public interface EventQueue {
    /** Queues {@code event}. The core processes it before the current iteration of the event loop ends. */
    void add(Event event);

    /** Runs {@code task} after the event loop has polled its sockets again, so that other connections are served first. */
    default void nextTurn(Runnable task) {
        task.run();
    }

    /** Returns a new id for an accepted connection. */
    LinkId nextLinkId();

    /** Whether the batch is so large that further requests should wait for {@link #nextTurn}, which must then defer its task. */
    default boolean isBatchFull() {
        return false;
    }

    /** Returns the monotonic time of the step whose effects are being performed. */
    default long steppedNanos() {
        return System.nanoTime();
    }

    /** Logs a trace event that originates in the host. */
    void trace(TraceEvent event);

    /** Like {@link #trace}, for a line that recurs with each retry. {@code kind} is a constant, and {@code subject} tells lines apart. */
    default void traceLimited(Object kind, Object subject, TraceEvent event) {
        trace(event);
    }

    /** The current limit of the packets that wait for peers. */
    default long logTailLimitBytes() {
        return ReplicationMemory.MAX_BACKLOG_BYTES;
    }

    /** Returns whether a complete request with this heap use may be delivered without asking the core, and if so counts it. */
    default boolean takeRequestCredit(long heapBytes) {
        return true;
    }
}
