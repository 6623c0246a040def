package io.matriarch.server;

import io.matriarch.server.internal.host.StartupException;

/** Thrown when a server cannot start. No part of the server is left running. The message gives the problem and the fix. */
public final class ServerStartException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    ServerStartException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    ServerStartException(String message, int exitCode, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    ServerStartException(StartupException failure) {
        super(failure.getMessage(), failure.getCause());
        this.exitCode = failure.exitCode();
    }

    /** Returns the exit code for the process (SURFACE-1.1). */
    public int exitCode() {
        return exitCode;
    }
}
