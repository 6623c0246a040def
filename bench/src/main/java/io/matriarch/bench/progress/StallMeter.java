package io.matriarch.bench.progress;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Measures starvation with a thread that sleeps for short intervals and adds up how late it wakes. Thread-safe. */
final class StallMeter implements StallClock, AutoCloseable {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** An idle machine wakes a thread within this time. */
    private static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Thread thread = new Thread(this::measure, "stall-meter");
    private long wokeNanos = System.nanoTime();
    private long stalledNanos;

    private StallMeter() {}

    static StallMeter start() {
        StallMeter meter = new StallMeter();
        meter.thread.setDaemon(true);
        meter.thread.start();
        return meter;
    }

    private void measure() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(INTERVAL_NANOS);
            synchronized (this) {
                Reading now = read();
                wokeNanos = now.wallNanos();
                stalledNanos = now.stalledNanos();
            }
        }
    }

    /** Includes the current delay of the measuring thread, because the caller may be the first to run after a pause. */
    @Override
    public synchronized Reading read() {
        long now = System.nanoTime();
        return new Reading(now, stalledNanos + Math.max(0, now - wokeNanos - INTERVAL_NANOS - SLACK_NANOS));
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(duration.toNanos());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
