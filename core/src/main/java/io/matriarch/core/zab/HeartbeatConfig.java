package io.matriarch.core.zab;

/**
 * The failure detection timeout between Matriarch servers, which exchange fast heartbeats. Each connection's timeout adapts to its observed
 * heartbeat latency, within these limits. ZooKeeper servers have no fast heartbeats and wait for {@code syncLimit} ticks.
 *
 * @param minMillis the minimum timeout, at least 4 ms; four heartbeats are sent in this time
 * @param maxMillis the maximum timeout, at least {@code minMillis}; 0 disables fast heartbeats
 */
public record HeartbeatConfig(int minMillis, int maxMillis) {
    /** Fast heartbeats are neither sent nor answered. */
    public static final HeartbeatConfig OFF = new HeartbeatConfig(0, 0);

    /** Replaces a silent leader within a second, and tolerates stalls of a few hundred milliseconds. */
    public static final HeartbeatConfig DEFAULT = new HeartbeatConfig(400, 800);

    /** The number of heartbeats per minimum timeout. */
    public static final int BEATS = 4;

    /** Throws IllegalArgumentException if the limits are inconsistent. */
    public HeartbeatConfig {
        if (maxMillis != 0 && (minMillis < BEATS || maxMillis < minMillis)) {
            throw new IllegalArgumentException("the minimum heartbeat timeout, " + minMillis + " ms, must be at least "
                    + BEATS + " ms and not above the maximum, " + maxMillis + " ms");
        }
    }

    /** Whether fast heartbeats are enabled. */
    public boolean isEnabled() {
        return maxMillis > 0;
    }
}
