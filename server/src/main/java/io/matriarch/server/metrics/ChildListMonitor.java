package io.matriarch.server.metrics;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.internal.Internal;
import java.util.Comparator;
import java.util.List;

/** Measures lists of children against {@code jute.maxbuffer}, beyond which clients cannot receive them. */
@Internal
public final class ChildListMonitor {
    private static final int WARN_FROM_PERCENT = 50;
    /** The text changes in such steps, so that a growing list is logged only a few times. */
    private static final int STEP_PERCENT = 10;

    private static final int MAX_WARNINGS = 5;
    private static final int MAX_PATH_CHARS = 200;

    private ChildListMonitor() {}

    /** Returns the size of the largest list in a response. Lists below 32 KB may count as 0. */
    public static long maxBytes(DataTree tree) {
        return tree.largeParents().mapToLong(tree::childNamesBytes).max().orElse(0);
    }

    /** Returns the warnings about the largest lists of {@code tree}. */
    public static List<String> warningsFor(DataTree tree, int limitBytes) {
        return tree.largeParents()
                .filter(parent -> 100 * tree.childNamesBytes(parent) >= (long) WARN_FROM_PERCENT * limitBytes)
                .sorted(Comparator.<Znode>comparingLong(tree::childNamesBytes).reversed())
                .limit(MAX_WARNINGS)
                .map(parent -> describe(parent.path(), 100 * tree.childNamesBytes(parent) / limitBytes, limitBytes))
                .toList();
    }

    private static String describe(String path, long percent, int limitBytes) {
        String limit = "jute.maxbuffer (" + limitBytes + " bytes)";
        String state = percent >= 100
                ? " exceeds " + limit + ", so clients with that limit lose their connection when they read it"
                : " has reached " + percent / STEP_PERCENT * STEP_PERCENT + "% of " + limit
                        + ", beyond which clients cannot read it";
        String shown = path.length() > MAX_PATH_CHARS ? path.substring(0, MAX_PATH_CHARS) + "..." : path;
        return "The list of the children of " + shown + state
                + "; delete children, or raise -Djute.maxbuffer on all clients and servers";
    }
}
