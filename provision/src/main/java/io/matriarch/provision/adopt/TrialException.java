package io.matriarch.provision.adopt;

/** Thrown if the start command fails or cannot be tried. The message includes the fix. */
final class TrialException extends Exception {
    private static final long serialVersionUID = 1;

    /** Whether the start command was not tried, so that nothing is known about it. */
    final boolean isUntried;

    private TrialException(String message, boolean isUntried) {
        super(message);
        this.isUntried = isUntried;
    }

    static TrialException failed(String message) {
        return new TrialException(message, false);
    }

    static TrialException untried(String message) {
        return new TrialException(message, true);
    }
}
