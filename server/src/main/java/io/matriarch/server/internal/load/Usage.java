package io.matriarch.server.internal.load;

/**
 * The load that one client or path caused during a measurement.
 *
 * @param bytes the size of its requests, responses and watch events
 * @param events the number of watch events sent
 * @param watches the number of watches that were set at the end of the measurement
 */
public record Usage(long requests, long bytes, long events, long watches) {
    public static final Usage NONE = new Usage(0, 0, 0, 0);

    /** A field by which usage can be ranked. */
    public enum Measure {
        REQUESTS,
        BYTES,
        EVENTS,
        WATCHES
    }

    /** Returns the field that {@code measure} names. */
    public long get(Measure measure) {
        return switch (measure) {
            case REQUESTS -> requests;
            case BYTES -> bytes;
            case EVENTS -> events;
            case WATCHES -> watches;
        };
    }

    /** Adds {@code other} field by field. */
    Usage plus(Usage other) {
        return new Usage(
                requests + other.requests, bytes + other.bytes, events + other.events, watches + other.watches);
    }
}
