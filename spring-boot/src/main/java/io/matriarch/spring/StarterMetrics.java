package io.matriarch.spring;

import io.matriarch.candidate.CandidacyMetrics;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.SessionMetrics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;

/** Registers the meters of the session and of every election and job, including those of beans that are created later. */
final class StarterMetrics implements MeterBinder {
    private final ElectionSession session;
    private final Registrations<Election> elections;
    private final Registrations<JobMethod> jobs;

    StarterMetrics(ElectionSession session, Registrations<Election> elections, Registrations<JobMethod> jobs) {
        this.session = session;
        this.elections = elections;
        this.jobs = jobs;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        new SessionMetrics(session).bindTo(registry);
        elections.subscribe(election -> {
            new CandidacyMetrics(election.candidacy()).bindTo(registry);
            bindCalls(registry, election, "run", Election::runCalls);
            bindCalls(registry, election, "skipped", Election::skippedCalls);
        });
        jobs.subscribe(job -> {
            bindRuns(registry, job, "success", job.succeeded(), () -> 0);
            bindRuns(registry, job, "failure", job.failed(), job::abandonedRuns);
            FunctionCounter.builder("matriarch.job.dropped", job, JobMethod::droppedTimes)
                    .description("Scheduled times that the policy for missed runs dropped while this instance led")
                    .tag("name", job.name())
                    .register(registry);
        });
    }

    private static void bindCalls(
            MeterRegistry registry, Election election, String outcome, ToDoubleFunction<Election> count) {
        FunctionCounter.builder("matriarch.candidacy.calls", election, count)
                .description("Calls of @LeaderOnly methods on this instance")
                .tags("path", election.candidacy().path(), "outcome", outcome)
                .register(registry);
    }

    private static void bindRuns(
            MeterRegistry registry, JobMethod job, String outcome, JobMethod.Runs runs, LongSupplier elsewhere) {
        FunctionTimer.builder(
                        "matriarch.job.runs",
                        runs,
                        all -> all.count().sum() + elsewhere.getAsLong(),
                        all -> all.totalNanos().doubleValue(),
                        TimeUnit.NANOSECONDS)
                .description("Runs of a @ScheduledOnce method on this instance")
                .tags("name", job.name(), "outcome", outcome)
                .register(registry);
    }
}
