package io.matriarch.bench.soak.recipes;

import java.time.Duration;

/** A clock that also tells how long this JVM was kept from running. */
interface StallClock {
    /**
     * A point in time.
     *
     * @param stalledNanos the total time in which this JVM was starved of CPU time or paused
     */
    record Reading(long wallNanos, long stalledNanos) {
        Duration wallSince(Reading start) {
            return Duration.ofNanos(wallNanos - start.wallNanos);
        }

        Duration stalledSince(Reading start) {
            return Duration.ofNanos(stalledNanos - start.stalledNanos);
        }

        Duration runningSince(Reading start) {
            return wallSince(start).minus(stalledSince(start));
        }
    }

    Reading read();

    void sleep(Duration duration) throws InterruptedException;
}
