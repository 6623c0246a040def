package io.matriarch.core.table;

import java.util.Arrays;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A chained hash table that keeps its objects at positions 0 to {@code size() - 1} of one array, and uses 10 to 14 bytes per object. The
 * caller compares the objects of a chain:
 *
 * <pre>{@code
 * for (int position = set.first(hash); position >= 0; position = set.next(position)) {
 *     if (isWanted(set.at(position))) ...
 * }
 * }</pre>
 *
 * <p>New objects are appended, so the garbage collector scans only the end of the array, and keeps them adjacent in memory. That makes a
 * burst of additions much cheaper than in {@link HashSlots}, whose lookups touch fewer objects. The table never shrinks.
 */
public final class DenseSet<T> {
    private final ToIntFunction<T> hashOf;
    private @Nullable Object[] values = new Object[1];

    /** The successor of each position in its chain, followed by the head of each chain. A link is a position plus one, or 0 for none. */
    private int[] links = new int[2];

    private int size;

    /** Creates an empty set. The hash of an object must not change. Consecutive hashes use adjacent memory. */
    public DenseSet(ToIntFunction<T> hashOf) {
        this.hashOf = hashOf;
    }

    /** Returns the number of objects. */
    public int size() {
        return size;
    }

    /** Returns the first position that may have this hash, or -1 if there is none. A position is valid until an object is removed. */
    public int first(int hash) {
        return links[head(hash)] - 1;
    }

    /** Returns the next position of the same chain, or -1 if there is none. */
    public int next(int position) {
        return links[position] - 1;
    }

    /** Returns the object at a position below {@link #size}. */
    @SuppressWarnings({"unchecked", "NullAway"}) // these positions hold values of type T
    public T at(int position) {
        return (T) values[position];
    }

    /** Appends an object that is not in the set. */
    public void add(T value) {
        if (size == values.length) {
            grow();
        }
        values[size] = value;
        link(size++);
    }

    /** Removes an object of the set by identity. The last object takes its position. */
    public void remove(T value) {
        int position = unlink(value);
        size--;
        if (position < size) {
            unlink(at(size));
            values[position] = values[size];
            link(position);
        }
        values[size] = null;
    }

    private void grow() {
        int capacity = size + size / 3 + 1;
        int chains = (capacity / 2) | 1; // odd, so that all bits of a hash count
        values = Arrays.copyOf(values, capacity);
        links = new int[capacity + chains];
        for (int position = 0; position < size; position++) {
            link(position);
        }
    }

    private void link(int position) {
        int head = head(hashOf.applyAsInt(at(position)));
        links[position] = links[head];
        links[head] = position + 1;
    }

    /** Takes an object out of its chain, and returns its position. */
    private int unlink(T value) {
        int previous = head(hashOf.applyAsInt(value));
        while (values[next(previous)] != value) {
            previous = next(previous);
        }
        int position = next(previous);
        links[previous] = links[position];
        return position;
    }

    private int head(int hash) {
        return values.length + (hash & Integer.MAX_VALUE) % (links.length - values.length);
    }
}
