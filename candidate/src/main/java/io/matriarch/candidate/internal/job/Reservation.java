package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The time for which no leader may start another run, even if the instance of the current run has lost its session. It lets that run
 * outlast its lease. It is void once the run has an outcome. {@link ReservationKeeper} writes it, and {@link ReservationWait} obeys it.
 *
 * @param millis counts from the write, so that the clocks of the instances do not matter
 * @param leaseMillis if the writer was the leader, a time after the write in which its session cannot expire; otherwise 0
 * @param process see {@link LocalProcess}
 */
record Reservation(Instant due, Instant begun, long millis, long leaseMillis, String process) {
    static String pathOf(String job) {
        return job + "/reserved";
    }

    boolean isFor(JobRun run) {
        return due.equals(run.due()) && begun.equals(run.begun());
    }

    /**
     * Returns how long a new leader must still wait. If the writer's znode is gone although its session cannot have expired, its last will
     * or the writer itself has removed it. A writer that is alive is then connected, and writes again within one lease.
     *
     * @param ageMillis the time from the write until the new leader had taken over
     */
    long remainingMillis(long ageMillis) {
        long remaining = millis - Math.max(0, ageMillis);
        return ageMillis >= 0 && ageMillis < leaseMillis ? Math.min(remaining, leaseMillis) : remaining;
    }

    byte[] content() {
        return (due + " " + begun + " " + millis + " " + leaseMillis + " " + process).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns empty for invalid text. Ignores additional fields. */
    static Optional<Reservation> parse(String text) {
        String[] fields = text.split(" ", -1);
        try {
            return fields.length < 5
                    ? Optional.empty()
                    : Optional.of(new Reservation(
                            Instant.parse(fields[0]),
                            Instant.parse(fields[1]),
                            Long.parseLong(fields[2]),
                            Long.parseLong(fields[3]),
                            fields[4]));
        } catch (DateTimeParseException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
