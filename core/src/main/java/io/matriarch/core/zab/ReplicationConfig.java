package io.matriarch.core.zab;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.QuorumPacket;

/**
 * The settings for keeping and replicating the history.
 *
 * @param isDigesting whether the leader adds the tree's digest to each transaction and all servers verify it ({@code
 *     zookeeper.digest.enabled}, ZAB-6.2)
 * @param windowEntries the number of committed transactions kept in memory for DIFF synchronization ({@code zookeeper.commitLogCount})
 * @param snapshotSizeFactor a learner that is behind that window is synchronized from the log if the missing part is at most this multiple
 *     of the snapshot size; 0 for no limit, negative to disable ({@code zookeeper.snapshotSizeFactor}, ZAB-8.1)
 * @param maxTxnBytes the largest transaction that a leader proposes; every server must be able to read it from the network and from its log
 *     ({@code jute.maxbuffer}, ZAB-1, ZAB-D16)
 * @param pieceBytes the chunk size for writing and sending snapshots, which also bounds the snapshot work per step; only tests change it
 * @param rollOverAt the zxid counter at which a leader rolls over to the next epoch, if a quorum supports that
 * @param lastCounter the zxid counter after which a leader that could not roll over steps down ({@code testingonly.lastCounter}); only
 *     tests set it below {@link Zxid#LAST_COUNTER}
 */
public record ReplicationConfig(
        boolean isDigesting,
        int windowEntries,
        double snapshotSizeFactor,
        int maxTxnBytes,
        int pieceBytes,
        long rollOverAt,
        long lastCounter) {
    /** The zxids that remain when a rollover becomes due. They last for minutes of writes, in which a quorum can form. */
    private static final long RESERVE = 1 << 20;

    /** The lowest allowed transaction size limit. A createSession transaction would not fit in less. */
    private static final int MIN_TXN_BYTES = 64;

    /** ZooKeeper's defaults, except for a larger window, which is also limited in bytes. */
    public static final ReplicationConfig DEFAULT = new ReplicationConfig(
            true,
            5_000,
            0.33,
            QuorumPacket.DEFAULT_LENGTH_LIMIT,
            256 << 10,
            Zxid.LAST_COUNTER - RESERVE,
            Zxid.LAST_COUNTER);

    /** Throws IllegalArgumentException if the window, the transaction size limit or the last counter is out of range. */
    public ReplicationConfig {
        if (lastCounter < 1 || lastCounter > Zxid.LAST_COUNTER) {
            throw new IllegalArgumentException("an epoch cannot end at counter " + lastCounter);
        }
        if (windowEntries < 1) {
            throw new IllegalArgumentException("the window must have at least 1 entry, not " + windowEntries);
        }
        if (maxTxnBytes < MIN_TXN_BYTES) {
            throw new IllegalArgumentException(
                    "the transaction size limit must be at least " + MIN_TXN_BYTES + " bytes, not " + maxTxnBytes);
        }
    }

    public ReplicationConfig withMaxTxnBytes(int bytes) {
        return new ReplicationConfig(
                isDigesting, windowEntries, snapshotSizeFactor, bytes, pieceBytes, rollOverAt, lastCounter);
    }

    /** Returns a copy with other values of {@code windowEntries} and {@code snapshotSizeFactor}. */
    public ReplicationConfig withWindow(int entries, double sizeFactor) {
        return new ReplicationConfig(
                isDigesting, entries, sizeFactor, maxTxnBytes, pieceBytes, rollOverAt, lastCounter);
    }

    public ReplicationConfig withPieceBytes(int bytes) {
        return new ReplicationConfig(
                isDigesting, windowEntries, snapshotSizeFactor, maxTxnBytes, bytes, rollOverAt, lastCounter);
    }

    /** Returns a copy whose epochs end at {@code counter}. At most half of the zxids are reserved for the rollover. */
    public ReplicationConfig withLastCounter(long counter) {
        return new ReplicationConfig(
                isDigesting,
                windowEntries,
                snapshotSizeFactor,
                maxTxnBytes,
                pieceBytes,
                counter - Math.min(RESERVE, counter / 2),
                counter);
    }

    /** Whether learners may be synchronized from the log on disk. */
    public boolean readsLog() {
        return snapshotSizeFactor >= 0;
    }
}
