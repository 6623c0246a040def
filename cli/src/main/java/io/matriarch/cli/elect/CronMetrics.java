package io.matriarch.cli.elect;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Counts and times the runs of {@code elect --cron}, in the meter that the Spring Boot starter has for its jobs. Thread-safe. */
final class CronMetrics implements MeterBinder {
    private final String path;
    private final Runs succeeded = new Runs("success", new LongAdder(), new LongAdder());
    private final Runs failed = new Runs("failure", new LongAdder(), new LongAdder());

    private record Runs(String outcome, LongAdder count, LongAdder totalNanos) {}

    CronMetrics(String path) {
        this.path = path;
    }

    void addRun(boolean isSuccess, long nanos) {
        Runs runs = isSuccess ? succeeded : failed;
        runs.totalNanos().add(nanos);
        runs.count().increment();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        bind(succeeded, registry);
        bind(failed, registry);
    }

    private void bind(Runs runs, MeterRegistry registry) {
        FunctionTimer.builder(
                        "matriarch.job.runs",
                        runs,
                        all -> all.count().sum(),
                        all -> all.totalNanos().doubleValue(),
                        TimeUnit.NANOSECONDS)
                .description("Runs of a scheduled job on this instance")
                .tags("name", path, "outcome", runs.outcome())
                .register(registry);
    }
}
