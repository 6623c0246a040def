package io.matriarch.candidate;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One run of a {@link ScheduledJob}.
 *
 * @param due the scheduled time
 * @param begun the start time, by the clock of the instance
 * @param took the duration; zero unless the outcome is {@link Outcome#DONE} or {@link Outcome#FAILED}
 * @param instance the process and host that ran it, and any note in parentheses; see {@link #instanceName()} and {@link #exitCode()}
 */
public record JobRun(Instant due, Instant begun, Duration took, Outcome outcome, String instance) {
    /** The state of a run. */
    public enum Outcome {
        /** In progress. */
        RUNNING,
        /** The work returned while its instance was the leader. */
        DONE,
        /** The work threw an exception, or returned an exit code other than 0. */
        FAILED,
        /** Abandoned: its instance died or lost the leadership. See {@link ScheduledJob.Builder#retryAbandoned}. */
        LEFT
    }

    private static final int FIELDS = 5;
    /** Follows the instance's name, because version 1 of the layout rejects an unknown outcome. */
    private static final String NOT_STARTED = " (not started)";

    /** The notes follow the instance's name, so that earlier versions can read and keep them. */
    private static final Pattern NOTE = Pattern.compile(" \\((?:exit (-?\\d{1,10})|not started)\\)$");

    /** Returns the process and host that ran it, without a note. */
    public String instanceName() {
        return NOTE.matcher(instance).replaceFirst("");
    }

    /** Returns the result of a {@link ScheduledJob.ExitCodeWork} that has finished, and otherwise empty. */
    public OptionalInt exitCode() {
        Matcher note = NOTE.matcher(instance);
        return note.find() && note.group(1) != null
                ? OptionalInt.of((int) Long.parseLong(note.group(1)))
                : OptionalInt.empty();
    }

    JobRun exited(int code, Duration after) {
        return new JobRun(
                due, begun, after, code == 0 ? Outcome.DONE : Outcome.FAILED, instance + " (exit " + code + ")");
    }

    JobRun ended(Outcome how, Duration after) {
        return new JobRun(due, begun, after, how, instance);
    }

    /** This run was recorded, but the instance lost the leadership before it could call the work. */
    JobRun notStarted() {
        return new JobRun(due, begun, Duration.ZERO, Outcome.LEFT, instance + NOT_STARTED);
    }

    boolean isNotStarted() {
        return instance.endsWith(NOT_STARTED);
    }

    boolean isSameAttempt(JobRun other) {
        return due.equals(other.due) && begun.equals(other.begun);
    }

    /** Formats one line per run: due time, start time, duration in milliseconds, outcome and instance. */
    static String textOf(List<JobRun> runs) {
        return runs.stream()
                .map(run -> String.format(
                        Locale.ROOT,
                        "%s %s %d %s %s%n",
                        run.due,
                        run.begun,
                        run.took.toMillis(),
                        run.outcome.name().toLowerCase(Locale.ROOT),
                        run.instance))
                .collect(Collectors.joining());
    }

    /** Parses {@link #textOf}. Throws IllegalStateException for an invalid line. */
    static List<JobRun> parse(String text) {
        return text.lines()
                .map(line -> {
                    String[] fields = line.split(" ", FIELDS);
                    try {
                        return new JobRun(
                                Instant.parse(fields[0]),
                                Instant.parse(fields[1]),
                                Duration.ofMillis(Long.parseLong(fields[2])),
                                Outcome.valueOf(fields[3].toUpperCase(Locale.ROOT)),
                                fields[4]);
                    } catch (RuntimeException e) { // each parser throws a different type
                        throw new IllegalStateException("'" + line + "' is not a valid record of a job run", e);
                    }
                })
                .toList();
    }
}
