package io.matriarch.backup.recover;

/** Reports that a recovery would be unsafe or impossible. No file has been changed. */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1;

    RefusedException(String message) {
        super(message);
    }
}
