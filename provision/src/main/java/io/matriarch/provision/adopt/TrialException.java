package io.matriarch.provision.adopt;

/** Thrown if the start command fails or cannot be tried. The message includes the fix. */
final class TrialException extends Exception {
    private static final long serialVersionUID = 1;

    TrialException(String message) {
        super(message);
    }
}
