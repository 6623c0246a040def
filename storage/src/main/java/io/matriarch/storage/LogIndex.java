package io.matriarch.storage;

import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The file offsets of about one log record per megabyte, among those that this process has replayed or written. A log file can have
 * gigabytes, and a search from its start advances by only one step for each fsync.
 *
 * <p>An offset is only a hint. It is used if the file has an intact record with the expected zxid there.
 */
final class LogIndex {
    private static final int INTERVAL_BYTES = 1 << 20;

    /** Covers the default {@code snapSizeLimitInKb} with less than 400 KB of heap. */
    static final int MAX_ENTRIES = 4096;

    private final NavigableMap<Zxid, Long> offsets = new TreeMap<>();
    private long lastInterval;

    /** Offers the offset of a record in its file. Records must be offered in the order of the log. */
    void offer(Zxid zxid, long offset) {
        long interval = offset / INTERVAL_BYTES;
        if (interval != lastInterval) {
            lastInterval = interval;
            offsets.put(zxid, offset);
            if (offsets.size() > MAX_ENTRIES) {
                offsets.pollFirstEntry();
            }
        }
    }

    /** Forgets the records after {@code zxid}, which is {@link Zxid#NONE} for all. */
    void forgetAbove(Zxid zxid) {
        offsets.keySet().removeIf(indexed -> indexed.isAfter(zxid));
    }

    /** Moves a new reader of the log that starts at {@code first} to the last known record at or before {@code wanted}, if there is one. */
    void seek(LogReader reader, Zxid first, Zxid wanted) throws IOException {
        Map.Entry<Zxid, Long> known = offsets.floorEntry(wanted);
        if (known != null && known.getKey().isAfter(first)) {
            reader.skipTo(known.getKey(), known.getValue());
        }
    }
}
