package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.internal.znode.JobControl;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The state changes and the stored form of a {@link JobRun}. */
public final class JobRuns {
    private static final int FIELDS = 5;
    /** Follows the instance's name, because 0.3.0 rejects an unknown outcome. */
    private static final String NOT_STARTED = " (not started)";

    private JobRuns() {}

    static JobRun exited(JobRun run, int code, Duration after) {
        return new JobRun(
                run.due(),
                run.begun(),
                after,
                code == 0 ? JobRun.Outcome.DONE : JobRun.Outcome.FAILED,
                run.instance() + " (exit " + code + ")");
    }

    /** The note precedes any other, so that 0.3.0 takes it for a part of the name and still finds the others. */
    static JobRun timedOut(JobRun run, Duration after) {
        String instance =
                run.instanceName() + JobControl.TIME_LIMIT_NOTE + (run.isManual() ? JobControl.MANUAL_NOTE : "");
        return new JobRun(run.due(), run.begun(), after, JobRun.Outcome.FAILED, instance);
    }

    static JobRun ended(JobRun run, JobRun.Outcome how, Duration after) {
        return new JobRun(run.due(), run.begun(), after, how, run.instance());
    }

    /** The run was recorded, but the instance lost the leadership before it could call the work. */
    static JobRun notStarted(JobRun run) {
        return new JobRun(run.due(), run.begun(), Duration.ZERO, JobRun.Outcome.LEFT, run.instance() + NOT_STARTED);
    }

    static boolean isNotStarted(JobRun run) {
        return run.instance().endsWith(NOT_STARTED);
    }

    /** Matches the records of the same attempt, whatever their outcome. */
    public static Predicate<JobRun> sameAttemptAs(JobRun run) {
        return other -> run.due().equals(other.due()) && run.begun().equals(other.begun());
    }

    /** Formats one line per run: due time, start time, duration in milliseconds, outcome and instance. */
    static String textOf(List<JobRun> runs) {
        return runs.stream()
                .map(run -> String.format(
                        Locale.ROOT,
                        "%s %s %d %s %s%n",
                        run.due(),
                        run.begun(),
                        run.took().toMillis(),
                        run.outcome().name().toLowerCase(Locale.ROOT),
                        run.instance()))
                .collect(Collectors.joining());
    }

    /** Parses {@link #textOf}. Throws IllegalStateException for an invalid line. */
    public static List<JobRun> parse(String text) {
        return text.lines()
                .map(line -> {
                    String[] fields = line.split(" ", FIELDS);
                    try {
                        return new JobRun(
                                Instant.parse(fields[0]),
                                Instant.parse(fields[1]),
                                Duration.ofMillis(Long.parseLong(fields[2])),
                                JobRun.Outcome.valueOf(fields[3].toUpperCase(Locale.ROOT)),
                                fields[4]);
                    } catch (RuntimeException e) { // each parser throws a different type
                        throw new IllegalStateException("'" + line + "' is not a valid record of a job run", e);
                    }
                })
                .toList();
    }
}
