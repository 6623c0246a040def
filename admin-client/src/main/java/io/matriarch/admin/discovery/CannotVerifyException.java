package io.matriarch.admin.discovery;

/** Thrown when the ensemble cannot be inspected, as opposed to a difference being found. The message gives the problem and the fix. */
public final class CannotVerifyException extends Exception {
    private static final long serialVersionUID = 1L;

    public CannotVerifyException(String message) {
        super(message);
    }
}
