package io.matriarch.server.internal.words;

import io.matriarch.core.request.ClientServiceMetrics;

/**
 * The four-letter words wchs, wchc and wchp, in exactly ZooKeeper's format (SURFACE-3.2).
 *
 * <p>Compat: they list data and existence watches, but not child watches. Each command iterates over all watches, which is why ZooKeeper
 * advises against enabling the last two.
 */
final class WatchCommands {
    private WatchCommands() {}

    /** Counts the watches and the runs of equal keys during an iteration. */
    private static final class Groups {
        private Object last = "";
        private int groups;
        private int watches;

        /** Counts a watch and returns whether {@code key} starts a new run. */
        boolean begins(Object key) {
            watches++;
            if (key.equals(last)) {
                return false;
            }
            last = key;
            groups++;
            return true;
        }
    }

    static String summary(ClientServiceMetrics clients) {
        Groups connections = new Groups();
        clients.visitWatches((sessionId, path) -> connections.begins(sessionId));
        Groups paths = new Groups();
        clients.visitWatchesByPath((sessionId, path) -> paths.begins(path));
        return connections.groups + " connections watching " + paths.groups + " paths\nTotal watches:" + paths.watches
                + "\n";
    }

    static String byConnection(ClientServiceMetrics clients) {
        TruncatedText text = new TruncatedText();
        Groups connections = new Groups();
        clients.visitWatches((sessionId, path) -> {
            if (connections.begins(sessionId)) {
                text.line("0x" + Long.toHexString(sessionId));
            }
            text.line("\t" + path);
        });
        return text + "\n";
    }

    static String byPath(ClientServiceMetrics clients) {
        TruncatedText text = new TruncatedText();
        Groups paths = new Groups();
        clients.visitWatchesByPath((sessionId, path) -> {
            if (paths.begins(path)) {
                text.line(path);
            }
            text.line("\t0x" + Long.toHexString(sessionId));
        });
        return text + "\n";
    }
}
