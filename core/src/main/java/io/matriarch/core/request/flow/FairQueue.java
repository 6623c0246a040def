package io.matriarch.core.request.flow;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The order in which connections get a scarce resource, for input and for output (ADR 14). Each connection waits with one item. A small
 * item passes a large one, but only until the small ones together have had as much. If the next item does not fit, the smallest may pass.
 */
public final class FairQueue<T> {
    private record Place<T>(T item, long weight, long finish, long number) {}

    private final Map<T, Place<T>> places = new HashMap<>();
    private final TreeSet<Place<T>> byFinish =
            new TreeSet<>(Comparator.<Place<T>>comparingLong(Place::finish).thenComparingLong(Place::number));
    private final TreeSet<Place<T>> byWeight =
            new TreeSet<>(Comparator.<Place<T>>comparingLong(Place::weight).thenComparingLong(Place::number));
    /** The weight that each item would have received by now if all were served at once. */
    private long virtualTime;

    private long added;

    public boolean isEmpty() {
        return places.isEmpty();
    }

    public void add(T item, long weight) {
        Place<T> place = new Place<>(item, weight, virtualTime + weight, added++);
        if (places.putIfAbsent(item, place) != null) {
            throw new IllegalStateException(item + " is already waiting");
        }
        byFinish.add(place);
        byWeight.add(place);
    }

    /** Returns whether a new item may proceed at once. If not, it waits for {@link #poll}. */
    public boolean admit(T item, long weight, Predicate<T> fits) {
        if (isEmpty() && fits.test(item)) {
            return true;
        }
        add(item, weight);
        if (!item.equals(peek(fits))) {
            return false;
        }
        served(item);
        return true;
    }

    /** Removes and returns the item whose turn it is, or returns null. */
    public @Nullable T poll(Predicate<T> fits) {
        T next = peek(fits);
        if (next != null) {
            served(next);
        }
        return next;
    }

    /** Returns the next item if it passes {@code test}, otherwise the smallest if that does, and otherwise null. */
    public @Nullable T peek(Predicate<T> test) {
        if (isEmpty()) {
            return null;
        }
        T next = byFinish.first().item;
        T smallest = byWeight.first().item;
        return test.test(next) ? next : test.test(smallest) ? smallest : null;
    }

    private void served(T item) {
        virtualTime += Math.max(1, Objects.requireNonNull(places.get(item)).weight / places.size());
        remove(item);
    }

    public void remove(T item) {
        Place<T> place = places.remove(item);
        if (place != null) {
            byFinish.remove(place);
            byWeight.remove(place);
        }
    }
}
