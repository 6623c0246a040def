package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A run that blocks its job with a {@link Reservation}, although its instance no longer renews it.
 *
 * @param job the path of the job
 * @param until the end of the reservation
 */
public record SilentRun(String job, JobRun run, Instant until) {
    /** Returns the path of the reservation of {@code job}. */
    public static String reservationPathOf(String job) {
        return Reservation.pathOf(job);
    }

    /** Returns the run in progress that the text of a reservation names. */
    public static Optional<SilentRun> of(String job, List<JobRun> runs, String text, Instant writtenAt) {
        return Reservation.parse(text)
                .flatMap(reservation -> runs.stream()
                        .filter(run -> run.outcome() == JobRun.Outcome.RUNNING && reservation.isFor(run))
                        .findAny()
                        .map(run -> new SilentRun(job, run, writtenAt.plusMillis(reservation.millis()))));
    }

    /** Describes the state and the way out. */
    public String message() {
        return "The run of the job at " + job + " for " + run.due() + " may have been abandoned: "
                + run.instanceName() + " has died or cannot reach the servers. No other run starts until it ends,"
                + " or until " + until.truncatedTo(ChronoUnit.SECONDS) + ". If that process is dead, delete "
                + Reservation.pathOf(job) + " to continue now, for example with matriarch shell.";
    }
}
