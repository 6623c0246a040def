package io.matriarch.bench.soak.recipes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures starvation with a thread that sleeps for short intervals and adds up how late it wakes. Schedulers favor such a thread over one
 * that has work to do. Where Linux reports the number of runnable threads, their share of the CPUs therefore counts too, which also covers
 * the servers. Thread-safe.
 */
final class StallMeter implements StallClock, AutoCloseable {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** An idle machine wakes a thread within this time. */
    private static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Running time must pass even on a hopelessly busy machine, so that a stuck recipe is found. */
    private static final double MAX_WAITING_SHARE = 0.75;

    private static final Path LOAD_AVERAGE = Path.of("/proc/loadavg");
    private static final int CPUS = Runtime.getRuntime().availableProcessors();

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

    /** Returns the part of its time that a runnable thread waits for a CPU, given the content of /proc/loadavg. */
    static double waitingShare(String loadAverage, int cpus) {
        int others = Integer.parseInt(loadAverage.split("[ /]")[3]) - 1; // the reader is running too
        return others <= cpus ? 0 : Math.min(MAX_WAITING_SHARE, 1 - (double) cpus / others);
    }

    private static double waitingShare() {
        try {
            return waitingShare(Files.readString(LOAD_AVERAGE), CPUS);
        } catch (IOException notLinux) {
            return 0;
        }
    }

    private void measure() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(INTERVAL_NANOS);
            double waiting = waitingShare();
            synchronized (this) {
                Reading now = read();
                long waitedNanos = (long) (waiting * (now.wallNanos() - wokeNanos));
                wokeNanos = now.wallNanos();
                stalledNanos = Math.max(now.stalledNanos(), stalledNanos + waitedNanos);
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
