package io.matriarch.core.table;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Objects by their hashes, in 10 to 14 bytes for each: two arrays, with linear probing. The caller brings the hash, whose high
 * bits must be well spread, and tells apart the objects that share one:
 *
 * <pre>{@code
 * for (int slot = slots.first(hash); slot >= 0; slot = slots.next(slot)) {
 *     if (isWanted(slots.at(slot))) ...
 * }
 * }</pre>
 *
 * <p>Neither a search nor growth looks at an object with another hash, and nothing is written into the objects: in a large heap the
 * first is a miss of the processor's cache, and the second work for the garbage collector. It never shrinks.
 */
public final class HashSlots<T> {
    private static final int FREE = 0;
    private static final int[] NO_HASHES = {FREE};
    private static final Object[] NO_VALUES = new Object[1];

    private final int firstSlots;

    /** A fifth of them at least is free, and ends each search. */
    private int[] hashes = NO_HASHES;

    private @Nullable Object[] values = NO_VALUES;
    private int size;

    /**
     * Takes no memory for slots until the first object comes.
     *
     * @param firstSlots how many there are then; each growth adds a third
     */
    public HashSlots(int firstSlots) {
        this.firstSlots = firstSlots;
    }

    /** How many objects it holds. */
    public int size() {
        return size;
    }

    /** The first slot with this hash; -1 if there is none. A slot is valid until the next change. */
    public int first(int hash) {
        int kept = kept(hash);
        return search(kept, home(kept));
    }

    /** The next slot with the hash of {@code slot}; -1 if there is none. */
    public int next(int slot) {
        return search(hashes[slot], after(slot));
    }

    /** The object in a slot that {@link #first} or {@link #next} has named. */
    @SuppressWarnings("unchecked") // only add brings objects
    public T at(int slot) {
        return (T) values[slot];
    }

    /** Adds an object, beside any that has the same hash. */
    public void add(int hash, T value) {
        reserve(1);
        put(kept(hash), value);
        size++;
    }

    /** Makes room for {@code count} more objects at once. */
    public void reserve(int count) {
        int slots = hashes.length;
        while (5L * (size + count) > 4L * slots) {
            slots = Math.max(firstSlots, slots + slots / 3 + 1);
        }
        if (slots > hashes.length) {
            grow(slots);
        }
    }

    /** Removes this very object, which was added with this hash. */
    public void remove(int hash, T value) {
        int gap = first(hash);
        while (values[gap] != value) {
            gap = next(gap);
        }
        // What had to pass this slot on the way from its home moves up (Knuth, volume 3, 6.4, algorithm R).
        for (int slot = after(gap); hashes[slot] != FREE; slot = after(slot)) {
            if (distance(home(hashes[slot]), slot) >= distance(gap, slot)) {
                hashes[gap] = hashes[slot];
                values[gap] = values[slot];
                gap = slot;
            }
        }
        hashes[gap] = FREE;
        values[gap] = null;
        size--;
    }

    /** Shows all objects to {@code action}, which must not change the table. The same history gives the same order. */
    public void forEach(Consumer<T> action) {
        for (int slot = 0; slot < hashes.length; slot++) {
            if (hashes[slot] != FREE) {
                action.accept(at(slot));
            }
        }
    }

    private int search(int kept, int from) {
        for (int slot = from; hashes[slot] != FREE; slot = after(slot)) {
            if (hashes[slot] == kept) {
                return slot;
            }
        }
        return -1;
    }

    private void put(int kept, @Nullable Object value) {
        int slot = home(kept);
        while (hashes[slot] != FREE) {
            slot = after(slot);
        }
        hashes[slot] = kept;
        values[slot] = value;
    }

    private void grow(int slots) {
        int[] oldHashes = hashes;
        @Nullable Object[] oldValues = values;
        hashes = new int[slots];
        values = new Object[slots];
        for (int slot = 0; slot < oldHashes.length; slot++) {
            if (oldHashes[slot] != FREE) {
                put(oldHashes[slot], oldValues[slot]);
            }
        }
    }

    /** The hash as it stands in a slot: never {@link #FREE}. */
    private static int kept(int hash) {
        return hash | 1;
    }

    /** Where the search begins: the hash as a fraction of the table, so that a table can have any length. */
    private int home(int kept) {
        return (int) ((Integer.toUnsignedLong(kept) * hashes.length) >>> Integer.SIZE);
    }

    private int after(int slot) {
        return slot + 1 == hashes.length ? 0 : slot + 1;
    }

    private int distance(int from, int to) {
        return to >= from ? to - from : to - from + hashes.length;
    }
}
