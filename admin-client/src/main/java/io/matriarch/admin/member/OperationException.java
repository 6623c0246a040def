package io.matriarch.admin.member;

import io.matriarch.admin.report.Outcome;
import org.jspecify.annotations.Nullable;

/** An operation on an ensemble that was refused or did not finish. The message says why, and what to do. */
public final class OperationException extends Exception {
    private static final long serialVersionUID = 1;

    private final Outcome outcome;

    public OperationException(String message) {
        this(Outcome.NOT_DONE, message, null);
    }

    public OperationException(String message, Throwable cause) {
        this(Outcome.NOT_DONE, message, cause);
    }

    public OperationException(Outcome outcome, String message) {
        this(outcome, message, null);
    }

    public OperationException(Outcome outcome, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.outcome = outcome;
    }

    /** Returns the outcome of the step that failed. The {@link StepRunner} knows those of the earlier steps. */
    public Outcome outcome() {
        return outcome;
    }
}
