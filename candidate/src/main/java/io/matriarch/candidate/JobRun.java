package io.matriarch.candidate;

import io.matriarch.candidate.internal.znode.JobControl;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
        /** The work returned while the run was exclusive. */
        DONE,
        /** The work threw an exception, returned an exit code other than 0, or reached its time limit. */
        FAILED,
        /** Abandoned: its instance died, or had to stop it. See {@link ScheduledJob.Builder#retryAbandoned}. */
        LEFT
    }

    /** The notes follow the instance's name, so that earlier versions can read and keep them. */
    private static final Pattern NOTE = Pattern.compile(" \\((?:exit (-?\\d{1,10})|not started)\\)$");

    /** Returns the process and host that ran it, without a note. */
    public String instanceName() {
        return withoutSuffix(withTimeLimitNote(), JobControl.TIME_LIMIT_NOTE);
    }

    /** Returns whether the run was stopped at its {@linkplain ScheduledJob.Builder#timeLimit time limit}. It has then failed. */
    public boolean hasTimedOut() {
        return withTimeLimitNote().endsWith(JobControl.TIME_LIMIT_NOTE);
    }

    private String withTimeLimitNote() {
        return withoutSuffix(NOTE.matcher(instance).replaceFirst(""), JobControl.MANUAL_NOTE);
    }

    private static String withoutSuffix(String text, String suffix) {
        return text.endsWith(suffix) ? text.substring(0, text.length() - suffix.length()) : text;
    }

    /** Returns whether an operator requested the run. Its {@link #due} is then the time at which the leader accepted the request. */
    public boolean isManual() {
        return NOTE.matcher(instance).replaceFirst("").endsWith(JobControl.MANUAL_NOTE);
    }

    /** Returns the result of a {@link ScheduledJob.ExitCodeWork} that has finished, and otherwise empty. */
    public OptionalInt exitCode() {
        Matcher note = NOTE.matcher(instance);
        return note.find() && note.group(1) != null
                ? OptionalInt.of((int) Long.parseLong(note.group(1)))
                : OptionalInt.empty();
    }
}
