package io.matriarch.check;

import java.time.Duration;
import java.util.List;

/**
 * The outcome of one part.
 *
 * @param seed empty if the part takes none
 * @param failures empty if the part has passed
 */
record Result(Part part, String seed, Duration duration, Evidence evidence, List<String> failures) {
    boolean hasPassed() {
        return failures.isEmpty();
    }

    String label() {
        return hasPassed() ? "passed" : "failed";
    }
}
