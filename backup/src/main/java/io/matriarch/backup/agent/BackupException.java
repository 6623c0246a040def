package io.matriarch.backup.agent;

/** A failure that a retry cannot fix. The message gives the problem and the fix. */
public final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** The kinds of failure that a supervisor treats differently. */
    public enum Reason {
        FAILED,
        /** The ensemble's configuration file is unusable. */
        INVALID_CONFIG,
        /** The servers hold another history than the backup. */
        FOREIGN_HISTORY
    }

    BackupException(String message) {
        this(Reason.FAILED, message);
    }

    BackupException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
