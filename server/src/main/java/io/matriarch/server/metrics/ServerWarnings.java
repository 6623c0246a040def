package io.matriarch.server.metrics;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Collects the conditions on this server that currently need an operator. The four-letter word {@code peer} reports them, and {@code
 * ensemble status} and the console show each one after the server's name. Thread-safe.
 */
public final class ServerWarnings {
    private final List<Function<Predicate<String>, List<String>>> sources = new CopyOnWriteArrayList<>();

    /**
     * Adds a source of warnings. The source does its own logging.
     *
     * @param source returns the active warnings, each a single line with the problem and the fix; called on the event loop, so it
     *     must not block
     */
    public void register(Supplier<List<String>> source) {
        sources.add(mayName -> source.get());
    }

    /** Adds a source whose warnings are about znodes. It receives the test for the paths that the caller may learn. */
    public void registerWithPaths(Function<Predicate<String>, List<String>> source) {
        sources.add(source);
    }

    /** Returns the active warnings of all sources, with only those paths of znodes that {@code mayName} accepts. */
    public List<String> active(Predicate<String> mayName) {
        return sources.stream()
                .flatMap(source -> source.apply(mayName).stream())
                .toList();
    }
}
