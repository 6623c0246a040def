package io.matriarch.bench.minority;

import java.time.Duration;

/**
 * The load and the faults of a run. Bandwidths are relative to the load, so that each case keeps its meaning with any load.
 * @param duration the length of each baseline and each fault
 */
record MinoritySettings(
        int writesPerSecond, int writeBytes, int probesPerSecond, long treeBytes, Duration duration, Duration warmUp) {
    static final Duration HEALTHY_FSYNC = Duration.ofMillis(2);
    static final Duration SLOW_FSYNC = Duration.ofSeconds(1);

    /** The approximate size of a proposal and its commit, without the data. */
    private static final int OVERHEAD_BYTES = 120;

    /** Returns the traffic from the leader to one learner that keeps up. */
    long loadBytesPerSecond() {
        return (long) writesPerSecond * (writeBytes + OVERHEAD_BYTES) + (long) probesPerSecond * OVERHEAD_BYTES;
    }

    long slowBytesPerSecond() {
        return loadBytesPerSecond() / 6;
    }

    long syncBytesPerSecond() {
        return loadBytesPerSecond() * 2;
    }

    /** Returns a bandwidth that is enough for the healthy followers, unless as many transfers get equal shares of it. */
    long leaderBytesPerSecond(int healthyFollowers) {
        return loadBytesPerSecond() * healthyFollowers * 3 / 2;
    }
}
