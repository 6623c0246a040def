package io.matriarch.server.internal.words;

import io.matriarch.core.request.WatchList;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.server.internal.inspection.ReportLimit;
import io.matriarch.wire.text.Hex;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * The four-letter words wchs, wchc and wchp, in exactly ZooKeeper's format (SURFACE-3.2).
 *
 * <p>Compat: they list data and existence watches, but not child watches. The lists are formatted from a copy, outside the event loop.
 */
final class WatchCommands {
    private WatchCommands() {}

    static String summary(WatchTable.Totals totals) {
        return totals.links() + " connections watching " + totals.paths() + " paths\nTotal watches:" + totals.watches()
                + "\n";
    }

    static String byConnection(WatchList list, BitSet shown, ReportLimit limit) {
        return grouped(list, shown, limit, list.totals().links(), sessionsOf(list), list::path);
    }

    static String byPath(WatchList list, BitSet shown, ReportLimit limit) {
        return grouped(list, shown, limit, list.totals().paths(), list::path, sessionsOf(list));
    }

    /** Formats each session id once. */
    private static IntFunction<String> sessionsOf(WatchList list) {
        Map<Long, String> texts = new HashMap<>();
        return index -> texts.computeIfAbsent(list.sessionId(index), id -> Hex.of(id));
    }

    /** Writes a line for each run of equal keys, and an indented line for each watch that is shown. */
    private static String grouped(
            WatchList list,
            BitSet shown,
            ReportLimit limit,
            int allGroups,
            IntFunction<String> keys,
            IntFunction<String> values) {
        TruncatedText text = new TruncatedText(limit);
        String last = null;
        int groups = 0;
        for (int i = shown.nextSetBit(0); i >= 0; i = shown.nextSetBit(i + 1)) {
            String key = keys.apply(i);
            if (!key.equals(last)) {
                last = key;
                groups++;
                text.line(key);
            }
            text.indented(values.apply(i));
        }
        if (list.isFull() && list.size() < list.totals().watches()) {
            text.omit((long) list.totals().watches() - list.size() + Math.max(0, allGroups - groups));
        }
        return text.endingWith("\n");
    }
}
