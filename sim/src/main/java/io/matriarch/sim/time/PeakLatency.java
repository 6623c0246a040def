package io.matriarch.sim.time;

/** The longest delay of one kind, such as an fsync, since a point in time. */
public final class PeakLatency {
    private long peakNanos;
    private long lastEndNanos;

    /** Records a delay that starts now, and returns it. */
    public long record(long nowNanos, long nanos) {
        peakNanos = Math.max(peakNanos, nanos);
        lastEndNanos = Math.max(lastEndNanos, nowNanos + nanos);
        return nanos;
    }

    /** Forgets the past. The remainder of a delay that is still in progress counts. */
    public void restart(long nowNanos) {
        peakNanos = Math.max(0, lastEndNanos - nowNanos);
    }

    public long nanos() {
        return peakNanos;
    }
}
