package io.matriarch.server.internal.disk;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.RecoverySink;
import io.matriarch.core.port.StoredState;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Inserts the znodes of a snapshot into the tree on a background thread while the caller reads, verifies and decodes the next ones. All
 * other calls run on the caller's thread, after the background thread has finished.
 */
public final class ParallelLoader implements RecoverySink, AutoCloseable {
    /** The limit of the queued pieces, in bytes. A larger piece waits until the queue is empty. */
    private static final int MAX_WAITING = 2 << 20;

    private static final int RECORD_BYTES = 160;

    private final RecoverySink loader;
    private final Semaphore room = new Semaphore(MAX_WAITING);
    private final ExecutorService executor;
    /** The first failure of the background thread. Later pieces are skipped. */
    private volatile @Nullable Throwable failure;

    public ParallelLoader(RecoverySink loader) {
        this.loader = loader;
        this.executor = Executors.newSingleThreadExecutor(work -> {
            Thread thread = new Thread(work, "matriarch-load");
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public void verifiedAt(Zxid zxid) {
        loader.verifiedAt(zxid);
    }

    @Override
    public void snapshotStarted(Zxid zxid) {
        awaitAll();
        failure = null;
        loader.snapshotStarted(zxid);
    }

    @Override
    public void snapshotPiece(SnapshotPiece piece) {
        if (piece instanceof SnapshotPiece.End) {
            awaitAll();
        } else {
            int bytes = bytesOf(piece);
            room.acquireUninterruptibly(bytes);
            executor.execute(() -> take(piece, bytes));
        }
        Throwable failed = failure;
        if (failed instanceof Error error) {
            throw error;
        } else if (failed instanceof RuntimeException exception) {
            throw exception;
        }
        if (piece instanceof SnapshotPiece.End) {
            loader.snapshotPiece(piece);
        }
    }

    private static int bytesOf(SnapshotPiece piece) {
        long bytes = RECORD_BYTES;
        if (piece instanceof SnapshotPiece.Nodes nodes) {
            for (NodeRecord node : nodes.nodes()) {
                Bytes data = node.data();
                bytes += RECORD_BYTES + node.path().length() + (data == null ? 0 : data.length());
            }
        }
        return (int) Math.min(MAX_WAITING, bytes);
    }

    private void take(SnapshotPiece piece, int bytes) {
        try {
            if (failure == null) {
                loader.snapshotPiece(piece);
            }
        } catch (RuntimeException | Error e) {
            failure = e;
        } finally {
            room.release(bytes);
        }
    }

    private void awaitAll() {
        room.acquireUninterruptibly(MAX_WAITING);
        room.release(MAX_WAITING);
    }

    @Override
    public void logEntry(LogEntry entry) {
        loader.logEntry(entry);
    }

    @Override
    public void finished(StoredState state) {
        loader.finished(state);
    }

    /** Stops the thread and discards queued pieces. */
    @Override
    public void close() {
        executor.shutdownNow();
    }
}
