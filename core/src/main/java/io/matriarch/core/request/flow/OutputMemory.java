package io.matriarch.core.request.flow;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.OverloadLog;

/** Adds up the heap that responses and events use until clients have read them, and compares it with the ledger's limit (ADR 14). */
public final class OutputMemory {
    private static final int MIN_ALLOWANCE_BYTES = 256;

    private final HeapLedger ledger;
    private final SharedBuffers shared = new SharedBuffers();
    private final EventLog events = new EventLog();
    private long responseBytes;
    private int connections;

    // Copies from the ledger, because each response and event needs them.
    private long sixteenth;
    private long allowanceBytes;
    private long maxResponseBytes;

    public OutputMemory(HeapLedger ledger) {
        this.ledger = ledger;
        refresh();
    }

    /** Reads the limits from the ledger again. They change with the tree. */
    public void refresh() {
        long outputBytes = ledger.limitBytes(HeapLedger.Buffer.OUTPUT);
        sixteenth = outputBytes / 16;
        allowanceBytes = Math.max(MIN_ALLOWANCE_BYTES, sixteenth / Math.max(1, connections));
        maxResponseBytes = HeapLedger.maxResponseBytes(outputBytes);
    }

    public SharedBuffers shared() {
        return shared;
    }

    OverloadLog overload() {
        return ledger.overload();
    }

    EventLog events() {
        return events;
    }

    public void setConnections(int count) {
        connections = count;
        refresh();
    }

    /** Changes the heap that only {@code output} uses. */
    void charge(ConnectionOutput output, long bytes) {
        output.charge(bytes);
        responseBytes += bytes;
        if (responseBytes < 0) {
            throw new IllegalStateException(
                    "responses use " + responseBytes + " bytes after a charge for " + output.id());
        }
    }

    /** The sum of all charges. */
    long responseBytes() {
        return responseBytes;
    }

    public long usedBytes() {
        return responseBytes + shared.heapBytes() + events.heapBytes();
    }

    /** The use above which connections are closed. The last sixteenth is for the {@link #allowanceBytes}. */
    public long limitBytes() {
        return 15 * sixteenth;
    }

    /** The output that each connection may have without being counted and without waiting. */
    long allowanceBytes() {
        return allowanceBytes;
    }

    public long maxResponseBytes() {
        return maxResponseBytes;
    }

    /**
     * The memory that must be freed before output of this size can be built; 0 or less if it fits. It must leave room for smaller responses,
     * and for what cannot wait: events, and data that the tree drops.
     */
    public long missingBytes(long bytes) {
        long wanted = Math.min(bytes, maxResponseBytes());
        long held = responseBytes + shared.heapBytes() + ledger.hostOutputBytes();
        // Queued events are freed only by sending them, so they must not keep all output waiting.
        long queued = wanted > 4 * sixteenth ? events.heapBytes() : Math.min(events.heapBytes(), 7 * sixteenth);
        return held + queued + wanted + Math.min(wanted, sixteenth) - 13 * sixteenth;
    }
}
