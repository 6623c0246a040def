package io.matriarch.server.client;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.server.link.Outbox;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Counts and bounds the output that the core does not know: the last responses of closing connections, and responses to four-letter
 * words. It may use what open connections leave of the limit for output, but more than a quarter only for a second. Core thread only.
 */
final class ClosingOutput {
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int PIECE_BYTES = 48;

    /** Connections may share arrays of this size, so each counts once. */
    private static final int SHARED_BYTES = 16 * 1024;

    private final Supplier<HeapLedger> ledger;
    private final Map<Outbox, Unread> unread = new LinkedHashMap<>();
    private final IdentityHashMap<byte[], Integer> references = new IdentityHashMap<>();
    private long usedBytes;

    /** The last time at which the use was within the lasting limit. */
    private long withinNanos;

    private static final class Unread {
        final Consumer<String> evict;
        final List<byte[]> shared = new ArrayList<>();
        long ownBytes;

        Unread(Consumer<String> evict) {
            this.evict = evict;
        }
    }

    ClosingOutput(Supplier<HeapLedger> ledger) {
        this.ledger = ledger;
    }

    /** Counts a flushed outbox until {@link #remove}. {@code evict} closes its connection for the given reason. */
    void add(Outbox outbox, Consumer<String> evict, long nowNanos) {
        remove(outbox);
        if (usedBytes <= lastingBytes()) {
            withinNanos = nowNanos;
        }
        Unread added = new Unread(evict);
        outbox.forEachUnsent(piece -> {
            byte[] array = piece.array();
            added.ownBytes += PIECE_BYTES;
            if (array.length < SHARED_BYTES) {
                added.ownBytes += piece.length();
            } else {
                added.shared.add(array);
                usedBytes += references.merge(array, 1, Integer::sum) == 1 ? HeapEstimate.ofArray(array.length) : 0;
            }
        });
        usedBytes += added.ownBytes;
        unread.put(outbox, added);
        ledger.get().setHostOutputBytes(usedBytes);
        enforce(nowNanos);
    }

    void remove(Outbox outbox) {
        Unread removed = unread.remove(outbox);
        if (removed == null) {
            return;
        }
        usedBytes -= removed.ownBytes;
        for (byte[] array : removed.shared) {
            if (references.computeIfPresent(array, (same, count) -> count == 1 ? null : count - 1) == null) {
                usedBytes -= HeapEstimate.ofArray(array.length);
            }
        }
        ledger.get().setHostOutputBytes(usedBytes);
    }

    /** Closes the connections with the most unread bytes until the rest are within the limits. */
    void enforce(long nowNanos) {
        HeapLedger heap = ledger.get();
        // One response always gets its second, so that an operator is served while readers fill the limit.
        evictAbove(Math.max(0, heap.limitBytes(HeapLedger.Buffer.OUTPUT) - heap.openOutputBytes()), 1);
        if (nowNanos - withinNanos >= GRACE_NANOS) {
            evictAbove(lastingBytes(), 0);
        }
        if (usedBytes <= lastingBytes()) {
            withinNanos = nowNanos;
        }
    }

    private long lastingBytes() {
        return ledger.get().limitBytes(HeapLedger.Buffer.OUTPUT) / 4;
    }

    private void evictAbove(long limitBytes, int keptConnections) {
        while (usedBytes > limitBytes && unread.size() > keptConnections) {
            Map.Entry<Outbox, Unread> largest = Collections.max(
                    unread.entrySet(),
                    Comparator.comparingLong(each -> each.getKey().backlogBytes()));
            Outbox outbox = largest.getKey();
            Consumer<String> evict = largest.getValue().evict;
            remove(outbox);
            evict.accept("it has not read its last " + outbox.backlogBytes()
                    + " bytes, and the unread responses of closing connections exceed their limit of "
                    + (limitBytes >> 10) + " KB");
        }
    }
}
