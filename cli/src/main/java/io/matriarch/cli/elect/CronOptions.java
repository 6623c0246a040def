package io.matriarch.cli.elect;

import io.matriarch.candidate.ScheduledJob;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.supervisor.elect.CronSettings;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code elect --cron}. */
final class CronOptions {
    /** The options that require {@code --cron}. */
    static final List<String> DEPENDENT = List.of("--time-zone", "--missed-runs", "--retry-abandoned", "--time-limit");

    @Option(
            names = "--cron",
            paramLabel = "EXPRESSION",
            description = "Keep running, and start COMMAND once for each time of this crontab schedule, on one of all"
                    + " instances.")
    private @Nullable String expression;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "With --cron: the zone of the schedule, such as UTC. Default: the zone that the job has, or"
                    + " that of its first leader.")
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

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description =
                    "With --cron: stop a run that takes longer, as after a loss of leadership. It has then failed."
                            + " Default: no limit.")
    private @Nullable Long timeLimitMillis;

    boolean isPresent() {
        return expression != null;
    }

    /** Throws IllegalArgumentException if the expression, the zone or the time limit is invalid. */
    CronSettings settings() {
        if (timeLimitMillis != null && timeLimitMillis <= 0) {
            throw new IllegalArgumentException(
                    "Invalid --time-limit " + timeLimitMillis + "ms: expected a positive duration, such as 30m.");
        }
        try {
            return new CronSettings(
                    Objects.requireNonNull(expression),
                    zone == null ? null : ZoneId.of(zone),
                    missedRuns,
                    retries,
                    timeLimitMillis == null ? null : Duration.ofMillis(timeLimitMillis));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "Invalid --time-zone '" + zone + "': expected a name such as UTC or Europe/Berlin.", e);
        }
    }
}
