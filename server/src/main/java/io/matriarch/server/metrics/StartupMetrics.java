package io.matriarch.server.metrics;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.RecoverySink;
import io.matriarch.core.port.StoredState;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;

/** Measures the time to load the database at startup, and forwards all calls to the real loader. */
public final class StartupMetrics implements RecoverySink {
    private final RecoverySink loader;
    private final long begunNanos = System.nanoTime();
    private long snapshotNanos = begunNanos;
    private long snapshotLoadedNanos = begunNanos;
    private long finishedNanos = begunNanos;
    private long entries;

    public StartupMetrics(RecoverySink loader) {
        this.loader = loader;
    }

    @Override
    public void verifiedAt(Zxid zxid) {
        loader.verifiedAt(zxid);
    }

    @Override
    public void snapshotStarted(Zxid zxid) {
        snapshotNanos = System.nanoTime();
        entries = 0;
        loader.snapshotStarted(zxid);
        snapshotLoadedNanos = System.nanoTime();
    }

    @Override
    public void snapshotPiece(SnapshotPiece piece) {
        loader.snapshotPiece(piece);
        if (piece instanceof SnapshotPiece.End) {
            snapshotLoadedNanos = System.nanoTime();
        }
    }

    @Override
    public void logEntry(LogEntry entry) {
        entries++;
        loader.logEntry(entry);
    }

    @Override
    public void finished(StoredState state) {
        loader.finished(state);
        finishedNanos = System.nanoTime();
    }

    /** Exports the measured times as metrics. */
    public void publish(Metrics metrics) {
        metrics.latency("dbinittime", Detail.MEDIAN, "time to load the database at startup, in ms")
                .addNanos(finishedNanos - begunNanos);
        metrics.latency("startup_snap_load_time", Detail.MEDIAN, "time to load the snapshot at startup, in ms")
                .addNanos(snapshotLoadedNanos - snapshotNanos);
        metrics.latency("startup_txns_load_time", Detail.MEDIAN, "time to replay the log at startup, in ms")
                .addNanos(finishedNanos - snapshotLoadedNanos);
        metrics.summary("startup_txns_loaded", Detail.MEDIAN, "transactions replayed from the log at startup")
                .add(entries);
    }
}
