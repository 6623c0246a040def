package io.matriarch.cli.history;


/** Signals an invalid setting of a history. The message gives the problem and the fix. */
final class InvalidQueryException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    InvalidQueryException(String message) {
        super(message);
    }
}
