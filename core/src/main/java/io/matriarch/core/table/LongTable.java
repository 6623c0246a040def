package io.matriarch.core.table;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An insertion-ordered map with long keys. It uses about 25 bytes per entry, compared with 70 to 90 for a {@link java.util.LinkedHashMap},
 * which matters for sessions and connections.
 *
 * <p>Keys and values are stored in insertion order in two arrays. A third array is a hash index with linear probing. A removal leaves a
 * gap. When the arrays are full, they are compacted and resized to fit the remaining entries.
 */
public final class LongTable<V> extends AbstractMap<Long, V> {
    private static final int FIRST_ROOM = 8;
    /** The Fibonacci hashing multiplier, 2^64 divided by the golden ratio. It spreads keys that differ in only a few bits. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private long[] keys = new long[FIRST_ROOM];
    /** Null for a removed entry. */
    private @Nullable Object[] values = new Object[FIRST_ROOM];
    /** The hash index. Each slot holds the position of a key plus one, or 0 if it is free. */
    private int[] places = new int[2 * FIRST_ROOM];

    private int end;
    private int size;
    private int changes;

    @Override
    public int size() {
        return size;
    }

    /** Returns the value of {@code key}, or null if there is none. */
    public @Nullable V get(long key) {
        int at = find(key);
        return at < 0 ? null : value(at);
    }

    /** Whether {@code key} has a value. */
    public boolean containsKey(long key) {
        return find(key) >= 0;
    }

    /** Sets the value of {@code key}. Returns the previous value, or null. */
    public @Nullable V putLong(long key, V value) {
        int at = find(key);
        if (at >= 0) {
            V before = value(at);
            values[at] = value;
            return before;
        }
        if (end == keys.length) {
            rebuild(Math.max(FIRST_ROOM, size + size / 2 + 1));
        }
        keys[end] = key;
        values[end] = value;
        enter(end);
        end++;
        size++;
        changes++;
        return null;
    }

    /** Removes {@code key}. Returns its value, or null. */
    public @Nullable V remove(long key) {
        int at = find(key);
        if (at < 0) {
            return null;
        }
        V before = value(at);
        values[at] = null;
        size--;
        changes++;
        if (size == 0) {
            rebuild(FIRST_ROOM);
        }
        return before;
    }

    @SuppressWarnings("unchecked") // the array holds only values of type V
    private V value(int at) {
        return (V) values[at];
    }

    /** Returns the position of the key, or -1 if it is absent. */
    private int find(long key) {
        int mask = places.length - 1;
        for (int place = placeOf(key, mask); places[place] != 0; place = (place + 1) & mask) {
            int at = places[place] - 1;
            if (keys[at] == key && values[at] != null) {
                return at;
            }
        }
        return -1;
    }

    private void enter(int at) {
        int mask = places.length - 1;
        int place = placeOf(keys[at], mask);
        while (places[place] != 0) {
            place = (place + 1) & mask;
        }
        places[place] = at + 1;
    }

    private static int placeOf(long key, int mask) {
        return (int) ((key * SPREAD) >>> 32) & mask;
    }

    /** Compacts the arrays and resizes them to {@code room} entries. */
    private void rebuild(int room) {
        long[] oldKeys = keys;
        Object[] oldValues = values;
        int oldEnd = end;
        if (room != keys.length) {
            keys = new long[room];
            values = new Object[room];
            places = new int[Integer.highestOneBit(room + room / 2 - 1) << 1];
        } else {
            Arrays.fill(places, 0);
        }
        end = 0;
        for (int at = 0; at < oldEnd; at++) {
            Object value = oldValues[at];
            if (value != null) {
                keys[end] = oldKeys[at];
                values[end] = value;
                enter(end);
                end++;
            }
        }
        Arrays.fill(values, end, values.length, null);
    }

    // --- Map methods -------------------------------------------------------------------------------------------------

    @Override
    public @Nullable V get(@Nullable Object key) {
        return key instanceof Long number ? get(number.longValue()) : null;
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return key instanceof Long number && containsKey(number.longValue());
    }

    @Override
    public @Nullable V put(Long key, V value) {
        return putLong(key.longValue(), value);
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        return key instanceof Long number ? remove(number.longValue()) : null;
    }

    @Override
    public void clear() {
        Arrays.fill(values, null);
        size = 0;
        changes++;
        rebuild(FIRST_ROOM);
    }

    /** Returns the entries in insertion order. The iterator does not support removal. */
    @Override
    public Set<Map.Entry<Long, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public Iterator<Map.Entry<Long, V>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Map.Entry<Long, V>> {
        private final int begunWith = changes;
        private int next;

        @Override
        public boolean hasNext() {
            while (next < end && values[next] == null) {
                next++;
            }
            return next < end;
        }

        @Override
        public Map.Entry<Long, V> next() {
            if (begunWith != changes) {
                throw new ConcurrentModificationException();
            }
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            Map.Entry<Long, V> entry = Map.entry(keys[next], value(next));
            next++;
            return entry;
        }
    }
}
