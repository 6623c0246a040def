package io.matriarch.backup.restore;

import io.matriarch.admin.report.Outcome;
import java.io.IOException;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** Signals that a restore cannot continue. The message is meant for the operator. */
public final class RestoreException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final Outcome outcome;

    RestoreException(String message) {
        this(Outcome.NOT_DONE, message, null);
    }

    RestoreException(String message, Throwable cause) {
        this(Outcome.NOT_DONE, message, cause);
    }

    RestoreException(Outcome outcome, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.outcome = outcome;
    }

    public Outcome outcome() {
        return outcome;
    }
}
