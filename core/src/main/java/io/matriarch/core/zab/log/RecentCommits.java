package io.matriarch.core.zab.log;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.wire.Zxid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A contiguous in-memory window of the most recent committed entries, used to synchronize a briefly absent learner with DIFF.
 *
 * <p>{@link #base()} is the zxid that precedes the first entry. The window is limited by entry count and to {@value #MAX_BYTES} bytes.
 * While a synchronization pins it, only its estimated heap use is limited.
 */
public final class RecentCommits {
    static final long MAX_BYTES = DatabaseLoader.MAX_RECENT_BYTES;

    /** The estimated heap overhead of an entry, excluding its payload. */
    private static final int ENTRY_BYTES = 80;

    private static final int BATCH_BYTES = 64 * 1024;

    private final int maxEntries;
    private final HeapLimit limit;
    private final Deque<LogEntry> entries = new ArrayDeque<>();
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
        entries.addLast(entry);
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

    public boolean isPinned() {
        return pins > 0;
    }

    public void unpin() {
        pins--;
        trim();
    }

    boolean contains(Zxid zxid) {
        Iterator<LogEntry> newestFirst = entries.descendingIterator();
        while (newestFirst.hasNext()) {
            int order = newestFirst.next().zxid().compareTo(zxid);
            if (order <= 0) {
                return order == 0;
            }
        }
        return false;
    }

    /** The entries in the range ({@code after}, {@code upTo}], oldest first. Searches backward, because most learners lack only a few. */
    List<LogEntry> between(Zxid after, Zxid upTo) {
        List<LogEntry> result = new ArrayList<>();
        Iterator<LogEntry> newestFirst = entries.descendingIterator();
        while (newestFirst.hasNext()) {
            LogEntry entry = newestFirst.next();
            if (!entry.zxid().isAfter(after)) {
                break;
            }
            if (!entry.zxid().isAfter(upTo)) {
                result.add(entry);
            }
        }
        Collections.reverse(result);
        return result;
    }

    /** The highest known zxid at or below {@code zxid}, either an entry or the base; null if {@code zxid} is below the base. */
    @Nullable
    Zxid floor(Zxid zxid) {
        Iterator<LogEntry> newestFirst = entries.descendingIterator();
        while (newestFirst.hasNext()) {
            Zxid candidate = newestFirst.next().zxid();
            if (!candidate.isAfter(zxid)) {
                return candidate;
            }
        }
        return base.isAfter(zxid) ? null : base;
    }

    void trim() {
        Zxid removed = base;
        long limitBytes = limit.bytes(pins > 0);
        while (isOverfull(limitBytes)) {
            LogEntry oldest = entries.removeFirst();
            sizeBytes -= oldest.payload().length();
            heapBytes -= heapBytesOf(oldest);
            removed = oldest.zxid();
        }
        base = removed;
        trimmedHeapBytes = heapBytes;
    }

    private boolean isOverfull(long limitBytes) {
        return heapBytes > limitBytes || (pins == 0 && (entries.size() > maxEntries || sizeBytes > MAX_BYTES));
    }

    private static long heapBytesOf(LogEntry entry) {
        return ENTRY_BYTES + HeapEstimate.ofArray(entry.payload().length());
    }
}
