package io.matriarch.candidate;

import org.jspecify.annotations.Nullable;

/** A transaction was not committed, because its lease has ended or a later holder has begun. Do not retry it under that lease. */
public final class FencedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /**
     * Creates the exception.
     *
     * @param cause the error with which the transaction was cut short, or null
     */
    public FencedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
