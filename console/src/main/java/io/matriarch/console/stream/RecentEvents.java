package io.matriarch.console.stream;

import io.matriarch.server.history.ChangeHistory.Position;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Retains the latest events of one {@link Feed} for clients that reconnect. All feeds share one memory budget. Not thread-safe. */
final class RecentEvents {
    /** A feed keeps this much even if other feeds have used up the budget. */
    static final long GUARANTEED_BYTES = 16 << 10;

    private static final int OVERHEAD_BYTES = 100;

    private final Deque<Entry> entries = new ArrayDeque<>();
    private final int maxCount;
    private final AtomicLong sharedFreeBytes;
    private long sizeBytes;

    /** An event and the position after it. */
    record Entry(Position place, String text) {
        long sizeBytes() {
            return OVERHEAD_BYTES + 2L * text.length();
        }
    }

    /** Creates a buffer. {@code sharedFreeBytes} is the remaining budget of all feeds. */
    RecentEvents(int maxCount, AtomicLong sharedFreeBytes) {
        this.maxCount = maxCount;
        this.sharedFreeBytes = sharedFreeBytes;
    }

    /** Adds an event and drops the oldest ones as needed. Returns the position of the last dropped event, or null. */
    @Nullable
    Position add(Entry entry) {
        entries.addLast(entry);
        charge(entry.sizeBytes());
        Position dropped = null;
        while (entries.size() > maxCount || (sizeBytes > GUARANTEED_BYTES && sharedFreeBytes.get() < 0)) {
            Entry oldest = entries.removeFirst();
            charge(-oldest.sizeBytes());
            dropped = oldest.place();
        }
        return dropped;
    }

    /** Returns a copy of the events, oldest first. */
    List<Entry> entries() {
        return List.copyOf(entries);
    }

    void clear() {
        entries.clear();
        charge(-sizeBytes);
    }

    private void charge(long bytes) {
        sizeBytes += bytes;
        sharedFreeBytes.addAndGet(-bytes);
    }
}
