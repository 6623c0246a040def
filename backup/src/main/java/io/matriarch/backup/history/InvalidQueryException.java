package io.matriarch.backup.history;

/** Signals an invalid setting of a history. The message gives the problem and the fix. */
public final class InvalidQueryException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    InvalidQueryException(String message) {
        super(message);
    }
}
