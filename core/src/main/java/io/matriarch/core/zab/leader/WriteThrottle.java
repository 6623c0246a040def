package io.matriarch.core.zab.leader;

import io.matriarch.core.database.ReplicationMemory;
import io.matriarch.core.database.ReplicationMemory.Pressure;
import io.matriarch.core.port.Now;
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
 * overtake those of other sessions, so that elections and locks keep working. A session that writes little waits in a separate queue, for a
 * second at most. The requests of one session stay in order.
 */
final class WriteThrottle {
    private static final int SMALL_BYTES = 2 << 10;
    /** The number of writes with which a session may overtake in each period. */
    private static final int WRITES_PER_PERIOD = 16;

    private static final int PERIOD_MILLIS = 1_000;
    /** Pressure also ends without an event, when a server turns out to be stalled. */
    private static final int POLL_MILLIS = 50;

    /** The heap use of the writes that a session may put into the short queue within syncLimit. */
    private static final int BRIEF_BYTES = 64 << 10;

    private static final int BRIEF_MILLIS = 1_000;

    /**
     * A client's pings wait behind its write. It may have been idle for a third of its session timeout, and disconnects after two thirds
     * without a response. A request therefore waits for at most that timeout divided by this number.
     */
    private static final int SESSION_TIMEOUT_DIVISOR = 4;

    enum Kind {
        WRITE,
        SYNC,
        REVALIDATION
    }

    /** {@code orders} identifies the sequences in which the request must keep its place. */
    private record Delayed(
            @Nullable LearnerLink origin, List<Object> orders, long heapBytes, long dueNanos, Runnable request) {}

    private record SyncsOf(@Nullable LearnerLink origin) {}

    /** Delayed requests, oldest first. */
    private static final class Lane {
        final Deque<Delayed> requests = new ArrayDeque<>();
        /** The requests that no later one is due before, so the first has the earliest deadline. */
        final Deque<Delayed> urgent = new ArrayDeque<>();

        final Map<Object, Integer> countByOrder = new HashMap<>();
        long heapBytes;

        boolean hasAnyOf(List<Object> orders) {
            return orders.stream().anyMatch(countByOrder::containsKey);
        }

        boolean isDue(Now now) {
            return !urgent.isEmpty() && now.isAtOrAfter(urgent.element().dueNanos);
        }

        private void trackDeadline(Delayed request) {
            while (!urgent.isEmpty() && urgent.getLast().dueNanos - request.dueNanos > 0) {
                urgent.removeLast();
            }
            urgent.add(request);
        }

        void add(Delayed request) {
            requests.add(request);
            trackDeadline(request);
            heapBytes += request.heapBytes;
            request.orders.forEach(order -> countByOrder.merge(order, 1, Integer::sum));
        }

        void runFirst() {
            Delayed first = requests.remove();
            if (urgent.element().dueNanos == first.dueNanos) {
                urgent.remove();
            }
            removed(first);
            first.request.run();
        }

        void forget(LearnerLink link) {
            requests.stream().filter(request -> request.origin == link).forEach(this::removed);
            requests.removeIf(request -> request.origin == link);
            urgent.clear();
            requests.forEach(this::trackDeadline);
        }

        private void removed(Delayed request) {
            heapBytes -= request.heapBytes;
            request.orders.forEach(
                    order -> countByOrder.computeIfPresent(order, (key, count) -> count == 1 ? null : count - 1));
        }
    }

    private final ZabContext zab;
    private final LearnerLinks links;
    private final ReplicationPressure pressure;
    private final Lane delayed = new Lane();
    /** No request in this queue must follow one in {@link #delayed}. */
    private final Lane brief = new Lane();

    private final Map<Long, Long> briefBytesBySession = new HashMap<>();
    private final Map<Long, Integer> overtakes = new HashMap<>();
    private long periodEndNanos;
    private long briefPeriodEndNanos;

    WriteThrottle(ZabContext zab, LearnerLinks links, ReplicationPressure pressure) {
        this.zab = zab;
        this.links = links;
        this.pressure = pressure;
        this.periodEndNanos = zab.now().nanos();
        this.briefPeriodEndNanos = periodEndNanos;
    }

    /** Runs {@code request} now or in a later step. {@code origin} is null for this server's own clients. */
    void submit(@Nullable LearnerLink origin, long sessionId, Kind kind, int sizeBytes, Runnable request) {
        Pressure current = kind == Kind.WRITE ? pressure.current() : Pressure.NONE;
        if (current == Pressure.NONE && isEmpty()) {
            request.run();
            return;
        }
        List<Object> orders = ordersOf(origin, sessionId, kind);
        boolean isBehindDelayed = delayed.hasAnyOf(orders);
        if (!isBehindDelayed
                && !brief.hasAnyOf(orders)
                && (kind != Kind.WRITE || (current != Pressure.CRITICAL && mayOvertake(sessionId, sizeBytes)))) {
            request.run();
            return;
        }
        long entryBytes = ReplicationMemory.ENTRY_BYTES + HeapEstimate.ofArray(sizeBytes);
        boolean isBrief = !isBehindDelayed && mayWaitBriefly(sessionId, entryBytes);
        long limitMillis = maxDelayMillis(sessionId);
        long dueNanos = zab.now().plusMillis(isBrief ? Math.min(BRIEF_MILLIS, limitMillis) : limitMillis);
        // The requests of this server's own clients are already counted.
        (isBrief ? brief : delayed)
                .add(new Delayed(origin, orders, origin == null ? 0 : entryBytes, dueNanos, request));
    }

    private long maxDelayMillis(long sessionId) {
        int timeoutMillis = zab.history().tree().sessions().getOrDefault(sessionId, Integer.MAX_VALUE);
        return Math.min(zab.limits().syncMillis(), timeoutMillis / SESSION_TIMEOUT_DIVISOR);
    }

    private boolean mayWaitBriefly(long sessionId, long entryBytes) {
        if (zab.now().isAtOrAfter(briefPeriodEndNanos)) {
            briefPeriodEndNanos = zab.now().plusMillis(zab.limits().syncMillis());
            briefBytesBySession.clear();
        }
        return briefBytesBySession.merge(sessionId, entryBytes, Long::sum) <= BRIEF_BYTES;
    }

    /** Compat: a ZooKeeper learner, also behind an observer master, expects all its requests in order. */
    boolean needsOrder(@Nullable LearnerLink origin) {
        return origin != null
                && (!origin.has(Capabilities.CUMULATIVE) || zab.observers().isServed());
    }

    private List<Object> ordersOf(@Nullable LearnerLink origin, long sessionId, Kind kind) {
        if (origin != null && needsOrder(origin)) {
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
        while (!isEmpty() && (isOverdue() || pressure.current() == Pressure.NONE)) {
            (brief.requests.isEmpty() ? delayed : brief).runFirst();
        }
    }

    /** A Matriarch learner with the same heap forwards about one share. A ZooKeeper learner has no such limit. */
    private boolean isOverdue() {
        ReplicationMemory buffers = zab.history().buffers();
        return brief.isDue(zab.now())
                || delayed.isDue(zab.now())
                || brief.heapBytes + delayed.heapBytes
                        > buffers.tailLimitBytes() + Math.min(2, links.all().size()) * buffers.shareBytes();
    }

    /** Discards the requests of a closed connection. */
    void forget(LearnerLink link) {
        brief.forget(link);
        delayed.forget(link);
    }

    boolean isEmpty() {
        return brief.requests.isEmpty() && delayed.requests.isEmpty();
    }

    long deadlineNanos() {
        return isEmpty() ? Long.MAX_VALUE : zab.now().plusMillis(POLL_MILLIS);
    }
}
