package io.matriarch.server.internal.disk;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.port.RecoverySink;
import io.matriarch.core.port.StoredState;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;

/** Loads a database and reports its progress. The observer can abort the load by throwing. */
public final class ObservedLoader implements RecoverySink {
    /** A multi of tiny ephemeral znodes uses about this many times its encoded size. */
    private static final int MAX_EXPANSION = 16;

    private final DatabaseLoader loader;
    private final Observer observer;
    private long records;
    private long heapBytes;

    /** Receives the totals before each step of the load. */
    @FunctionalInterface
    public interface Observer {
        /** Reports the number of znodes and transactions that were read, and an upper estimate of their heap use. */
        void loading(long records, long heapBytes);
    }

    public ObservedLoader(ServerConfig config, Observer observer) {
        this.loader = new DatabaseLoader(config.replication().isDigesting());
        this.observer = observer;
    }

    /** Returns the database after a successful load. */
    public Recovered recovered() {
        return loader.recovered();
    }

    @Override
    public void verifiedAt(Zxid zxid) {
        loader.verifiedAt(zxid);
    }

    @Override
    public void snapshotStarted(Zxid zxid) {
        loader.snapshotStarted(zxid);
    }

    @Override
    public void snapshotPiece(SnapshotPiece piece) {
        if (piece instanceof SnapshotPiece.Nodes nodes) {
            records += nodes.nodes().size();
            for (NodeRecord node : nodes.nodes()) {
                heapBytes += HeapEstimate.ofZnode(node);
            }
        } else if (piece instanceof SnapshotPiece.WithAcls part) {
            heapBytes += HeapEstimate.ofAcls(part);
        }
        observer.loading(records, heapBytes);
        loader.snapshotPiece(piece);
    }

    @Override
    public void logEntry(LogEntry entry) {
        heapBytes += (long) MAX_EXPANSION * entry.payload().length();
        observer.loading(++records, heapBytes);
        loader.logEntry(entry);
    }

    @Override
    public void finished(StoredState state) {
        loader.finished(state);
    }
}
