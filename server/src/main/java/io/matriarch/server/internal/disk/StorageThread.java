package io.matriarch.server.internal.disk;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.server.metrics.DiskMetrics;
import io.matriarch.storage.StorageException;
import io.matriarch.storage.StorageLane;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs storage effects on a dedicated thread, with group commit: all writes that were queued while the disk was busy share one fsync.
 * Snapshot pieces are written one at a time between groups, so the log never waits for more than one piece.
 */
public final class StorageThread {
    private static final Logger LOG = LoggerFactory.getLogger(StorageThread.class);

    private static final long ENTRY_OVERHEAD_BYTES = 160;

    private final StorageLane lane;
    private final Consumer<Event> reports;
    private final Thread thread;
    private final Object lock = new Object();
    private final AtomicLong pendingBytes = new AtomicLong();
    private final Deque<Effect> background = new ArrayDeque<>();
    private final Deque<Runnable> chores = new ArrayDeque<>();
    private final ServerId self;
    private final boolean checksDigests;
    private final int slowForceMillis;
    private final FsyncLatencies fsyncLatencies;
    private final DiskMetrics metrics;
    private final FileChecks fileChecks;
    private List<Effect> incoming = new ArrayList<>();
    /** When the oldest effect in {@link #incoming} was submitted. */
    private long incomingNanos;

    /** When the oldest effect of the current group was submitted. This field and the next two are for the storage thread only. */
    private long groupNanos;

    private long groupBegunNanos;
    private int appended;
    private boolean isStopping;
    private volatile boolean isAbandoned;
    private volatile @Nullable DataTree finalTree;

    /**
     * Creates the thread without starting it.
     *
     * @param self the server id for log lines
     * @param slowForceMillis the fsync latency above which a warning is logged
     * @param reports receives completion events such as Stored, on the storage thread
     */
    public StorageThread(
            StorageLane lane, ServerId self, int slowForceMillis, DiskMetrics metrics, Consumer<Event> reports) {
        this.metrics = metrics;
        this.slowForceMillis = slowForceMillis;
        this.fsyncLatencies = new FsyncLatencies(slowForceMillis);
        this.lane = lane;
        this.checksDigests = lane.options().writesTrailers();
        lane.takeNotices(); // startup has already logged the notices of recovery
        this.reports = reports;
        this.self = self;
        this.fileChecks = new FileChecks(lane, self, metrics, () -> reports.accept(new Event.SnapshotRequested()));
        this.thread = new Thread(this::run, "matriarch-" + self + "-disk");
        this.thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** Queues {@code effects} after those submitted earlier. Does not block. */
    public void submit(List<Effect> effects) {
        long bytes = 0;
        for (Effect effect : effects) {
            bytes += sizeOf(effect);
        }
        pendingBytes.addAndGet(bytes);
        synchronized (lock) {
            if (incoming.isEmpty()) {
                incomingNanos = System.nanoTime();
            }
            incoming.addAll(effects);
            lock.notifyAll();
        }
    }

    /** Runs {@code chore} between two groups, when nothing else uses the files. An I/O error from it is only logged. */
    public void submit(Runnable chore) {
        synchronized (lock) {
            chores.add(chore);
            lock.notifyAll();
        }
    }

    /** Returns the recent fsync latencies. */
    public FsyncLatencies fsyncLatencies() {
        return fsyncLatencies;
    }

    /** Returns the approximate heap use of the writes that are not yet durable. */
    public long pendingBytes() {
        return pendingBytes.get();
    }

    /** Completes the submitted work, closes the files and waits for the thread to stop. */
    public void stop() {
        synchronized (lock) {
            isStopping = true;
            lock.notifyAll();
        }
        join();
    }

    /** Supplies the tree of the stopped core. {@link #stop} saves it if data files are lost. */
    public void offerFinalTree(DataTree tree) {
        finalTree = tree;
    }

    /** Stops all further writes, fsyncs and reports, as in a killed process. {@link #stop} still waits for the thread. */
    public void abandon() {
        isAbandoned = true;
    }

    private void join() {
        boolean wasInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            List<Effect> group = take();
            while (!isAbandoned && (!group.isEmpty() || hasMore())) {
                performGroup(group);
                if (!background.isEmpty() && !isAbandoned) {
                    performBackground(background.remove());
                }
                runMaintenanceTask();
                if (fileChecks.nanosUntilDue() <= 0 && !isAbandoned) {
                    checkFiles();
                }
                group = take();
            }
            if (!isAbandoned) {
                fileChecks.checkAtShutdown(finalTree);
            }
        } catch (StorageException e) {
            fail(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            fail("the storage thread failed: " + e + "; this is a bug, please report it");
        }
        closeFiles();
    }

    /** Writes wait for the check, so the watchdog must see a disk that hangs in it. */
    private void checkFiles() {
        fsyncLatencies.begin(System.nanoTime());
        fileChecks.check();
        fsyncLatencies.end();
    }

    private void runMaintenanceTask() {
        Runnable chore;
        synchronized (lock) {
            chore = chores.poll();
        }
        if (chore == null || isAbandoned) {
            return;
        }
        try {
            chore.run();
        } catch (UncheckedIOException e) {
            warn(e.getMessage() + "; no acknowledged write is affected");
        }
    }

    private void closeFiles() {
        try {
            lane.close();
        } catch (StorageException e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    private void fail(String what) {
        if (!isAbandoned) {
            if (finalTree != null) {
                LOG.error("server {}: {}", self, what); // the stopped core reports nothing
            }
            reports.accept(new Event.StorageFailed(what));
        }
    }

    /** Takes all submitted effects. Blocks while there is no work. The result is empty if there is only other work, or at shutdown. */
    private List<Effect> take() {
        synchronized (lock) {
            while (incoming.isEmpty()
                    && background.isEmpty()
                    && chores.isEmpty()
                    && !isStopping
                    && fileChecks.nanosUntilDue() > 0) {
                try {
                    TimeUnit.NANOSECONDS.timedWait(lock, fileChecks.nanosUntilDue());
                } catch (InterruptedException e) {
                    throw new IllegalStateException("the storage thread must not be interrupted", e);
                }
            }
            if (incoming.isEmpty()) {
                return List.of(); // not the list itself, which other threads still add to
            }
            List<Effect> taken = incoming;
            incoming = new ArrayList<>();
            groupNanos = incomingNanos;
            return taken;
        }
    }

    /** Returns whether the thread must continue. Chores do not delay a shutdown. */
    private boolean hasMore() {
        synchronized (lock) {
            return !isStopping || !background.isEmpty() || !incoming.isEmpty();
        }
    }

    private void performGroup(List<Effect> group) {
        boolean hasUnforced = false;
        long bytes = 0;
        groupBegunNanos = System.nanoTime();
        for (Effect effect : group) {
            if (effect instanceof Effect.StorageEffect write) {
                if (replacesHistory(write)) {
                    performAllBackground();
                } else if (hasUnforced && write instanceof Effect.StoreConfiguration) {
                    force(bytes); // the lane would fsync first anyway, and these acks need not wait for several more
                    // fsyncs
                    bytes = 0;
                }
                boolean isLong = replacesHistory(write);
                if (!isLong) {
                    fsyncLatencies.begin(System.nanoTime());
                }
                lane.perform(write);
                fsyncLatencies.end();
                if (write instanceof Effect.Append append) {
                    appended++;
                    metrics.appended(append.entry());
                }
                if (isLong) {
                    logNotices();
                }
                hasUnforced = true;
                bytes += sizeOf(effect);
            } else if (effect instanceof Effect.ReloadDatabase) {
                reload(bytes);
                hasUnforced = false;
                bytes = 0;
            } else {
                background.add(effect);
            }
        }
        if (hasUnforced) {
            force(bytes);
        }
    }

    /** Earlier snapshot pieces must be written before such an effect: they belong to the history that it replaces or installs. */
    private static boolean replacesHistory(Effect.StorageEffect effect) {
        return effect instanceof Effect.Truncate
                || effect instanceof Effect.InstallSnapshot
                || effect instanceof Effect.DiscardHistory;
    }

    private void force(long bytes) {
        if (!isAbandoned) {
            long began = System.nanoTime();
            fsyncLatencies.begin(began);
            long ticket = lane.force();
            long done = System.nanoTime();
            metrics.fsyncCompleted(appended, groupNanos, groupBegunNanos, began, done);
            appended = 0;
            long tookNanos = done - began;
            if (fsyncLatencies.record(tookNanos)) {
                warnOfSlowFsync(TimeUnit.NANOSECONDS.toMillis(tookNanos));
            }
            if (isAbandoned) {
                return;
            }
            // Update the backlog first: the receiver of the event checks it, and may not check again.
            pendingBytes.addAndGet(-bytes);
            reports.accept(new Event.Stored(ticket));
        }
    }

    /** No write is acknowledged during an fsync. After several ticks, the server loses its leader or its followers. */
    private void warnOfSlowFsync(long millis) {
        warn("forcing the log took " + millis + " ms, more than fsync.warningthresholdms=" + slowForceMillis
                + ": fsync is slow, which delays writes unless a quorum of other servers is faster;"
                + " put dataLogDir on a dedicated disk [fsync-ing the write ahead log in SyncThread:" + self + " took "
                + millis + "ms]");
    }

    private void logNotices() {
        lane.takeNotices().forEach(this::warn);
        lane.takeRoutineNotices().forEach(text -> LOG.info("server {}: {}", self, text));
    }

    private void warn(String text) {
        LOG.warn("server {}: {}", self, text);
    }

    private void reload(long bytes) {
        performAllBackground();
        force(bytes);
        DatabaseLoader loader = new DatabaseLoader(checksDigests);
        lane.reload(loader);
        logNotices();
        reports.accept(new Event.Reloaded(loader.recovered()));
    }

    private void performAllBackground() {
        while (!background.isEmpty()) {
            performBackground(background.remove());
        }
    }

    private void performBackground(Effect effect) {
        if (effect instanceof Effect.WriteSnapshot write) {
            lane.writeSnapshot(write);
            pendingBytes.addAndGet(-sizeOf(effect));
            reports.accept(new Event.SnapshotPieceWritten(write.snapshotId()));
        } else if (effect instanceof Effect.CopyZnodes copy) {
            SnapshotPiece piece = copy.znodes().read(copy.index());
            if (piece != null) {
                lane.writeSnapshot(new Effect.WriteSnapshot(copy.snapshotId(), copy.zxid(), piece));
                reports.accept(new Event.SnapshotPieceWritten(copy.snapshotId()));
            }
        } else if (effect instanceof Effect.FinishSnapshot finish) {
            lane.finishSnapshot(finish);
            reports.accept(new Event.SnapshotFinished(finish.snapshotId(), finish.zxid()));
        } else if (effect instanceof Effect.ReadLog read) {
            reports.accept(lane.readLog(read));
        } else if (effect instanceof Effect.ReadForRepair read) {
            reports.accept(lane.readForRepair(read));
        } else if (effect instanceof Effect.ApplyRepair apply) {
            Event applied = lane.applyRepair(apply);
            logNotices();
            reports.accept(applied);
        } else if (effect instanceof Effect.EndLogRead end) {
            lane.endLogRead(end.readId());
        } else if (effect instanceof Effect.AbandonSnapshot abandon) {
            lane.abandonSnapshot(abandon.snapshotId());
        } else {
            throw new IllegalArgumentException("not a storage effect: " + effect);
        }
    }

    private static long sizeOf(Effect effect) {
        if (effect instanceof Effect.Append append) {
            return ENTRY_OVERHEAD_BYTES
                    + HeapEstimate.ofArray(append.entry().payload().length());
        }
        if (effect instanceof Effect.WriteSnapshot write && write.piece() instanceof SnapshotPiece.Nodes nodes) {
            long bytes = 0;
            for (NodeRecord node : nodes.nodes()) {
                Bytes data = node.data();
                bytes += ENTRY_OVERHEAD_BYTES
                        + node.path().length()
                        + (data == null ? 0 : HeapEstimate.ofArray(data.length()));
            }
            return bytes;
        }
        if (effect instanceof Effect.WriteSnapshot write && write.piece() instanceof SnapshotPiece.WithAcls part) {
            return HeapEstimate.ofAcls(part);
        }
        return 0;
    }
}
