package io.matriarch.compat.overload;

/** The result of a comparison with a control. */
enum Verdict {
    OK,
    INCONCLUSIVE,
    FAILED
}
