package io.matriarch.server.metrics;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Measures lists of children against {@code jute.maxbuffer}, beyond which clients cannot receive them. */
public final class ChildListMonitor {
    private static final int WARN_FROM_PERCENT = 50;
    /** The text changes in such steps, so that a growing list is logged only a few times. */
    private static final int STEP_PERCENT = 10;

    private static final int MAX_WARNINGS = 5;
    private static final int MAX_PATH_CHARS = 200;

    private ChildListMonitor() {}

    /** Returns the size of the largest list in a response. Lists below 32 KB may count as 0. */
    static long maxBytes(DataTree tree) {
        return tree.largeParents().mapToLong(tree::childNamesBytes).max().orElse(0);
    }

    /** Returns the warnings about the largest lists of {@code tree}, with the paths that {@code mayName} accepts. */
    static List<String> warningsFor(DataTree tree, int limitBytes, Predicate<String> mayName) {
        return tree.largeParents()
                .filter(parent -> needsWarning(tree.childNamesBytes(parent), limitBytes))
                .sorted(Comparator.<Znode>comparingLong(tree::childNamesBytes).reversed())
                .limit(MAX_WARNINGS)
                .map(parent -> describe(
                        mayName.test(parent.path()) ? parent.path() : TreeMonitor.UNNAMED,
                        tree.childNamesBytes(parent),
                        limitBytes))
                .toList();
    }

    /** Returns the warning that follows from a server's metrics, which name no znode; none if the list is small enough. */
    public static List<String> warningsFor(long maxBytes, long limitBytes) {
        return needsWarning(maxBytes, limitBytes)
                ? List.of(describe(TreeMonitor.UNNAMED, maxBytes, limitBytes))
                : List.of();
    }

    private static boolean needsWarning(long bytes, long limitBytes) {
        return limitBytes > 0 && 100 * bytes >= WARN_FROM_PERCENT * limitBytes;
    }

    private static String describe(String path, long bytes, long limitBytes) {
        long percent = 100 * bytes / limitBytes;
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
