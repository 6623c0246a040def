package io.matriarch.storage;

import io.matriarch.core.port.HistoryOrigin;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.RecoverySink;
import io.matriarch.core.port.StoredState;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.LogReplay.Cut;
import io.matriarch.storage.LogReplay.Outcome;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the history from disk. Completes any change that a crash interrupted, loads the newest valid snapshot, replays the log after it,
 * truncates a torn end, and reconciles the epoch files (DISK-2.5, DISK-3; ZAB-R28).
 *
 * <p>All data is fsynced before it is reported as recovered. After a process crash, records may exist only in the page cache, where a later
 * power loss would destroy them (DISK-R6).
 */
final class Recovery {
    /** The maximum number of snapshots to try, as in ZooKeeper. */
    private static final int MAX_CANDIDATES = 100;

    private final FileSystem files;
    private final DataDirLayout layout;
    private final StorageOptions options;
    private final Notices notices;
    private final PendingChange pending;
    private final RecoverySink sink;
    private final DurableMarks marks;
    private final LogIndex index;
    private long storedEpoch;

    /** The repair of the damage that was found; null if there is none. */
    private @Nullable LogRepair repair;

    /** The snapshot that the last replay started from. */
    private Zxid replayBase = Zxid.ZERO;

    private Zxid replayed = Zxid.ZERO;

    /** Whether a replay has started, and skipped no damaged snapshot. */
    private boolean hasNewestSnapshot;

    /**
     * The end of the recovered history.
     *
     * @param base the zxid of the snapshot that replay started from
     * @param lastLogged the last zxid in the log or snapshot; {@link Zxid#NONE} if there is no trusted history
     * @param behindLast the position at which to append; null if the next record starts a new file
     */
    record Position(Zxid base, Zxid lastLogged, @Nullable Cut behindLast) {
        /** Whether this server may vote with this history. */
        boolean isTrusted() {
            return !lastLogged.equals(Zxid.NONE);
        }
    }

    Recovery(
            FileSystem files,
            DataDirLayout layout,
            StorageOptions options,
            DurableMarks marks,
            LogIndex index,
            Notices notices,
            RecoverySink sink) {
        this.marks = marks;
        this.index = index;
        this.files = files;
        this.layout = layout;
        this.options = options;
        this.notices = notices;
        this.pending = new PendingChange(files, layout);
        this.sink = sink;
    }

    /**
     * Recovers into the sink.
     *
     * @throws StorageException if the files do not form a history that is safe to use
     */
    Position run() throws IOException {
        layout.prepare(notices);
        HistorySetAside.requireNotInterrupted(files, layout);
        pending.finishLeftover();
        for (String unfinished : layout.incomings()) {
            files.delete(unfinished);
        }
        for (String name : List.of(EpochFile.ACCEPTED, EpochFile.CURRENT, DurableMarks.NAME)) {
            FileCopy.makeWritable(files, layout.snapshotDirectory(), name);
        }
        OptionalLong epoch = new EpochFile(files, layout, EpochFile.CURRENT).read(new Notices());
        storedEpoch = epoch.orElse(0);
        if (epoch.isEmpty()) {
            // A directory from which ZooKeeper's files were deleted has lost its data, and so its identity.
            new AdmissionsFile(files, layout).delete();
        }
        boolean startsAgain = hasInitializeMarker() && layout.snapshots().isEmpty();
        // Provisioning scripts put the marker on replaced disks too. Next to an existing database, it is
        // always deliberate.
        boolean isDeclaredNew = hasInitializeMarker() && !startsAgain;
        marks.load(startsAgain ? OptionalLong.empty() : epoch);
        sink.verifiedAt(marks.verified());
        if (marks.mayBeOfOtherSoftware()) {
            new AdmissionsFile(files, layout).markIncomplete();
        }
        Position position;
        try {
            position = recoverHistory();
        } catch (DamagedLogException found) {
            DamagedLogException damage = withRemedy(found);
            LogRepair begun = new LogRepair(files, layout, marks, notices, damage, () -> findDamage(marks));
            if (!options.repairsFromPeers()) {
                throw new DamagedLogException(
                        begun.damage().description(),
                        null,
                        options.isAlone() ? damage.standaloneAdvice() : damage.advice());
            }
            repair = begun;
            position = withoutHistory();
        }
        deleteInitializeMarkers();
        reconcileEpochs(position, isDeclaredNew);
        return position;
    }

    /** The repair of the damage that {@link #run} found; null if it found none. */
    @Nullable
    LogRepair repair() {
        return repair;
    }

    /** Recognizes damage that an operator may have caused on purpose, and names the step that resolves it. */
    private DamagedLogException withRemedy(DamagedLogException damage) throws IOException {
        if (!hasNewestSnapshot || findDamage(marks) == null) {
            return damage;
        }
        String misnamed = MisnamedLogs.remedy(files, layout, replayed);
        if (misnamed != null) {
            return new DamagedLogException(damage.description(), damage.hole(), misnamed);
        }
        if (findDamage(new DurableMarks(files, layout, false)) != null) {
            return damage;
        }
        return new DamagedLogException(
                damage.description(),
                damage.hole(),
                "If you restored, shortened or deleted files on purpose, delete " + marks.path()
                        + (options.isAlone() ? "" : " and the same file on every server")
                        + " to accept the rollback, and restart. Otherwise check dataLogDir and its mount, and put the missing logs"
                        + " back or see docs/reference/storage-faults.md");
    }

    /** Reads the log again without applying it, and returns its first damage in the light of {@code known}; null if it has none. */
    private @Nullable DamagedLogException findDamage(DurableMarks known) throws IOException {
        try {
            LogReplay replay = new LogReplay(files, known, new Notices(), (entry, file, offset) -> true);
            replay.run(layout.logs(), replayBase);
            requireEnd(replay, known);
            return null;
        } catch (DamagedLogException damage) {
            return damage;
        }
    }

    private void requireEnd(LogReplay replay, DurableMarks known) {
        replay.requireEnd(known.highWater(), highWaterEvidence(), storedEpoch);
    }

    private String highWaterEvidence() {
        return "this server had fsynced its log up to " + marks.highWater() + " according to " + marks.path();
    }

    private String howToStartEmpty() {
        return "create an empty file named initialize in " + options.dataDir();
    }

    private Position recoverHistory() throws IOException {
        if (!layout.snapshots().isEmpty()) {
            return recoverFromSnapshot();
        }
        String logWithRecords = logWithRecords();
        if (logWithRecords != null) {
            if (!options.trustsLogWithoutSnapshot()) {
                if (marks.isLoaded()) {
                    throw new DamagedLogException(
                            "there is no snapshot in " + layout.snapshotDirectory() + ", but log " + logWithRecords
                                    + " contains transactions (snapshot.trust.empty=true replays them onto an empty tree)");
                }
                throw new StorageException("there is no snapshot in " + layout.snapshotDirectory() + ", but log "
                        + logWithRecords
                        + " contains transactions, so part of the history is missing. Restore the snapshots, or move"
                        + " the log away to start with an empty database. If the directory is from a ZooKeeper 3.4"
                        + " server that never took a snapshot, set snapshot.trust.empty=true once");
            }
            sink.snapshotStarted(Zxid.ZERO);
            Position position = replay(Zxid.ZERO, new LinkedHashMap<>());
            // Write the empty snapshot that the log was replayed on, so that later starts recover normally.
            createDatabase();
            return position;
        }
        String whyNot = whyNoNewDatabase();
        if (whyNot != null) {
            notices.add("no history in " + layout.snapshotDirectory() + whyNot + "; waiting for a leader's snapshot");
            return withoutHistory();
        }
        if (!marks.highWater().equals(Zxid.NONE)) {
            throw new DamagedLogException(
                    "there is no snapshot and no log in " + layout.snapshotDirectory() + ", but " + highWaterEvidence(),
                    null,
                    "If you deleted the files on purpose, " + howToStartEmpty()
                            + " to start with an empty database. Otherwise put them back, or restore a backup");
        }
        createDatabase();
        return recoverFromSnapshot();
    }

    /** Returns the reason why an empty directory must not become a new database, or null if it may. */
    private @Nullable String whyNoNewDatabase() throws IOException {
        if (hasInitializeMarker()) {
            return null;
        } else if (!layout.asides().isEmpty()) {
            return ", only damaged files that were set aside; to start with an empty database, " + howToStartEmpty();
        } else if (!options.createsDatabase()) {
            return ", and an empty database requires db.autocreate or a file named initialize";
        }
        EpochFile current = new EpochFile(files, layout, EpochFile.CURRENT);
        boolean hadOne = !options.isAlone() && current.read(notices).orElse(0) > 0;
        return hadOne
                ? ", although " + current.path()
                        + " shows that this server had data; to start the ensemble with an empty database, "
                        + howToStartEmpty()
                : null;
    }

    private Position withoutHistory() {
        sink.snapshotStarted(Zxid.ZERO);
        return new Position(Zxid.NONE, Zxid.NONE, null);
    }

    private void createDatabase() throws IOException {
        SnapshotStore store = new SnapshotStore(files, layout, options);
        store.writeWhole(Zxid.ZERO, EmptyDatabase.pieces());
    }

    private @Nullable String logWithRecords() throws IOException {
        for (NumberedFile log : layout.logs()) {
            try (LogReader reader = LogReader.open(files, log.path())) {
                if (reader.next() != null || reader.end().kind() == LogReader.EndKind.DAMAGED) {
                    return log.path();
                }
            }
        }
        return null;
    }

    private Position recoverFromSnapshot() throws IOException {
        Map<Zxid, String> broken = new LinkedHashMap<>();
        List<String> reasons = new ArrayList<>();
        for (NumberedFile candidate : layout.snapshots()) {
            if (reasons.size() == MAX_CANDIDATES) {
                break;
            }
            sink.snapshotStarted(candidate.zxid());
            try {
                SnapshotReader.read(files, candidate, sink::snapshotPiece);
                force(candidate);
                // Two files may have the same zxid, one of them compressed.
                broken.remove(candidate.zxid());
                return replay(candidate.zxid(), broken);
            } catch (MalformedException reason) {
                String line = "snapshot " + candidate.path() + " is damaged: " + reason.getMessage();
                notices.add(line);
                reasons.add(line);
                broken.put(candidate.zxid(), candidate.path());
            }
        }
        throw new DamagedLogException("no snapshot can be read, so the log cannot be replayed: " + reasons.get(0)
                + (reasons.size() > 1 ? ", and " + (reasons.size() - 1) + " older snapshots are also damaged" : ""));
    }

    /** Replays the log after {@code base}. The log must cover every newer snapshot in {@code broken}. */
    private Position replay(Zxid base, Map<Zxid, String> broken) throws IOException {
        replayBase = base;
        replayed = base;
        hasNewestSnapshot = broken.isEmpty();
        LogReplay replay = new LogReplay(files, marks, notices, (entry, file, offset) -> {
            broken.remove(entry.zxid());
            applyEntry(entry, file, offset);
            index.offer(entry.zxid(), offset);
            return true;
        });
        Outcome outcome = replay.run(layout.logs(), base);
        requireEnd(replay, marks);
        // A snapshot labeled (e,0) holds everything before the first record of epoch e.
        broken.keySet().removeIf(label -> label.counter() == 0 && marks.predecessorOf(label.next()) != null);
        if (!broken.isEmpty()) {
            Map.Entry<Zxid, String> newest = broken.entrySet().iterator().next();
            String what = "snapshot " + newest.getValue()
                    + " is damaged, and replaying the log from the older snapshot at zxid " + base + " ends at "
                    + outcome.last() + " without including zxid " + newest.getKey();
            replay.requireEnd(newest.getKey(), what, storedEpoch);
            throw new DamagedLogException(what);
        }
        // If the marks are valid, they have just proved that nothing is missing.
        String misnamed = marks.isLoaded() ? null : MisnamedLogs.remedy(files, layout, outcome.last());
        if (misnamed != null) {
            throw new StorageException("the log ends at " + outcome.last() + ". " + misnamed);
        }
        repair(outcome);
        Cut end = outcome.behindLast();
        return new Position(
                base,
                outcome.last(),
                end == null || files.isReadOnlyOrShared(end.file().path()) ? null : end);
    }

    private void applyEntry(LogEntry entry, NumberedFile file, long offset) {
        try {
            sink.logEntry(entry);
            replayed = entry.zxid();
        } catch (MalformedException unreadable) {
            // Where the end of the previous epoch is unknown, the likely cause is that records are missing there.
            boolean mayFollowHole = marks.predecessorOf(entry.zxid()) == null && replayed.counter() > 0;
            throw new DamagedLogException(
                    "log " + file.path() + " has a record of zxid " + entry.zxid() + " at offset " + offset
                            + " that cannot be applied: " + unreadable.getMessage(),
                    mayFollowHole ? LogReplay.holeBefore(replayed, entry.zxid(), file, offset) : null);
        }
    }

    /** Truncates torn ends, deletes empty logs and fsyncs the rest (DISK-R3, DISK-R6). */
    private void repair(Outcome outcome) throws IOException {
        for (NumberedFile file : outcome.corrupt()) {
            notices.add("kept the damaged file as " + FileCopy.keepAside(files, file));
        }
        for (Cut cut : outcome.cuts()) {
            pending.cut(cut.file(), cut.offset());
        }
        for (int i = outcome.empties().size() - 1; i >= 0; i--) {
            files.delete(outcome.empties().get(i).path());
        }
        List<NumberedFile> logs = layout.logs();
        if (!logs.isEmpty()) {
            force(logs.get(logs.size() - 1));
        }
        files.forceDirectory(layout.logDirectory());
        files.forceDirectory(layout.snapshotDirectory());
    }

    private void force(NumberedFile file) throws IOException {
        try (FileSystem.WritableFile opened = files.openForWriting(file.path())) {
            opened.force();
        } catch (AccessDeniedException readOnly) {
            // An operator put this file here, so it holds no write that a crashed server left in the page cache.
        }
    }

    private boolean hasInitializeMarker() throws IOException {
        for (String marker : layout.initializeMarkers()) {
            if (files.exists(marker)) {
                return true;
            }
        }
        return false;
    }

    private void deleteInitializeMarkers() throws IOException {
        for (String marker : layout.initializeMarkers()) {
            if (files.exists(marker)) {
                files.delete(marker);
                files.forceDirectory(marker.substring(0, marker.lastIndexOf('/')));
            }
        }
    }

    /**
     * Raises the epoch files to match the history. A record or snapshot of an epoch proves that this server has that epoch's initial
     * history (ZAB-R28). acceptedEpoch is written first, so that it is never less than currentEpoch.
     */
    private void reconcileEpochs(Position position, boolean isDeclaredNew) throws IOException {
        EpochFile acceptedFile = new EpochFile(files, layout, EpochFile.ACCEPTED);
        EpochFile currentFile = new EpochFile(files, layout, EpochFile.CURRENT);
        // A standalone server has promised its epoch to no other server.
        OptionalLong storedAccepted = options.isAlone() ? acceptedFile.read(notices) : acceptedFile.readStrict(notices);
        OptionalLong storedCurrent = currentFile.read(notices);
        if (!options.isAlone() && storedAccepted.isPresent() && storedAccepted.getAsLong() < storedCurrent.orElse(0)) {
            throw new StorageException(acceptedFile.path() + " contains " + storedAccepted.getAsLong() + ", less than "
                    + storedCurrent.getAsLong() + " in " + currentFile.path()
                    + ". One of the files was edited or copied from another server; restore the correct file, or write the"
                    + " highest acceptedEpoch of any server in the ensemble to " + acceptedFile.path());
        }
        // A damaged log is not loaded, but its file names still prove which epochs this server has promised.
        List<NumberedFile> logs = repair == null ? List.of() : layout.logs();
        long promised = logs.isEmpty() ? 0 : logs.get(logs.size() - 1).zxid().epoch();
        long current = Math.max(
                storedCurrent.orElse(0), Math.max(0, position.lastLogged().epoch()));
        long accepted = Math.max(storedAccepted.orElse(0), Math.max(current, promised));
        acceptedFile.ensureDurable(accepted);
        currentFile.ensureDurable(current);
        if (position.isTrusted()) {
            marks.open(current, position.lastLogged());
        } else {
            marks.openDamaged(current);
        }
        EnsembleId ensemble = new EnsembleIdFile(files, layout).read(notices);
        boolean isOfOlderStandalone = marks.isOfEarlierRelease() && !ensemble.isKnown() && !options.hasVoted();
        HistoryOrigin origin = new HistoryOrigin(
                new StandaloneFile(files, layout).markOf(position.lastLogged(), current, isOfOlderStandalone, notices),
                isDeclaredNew,
                new AdmissionsFile(files, layout).read(notices));
        try {
            sink.finished(new StoredState(
                    accepted,
                    current,
                    position.isTrusted(),
                    ensemble,
                    repair == null ? null : repair.damage(),
                    new KeeperMembersFile(files, layout).read(notices),
                    new SessionSecretFile(files, layout).read(notices),
                    origin));
        } catch (MalformedException unusable) {
            throw new StorageException(
                    "the snapshot and log in " + layout.snapshotDirectory()
                            + " are intact but do not form a valid database: "
                            + unusable.getMessage()
                            + "; this is a bug in the server that wrote them, please report it",
                    unusable);
        }
    }
}
