package io.matriarch.wire;

import io.matriarch.wire.text.Hex;

/**
 * A transaction id, with the epoch in the high 32 bits and a counter in the low 32 bits. Zxids compare as signed 64-bit numbers. {@link
 * #NONE} (-1) means that a server has no usable history (ZAB-5).
 *
 * @param value the 64-bit wire value
 */
public record Zxid(long value) implements Comparable<Zxid> {
    /** The zxid of a server that has no usable history and must not count toward a quorum. */
    public static final Zxid NONE = new Zxid(-1);

    /** The zxid of an empty history. */
    public static final Zxid ZERO = new Zxid(0);

    /** The last counter that may be proposed in an epoch; 0xFFFFFFFF never is (ZAB-5). */
    public static final long LAST_COUNTER = 0xFFFF_FFFEL;

    /** Returns the zxid of a database restored in {@code epoch}. It is greater than every proposal of that epoch. */
    public static Zxid ofRestored(long epoch) {
        return of(epoch, LAST_COUNTER + 1);
    }

    /** Whether this is {@link #ofRestored} of an epoch. */
    public boolean isOfRestored() {
        return value > 0 && counter() > LAST_COUNTER;
    }

    /** The zxid with this epoch and counter (0 to 2^32-1). */
    public static Zxid of(long epoch, long counter) {
        return new Zxid((epoch << 32) | (counter & 0xFFFF_FFFFL));
    }

    public long epoch() {
        return value >> 32;
    }

    /** The counter, 0 to 2^32-1. Counter 0 is never a transaction. */
    public long counter() {
        return value & 0xFFFF_FFFFL;
    }

    /** The next zxid of the same epoch. */
    public Zxid next() {
        return new Zxid(value + 1);
    }

    /**
     * Whether this zxid can be the next transaction of a history that ends at {@code last} (ZAB-5). It is either the next value or the
     * first zxid of a later epoch. {@code last} can also be the label of a snapshot, such as {@code (e,0)} or a restored zxid.
     *
     * <p>Compat: the next value may carry into the epoch, because a standalone ZooKeeper server counts through {@code (e,0xFFFFFFFF)}
     * and {@code (e+1,0)}.
     */
    public boolean directlyFollows(Zxid last) {
        return (isAfter(last) && value - 1 == last.value) || startsEpochAfter(last);
    }

    /**
     * Whether this is the first zxid of a later epoch than that of {@code last}. In that case the zxids cannot show whether the end of
     * the earlier epoch is missing.
     */
    public boolean startsEpochAfter(Zxid last) {
        return counter() == 1 && epoch() > last.epoch();
    }

    public boolean isAfter(Zxid other) {
        return value > other.value;
    }

    // The generated methods use invokedynamic, which is slow to link during startup or an election.
    @Override
    public boolean equals(Object other) {
        return other instanceof Zxid that && that.value == value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    @Override
    public int compareTo(Zxid other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Hex.of(value);
    }
}
