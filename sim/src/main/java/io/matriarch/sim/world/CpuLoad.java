package io.matriarch.sim.world;

import io.matriarch.sim.time.RandomSource;

/**
 * Models how long a server's thread waits for a CPU. On an idle machine it runs immediately. Under load it usually waits briefly and
 * occasionally for long, and its work takes longer. Waits double while there is no leader, because elections add load.
 * <p>The distribution matches a thread that repeatedly sleeps for 100 ms next to 18 busy loops per CPU: median 25 ms, p90 98 ms, mean 45
 * ms, and occasionally several hundred ms.
 */
final class CpuLoad {
    /** The mean wait with 18 busy loops per CPU. */
    static final long OVERLOADED_NANOS = 45_000_000;

    private static final double LONG_SHARE = 0.15;
    private static final double LONG_FACTOR = 3;
    private static final double SHORT_FACTOR = 0.65;
    /** Each event processed in the previous turn adds the mean wait divided by this number. */
    private static final int EVENTS_IN_A_TURN = 100;

    private final World world;
    private final RandomSource randomSource;
    private long meanWaitNanos;

    CpuLoad(World world, RandomSource random) {
        this.world = world;
        this.randomSource = random;
    }

    /** Sets the mean wait; 0 for an idle machine. */
    void set(long meanNanos) {
        meanWaitNanos = meanNanos;
    }

    boolean isLoaded() {
        return meanWaitNanos > 0;
    }

    /**
     * Returns how long a runnable thread waits for its next turn.
     * @param events the number of events that it processed in its previous turn
     */
    long waitNanos(int events) {
        if (!isLoaded()) {
            return 0;
        }
        long mean = world.leader() == null ? 2 * meanWaitNanos : meanWaitNanos;
        double factor = randomSource.hits(LONG_SHARE) ? LONG_FACTOR : SHORT_FACTOR;
        return world.liveness()
                .cpuWait(randomSource.exponential((long) (factor * mean)) + events * mean / EVENTS_IN_A_TURN);
    }
}
