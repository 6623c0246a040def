package io.matriarch.compat.verdicts;

/** A conflict between a verdict and the facts. */
record Contradiction(Kind kind, String fact) {
    enum Kind {
        /** The exit code is 0, and the claim is false or cannot have been checked. */
        FALSE_SUCCESS,
        /** The exit code is 1, and the claim is true. */
        FALSE_FAILURE,
        /**
         * An ensemble that deserves 0 did not get it, or got 1 for being unreadable. A busy machine can cause that with a timeout or a
         * lag, so it counts only if it persists.
         */
        WITHHELD_SUCCESS,
        /** The JSON disagrees with the exit code or with the facts. */
        WRONG_OUTPUT
    }

    @Override
    public String toString() {
        return kind + ": " + fact;
    }
}
