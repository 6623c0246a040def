package io.matriarch.server.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A metric with one instance per key, such as a server or a top-level znode. */
public final class Keyed<F> {
    /** Limits the number of keys, because clients choose znode names. Additional keys share one instance. */
    static final int MAX_KEYS = 200;

    /** The key that stands for all additional keys. */
    public static final String OTHERS = "(others)";

    private final Supplier<F> create;
    private final Map<String, F> instances = new ConcurrentHashMap<>();

    Keyed(Supplier<F> create) {
        this.create = create;
    }

    /** Returns the instance for {@code key}, creating it on first use. */
    public F of(String key) {
        F known = instances.get(key);
        if (known != null) {
            return known;
        }
        return instances.computeIfAbsent(instances.size() < MAX_KEYS ? key : OTHERS, name -> create.get());
    }

    /** Returns all instances, sorted by key. */
    Map<String, F> all() {
        return new TreeMap<>(instances);
    }
}
