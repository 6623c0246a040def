package io.matriarch.supervisor.elect;

import io.matriarch.candidate.ScheduledJob;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** Counts and times the runs of {@code elect --cron}, in the meter that the Spring Boot starter has for its jobs. Thread-safe. */
final class CronMetrics implements MeterBinder {
    private final String path;
    private final Runs succeeded = new Runs("success", new LongAdder(), new LongAdder());
    private final Runs failed = new Runs("failure", new LongAdder(), new LongAdder());

    private volatile LongSupplier abandonedElsewhere = () -> 0;

    private record Runs(String outcome, LongAdder count, LongAdder totalNanos) {}

    CronMetrics(String path) {
        this.path = path;
    }

    void addRun(boolean isSuccess, long nanos) {
        Runs runs = isSuccess ? succeeded : failed;
        runs.totalNanos().add(nanos);
        runs.count().increment();
    }

    /** Also counts the runs that the job finds abandoned, because an instance that dies cannot count its own. */
    void countFor(ScheduledJob job) {
        abandonedElsewhere = job::abandonedRuns;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        bind(succeeded, () -> 0, registry);
        bind(failed, () -> abandonedElsewhere.getAsLong(), registry);
    }

    private void bind(Runs runs, LongSupplier elsewhere, MeterRegistry registry) {
        FunctionTimer.builder(
                        "matriarch.job.runs",
                        runs,
                        all -> all.count().sum() + elsewhere.getAsLong(),
                        all -> all.totalNanos().doubleValue(),
                        TimeUnit.NANOSECONDS)
                .description("Runs of a scheduled job on this instance")
                .tags("name", path, "outcome", runs.outcome())
                .register(registry);
    }
}
