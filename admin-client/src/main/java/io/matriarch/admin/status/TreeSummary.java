package io.matriarch.admin.status;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.discovery.TreeUsage;
import io.matriarch.wire.text.Sizes;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The size of an ensemble's tree and the room that is left. Only the leader enforces a limit.
 *
 * @param limitBytes null if there is no limit or it is unknown
 * @param whyNoLimit the sentence to show without a limit
 */
public record TreeSummary(
        long znodes, @Nullable Long heapBytes, @Nullable Long limitBytes, String whyNoLimit) {
    /** Returns null if no server reports its tree. */
    public static @Nullable TreeSummary of(EnsembleReport ensemble) {
        ServerReport leader = ensemble.leader();
        if (ensemble.isStandalone()) {
            leader = ensemble.servers().stream()
                    .filter(ServerReport::isStandalone)
                    .findFirst()
                    .orElse(null);
        }
        TreeUsage own = leader == null ? null : leader.tree();
        if (own != null && own.heapBytes() != null) {
            return new TreeSummary(own.znodes(), own.heapBytes(), own.limitBytes(), "It has no limit.");
        }
        String why = "Its limit is unknown, because no leader responded.";
        if (leader != null) {
            why = leader.version().contains("matriarch")
                    ? "Its limit is unknown, because " + leader.name() + " does not report it."
                    : "It has no limit, because " + leader.name() + " runs ZooKeeper.";
        }
        TreeUsage best = ensemble.servers().stream()
                .filter(server -> server.tree() != null && (ensemble.isStandalone() || ensemble.isMember(server)))
                .max(Comparator.comparing(ServerReport::isServing)
                        .thenComparing(
                                server -> Objects.requireNonNull(server.tree()).heapBytes() != null)
                        .thenComparing(ServerReport.BY_VOTE))
                .map(ServerReport::tree)
                .orElse(null);
        return best == null ? null : new TreeSummary(best.znodes(), best.heapBytes(), null, why);
    }

    public String text() {
        String size = String.format(Locale.ROOT, "The tree has %,d znodes", znodes)
                + (heapBytes == null ? "" : " and uses " + format(heapBytes));
        if (heapBytes == null || limitBytes == null) {
            return size + ". " + whyNoLimit;
        }
        return size + " of its " + format(limitBytes) + " limit (" + 100 * heapBytes / Math.max(1, limitBytes) + " %). "
                + (heapBytes < limitBytes ? format(limitBytes - heapBytes) : "No room") + " is left.";
    }

    void writeTo(ObjectNode node) {
        node.put("znodes", znodes).put("heapBytes", heapBytes).put("limitBytes", limitBytes);
        node.put("freeBytes", heapBytes == null || limitBytes == null ? null : Math.max(0, limitBytes - heapBytes));
        node.put("summary", text());
    }

    /** Rounds as the server's warnings do. */
    private static String format(long bytes) {
        return bytes >= 1024 ? Sizes.memory(bytes) : bytes + " B";
    }
}
