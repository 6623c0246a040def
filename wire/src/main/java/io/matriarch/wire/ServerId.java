package io.matriarch.wire;

/**
 * The id of a server, as in its {@code myid} file. Members have ids from 0 to 2^63-1, or to 254 with extended znode types. Other values can
 * occur on the wire and identify non-members.
 *
 * @param value the 64-bit wire value
 */
public record ServerId(long value) implements Comparable<ServerId> {
    // The generated methods use invokedynamic, which is slow to link during startup or an election.
    @Override
    public boolean equals(Object other) {
        return other instanceof ServerId that && that.value == value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    @Override
    public int compareTo(ServerId other) {
        return Long.compare(value, other.value);
    }

    /** The id in decimal, as operators write it. */
    @Override
    public String toString() {
        return Long.toString(value);
    }
}
