package io.matriarch.server.metrics;

/** A {@link Summary} of durations. They are reported in milliseconds as in ZooKeeper, but with decimals, because most are below 1 ms. */
public final class Latency {
    private static final int NANOS_PER_MICRO = 1000;
    private static final int MICROS_PER_MILLI = 1000;

    private final Summary micros;

    Latency(Periods periods) {
        this.micros = new Summary(periods, MICROS_PER_MILLI);
    }

    /** Records one duration. */
    public void addNanos(long nanos) {
        addNanos(nanos, 1);
    }

    /** Records the same duration {@code times} times. */
    public void addNanos(long nanos, int times) {
        micros.add(Math.max(0, nanos / NANOS_PER_MICRO), times);
    }

    /** Records one duration. */
    void addMillis(long millis) {
        micros.add(Math.max(0, millis * MICROS_PER_MILLI));
    }

    Distribution read() {
        return micros.read();
    }
}
