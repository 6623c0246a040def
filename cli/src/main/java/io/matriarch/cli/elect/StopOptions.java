package io.matriarch.cli.elect;

import io.matriarch.cli.option.TimeSpan;
import io.matriarch.supervisor.elect.ExitPolicy;
import io.matriarch.supervisor.elect.StopPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code elect} that decide how its command is stopped, and when {@code elect} exits. */
final class StopOptions {
    private static final List<String> SIGNALS = List.of("TERM", "INT", "QUIT", "HUP", "USR1", "USR2", "WINCH");
    private static final int MAX_STATUS = 255;

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "Time between the stop signal and SIGKILL. After a loss of leadership, it is at most a"
                    + " quarter of the session timeout minus 100ms. Default: 30s.")
    private @Nullable Long graceMillis;

    @Option(
            names = "--stop-signal",
            paramLabel = "NAME",
            description = "Signal that asks COMMAND to stop, such as QUIT for nginx. Default: TERM.")
    private String signal = "TERM";

    @Option(
            names = "--kill-mode",
            paramLabel = "MODE",
            description = "Processes that get the stop signal: MAIN, ALL, or AUTO for the main process and the"
                    + " foreground command of a wrapper script. Default: AUTO.")
    private StopPolicy.Mode mode = StopPolicy.Mode.AUTO;

    @Option(names = "--once", description = "Exit when leadership is lost, instead of rejoining the election.")
    private boolean isOnce;

    @Option(names = "--again", description = "Rejoin the election when COMMAND exits by itself, instead of exiting.")
    private boolean isAgain;

    @Option(
            names = "--rest",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = TimeSpan.class,
            description = "With --again: delay before rejoining the election. Default: 5s.")
    private long restMillis;

    @Option(
            names = "--lost-exit-code",
            paramLabel = "N",
            description = "As --once, but exit with this status if leadership is lost before COMMAND has finished.")
    private @Nullable Integer lostStatus;

    @Option(
            names = "--no-wait",
            description = "Skip COMMAND and exit if another instance leads or waits. Implies --once.")
    private boolean noWait;

    @Option(
            names = "--skip-exit-code",
            paramLabel = "N",
            description = "With --no-wait: the exit status if COMMAND is skipped. Default: 0.")
    private int skipStatus;

    /** Throws IllegalArgumentException if the stop signal is invalid. */
    StopPolicy policy() {
        String name = signal.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
        if (!SIGNALS.contains(name)) {
            throw new IllegalArgumentException(
                    "Invalid --stop-signal '" + signal + "': expected one of " + String.join(", ", SIGNALS) + ".");
        }
        return new StopPolicy(name, mode, graceMillis == null ? null : Duration.ofMillis(graceMillis));
    }

    /** Throws IllegalArgumentException if an exit status is invalid. */
    ExitPolicy exitPolicy() {
        return new ExitPolicy(
                isOnce || noWait,
                isAgain,
                Duration.ofMillis(restMillis),
                lostStatus == null ? null : checked("--lost-exit-code", lostStatus),
                noWait ? checked("--skip-exit-code", skipStatus) : null);
    }

    private static Integer checked(String option, int status) {
        if (status < 0 || status > MAX_STATUS) {
            throw new IllegalArgumentException("Invalid " + option + " " + status + ": expected 0 to 255.");
        }
        return status;
    }
}
