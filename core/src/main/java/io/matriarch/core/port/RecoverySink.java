package io.matriarch.core.port;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;

/**
 * Receives the recovered data in this order: {@code snapshotStarted}, the snapshot's chunks, and the later log entries in zxid order. If a
 * snapshot turns out to be corrupt, {@code snapshotStarted} is called again and the sink discards everything received so far.
 */
public interface RecoverySink {
    /**
     * Reports, before the first snapshot, a transaction whose digest matched this server's tree when the server applied it.
     * {@link Zxid#NONE} if none is known.
     */
    void verifiedAt(Zxid zxid);

    /** Starts a snapshot. A {@code zxid} of 0 with no chunks is the empty database. */
    void snapshotStarted(Zxid zxid);

    void snapshotPiece(SnapshotPiece piece);

    void logEntry(LogEntry entry);

    /** Recovery is complete. */
    void finished(StoredState state);
}
