package io.matriarch.backup.archive;

import io.matriarch.wire.Zxid;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A stretch of history without a gap. The tree can be loaded at every zxid from {@code first} to {@code last}, both included.
 *
 * @param first the oldest exact state: a snapshot, or the end of the transactions that a fuzzy snapshot contains in part
 * @param firstMillis the time of {@code first}; an upper bound if the log does not hold that transaction
 * @param last the newest state
 * @param lastMillis the time of {@code last}
 * @param transactions the number of transactions after {@code first}
 * @param problem the reason why the history after {@code last} is missing; null if the source simply ends there
 */
public record RestorableRange(
        Zxid first,
        long firstMillis,
        Zxid last,
        long lastMillis,
        long transactions,
        @Nullable String problem) {
    /** Whether {@code zxid} lies between the bounds. */
    public boolean contains(Zxid zxid) {
        return !first.isAfter(zxid) && !zxid.isAfter(last);
    }

    @Override
    public String toString() {
        return first + " (" + Instant.ofEpochMilli(firstMillis) + ") to " + last + " ("
                + Instant.ofEpochMilli(lastMillis) + ")";
    }
}
