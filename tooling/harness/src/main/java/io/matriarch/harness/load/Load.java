package io.matriarch.harness.load;

/**
 * The load of one measurement.
 * @param kind the type of requests
 * @param window requests in flight per connection
 */
public record Load(Kind kind, int window) {
    /** The type of requests. */
    public enum Kind {
        /** setData of existing znodes. */
        WRITE,
        /** create of new znodes. */
        CREATE,
        /** getData of existing znodes. */
        READ,
        /** A random mix of 10% setData and 90% getData. */
        MIX
    }
}
