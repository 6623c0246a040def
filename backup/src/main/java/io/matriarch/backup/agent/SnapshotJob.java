package io.matriarch.backup.agent;

import io.matriarch.admin.report.Progress;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.BackupFiles;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.backup.archive.BackupManifest.Snapshot;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.storage.SnapshotExport;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Writes a snapshot under a temporary name on its own thread, so that transactions keep streaming. The tree is dropped afterward. */
final class SnapshotJob {
    private static final int PIECE_BYTES = 64 << 10;
    private static final long PROGRESS_EVERY_MILLIS = 200;

    private final FutureTask<Snapshot> task;
    private final Zxid zxid;
    private final boolean startsRange;

    private SnapshotJob(Zxid zxid, boolean startsRange, Callable<Snapshot> work) {
        this.zxid = zxid;
        this.startsRange = startsRange;
        task = new FutureTask<>(work);
        Thread thread = new Thread(task, "backup-snapshot");
        thread.setDaemon(true);
        thread.start();
    }

    /** Starts writing a tree that was received from the leader. */
    static SnapshotJob ofTree(BackupDirectory directory, DataTree tree, long timeMillis) {
        Zxid zxid = tree.lastApplied();
        return new SnapshotJob(zxid, true, () -> write(directory, tree, timeMillis, timeMillis));
    }

    /** Starts building the newest state in {@code manifest} from the backup's own files. This checks them and costs the ensemble nothing. */
    static SnapshotJob ofFiles(BackupDirectory directory, BackupManifest manifest, long nowMillis) {
        Snapshot base = manifest.snapshots().get(manifest.snapshots().size() - 1);
        List<BackupManifest.Log> logs = manifest.logs().stream()
                .filter(log -> log.last().isAfter(base.zxid()))
                .toList();
        BackupManifest newest = manifest.withFiles(List.of(base), logs, Map.of());
        return new SnapshotJob(newest.lastZxid(), false, () -> {
            DataTree tree =
                    Archive.of(BackupFiles.requireAll(directory.root(), newest)).load(newest.lastZxid());
            return write(directory, tree, logs.get(logs.size() - 1).lastMillis(), nowMillis);
        });
    }

    private static Snapshot write(BackupDirectory directory, DataTree tree, long timeMillis, long takenMillis)
            throws IOException {
        Zxid zxid = tree.lastApplied();
        String path = directory.pathOf(new Snapshot(zxid, 0, 0, 0, 0).name() + BackupDirectory.TMP);
        long[] modifiedMillis = {0};
        try (FrozenTree frozen = tree.freeze()) {
            SnapshotExport.write(directory.files(), path, zxid, () -> {
                SnapshotPiece piece = Objects.requireNonNull(frozen.next(PIECE_BYTES));
                if (piece instanceof SnapshotPiece.Nodes nodes) {
                    nodes.nodes().forEach(node -> modifiedMillis[0] = Math.max(modifiedMillis[0], node.mtime()));
                }
                return piece;
            });
        }
        return new Snapshot(zxid, timeMillis, Files.size(Path.of(path)), takenMillis, modifiedMillis[0]);
    }

    /** Whether the logs after this snapshot are useless without it. */
    boolean startsRange() {
        return startsRange;
    }

    boolean isDone() {
        return task.isDone();
    }

    /** Waits until the job has succeeded or failed. An interrupt does not end the wait, because the job still uses the directory. */
    void await(Progress progress) {
        boolean isInterrupted = false;
        while (!task.isDone()) {
            try {
                task.get(PROGRESS_EVERY_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                isInterrupted = true;
            } catch (TimeoutException | ExecutionException e) {
                progress.show(() -> "writing the snapshot at " + zxid);
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the snapshot of a job that is done, or throws its failure. */
    Snapshot result() throws IOException {
        try {
            return task.get();
        } catch (InterruptedException e) {
            throw new IllegalStateException("the snapshot is not done", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            } else if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException(e.getCause());
        }
    }
}
