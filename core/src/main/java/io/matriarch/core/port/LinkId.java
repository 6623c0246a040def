package io.matriarch.core.port;

/**
 * Identifies a client or quorum connection. A process never reuses an ID. The host numbers accepted connections upward from 1, and the core
 * numbers outgoing connections downward from -1.
 */
public record LinkId(long value) {
    @Override
    public boolean equals(Object other) {
        return other instanceof LinkId that && that.value == value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    @Override
    public String toString() {
        return "link" + value;
    }
}
