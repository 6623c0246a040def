package io.matriarch.server.internal.inspection;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.peer.PeerInspection;

/** The memory for a report to an operator: what clients currently leave of the ledger's limit for output, and at least a quarter. */
public record ReportLimit(long bytes) {
    /** Deviation: listings are truncated, because copying them blocks clients. The error field gives the number of omitted entries. */
    public static final int MAX_ENTRIES = 100_000;

    private static final int ENTRY_BYTES = 300;

    /** A character is in the copied state, in a buffer, in a string and in the encoded response. */
    private static final int CHAR_BYTES = 6;

    /** Returns the current limit. Event loop only. */
    public static ReportLimit of(PeerInspection inspection) {
        HeapLedger ledger = inspection.memory().ledger();
        long outputBytes = ledger.limitBytes(HeapLedger.Buffer.OUTPUT);
        return new ReportLimit(
                Math.max(outputBytes / 4, outputBytes - ledger.openOutputBytes() - ledger.hostOutputBytes()));
    }

    /** The number of entries after which a listing is truncated. */
    public int entries() {
        return (int) Math.min(MAX_ENTRIES, bytes / ENTRY_BYTES);
    }

    /** The length after which a listing is truncated. */
    public long chars() {
        return bytes / CHAR_BYTES;
    }
}
