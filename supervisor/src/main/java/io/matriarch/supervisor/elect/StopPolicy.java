package io.matriarch.supervisor.elect;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a command is stopped.
 *
 * @param signal the stop signal, without the SIG prefix
 * @param grace the time from the stop signal to SIGKILL, or null for the default
 */
public record StopPolicy(String signal, Mode mode, @Nullable Duration grace) {
    /** The recipients of the stop signal. */
    public enum Mode {
        /** The main process gets the stop signal, and so does the foreground command of a wrapper script. */
        AUTO,
        /** Only the main process gets the stop signal. */
        MAIN,
        /** All processes get the stop signal at once. */
        ALL
    }
}
