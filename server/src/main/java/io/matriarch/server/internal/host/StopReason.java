package io.matriarch.server.internal.host;

/**
 * The reason why a host stopped. The embedding API reports it as a {@code HaltReason}.
 *
 * @param text what happened, where, and how to fix it
 * @param isClean whether the stop was requested
 * @param exitCode the exit code for the process (SURFACE-1.1)
 */
public record StopReason(String text, boolean isClean, int exitCode) {
    public static final int EXIT_UNEXPECTED = 1;
    public static final int EXIT_INVALID = 2;
    public static final int EXIT_DATA_DIRECTORY = 3;
    public static final int EXIT_STORAGE = 10;
    static final int EXIT_QUORUM_PORT = 14;

    public static StopReason stopped(String text) {
        return new StopReason(text, true, 0);
    }

    static StopReason failed(String text, int exitCode) {
        return new StopReason(text, false, exitCode);
    }
}
