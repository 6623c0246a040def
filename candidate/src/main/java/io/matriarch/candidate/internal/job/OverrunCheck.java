package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.Leadership;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An overrun callback for work that enforces its own stop. It decides whether a run that has not returned in time is a problem.
 *
 * @param problem returns the rest of a warning that begins with the name of the run, or nothing if the run is about to return. It may
 *     block briefly.
 */
public record OverrunCheck(Supplier<Optional<String>> problem) implements Consumer<Leadership> {
    @Override
    public void accept(Leadership leadership) {}
}
