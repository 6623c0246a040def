package io.matriarch.server;

/**
 * The reason why a server stopped.
 *
 * @param text what happened, where, and how to fix it
 * @param isClean whether the stop was requested
 * @param exitCode the exit code for the process (SURFACE-1.1)
 */
public record HaltReason(String text, boolean isClean, int exitCode) {}
