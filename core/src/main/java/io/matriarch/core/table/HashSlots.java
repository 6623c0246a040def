package io.matriarch.core.table;

import org.jspecify.annotations.Nullable;

/**
 * A hash table with linear probing that uses two arrays and 10 to 14 bytes per object. The caller supplies the hash, whose high bits must
 * be well distributed, and compares the objects that share a hash:
 *
 * <pre>{@code
 * for (int slot = slots.first(hash); slot >= 0; slot = slots.next(slot)) {
 *     if (isWanted(slots.at(slot))) ...
 * }
 * }</pre>
 *
 * <p>Lookups and resizing never dereference an object with a different hash, which in a large heap would be a CPU cache miss. The table
 * never writes to the objects, which would cause work for the garbage collector. Only {@link #trim} shrinks the table.
 */
public final class HashSlots<T> {
    private static final int FREE = 0;
    private static final int[] NO_HASHES = {FREE};
    private static final Object[] NO_VALUES = new Object[1];

    private final int firstSlots;

    /** At least a fifth of the slots are free. A free slot ends a search. */
    private int[] hashes = NO_HASHES;

    private @Nullable Object[] values = NO_VALUES;
    private int size;

    /**
     * Creates a table that allocates no slots until the first object is added.
     *
     * @param firstSlots the size of the first allocation; each resize adds a third
     */
    public HashSlots(int firstSlots) {
        this.firstSlots = firstSlots;
    }

    /** Returns the number of objects. */
    public int size() {
        return size;
    }

    /** Returns the first slot with this hash, or -1 if there is none. A slot is valid until the table is modified. */
    public int first(int hash) {
        int kept = kept(hash);
        return search(kept, home(kept));
    }

    /** Returns the next slot with the same hash as {@code slot}, or -1 if there is none. */
    public int next(int slot) {
        return search(hashes[slot], after(slot));
    }

    /** Returns the object in a slot obtained from {@link #first} or {@link #next}. */
    @SuppressWarnings("unchecked") // add stores only values of type T
    public T at(int slot) {
        return (T) values[slot];
    }

    /** Adds an object. Existing objects with the same hash are kept. */
    public void add(int hash, T value) {
        reserve(1);
        put(kept(hash), value);
        size++;
    }

    /** Ensures capacity for {@code count} more objects. */
    public void reserve(int count) {
        int slots = hashes.length;
        while (5L * (size + count) > 4L * slots) {
            slots = Math.max(firstSlots, slots + slots / 3 + 1);
        }
        if (slots > hashes.length) {
            resize(slots);
        }
    }

    /** Releases slots if more than half of them are free. */
    public void trim() {
        if (hashes.length > firstSlots && size < hashes.length / 2) {
            resize(Math.max(firstSlots, size + size / 2 + 1));
        }
    }

    /** Removes an object by identity. It must have been added with this hash. */
    public void remove(int hash, T value) {
        int gap = first(hash);
        while (values[gap] != value) {
            gap = next(gap);
        }
        // Shift back the entries whose probe sequence crossed this slot (Knuth, volume 3, 6.4, algorithm R).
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

    private void resize(int slots) {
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

    /** Returns the hash as stored in a slot, which is never {@link #FREE}. */
    private static int kept(int hash) {
        return hash | 1;
    }

    /** Returns the first slot to probe. The hash is scaled to the table length, which therefore need not be a power of two. */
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
