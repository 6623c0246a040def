package io.matriarch.backup.archive;

import java.io.IOException;
import java.io.Serial;

/** Signals that a backup or data directory does not hold the requested state. The message is meant for the operator. */
public final class ArchiveException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    public ArchiveException(String message) {
        super(message);
    }

    public ArchiveException(String message, Throwable cause) {
        super(message, cause);
    }
}
