package io.matriarch.cli.shell;

import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.znode.ZnodeCommandException;
import org.jspecify.annotations.Nullable;

/** Thrown when a shell command fails. The message gives the problem and the fix. */
final class ShellException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String kind;
    private final boolean isUsage;
    private final @Nullable Outcome outcome;
    private final int status;

    private ShellException(String kind, String message, boolean isUsage) {
        this(kind, message, isUsage, null, isUsage ? Shell.USAGE : Shell.FAILED);
    }

    private ShellException(String kind, String message, boolean isUsage, @Nullable Outcome outcome, int status) {
        super(message);
        this.kind = kind;
        this.isUsage = isUsage;
        this.outcome = outcome;
        this.status = status;
    }

    /** Creates the error for a valid command that failed. {@code kind} is the error code in JSON output. */
    static ShellException failed(String kind, String message) {
        return new ShellException(kind, message, false);
    }

    /** Creates the error for invalid arguments. */
    static ShellException usage(String message) {
        return new ShellException("USAGE", message, true);
    }

    static ShellException of(ZnodeCommandException e) {
        return new ShellException(
                e.kind().name(), String.valueOf(e.getMessage()), e.kind() == ZnodeCommandException.Kind.USAGE);
    }

    /** Creates the error for a command that zkCli does not have. The outcome decides its exit code. */
    static ShellException failed(Outcome outcome, String kind, String message) {
        return new ShellException(kind, message, false, outcome, outcome.exitCode());
    }

    /** Adds the outcome to the error of a zkCli command, which keeps its exit code. */
    ShellException with(Outcome known) {
        return new ShellException(kind, text(), isUsage, known, status);
    }

    /** Returns null if the command reports none. */
    @Nullable
    Outcome outcome() {
        return outcome;
    }

    int status() {
        return status;
    }

    String kind() {
        return kind;
    }

    boolean isUsage() {
        return isUsage;
    }

    String text() {
        return String.valueOf(getMessage());
    }
}
