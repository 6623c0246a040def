package io.matriarch.bench.soak.recipes;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The result of one fault for one deployment.
 *
 * @param took the time from the end of the fault until the recipe worked or reported, or until the checker gave up
 * @param detail what was wrong or missing; empty for a pass
 */
record Outcome(Verdict verdict, Duration took, String detail) {
    /** Ordered from best to worst. */
    enum Verdict {
        /** The recipe worked again in time, or kept its leases. */
        WORKS,
        /** Every instance reported in time why the recipe cannot work, and the fault justifies that. */
        REPORTS,
        /** Neither a pass nor a violation: this JVM was starved of CPU time, or the fault missed its target. */
        INCONCLUSIVE,
        VIOLATION
    }

    static Outcome inconclusive(String why) {
        return new Outcome(Verdict.INCONCLUSIVE, Duration.ZERO, why);
    }

    boolean isPass() {
        return verdict == Verdict.WORKS || verdict == Verdict.REPORTS;
    }

    /** Returns a violation that adds these findings, or this outcome if there are none. */
    Outcome withViolations(List<String> violations) {
        if (violations.isEmpty()) {
            return this;
        }
        return new Outcome(
                Verdict.VIOLATION, took, String.join("; ", violations) + (detail.isEmpty() ? "" : "; " + detail));
    }

    static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f", duration.toMillis() / 1000.0);
    }
}
