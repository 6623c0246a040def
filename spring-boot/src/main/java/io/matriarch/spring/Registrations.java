package io.matriarch.spring;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A growing set whose subscribers receive every element once. Lazy and prototype beans add elements after startup. */
final class Registrations<T> {
    private final Set<T> elements = new LinkedHashSet<>();
    private final List<Consumer<T>> subscribers = new ArrayList<>();

    void add(T element) {
        List<Consumer<T>> toNotify;
        synchronized (this) {
            toNotify = elements.add(element) ? List.copyOf(subscribers) : List.of();
        }
        toNotify.forEach(subscriber -> subscriber.accept(element));
    }

    void subscribe(Consumer<T> subscriber) {
        List<T> existing;
        synchronized (this) {
            subscribers.add(subscriber);
            existing = List.copyOf(elements);
        }
        existing.forEach(subscriber);
    }

    synchronized List<T> all() {
        return List.copyOf(elements);
    }
}
