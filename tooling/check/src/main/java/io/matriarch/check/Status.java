package io.matriarch.check;

import java.util.Locale;

/** The result of an attempt. Among several attempts of a part, the highest constant counts, so that nothing hides a failure. */
enum Status {
    /** The part was not started, lacks a prerequisite, or was interrupted. */
    NOT_RUN,
    /** Nothing failed, but tests were skipped or inconclusive. */
    INCOMPLETE,
    PASSED,
    FAILED;

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
