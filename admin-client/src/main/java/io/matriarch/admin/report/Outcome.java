package io.matriarch.admin.report;

import java.util.Locale;

/**
 * The result of a command or a console request. Its last line, its JSON and its exit code follow from this value.
 *
 * <p>For a check, done means that all of it was read and holds, and not done that something was read and does not hold. Whatever could not
 * be read or confirmed is unknown.
 */
public enum Outcome {
    /** Everything that the user asked for was done or checked. */
    DONE(0),
    /** Nothing was changed, or a check has failed. */
    NOT_DONE(1),
    /** Some changes were made, and the others certainly were not. */
    PARTLY_DONE(1),
    /** Something could not be read, or a change may or may not have been made. */
    UNKNOWN(2);

    /** The name of the field that holds {@link #id} in JSON output. */
    public static final String FIELD = "outcome";

    private final int exitCode;

    Outcome(int exitCode) {
        this.exitCode = exitCode;
    }

    /** Returns the outcome of a check that has read everything, or of a change that is atomic. */
    public static Outcome of(boolean isDone) {
        return isDone ? DONE : NOT_DONE;
    }

    /** Returns the outcome of two changes together. */
    public Outcome andChange(Outcome other) {
        if (this == other) {
            return this;
        }
        return this == UNKNOWN || other == UNKNOWN ? UNKNOWN : PARTLY_DONE;
    }

    /** Returns the outcome of two checks together. A failed check decides it, whatever else is unknown. */
    public Outcome andCheck(Outcome other) {
        if (this == NOT_DONE || other == NOT_DONE) {
            return NOT_DONE;
        }
        return this == DONE && other == DONE ? DONE : UNKNOWN;
    }

    public int exitCode() {
        return exitCode;
    }

    /** Returns the value in JSON output, such as {@code partly_done}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the words for a message, such as "partly done". */
    public String words() {
        return id().replace('_', ' ');
    }
}
