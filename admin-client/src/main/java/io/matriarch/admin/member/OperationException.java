package io.matriarch.admin.member;

/** An operation on an ensemble that was refused or did not finish. The message says why, and what to do. */
public final class OperationException extends Exception {
    private static final long serialVersionUID = 1;

    public OperationException(String message) {
        super(message);
    }

    public OperationException(String message, Throwable cause) {
        super(message, cause);
    }
}
