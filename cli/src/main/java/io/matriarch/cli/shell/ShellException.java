package io.matriarch.cli.shell;

import io.matriarch.admin.znode.ZnodeCommandException;

/** Thrown when a shell command fails. The message gives the problem and the fix. */
final class ShellException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String kind;
    private final boolean isUsage;

    private ShellException(String kind, String message, boolean isUsage) {
        super(message);
        this.kind = kind;
        this.isUsage = isUsage;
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
