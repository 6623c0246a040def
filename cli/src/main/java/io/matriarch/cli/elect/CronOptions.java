package io.matriarch.cli.elect;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code elect --cron}. */
final class CronOptions {
    /** The options that require {@code --cron}. */
    static final List<String> DEPENDENT = List.of("--time-zone", "--missed-runs", "--retry-abandoned");

    @Option(
            names = "--cron",
            paramLabel = "EXPRESSION",
            description = "Keep running, and start COMMAND once for each time of this crontab schedule, on one of all"
                    + " instances.")
    private @Nullable String expression;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "With --cron: the zone of the schedule, such as UTC. Default: the zone of this host.")
    private @Nullable String zone;

    @Option(
            names = "--missed-runs",
            paramLabel = "POLICY",
            description = "With --cron: which missed times run late: ${COMPLETION-CANDIDATES}. Default: RECENT.")
    private ScheduledJob.MissedRuns missedRuns = ScheduledJob.MissedRuns.RECENT;

    @Option(
            names = "--retry-abandoned",
            paramLabel = "N",
            description = "With --cron: repeat a run up to N times if its instance died, stopped or lost the"
                    + " leadership. Default: 0.")
    private int retries;

    boolean isPresent() {
        return expression != null;
    }

    /** Throws IllegalArgumentException if the expression or the zone is invalid. */
    Schedule schedule() {
        try {
            return Schedule.cron(
                    Objects.requireNonNull(expression), zone == null ? ZoneId.systemDefault() : ZoneId.of(zone));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "Invalid --time-zone '" + zone + "': expected a name such as UTC or Europe/Berlin.", e);
        }
    }

    /** Throws IllegalArgumentException if an option is invalid. */
    ScheduledJob.Builder job(ElectionSession session, String path) {
        return session.job(path, schedule()).missedRuns(missedRuns).retryAbandoned(retries);
    }
}
