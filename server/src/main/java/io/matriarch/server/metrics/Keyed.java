package io.matriarch.server.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A metric with one instance per key, such as a server or a top-level znode. A key is removed when its subject no longer exists, so keep
 * the key and not the instance.
 */
public final class Keyed<F> {
    /** Limits the number of keys, because clients choose znode names. Additional keys share one instance. */
    static final int MAX_KEYS = 200;

    /** The key that stands for all additional keys. */
    public static final String OTHERS = "(others)";

    private final Supplier<F> create;
    private final Map<String, Entry<F>> entries = new ConcurrentHashMap<>();

    private static final class Entry<F> {
        final F instance;

        /** The number of consecutive checks since the last use that did not find the key's subject. */
        volatile int misses;

        Entry(F instance) {
            this.instance = instance;
        }
    }

    Keyed(Supplier<F> create) {
        this.create = create;
    }

    /** Returns the instance for {@code key}, creating it on first use. */
    public F of(String key) {
        Entry<F> entry = entries.get(key);
        if (entry == null) {
            int keys = entries.size() - (entries.containsKey(OTHERS) ? 1 : 0);
            entry = entries.computeIfAbsent(keys < MAX_KEYS ? key : OTHERS, name -> new Entry<>(create.get()));
        } else if (entry.misses != 0) {
            entry.misses = 0;
        }
        return entry.instance;
    }

    /** Removes each key that has been unused, and whose subject has not existed, for {@code checks} consecutive calls. */
    void removeObsolete(Predicate<String> exists, int checks) {
        entries.forEach((key, entry) -> {
            int misses = key.equals(OTHERS) || exists.test(key) ? 0 : entry.misses + 1;
            entry.misses = misses;
            if (misses >= checks) {
                entries.remove(key);
            }
        });
    }

    /** Returns all instances, sorted by key. */
    Map<String, F> all() {
        Map<String, F> all = new TreeMap<>();
        entries.forEach((key, entry) -> all.put(key, entry.instance));
        return all;
    }
}
