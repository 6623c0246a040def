package io.matriarch.core.zab.leader;

import io.matriarch.core.database.ReplicationMemory;
import io.matriarch.core.database.ReplicationMemory.Pressure;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.ZabContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Delays requests before they are proposed while there is {@link ReplicationPressure} (ZAB-R36). A session's occasional small requests
 * overtake those of other sessions, so that elections and locks keep working. The requests of one session stay in order.
 */
final class WriteThrottle {
    private static final int SMALL_BYTES = 2 << 10;
    /** The number of writes with which a session may overtake in each period. */
    private static final int WRITES_PER_PERIOD = 16;

    private static final int PERIOD_MILLIS = 1_000;
    /** Pressure also ends without an event, when a server turns out to be stalled. */
    private static final int POLL_MILLIS = 50;

    enum Kind {
        WRITE,
        SYNC,
        REVALIDATION
    }

    /** {@code orders} identifies the sequences in which the request must keep its place. */
    private record Delayed(
            @Nullable LearnerLink origin, List<Object> orders, long heapBytes, long dueNanos, Runnable request) {}

    private record SyncsOf(@Nullable LearnerLink origin) {}

    private final ZabContext zab;
    private final LearnerLinks links;
    private final ReplicationPressure pressure;
    private final Deque<Delayed> delayed = new ArrayDeque<>();
    private final Map<Object, Integer> delayedByOrder = new HashMap<>();
    private final Map<Long, Integer> overtakes = new HashMap<>();
    private long delayedBytes;
    private long periodEndNanos;

    WriteThrottle(ZabContext zab, LearnerLinks links, ReplicationPressure pressure) {
        this.zab = zab;
        this.links = links;
        this.pressure = pressure;
        this.periodEndNanos = zab.now().nanos();
    }

    /** Runs {@code request} now or in a later step. {@code origin} is null for this server's own clients. */
    void submit(@Nullable LearnerLink origin, long sessionId, Kind kind, int sizeBytes, Runnable request) {
        Pressure current = kind == Kind.WRITE ? pressure.current() : Pressure.NONE;
        if (current == Pressure.NONE && delayed.isEmpty()) {
            request.run();
            return;
        }
        List<Object> orders = ordersOf(origin, sessionId, kind);
        if (orders.stream().noneMatch(delayedByOrder::containsKey)
                && (kind != Kind.WRITE || (current != Pressure.CRITICAL && mayOvertake(sessionId, sizeBytes)))) {
            request.run();
            return;
        }
        // The requests of this server's own clients are already counted.
        long heapBytes = origin == null ? 0 : ReplicationMemory.ENTRY_BYTES + HeapEstimate.ofArray(sizeBytes);
        delayed.add(new Delayed(
                origin, orders, heapBytes, zab.now().plusMillis(zab.limits().syncMillis()), request));
        delayedBytes += heapBytes;
        orders.forEach(order -> delayedByOrder.merge(order, 1, Integer::sum));
    }

    private List<Object> ordersOf(@Nullable LearnerLink origin, long sessionId, Kind kind) {
        // Compat: a ZooKeeper learner, also behind an observer master, expects all its requests in order.
        if (origin != null
                && (!origin.has(Capabilities.CUMULATIVE) || zab.observers().isServed())) {
            return List.of(sessionId, origin);
        }
        return kind == Kind.SYNC ? List.of(sessionId, new SyncsOf(origin)) : List.of(sessionId);
    }

    private boolean mayOvertake(long sessionId, int sizeBytes) {
        if (zab.now().isAtOrAfter(periodEndNanos)) {
            periodEndNanos = zab.now().plusMillis(PERIOD_MILLIS);
            overtakes.clear();
        }
        return sizeBytes <= SMALL_BYTES && overtakes.merge(sessionId, 1, Integer::sum) <= WRITES_PER_PERIOD;
    }

    /** Runs the requests that need not or cannot wait any longer. */
    void advance() {
        while (!delayed.isEmpty() && (isOverdue() || pressure.current() == Pressure.NONE)) {
            Delayed next = delayed.remove();
            removed(next);
            next.request.run();
        }
    }

    /** A Matriarch learner with the same heap forwards about one share. A ZooKeeper learner has no such limit. */
    private boolean isOverdue() {
        ReplicationMemory buffers = zab.history().buffers();
        return zab.now().isAtOrAfter(delayed.element().dueNanos)
                || delayedBytes
                        > buffers.tailLimitBytes() + Math.min(2, links.all().size()) * buffers.shareBytes();
    }

    /** Discards the requests of a closed connection. */
    void forget(LearnerLink link) {
        delayed.stream().filter(request -> request.origin == link).forEach(this::removed);
        delayed.removeIf(request -> request.origin == link);
    }

    private void removed(Delayed request) {
        delayedBytes -= request.heapBytes;
        request.orders.forEach(
                order -> delayedByOrder.computeIfPresent(order, (key, count) -> count == 1 ? null : count - 1));
    }

    boolean isEmpty() {
        return delayed.isEmpty();
    }

    long deadlineNanos() {
        return delayed.isEmpty() ? Long.MAX_VALUE : zab.now().plusMillis(POLL_MILLIS);
    }
}
