package io.matriarch.storage;

import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.RecoverySink;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.HistoryArchiver.Conflict;
import io.matriarch.storage.LogReplay.Cut;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Performs, in order, all writes whose durability the protocol depends on. The host passes the core's storage effects in order, fsyncs them
 * in batches of any size, and reports the ticket that {@link #force} returns.
 *
 * <p>When {@link #perform} returns for any effect but an append, that effect and all earlier ones are durable. An epoch is therefore never
 * on disk before the history that it refers to (DISK-11, ZAB-D4).
 *
 * <p>Not thread-safe. Every method throws {@link StorageException} if the disk fails. The outcome of the failed write is then unknown, and
 * all later operations are rejected. The process must restart and recover from disk.
 */
public final class StorageLane {
    private final StateFiles files;
    private final StorageOptions options;
    private final DataDirLayout layout;
    private final TransactionLog log;
    private final SnapshotStore snapshots;
    private final ContiguityMarker contiguity;
    private final LogIndex index = new LogIndex();
    private final LogReads reads;
    private final DurableMarks marks;
    private final HistoryArchiver archiver;
    private final Notices notices = new Notices();

    private final EpochFile acceptedEpoch;
    private final EpochFile currentEpoch;
    private Zxid lastLogged = Zxid.NONE;

    /** The snapshot that a restart would load; NONE if there is no history. */
    private Zxid base = Zxid.NONE;

    private long performed;
    private @Nullable String failure;

    /** The repair in progress; null unless the history is damaged. */
    private @Nullable LogRepair repair;

    private @Nullable ConfigurationFiles configuration;

    /** Null unless the host has called {@link #guardFiles}. */
    private FileLoss.@Nullable Handler lossHandler;

    /** Null while there is no intact history to guard. */
    private @Nullable FileGuard guard;

    private StorageLane(FileSystem disk, StorageOptions options) {
        this.files = new StateFiles(disk, options.dataDir() + DataDirLayout.VERSION_DIRECTORY);
        this.options = options;
        this.layout = new DataDirLayout(files, options);
        this.contiguity = new ContiguityMarker(files, layout);
        this.log = new TransactionLog(files, layout, options, index, new LogListener());
        this.marks = new DurableMarks(files, layout, options.fsyncsLog());
        this.reads = new LogReads(files, layout, contiguity, marks, index);
        this.snapshots = new SnapshotStore(files, layout, options);
        this.archiver = new HistoryArchiver(files, layout, options.copyLimitBytes(), notices);
        this.acceptedEpoch = new EpochFile(files, layout, EpochFile.ACCEPTED);
        this.currentEpoch = new EpochFile(files, layout, EpochFile.CURRENT);
    }

    /**
     * Recovers the data on disk into {@code sink}, truncates a torn end, and prepares for appends.
     *
     * @throws StorageException if the files are damaged or inconsistent; nothing has been repaired in that case
     */
    public static StorageLane open(FileSystem files, StorageOptions options, RecoverySink sink) {
        StorageLane lane = new StorageLane(new PathReportingFileSystem(files), options);
        lane.onDisk("reading " + options.dataDir(), () -> lane.recover(sink));
        return lane;
    }

    /** Sets the files in which configurations are stored. Storing a configuration fails until this is called. */
    public void keepConfigurationIn(ConfigurationFiles configurationFiles) {
        configuration = configurationFiles;
    }

    /** Starts to guard the files that a restart needs (DISK-15). The host then calls {@link #checkFiles} regularly and before it stops. */
    public void guardFiles(FileLoss.Handler handler) {
        lossHandler = handler;
        onDisk("opening the files in " + options.dataDir(), this::startGuard);
    }

    /** Rewrites any needed file that another program has removed or replaced. */
    public void checkFiles() {
        onDisk("checking the data files", this::repairFiles);
    }

    /** Whether a needed file could not be rewritten. This lasts until a new snapshot includes all of its transactions. */
    public boolean needsSnapshot() {
        return guard != null && !guard.needed().lost().isEmpty();
    }

    public StorageOptions options() {
        return options;
    }

    /** Returns the pending notices for the operator, one line each. */
    public List<String> notices() {
        return notices.lines();
    }

    /** Returns the pending notices and clears them. */
    public List<String> takeNotices() {
        return notices.take();
    }

    /** Returns and clears the pending lines that need no action, such as those about routine copies. */
    public List<String> takeRoutineNotices() {
        return notices.takeRoutine();
    }

    /** Returns the zxid of the last appended or recovered record, or else of the snapshot; NONE if there is no history. */
    public Zxid lastLogged() {
        return lastLogged;
    }

    /** Performs the next effect. An append is only buffered. Any other effect is durable on return, along with all earlier effects. */
    public void perform(Effect.StorageEffect effect) {
        if (!(effect instanceof Effect.Append) || log.isRolled()) {
            checkDirectories();
        }
        if (effect instanceof Effect.Append append) {
            onDisk("appending to the log", () -> append(append));
        } else if (effect instanceof Effect.StoreAcceptedEpoch store) {
            onDisk("storing " + acceptedEpoch.path(), () -> storeEpoch(acceptedEpoch, store.epoch()));
        } else if (effect instanceof Effect.StoreCurrentEpoch store) {
            onDisk("storing " + currentEpoch.path(), () -> {
                storeEpoch(currentEpoch, store.epoch());
                marks.enterEpoch(store.epoch());
            });
        } else if (effect instanceof Effect.StoreEnsembleId store) {
            onDisk("storing the ensemble ID", () -> {
                log.force();
                new EnsembleIdFile(files, layout).write(store.ensemble());
            });
        } else if (effect instanceof Effect.StoreAdmissions store) {
            onDisk("storing the admitted voters", () -> {
                log.force();
                new AdmissionsFile(files, layout).write(store.record());
            });
        } else if (effect instanceof Effect.StoreStandaloneMark store) {
            onDisk("storing the standalone mark", () -> {
                log.force();
                new StandaloneFile(files, layout).write(store.mark());
            });
        } else if (effect instanceof Effect.DiscardHistory discard) {
            changeHistory("discarding the unused database", () -> discard(discard.hadZnodes()));
        } else if (effect instanceof Effect.StoreSessionSecret store) {
            onDisk("storing the session secret", () -> {
                log.force();
                new SessionSecretFile(files, layout).write(store.secret());
            });
        } else if (effect instanceof Effect.StoreKeeperMembers store) {
            onDisk("storing the Keeper members", () -> {
                log.force();
                new KeeperMembersFile(files, layout).write(store.members());
            });
        } else if (effect instanceof Effect.Truncate truncate && !lastLogged.isAfter(truncate.to())) {
            onDisk("rolling the log", log::roll);
        } else if (effect instanceof Effect.Truncate truncate) {
            changeHistory("truncating the log to " + truncate.to(), () -> truncate(truncate.to()));
        } else if (effect instanceof Effect.InstallSnapshot install) {
            changeHistory("installing the snapshot at " + install.zxid(), () -> install(install));
        } else if (effect instanceof Effect.StoreConfiguration store) {
            onDisk("storing the configuration", () -> storeConfiguration(store));
        } else if (effect instanceof Effect.RollLog) {
            onDisk("rolling the log", log::roll);
        } else {
            throw new IllegalArgumentException("unknown storage effect " + effect);
        }
        performed = effect.ticket();
    }

    /** Makes all performed effects durable and returns the highest durable ticket. */
    public long force() {
        onDisk("fsyncing the log", () -> {
            log.force();
            marks.advance(lastLogged);
        });
        return performed;
    }

    /** Writes a snapshot piece to a temporary file. Ignores the piece if the caller abandoned the snapshot or the history was replaced. */
    public void writeSnapshot(Effect.WriteSnapshot effect) {
        if (effect.piece() instanceof SnapshotPiece.Tables) {
            checkDirectories();
        }
        onDisk("writing a snapshot", () -> snapshots.write(effect));
    }

    /** Makes a local snapshot durable under its final name, unless it was abandoned. */
    public void finishSnapshot(Effect.FinishSnapshot effect) {
        onDisk("finishing the snapshot at " + effect.zxid(), () -> finish(effect.snapshotId(), effect.zxid()));
    }

    /**
     * Makes a written snapshot the history of the recovered ensemble {@code id} (ZAB-20). The snapshot's zxid is {@link Zxid#ofRestored}
     * of the recovery epoch. Durable on return.
     *
     * <p>A server may start after a crash at any step. The copy comes first, then acceptedEpoch, then the ID, and the history last. A
     * directory with the new ID therefore never leads a former epoch, and the new history is never without the ID that protects it.
     *
     * @return the directories with the copy of the replaced history; null if that history is the unused result of an earlier recovery.
     */
    public @Nullable String installRecovered(long snapshotId, EnsembleId id) {
        AtomicReference<@Nullable String> copy = new AtomicReference<>();
        long epoch = id.recoveryEpoch();
        changeHistory("installing the recovered database", () -> {
            log.roll();
            String incoming = snapshots.finishVerified(snapshotId, Zxid.ofRestored(epoch));
            EnsembleIdFile idFile = new EnsembleIdFile(files, layout);
            if (!lastLogged.isOfRestored() || idFile.read(notices).recoveryEpoch() < lastLogged.epoch()) {
                copy.set(keepConflicting(Conflict.RECOVERY));
            }
            acceptedEpoch.write(epoch);
            idFile.write(id);
            replaceHistory(incoming, Zxid.ofRestored(epoch));
            currentEpoch.write(epoch);
            marks.enterEpoch(epoch);
        });
        return copy.get();
    }

    /** Discards an unfinished snapshot. */
    public void abandonSnapshot(long snapshotId) {
        onDisk("removing an unfinished snapshot", () -> snapshots.abandon(snapshotId));
    }

    /**
     * Reads the next batch of a log range for a learner. Sees all effects that have been performed and fsynced. A range that is not known
     * to be contiguous is reported as unavailable.
     */
    public Event.LogRead readLog(Effect.ReadLog effect) {
        AtomicReference<Event.LogRead> piece = new AtomicReference<>();
        onDisk("reading the log", () -> piece.set(reads.next(effect)));
        return piece.get();
    }

    /** Ends a log read and closes its file. */
    public void endLogRead(long readId) {
        onDisk("closing a log", () -> reads.end(readId));
    }

    /** Reads the records that a damaged peer requests. */
    public Event.RepairRead readForRepair(Effect.ReadForRepair effect) {
        return new Event.RepairRead(effect.peer(), new RepairSource(files, layout, marks).respond(effect.request()));
    }

    /** Repairs the log with a peer's response. Once no damage remains, {@link #reload} loads the history. */
    public Event.RepairApplied applyRepair(Effect.ApplyRepair effect) {
        AtomicReference<@Nullable Damage> remaining = new AtomicReference<>();
        LogRepair current = repair;
        if (current != null) {
            onDisk("repairing the log", () -> remaining.set(current.apply(effect.peer(), effect.response())));
        }
        return new Event.RepairApplied(effect.peer(), remaining.get());
    }

    /** Recovers again from disk, after everything performed so far. */
    public void reload(RecoverySink sink) {
        changeHistory("reading " + options.dataDir() + " again", () -> {
            log.roll();
            snapshots.abandonAll();
            recover(sink);
        });
    }

    /** Closes all files. Data that was not fsynced may be lost. */
    public void close() {
        stopGuard();
        try {
            log.close();
            reads.close();
            marks.close();
            snapshots.close();
        } catch (IOException e) {
            throw new StorageException("closing the files in " + options.dataDir() + " failed: " + e, e);
        }
    }

    private void recover(RecoverySink sink) throws IOException {
        index.forgetAbove(Zxid.NONE);
        Recovery recovery = new Recovery(files, layout, options, marks, index, notices, sink);
        Recovery.Position position = recovery.run();
        repair = recovery.repair();
        lastLogged = position.lastLogged();
        base = position.base();
        if (position.isTrusted()) {
            contiguity.recovered(position.base());
        }
        Cut behindLast = position.behindLast();
        if (behindLast != null) {
            log.continueAt(behindLast.file(), behindLast.offset());
        }
    }

    private void append(Effect.Append effect) throws IOException {
        Zxid zxid = effect.entry().zxid();
        if (!zxid.isAfter(lastLogged) || lastLogged.equals(Zxid.NONE)) {
            throw new StorageException(
                    lastLogged.equals(Zxid.NONE)
                            ? "cannot append zxid " + zxid + ": this server has no history yet"
                            : "cannot append zxid " + zxid + " after " + lastLogged
                                    + "; this is a bug, please report it");
        }
        log.append(effect.entry());
        marks.verifiedAt(effect.verified());
        if (zxid.counter() == 1) {
            marks.follows(zxid, lastLogged);
        }
        lastLogged = zxid;
    }

    private void finish(long snapshotId, Zxid zxid) throws IOException {
        repairFiles();
        if (!snapshots.isInPlace(snapshotId)) {
            snapshots.abandon(snapshotId);
            notices.add("snapshot at " + zxid + " was abandoned: the history was replaced while it was being written");
            return;
        }
        contiguity.beforeSnapshotRenamed(zxid);
        if (guard != null) {
            guard.needed().releaseSnapshotAt(zxid);
        }
        snapshots.finish(snapshotId, zxid);
        if (!base.isAfter(zxid)) {
            base = zxid;
            if (guard != null) {
                guard.needed().advanceTo(zxid, log.openFile());
            }
        }
    }

    private void storeEpoch(EpochFile file, long epoch) throws IOException {
        log.force();
        marks.advance(lastLogged); // so that a mark of the new epoch includes every record of the old ones
        file.write(epoch);
    }

    private void storeConfiguration(Effect.StoreConfiguration store) throws IOException {
        if (configuration == null) {
            throw new StorageException("cannot store the membership: there is no configuration file");
        }
        log.force();
        configuration.store(store.committed(), store.lastSeen());
    }

    private void truncate(Zxid to) throws IOException {
        log.roll();
        snapshots.abandonAll();
        base = new Truncation(files, layout, marks, index, archiver, notices).cutTo(to, lastLogged);
        lastLogged = base.equals(Zxid.NONE) ? Zxid.NONE : to;
        contiguity.truncated(to);
        index.forgetAbove(lastLogged);
    }

    private void discard(boolean hadZnodes) throws IOException {
        log.roll();
        snapshots.abandonAll();
        if (hadZnodes) {
            keepConflicting(Conflict.LEADER);
        } else {
            archiver.keepSuperseded(base, lastLogged, Zxid.NONE);
        }
        marks.close();
        PendingChange pending = new PendingChange(files, layout);
        pending.begin(PendingChange.Kind.DISCARD, Zxid.ZERO);
        pending.finish();
        lastLogged = Zxid.NONE;
        base = Zxid.NONE;
    }

    private void install(Effect.InstallSnapshot effect) throws IOException {
        log.roll();
        String incoming = snapshots.finishVerified(effect.snapshotId(), effect.zxid());
        snapshots.abandonAll();
        if (effect.zxid().isOfRestored()) {
            keepConflicting(Conflict.RESTORE);
        } else if (repair != null || effect.isConflicting()) {
            keepConflicting(Conflict.SUSPECT);
        } else if (marks.verified().isAfter(effect.zxid()) || base.isAfter(effect.zxid())) {
            keepConflicting(Conflict.LEADER); // the snapshot ends before a committed transaction
        } else {
            archiver.keepSuperseded(base, lastLogged, effect.zxid());
        }
        if (repair != null) {
            repair.discard();
        }
        replaceHistory(incoming, effect.zxid());
    }

    private String keepConflicting(Conflict why) throws IOException {
        return archiver.keepConflicting(why, base, Zxid.NONE, repair == null ? lastLogged : marks.highWater());
    }

    private void replaceHistory(String incoming, Zxid zxid) throws IOException {
        PendingChange pending = new PendingChange(files, layout);
        pending.begin(PendingChange.Kind.INSTALL, zxid);
        snapshots.renameToFinal(incoming, zxid);
        marks.forgetAbove(Zxid.NONE);
        repair = null;
        pending.finish();
        contiguity.installed(zxid);
        index.forgetAbove(Zxid.NONE);
        lastLogged = zxid;
        base = zxid;
    }

    /** Runs work that reads or removes the files of the history. They must be complete before it, and closed during it. */
    private void changeHistory(String what, DiskWork work) {
        onDisk(what, () -> {
            repairFiles();
            stopGuard();
            work.run();
            startGuard();
        });
    }

    private void startGuard() throws IOException {
        if (lossHandler != null && !lastLogged.equals(Zxid.NONE)) {
            guard = new FileGuard(files, layout, marks, lossHandler);
            guard.needed().hold(base, lastLogged, log);
            files.load();
        }
    }

    private void stopGuard() {
        if (guard != null) {
            guard.needed().release();
            guard = null;
        }
    }

    private void checkDirectories() {
        if (guard != null && !guard.hasDirectories()) {
            checkFiles();
        }
    }

    private void repairFiles() throws IOException {
        FileGuard current = guard;
        List<String> changed = current == null ? List.of() : current.findChanges();
        if (current != null && !changed.isEmpty()) {
            log.roll();
            snapshots.markDisplaced();
            current.repair(changed);
            // Older logs may be gone or foreign too, so no learner is synchronized from them.
            contiguity.installed(lastLogged);
        }
    }

    private final class LogListener implements TransactionLog.Listener {
        @Override
        public void beforeCreate(Zxid first) throws IOException {
            contiguity.beforeLogCreated(first);
        }

        @Override
        public void created(NumberedFile file) throws IOException {
            if (guard != null) {
                guard.needed().addLog(file, file.zxid(), LogFormat.HEADER_BYTES);
            }
        }

        @Override
        public void written(Zxid last, long end) {
            if (guard != null) {
                guard.needed().extendLog(last, end);
            }
        }
    }

    private void onDisk(String what, DiskWork work) {
        if (failure != null) {
            throw new StorageException("storage stopped after an earlier failure: " + failure);
        }
        try {
            work.run();
        } catch (UnsupportedVolumeException e) {
            failure = e.getMessage();
            throw new StorageException(failure, e);
        } catch (IOException e) {
            failure = what + " failed: " + e + "; check the disk (space, permissions, health), then restart the server";
            throw new StorageException(failure, e);
        } catch (StorageException e) {
            failure = e.getMessage();
            throw e;
        }
    }
}
