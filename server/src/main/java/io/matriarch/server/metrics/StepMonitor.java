package io.matriarch.server.metrics;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.http.BlockingWork;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Measures the steps of the event loop, during each of which all clients and peers wait. Exports the longest recent step, and logs the
 * cause of a slow one. Event loop only, except for the metrics.
 */
public final class StepMonitor {
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Reading the CPU clock is a system call, so it is read at most this often. */
    private static final long CPU_SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Loading the management classes earlier would delay the first election. */
    private static final int CPU_CLOCK_DELAY_SECONDS = 3;

    private static final long UNKNOWN = -1;

    private final Tally slowSteps;
    private final Consumer<TraceEvent> log;
    private final LongSupplier cpuClock;
    private volatile Longest longest;
    private long cpuNanos = UNKNOWN;
    private long cpuSampledNanos;

    /** The longest steps of the period that began at {@code sinceNanos}, and of the period before it. */
    private record Longest(long sinceNanos, long currentNanos, long previousNanos) {
        Longest at(long nowNanos) {
            long periods = (nowNanos - sinceNanos) / PERIOD_NANOS;
            return periods <= 0
                    ? this
                    : new Longest(sinceNanos + periods * PERIOD_NANOS, 0, periods == 1 ? currentNanos : 0);
        }
    }

    /**
     * Registers the metrics.
     *
     * @param clock the monotonic clock
     * @param cpuClock the CPU time of the calling thread in nanoseconds, or -1 if it is unknown
     */
    StepMonitor(Metrics metrics, Consumer<TraceEvent> log, LongSupplier clock, LongSupplier cpuClock) {
        this.log = log;
        this.cpuClock = cpuClock;
        long nowNanos = clock.getAsLong();
        this.longest = new Longest(nowNanos, 0, 0);

        this.cpuSampledNanos = nowNanos - CPU_SAMPLE_NANOS;
        this.slowSteps = metrics.tally("matriarch_slow_steps", "steps of the event loop that took more than 100 ms");
        metrics.gauge(
                "matriarch_longest_step_ms",
                "longest step of the event loop in the last one to two minutes, in ms",
                () -> {
                    Longest recent = longest.at(clock.getAsLong());
                    return TimeUnit.NANOSECONDS.toMicros(Math.max(recent.currentNanos, recent.previousNanos)) / 1000.0;
                });
    }

    /** Creates a monitor with the system's clocks. It logs nothing in its first seconds, when steps are slow because they load classes. */
    public static StepMonitor start(Metrics metrics, Consumer<TraceEvent> log) {
        // The timer must not refer to the monitor, through which it would retain the tree of a stopped server.
        AtomicReference<LongSupplier> cpuClock = new AtomicReference<>(() -> UNKNOWN);
        CompletableFuture.delayedExecutor(CPU_CLOCK_DELAY_SECONDS, TimeUnit.SECONDS, BlockingWork.WRITER)
                .execute(() -> {
                    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
                    if (threads.isCurrentThreadCpuTimeSupported()) {
                        cpuClock.set(threads::getCurrentThreadCpuTime);
                    }
                });
        return new StepMonitor(
                metrics,
                log,
                System::nanoTime,
                () -> Objects.requireNonNull(cpuClock.get()).getAsLong());
    }

    /** Must be called before each step. */
    public void starting(long nowNanos) {
        if (nowNanos - cpuSampledNanos >= CPU_SAMPLE_NANOS) {
            cpuSampledNanos = nowNanos;
            cpuNanos = cpuClock.getAsLong();
        }
    }

    /** Records a step. Returns whether the caller must {@link #report} it. */
    public boolean finished(long startNanos, long endNanos) {
        long tookNanos = endNanos - startNanos;
        Longest known = longest;
        if (tookNanos > known.currentNanos || endNanos - known.sinceNanos >= PERIOD_NANOS) {
            Longest recent = known.at(endNanos);
            longest = new Longest(recent.sinceNanos, Math.max(tookNanos, recent.currentNanos), recent.previousNanos);
        }
        if (tookNanos <= SLOW_NANOS) {
            return false;
        }
        slowSteps.increment();
        // A step that mostly waited was paused by the collector or the operating system. Its client is not the cause.
        return cpuNanos != UNKNOWN && cpuClock.getAsLong() - cpuNanos >= tookNanos / 2;
    }

    /** Logs a slow step. {@code cause} is a noun phrase, such as "multi of session 0x1". */
    public void report(long tookNanos, String cause) {

        log.accept(new TraceEvent.Warning(
                TraceEvent.Topic.SESSION,
                "Slow step: " + cause + " blocked all clients for " + TimeUnit.NANOSECONDS.toMillis(tookNanos)
                        + " ms. If this repeats, split the operation into smaller ones."));
    }

    /** Runs {@code work} as one step, for work outside the core. */
    public void measure(String cause, Runnable work) {
        long startNanos = System.nanoTime();
        starting(startNanos);
        work.run();
        long endNanos = System.nanoTime();
        if (finished(startNanos, endNanos)) {
            report(endNanos - startNanos, cause);
        }
    }
}
