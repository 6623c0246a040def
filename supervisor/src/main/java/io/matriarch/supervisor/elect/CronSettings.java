package io.matriarch.supervisor.elect;

import io.matriarch.candidate.ContentWatch;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The schedule of a job.
 *
 * @param zone null for the zone that the job has, or that of its first leader
 * @param retries how often an abandoned run is repeated
 * @param timeLimit null for none
 */
public record CronSettings(
        String expression,
        @Nullable ZoneId zone,
        ScheduledJob.MissedRuns missedRuns,
        int retries,
        @Nullable Duration timeLimit) {
    /** Throws IllegalArgumentException if the expression is invalid. */
    public CronSettings {
        Schedule _ = schedule(expression, zone);
    }

    private static Schedule schedule(String expression, @Nullable ZoneId zone) {
        return Schedule.cron(expression, zone == null ? ZoneId.systemDefault() : zone);
    }

    /** Passes on the schedule in the job's zone. Without a {@link #zone}, that is known once a leader has stored it. */
    void followSchedule(ElectionSession session, String path, Consumer<Schedule> listener) {
        if (zone != null) {
            listener.accept(schedule(expression, zone));
            return;
        }
        ContentWatch _ = session.watchContent(
                path + "/zone", content -> content.flatMap(this::inStoredZone).ifPresent(listener));
    }

    private Optional<Schedule> inStoredZone(byte[] content) {
        try {
            ZoneId stored = ZoneId.of(new String(content, StandardCharsets.UTF_8).strip());
            return Optional.of(Schedule.cron(expression, stored));
        } catch (DateTimeException | IllegalArgumentException e) {
            return Optional.empty(); // the leader reports it
        }
    }

    /** Throws IllegalArgumentException if an option is invalid. */
    ScheduledJob.Builder job(ElectionSession session, String path) {
        ScheduledJob.Builder job = session.job(path, schedule(expression, zone))
                .missedRuns(missedRuns)
                .retryAbandoned(retries);
        return timeLimit == null ? job : job.timeLimit(timeLimit);
    }
}
