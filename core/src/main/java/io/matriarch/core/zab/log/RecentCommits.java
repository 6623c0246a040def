package io.matriarch.core.zab.log;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.wire.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A contiguous in-memory window of the most recent committed entries, used to synchronize a briefly absent learner with DIFF.
 *
 * <p>{@link #base()} is the zxid that precedes the first entry. The window is limited by entry count and to {@value #MAX_BYTES} bytes.
 * While a learner that is behind pins it, only its estimated heap use is limited.
 */
public final class RecentCommits {
    static final long MAX_BYTES = DatabaseLoader.MAX_RECENT_BYTES;

    /** The estimated heap overhead of an entry, excluding its payload. */
    private static final int ENTRY_BYTES = 80;

    private static final int BATCH_BYTES = 64 * 1024;

    private final int maxEntries;
    private final HeapLimit limit;
    /** Oldest first. The slots before {@link #first} are evicted. */
    private final List<@Nullable LogEntry> entries = new ArrayList<>();

    private int first;
    private Zxid base;
    private long sizeBytes;
    private long heapBytes;
    private long trimmedHeapBytes;
    private int pins;

    /** The current limit of the heap use. */
    interface HeapLimit {
        long bytes(boolean isPinned);
    }

    /** {@code maxEntries} applies only while the window is not pinned. */
    RecentCommits(Zxid base, int maxEntries, HeapLimit limit) {
        this.base = base;
        this.maxEntries = maxEntries;
        this.limit = limit;
    }

    public Zxid base() {
        return base;
    }

    void add(LogEntry entry) {
        addInBatch(entry);
        trim();
    }

    /** Adds an entry, and may exceed the limits slightly until {@link #trim}. Removing old entries together saves cache misses. */
    void addInBatch(LogEntry entry) {
        entries.add(entry);
        sizeBytes += entry.payload().length();
        heapBytes += heapBytesOf(entry);
        if (heapBytes - trimmedHeapBytes > BATCH_BYTES) {
            trim();
        }
    }

    /** Retains all entries, up to the heap limit, until the matching {@link #unpin}. */
    public void pin() {
        pins++;
    }

    /** Takes over the pins of the window that this one replaces. */
    RecentCommits withPinsOf(RecentCommits replaced) {
        pins = replaced.pins;
        return this;
    }

    public void unpin() {
        pins--;
        trim();
    }

    boolean contains(Zxid zxid) {
        return zxid.isAfter(base) && zxid.equals(floor(zxid));
    }

    /** Passes the entries after {@code zxid} to {@code visitor}, oldest first, while it returns true. Returns whether it always did. */
    boolean visitAfter(Zxid zxid, Predicate<LogEntry> visitor) {
        for (int i = indexAfter(zxid); i < entries.size(); i++) {
            if (!visitor.test(get(i))) {
                return false;
            }
        }
        return true;
    }

    /** The highest known zxid at or below {@code zxid}, either an entry or the base; null if {@code zxid} is below the base. */
    @Nullable
    Zxid floor(Zxid zxid) {
        int index = indexAfter(zxid);
        if (index > first) {
            return get(index - 1).zxid();
        }
        return base.isAfter(zxid) ? null : base;
    }

    private int indexAfter(Zxid zxid) {
        int low = first;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (get(middle).zxid().isAfter(zxid)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private LogEntry get(int index) {
        return Objects.requireNonNull(entries.get(index));
    }

    void trim() {
        Zxid removed = base;
        long limitBytes = limit.bytes(pins > 0);
        while (isOverfull(limitBytes)) {
            LogEntry oldest = get(first);
            entries.set(first++, null);
            sizeBytes -= oldest.payload().length();
            heapBytes -= heapBytesOf(oldest);
            removed = oldest.zxid();
        }
        if (first > entries.size() / 2) {
            entries.subList(0, first).clear();
            first = 0;
        }
        base = removed;
        trimmedHeapBytes = heapBytes;
    }

    private boolean isOverfull(long limitBytes) {
        return heapBytes > limitBytes || (pins == 0 && (entries.size() - first > maxEntries || sizeBytes > MAX_BYTES));
    }

    private static long heapBytesOf(LogEntry entry) {
        return ENTRY_BYTES + HeapEstimate.ofArray(entry.payload().length());
    }
}
