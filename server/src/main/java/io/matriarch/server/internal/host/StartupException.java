package io.matriarch.server.internal.host;

/** A failed startup step. The embedding API reports it as a {@code ServerStartException}. */
public final class StartupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    StartupException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    StartupException(String message, int exitCode, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** Returns the exit code for the process. */
    public int exitCode() {
        return exitCode;
    }
}
