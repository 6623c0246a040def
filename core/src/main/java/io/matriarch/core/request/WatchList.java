package io.matriarch.core.request;

import io.matriarch.core.watch.WatchTable;
import java.util.Arrays;

/** A copy of the first data and existence watches of a server. It does not change once it is complete, so any thread can format it. */
public final class WatchList {
    private final WatchTable.Totals totals;
    private final int limit;
    private final boolean countsPaths;
    private int pathCount;
    private long[] sessionIds = new long[0];
    private String[] paths = new String[0];
    private int size;

    /** With {@code countsPaths}, each run of equal paths also counts toward the limit. */
    WatchList(WatchTable.Totals totals, int limit, boolean countsPaths) {
        this.countsPaths = countsPaths;
        this.totals = totals;
        this.limit = limit;
    }

    void add(long sessionId, String path) {
        if (isFull()) {
            return;
        }
        if (size == paths.length) {
            int room = Math.min(limit, Math.max(16, 4 * size));
            sessionIds = Arrays.copyOf(sessionIds, room);
            paths = Arrays.copyOf(paths, room);
        }
        pathCount += countsPaths && (size == 0 || !path.equals(paths[size - 1])) ? 1 : 0;
        sessionIds[size] = sessionId;
        paths[size++] = path;
    }

    /** Whether the limit was reached. */
    public boolean isFull() {
        return size + pathCount >= limit;
    }

    /** The counts of all watches when the copy began, including those beyond the limit of this list. */
    public WatchTable.Totals totals() {
        return totals;
    }

    public int size() {
        return size;
    }

    public long sessionId(int index) {
        return sessionIds[index];
    }

    public String path(int index) {
        return paths[index];
    }
}
