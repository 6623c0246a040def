package io.matriarch.cli.ensemble;

/** Thrown when the ensemble cannot be inspected, as opposed to a difference being found. The message gives the problem and the fix. */
final class CannotVerifyException extends Exception {
    private static final long serialVersionUID = 1L;

    CannotVerifyException(String message) {
        super(message);
    }
}
