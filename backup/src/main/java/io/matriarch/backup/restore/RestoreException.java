package io.matriarch.backup.restore;

import java.io.IOException;
import java.io.Serial;

/** Signals that a restore cannot continue. The message is meant for the operator. */
public final class RestoreException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    RestoreException(String message) {
        super(message);
    }

    RestoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
