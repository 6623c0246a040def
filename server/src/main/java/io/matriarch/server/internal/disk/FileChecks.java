package io.matriarch.server.internal.disk;

import io.matriarch.core.port.Effect;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.server.metrics.DiskMetrics;
import io.matriarch.storage.StorageLane;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has storage check its files regularly and at shutdown, and supplies a snapshot if it cannot rewrite one. Storage thread only. */
final class FileChecks {
    private static final Logger LOG = LoggerFactory.getLogger(FileChecks.class);
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int PIECE_BYTES = 1 << 20;

    /** The core counts its snapshots from the other end. */
    private static final long SNAPSHOT_ID = Long.MAX_VALUE;

    private final StorageLane lane;
    private final ServerId self;
    private final DiskMetrics metrics;
    private final Runnable requestSnapshot;
    private long dueNanos = System.nanoTime() + INTERVAL_NANOS;

    FileChecks(StorageLane lane, ServerId self, DiskMetrics metrics, Runnable requestSnapshot) {
        this.lane = lane;
        this.self = self;
        this.metrics = metrics;
        this.requestSnapshot = requestSnapshot;
    }

    long nanosUntilDue() {
        return dueNanos - System.nanoTime();
    }

    /** The request is repeated, because a snapshot lacks the lost proposals that were not committed when it started. */
    void check() {
        lane.checkFiles();
        metrics.setAwaitingSnapshot(lane.needsSnapshot());
        if (lane.needsSnapshot()) {
            requestSnapshot.run();
        }
        dueNanos = System.nanoTime() + INTERVAL_NANOS;
    }

    /** Checks for the last time. {@code tree} belongs to the stopped core; null if it cannot be trusted. */
    void checkAtShutdown(@Nullable DataTree tree) {
        lane.checkFiles();
        if (tree != null && lane.needsSnapshot()) {
            writeSnapshot(tree);
        }
        if (lane.needsSnapshot()) {
            LOG.warn(
                    "server {} stops without all of its data on disk; its next start needs another server or a backup",
                    self);
        }
    }

    private void writeSnapshot(DataTree tree) {
        try (FrozenTree view = tree.freeze()) {
            Zxid zxid = view.zxid();
            // During a synchronization, the core can hold a tree that is not stored yet.
            if (zxid.isAfter(lane.lastLogged())) {
                return;
            }
            for (SnapshotPiece piece = view.next(PIECE_BYTES); piece != null; piece = view.next(PIECE_BYTES)) {
                lane.writeSnapshot(new Effect.WriteSnapshot(SNAPSHOT_ID, zxid, piece));
            }
            lane.finishSnapshot(new Effect.FinishSnapshot(SNAPSHOT_ID, zxid));
            LOG.info("server {} wrote the snapshot at {} in place of its lost files", self, zxid);
        }
    }
}
