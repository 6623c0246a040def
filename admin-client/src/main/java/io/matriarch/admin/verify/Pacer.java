package io.matriarch.admin.verify;

import io.matriarch.admin.observer.LeaderSearch;
import java.util.concurrent.TimeUnit;

/** Spaces out work that is costly for the ensemble, such as snapshots and full reads, so that no fault can cause it in a loop. */
final class Pacer {
    private static final int FREE_RUNS = 3;
    private static final long FIRST_PAUSE_MILLIS = 1_000;

    /** A pause is at least this many times as long as the work before it. */
    private static final int PAUSE_PER_WORK = 10;

    private final long maxPauseMillis;
    private int runs;
    private long endNanos;
    private long pauseNanos;

    /** Creates a pacer whose pauses double up to {@code maxPauseMillis}. After twice that time without work, it starts again. */
    Pacer(long maxPauseMillis) {
        this.maxPauseMillis = maxPauseMillis;
    }

    /** Records one run. Times are values of {@link System#nanoTime}. */
    void ran(long startNanos, long nowNanos) {
        boolean wasQuiet = startNanos - endNanos > 2 * TimeUnit.MILLISECONDS.toNanos(maxPauseMillis);
        runs = wasQuiet ? 1 : runs + 1;
        endNanos = nowNanos;
        pauseNanos = runs < FREE_RUNS
                ? 0
                : Math.max(
                        PAUSE_PER_WORK * (nowNanos - startNanos),
                        TimeUnit.MILLISECONDS.toNanos(
                                LeaderSearch.doubled(FIRST_PAUSE_MILLIS, runs - FREE_RUNS + 1, maxPauseMillis)));
    }

    boolean isReady(long nowNanos) {
        return pauseNanos == 0 || nowNanos - endNanos >= pauseNanos;
    }
}
