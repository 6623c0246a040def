package io.matriarch.server.metrics;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.SequenceCounters;
import io.matriarch.core.tree.SequenceCounters.Usage;
import java.util.List;
import java.util.function.Predicate;

/** Describes sequence counters that are nearly or completely exhausted. */
public final class SequenceMonitor {
    /** 75%, which leaves six days at 1000 creates per second. */
    private static final int WARN_FROM = 3 << 29;

    private static final int MAX_WARNINGS = 5;

    private SequenceMonitor() {}

    /** Returns the warnings about the highest counters of {@code tree}. */
    public static List<String> warningsFor(DataTree tree) {
        return warningsFor(tree, path -> true);
    }

    static List<String> warningsFor(DataTree tree, Predicate<String> mayName) {
        return tree.sequences().atLeast(WARN_FROM).stream()
                .limit(MAX_WARNINGS)
                .map(counter -> describe(counter, mayName.test(counter.path()) ? counter.path() : TreeMonitor.UNNAMED))
                .toList();
    }

    private static String describe(Usage counter, String name) {
        String state = counter.isExhausted()
                ? " is exhausted, so sequential creates under it fail with NodeExists"
                : " is at " + 100L * counter.value() / SequenceCounters.LIMIT
                        + "% of its limit, at which sequential creates under it will fail";
        String fix = counter.path().equals("/") ? "" : ", or stop them and delete and recreate the znode";
        return "The sequence counter of " + name + state + "; move its clients to another parent znode" + fix;
    }
}
