package io.matriarch.core.request.flow;

import io.matriarch.core.port.Now;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The connections whose next output waits for memory or for a view of the tree. The order is fair queuing: a small response passes a large
 * one, but only until the small ones together have had as much.
 *
 * <p>An <i>urgent</i> waiter blocks those after it, and slow readers are closed to make room for it. A waiter is <i>patient</i> instead for a
 * while if it is a slow reader itself, or if no room could be made. It then takes only memory that is free or held by stalled readers.
 */
public final class OutputQueue {
    /** The time after which slow readers are closed for the first waiter. */
    private static final int OVERDUE_MILLIS = 300;

    private static final int URGENT_MILLIS = 1200;
    private static final int PATIENT_MILLIS = 5000;

    private final NavigableSet<Waiter> urgent = new TreeSet<>(Waiter.ORDER);
    private final NavigableSet<Waiter> patient = new TreeSet<>(Waiter.ORDER);

    /** The weight that each waiter would have received by now if all were served at once. */
    private long virtualTime;

    /** The place of one connection in the queue. It is a base class to save an object for each connection. */
    abstract static class Place {
        private @Nullable Waiter waiter;

        /** Whether the next output waits for memory or views that other clients hold. */
        public boolean isWaitingForOthers() {
            return waiter != null;
        }
    }

    public static final class Waiter {
        private static final Comparator<Waiter> ORDER = Comparator.<Waiter>comparingLong(waiter -> waiter.finish)
                .thenComparingLong(waiter -> waiter.output.id().value());

        private final ConnectionOutput output;
        private final ReadCost cost;
        private final long finish;

        /** When a scan first saw it in its current queue, and at the head of the urgent one. */
        private @Nullable Now queuedSince;

        private @Nullable Now firstSince;

        private Waiter(ConnectionOutput output, ReadCost cost, long finish) {
            this.output = output;
            this.cost = cost;
            this.finish = finish;
        }

        public ConnectionOutput output() {
            return output;
        }

        public ReadCost cost() {
            return cost;
        }

        /** How long it has been the next waiter without getting room. */
        public long blockedMillis(Now now) {
            return firstSince == null ? 0 : now.millisSince(firstSince.nanos());
        }
    }

    public boolean isEmpty() {
        return urgent.isEmpty() && patient.isEmpty();
    }

    /** Returns whether the output may be built now. If not, queues the connection. */
    boolean admit(ConnectionOutput output, ReadCost cost, boolean fits) {
        long finish = virtualTime + cost.weight();
        if (fits && (urgent.isEmpty() || (!output.unread().isSlowReader() && finish < urgent.first().finish))) {
            served(cost);
            return true;
        }
        add(new Waiter(output, cost, finish), output.unread().isSlowReader() ? patient : urgent);
        return false;
    }

    /** Returns the waiter that is next, or null if there is none. */
    @Nullable
    Waiter first() {
        return isEmpty() ? null : (urgent.isEmpty() ? patient : urgent).first();
    }

    void served(ReadCost cost) {
        virtualTime = isEmpty() ? 0 : virtualTime + cost.weight() / (urgent.size() + 1);
    }

    void remove(Place place) {
        if (place.waiter != null) {
            urgent.remove(place.waiter);
            patient.remove(place.waiter);
            place.waiter = null;
        }
    }

    /** Moves waiters between the queues as their time runs out. */
    public void scan(Now now) {
        for (Waiter waiter : List.copyOf(patient)) {
            if (queuedMillis(now, waiter) >= PATIENT_MILLIS) {
                move(waiter, patient, urgent);
            }
        }
        urgent.forEach(waiter -> queuedMillis(now, waiter));
        if (!urgent.isEmpty()) {
            Waiter first = urgent.first();
            first.firstSince = first.firstSince == null ? now : first.firstSince;
            if (first.blockedMillis(now) >= URGENT_MILLIS) {
                move(first, urgent, patient);
            }
        }
    }

    /** Returns the first waiter if room must be made for it now, and otherwise null. */
    public @Nullable Waiter overdue(Now now) {
        Waiter first = first();
        return first != null && queuedMillis(now, first) >= OVERDUE_MILLIS ? first : null;
    }

    private static long queuedMillis(Now now, Waiter waiter) {
        waiter.queuedSince = waiter.queuedSince == null ? now : waiter.queuedSince;
        return now.millisSince(waiter.queuedSince.nanos());
    }

    private void move(Waiter waiter, Set<Waiter> from, Set<Waiter> to) {
        from.remove(waiter);
        add(new Waiter(waiter.output, waiter.cost, virtualTime + waiter.cost.weight()), to);
    }

    private static void add(Waiter waiter, Set<Waiter> queue) {
        Place place = waiter.output;
        place.waiter = waiter;
        queue.add(waiter);
    }
}
