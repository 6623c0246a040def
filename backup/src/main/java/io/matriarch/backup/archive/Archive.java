package io.matriarch.backup.archive;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StoredFile;
import io.matriarch.storage.StoredHistory;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The past states in a backup or in the data directory of a Matriarch or ZooKeeper server, which may be running. Changes no file, and holds
 * at most one tree at a time. Not thread-safe.
 */
public final class Archive {
    /** The start of the name under which a restore saves what it replaces. */
    public static final String SAVED_PREFIX = "before-restore-";

    private final Path source;
    private final FileSystem files = new RealFileSystem();
    private final StoredHistory history;
    private final @Nullable BackupFiles backup;
    private final @Nullable BackupManifest manifest;
    private final EnsembleId ensemble;
    private @Nullable List<RestorableRange> ranges;
    private List<String> unusable = List.of();
    private @Nullable String serverName;

    /** Receives transactions in zxid order. The tree must not be changed or retained. */
    @FunctionalInterface
    public interface Visitor {
        /** Receives a transaction and the tree before it. Returns whether to continue. */
        boolean visit(Txn txn, DataTree before);

        /** Receives the tree after the transaction that was just visited. */
        default void applied(Txn txn, DataTree after) {}

        /** Receives the tree with which the scan enters {@code range}. Changes between two ranges are unknown. */
        default void entered(RestorableRange range, DataTree tree) {}
    }

    private Archive(Path source, Path dataDir, Path logDir, @Nullable BackupFiles backup) throws IOException {
        this.source = source;
        this.backup = backup;
        this.manifest = backup == null ? null : backup.manifest();
        this.history = StoredHistory.open(
                files, dataDir.toString(), logDir.toString(), backup == null ? name -> true : backup::isUsable);
        this.ensemble = manifest != null
                ? manifest.ensemble()
                : FormerCopy.is(dataDir) && !history.ensemble().isKnown()
                        ? FormerCopy.ensembleOf(dataDir)
                        : history.ensemble();
    }

    /** Opens the given files of a backup. */
    public static Archive of(BackupFiles backup) throws IOException {
        return new Archive(backup.root(), backup.root(), backup.root(), backup);
    }

    /** Like {@link #open(Path, Path)} without a separate log directory. */
    public static Archive open(Path source) throws IOException {
        return open(source, null);
    }

    /**
     * Lists the files of a source.
     *
     * @param source a backup, a dataDir, a directory of snapshots and logs such as {@code version-2}, or a zoo.cfg
     * @param logDir the server's dataLogDir; null if the logs are in {@code source} or its zoo.cfg names the directory
     * @throws ArchiveException if the source is none of these, or is a truncated or incomplete backup
     */
    public static Archive open(Path source, @Nullable Path logDir) throws IOException {
        ToolConfig.Directories configured = SourceConfig.directories(source);
        Path dataDir = configured == null ? source : configured.dataDir();
        Path logs = logDir != null ? logDir : configured == null ? source : configured.dataLogDir();
        if (FormerCopy.is(dataDir) && Files.isDirectory(dataDir)) {
            logs = FormerCopy.logsOf(dataDir, logDir);
        }
        for (Path directory : List.of(dataDir, logs)) {
            if (!Files.isDirectory(directory)) {
                throw new ArchiveException(
                        directory + " is not a directory. Specify a backup, a server's dataDir or its zoo.cfg.");
            }
        }
        Archive archive;
        try {
            archive =
                    new Archive(source, dataDir, logs, BackupFiles.isBackup(dataDir) ? BackupFiles.of(dataDir) : null);
        } catch (AccessDeniedException e) {
            throw new ArchiveException(
                    "Cannot read " + e.getFile() + ": permission denied. Run the command as the owner of the files.",
                    e);
        }
        if (archive.history.snapshots().isEmpty()) {
            throw new ArchiveException(
                    dataDir + " contains no snapshot. Specify a complete backup, a server's dataDir or its zoo.cfg.");
        }
        return archive;
    }

    Archive ofServer(String name) {
        serverName = name;
        return this;
    }

    /** Whether the source is a {@link ServerHistory}, whose path means nothing to the operator. */
    public boolean isDownloaded() {
        return serverName != null;
    }

    /** Whether the source is a backup. A backup holds only committed transactions, whereas a server's log may end with proposals. */
    public boolean isBackup() {
        return manifest != null;
    }

    /** The checked files; null if the source is not a backup. */
    public @Nullable BackupFiles backup() {
        return backup;
    }

    /** The manifest; null if the source is not a backup. */
    public @Nullable BackupManifest manifest() {
        return manifest;
    }

    /** Sets a listener that receives the current zxid at intervals while the log is read. */
    public void onProgress(Consumer<Zxid> listener) {
        history.onProgress(listener);
    }

    /** The snapshots, ascending by zxid. */
    public List<StoredFile> snapshots() {
        return history.snapshots();
    }

    /** The logs, ascending by zxid. */
    public List<StoredFile> logs() {
        return history.logs();
    }

    /** Whether the source is known to end with its newest snapshot: by Matriarch's durability mark, or because a restore wrote or saved it. */
    public boolean needsNoLog() {
        Zxid newest = snapshots().get(snapshots().size() - 1).zxidOrZero();
        if (String.valueOf(source.getFileName()).startsWith(SAVED_PREFIX)) {
            return true;
        }
        return history.highWater().equals(Zxid.NONE)
                ? ensemble().isKnown() && newest.equals(Zxid.of(ensemble().recoveryEpoch(), 0))
                : !history.highWater().isAfter(newest);
    }

    /** Whether this is a dataDir without its transaction log, which is then probably in a dataLogDir. */
    public boolean lacksLogs() {
        return !isBackup() && logs().isEmpty() && !needsNoLog();
    }

    /** The ensemble that the history belongs to; {@link EnsembleId#NONE} if unknown. */
    public EnsembleId ensemble() {
        return ensemble;
    }

    /** The highest epoch that any file of the source mentions. */
    public long highestEpoch() throws IOException {
        long epoch =
                Math.max(history.storedEpoch(), (manifest == null ? history.highWater() : manifest.lastZxid()).epoch());
        for (List<StoredFile> kind : List.of(snapshots(), logs())) {
            for (StoredFile file : kind) {
                epoch = Math.max(epoch, file.zxidOrZero().epoch());
            }
        }
        for (RestorableRange range : ranges()) {
            epoch = Math.max(epoch, range.last().epoch());
        }
        return epoch;
    }

    /**
     * Returns the restorable ranges, oldest first. The first call reads the whole log and verifies its checksums, but not its digests.
     *
     * @throws ArchiveException if there is no range
     */
    public List<RestorableRange> ranges() throws IOException {
        if (ranges == null) {
            RangeFinder finder = new RangeFinder(files, history, manifest == null ? BackupManifest.EMPTY : manifest);
            ranges = finder.find();
            unusable = finder.unusable();
        }
        if (ranges.isEmpty()) {
            throw new ArchiveException(this + " holds no restorable state: " + String.join("; ", unusable)
                    + ". Use another backup or server.");
        }
        return ranges;
    }

    /** Describes the snapshots that should start a range but cannot, because they are damaged or lack the log that completes them. */
    public List<String> unusableSnapshots() throws IOException {
        ranges();
        return unusable;
    }

    /**
     * Decides whether a bare number is a zxid of this source or a Unix time. Returns any other moment as it is.
     *
     * @throws ArchiveException if the number is neither, or can be read in two ways
     */
    public Moment interpret(Moment moment) throws IOException {
        if (!(moment instanceof Moment.Decimal number)) {
            return moment;
        }
        Zxid decimal = new Zxid(number.value());
        Moment.AtTime time = number.asTime();
        boolean isZxid = holds(decimal);
        // File names and logs show zxids in hexadecimal without a prefix.
        String digits = Long.toString(number.value());
        boolean isHex =
                digits.length() > 1 && digits.length() < Long.BYTES * 2 && holds(new Zxid(Long.parseLong(digits, 16)));
        if (!isHex && isZxid != (time != null)) {
            return time != null ? time : new Moment.AtZxid(decimal);
        }
        List<String> readings =
                new ArrayList<>(isHex ? List.of("0x" + digits + " for the hexadecimal zxid") : List.of());
        readings.addAll(isZxid ? List.of(decimal + " for the decimal zxid") : List.of());
        readings.addAll(time != null ? List.of(time.time().toInstant() + " for the Unix time") : List.of());
        throw new ArchiveException(
                readings.isEmpty()
                        ? digits + " is neither a recent Unix time nor a zxid in " + this + ", which holds " + ranges()
                                + "."
                        : digits + " is ambiguous. Write " + String.join(", or ", readings) + ".");
    }

    private boolean holds(Zxid zxid) throws IOException {
        for (RestorableRange range : ranges()) {
            if (range.contains(zxid) && (zxid.equals(range.first()) || RangeFinder.recordAt(history, zxid) != null)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Finds the state at or before {@code moment}.
     *
     * @param isIncluded whether the state includes the transactions at {@code moment} itself
     * @throws ArchiveException if no range holds that state; the message lists the ranges
     */
    public RestorePoint resolve(Moment moment, boolean isIncluded) throws IOException {
        return new PointResolver(this, history, ranges()).resolve(interpret(moment), isIncluded);
    }

    /**
     * Returns the tree after all transactions up to {@code zxid}, from the newest snapshot that works.
     *
     * @throws ArchiveException if no range contains {@code zxid}, a file is damaged, or a digest does not match
     */
    public DataTree load(Zxid zxid) throws IOException {
        return replayTo(zxid).tree();
    }

    /**
     * Gives {@code tree}, the state at {@code zxid}, the isolation policy of the latest state. Each range after the tree counts, because the
     * ensemble may have been restored from an older copy in a gap, and have lost revocations. Returns whether the tree has changed.
     *
     * @throws ArchiveException if no snapshot of such a range can be read
     */
    public boolean keepIsolation(DataTree tree, Zxid zxid) throws IOException {
        boolean isChanged = false;
        for (RestorableRange range : ranges()) {
            if (range.last().isAfter(zxid)) {
                DataTree later = fromNewestSnapshot(
                        range.last(), snapshot -> StoredPolicy.read(files, history, snapshot, range.last()));
                isChanged |= RestoredTree.keepIsolation(tree, later);
            }
        }
        return isChanged;
    }

    /** Passes the transactions after {@code after} to {@code consumer}, without building a tree or checking digests. */
    public void read(Zxid after, Consumer<Txn> consumer) throws IOException {
        for (RestorableRange range : ranges()) {
            if (range.last().isAfter(after)) {
                history.replay(after.isAfter(range.first()) ? after : range.first(), entry -> {
                    if (!entry.zxid().isAfter(range.last())) {
                        consumer.accept(Txn.decode(entry.payload()));
                    }
                    return range.last().isAfter(entry.zxid());
                });
            }
        }
    }

    /** Visits every transaction of every range, and checks its digest. */
    public void scan(Visitor visitor) throws IOException {
        scan(Zxid.NONE, visitor);
    }

    /**
     * Visits the transactions after {@code after}, and checks their digests.
     *
     * @throws ArchiveException if a file is damaged or a digest does not match
     */
    public void scan(Zxid after, Visitor visitor) throws IOException {
        for (RestorableRange range : ranges()) {
            if (after.isAfter(range.last())) {
                continue;
            }
            Replaying replayed = replayTo(after.isAfter(range.first()) ? after : range.first());
            visitor.entered(range, replayed.tree());
            try {
                if (!replay(replayed, range.last(), visitor)) {
                    return;
                }
            } catch (MalformedException e) {
                throw new ArchiveException(
                        this + " is inconsistent: " + e.getMessage() + ". Use another backup or server.", e);
            }
        }
    }

    private Replaying replayTo(Zxid zxid) throws IOException {
        RestorableRange range = rangeOf(zxid);
        return fromNewestSnapshot(zxid, snapshot -> replayFrom(snapshot, zxid, range));
    }

    private RestorableRange rangeOf(Zxid zxid) throws IOException {
        return ranges().stream()
                .filter(each -> each.contains(zxid))
                .findFirst()
                .orElseThrow(() -> new ArchiveException(this + " does not hold the state at " + zxid + "."));
    }

    /** Builds a state from a snapshot, or throws {@link MalformedException}. */
    private interface Rebuild<T> {
        T from(StoredFile snapshot) throws IOException;
    }

    /** Tries the snapshots that lead to {@code zxid}, newest first. */
    private <T> T fromNewestSnapshot(Zxid zxid, Rebuild<T> rebuild) throws IOException {
        RestorableRange range = rangeOf(zxid);
        Zxid previousEnd = ranges().indexOf(range) == 0
                ? Zxid.NONE
                : ranges().get(ranges().indexOf(range) - 1).last();
        List<String> problems = new ArrayList<>();
        for (int i = snapshots().size() - 1; i >= 0; i--) {
            StoredFile snapshot = snapshots().get(i);
            if (!snapshot.zxidOrZero().isAfter(zxid) && snapshot.zxidOrZero().isAfter(previousEnd)) {
                try {
                    return rebuild.from(snapshot);
                } catch (MalformedException e) {
                    problems.add("\n  from " + snapshot.path() + ": " + e.getMessage());
                }
            }
        }
        throw new ArchiveException("Cannot rebuild the state at " + zxid + ":" + String.join("", problems)
                + "\nUse another backup or server.");
    }

    private Replaying replayFrom(StoredFile snapshot, Zxid zxid, RestorableRange range) throws IOException {
        Replaying replaying = new Replaying(snapshot, range);
        if (replaying.exactFrom.isAfter(zxid)) {
            throw new MalformedException(
                    "the snapshot contains parts of the transactions up to " + replaying.exactFrom);
        }
        replay(replaying, zxid, (txn, before) -> true);
        DataTree tree = replaying.tree();
        // The replay tolerates a wrong digest just after the snapshot, but the result must be exact.
        LogEntry last = tree.lastApplied().isAfter(replaying.exactFrom.next())
                ? null
                : RangeFinder.recordAt(history, tree.lastApplied());
        if (last != null && replaying.replayed.differsFrom(Txn.decode(last.payload()))) {
            replaying.requireWrongDigest(last.zxid());
        }
        tree.requireResolvedAcls();
        return replaying;
    }

    /** One replay from a snapshot. */
    private final class Replaying {
        private final StoredFile snapshot;
        private final RestorableRange range;
        private final ReplayedTree replayed;
        private final Zxid exactFrom;
        private final long trailerDigest;

        /** A later transaction whose digest is known to match, which proves the tree up to there. */
        private Zxid confirmed = Zxid.NONE;

        Replaying(StoredFile snapshot, RestorableRange range) throws IOException {
            DataTree.Loader loader = new DataTree.Loader();
            SnapshotSummary summary = SnapshotSummary.read(files, snapshot, loader::accept);
            if (summary.scan().damage() != null) {
                throw new MalformedException(
                        "the snapshot is damaged: " + summary.scan().damage());
            }
            this.snapshot = snapshot;
            this.range = range;
            this.exactFrom = summary.exactFrom();
            this.trailerDigest = summary.scan().digest();
            this.replayed = new ReplayedTree(loader.finish(snapshot.zxidOrZero()), exactFrom);
        }

        DataTree tree() {
            return replayed.tree();
        }

        void apply(Txn txn) {
            replayed.apply(txn);
            if (replayed.isSuspect() && txn.header().zxid().isAfter(confirmed)) {
                try {
                    confirmed = firstMatchAfter(txn.header().zxid());
                } catch (IOException e) {
                    throw new MalformedException("the files cannot be read again: " + e.getMessage());
                }
                if (confirmed.equals(Zxid.NONE)) {
                    throw mismatch(txn.header().zxid());
                }
            }
        }

        /** Requires that the digest of {@code zxid} is wrong, rather than a tree that ends in the fuzzy part of its snapshot. */
        void requireWrongDigest(Zxid zxid) throws IOException {
            boolean isExact = zxid.isAfter(exactFrom) || tree().digest() == trailerDigest;
            if (!isExact || firstMatchAfter(zxid).equals(Zxid.NONE)) {
                throw mismatch(zxid);
            }
        }

        /** Replays a second tree beyond {@code zxid}. Returns the first transaction whose digest matches it; NONE if there is none. */
        private Zxid firstMatchAfter(Zxid zxid) throws IOException {
            ReplayedTree ahead = new Replaying(snapshot, range).replayed;
            history.replay(
                    ahead.tree().lastApplied(),
                    entry -> !entry.zxid().isAfter(range.last())
                            && !(ahead.apply(Txn.decode(entry.payload()))
                                    && entry.zxid().isAfter(zxid)));
            Zxid match = ahead.tree().digestCheck().lastMatched();
            return match.isAfter(zxid) ? match : Zxid.NONE;
        }

        private MalformedException mismatch(Zxid zxid) {
            return new MalformedException("the tree does not match the digest of transaction " + zxid
                    + ", so transactions are missing or the files are from different ensembles");
        }
    }

    /** Applies the transactions up to {@code last}. Returns false if the visitor ended the replay. */
    private boolean replay(Replaying replayed, Zxid last, Visitor visitor) throws IOException {
        DataTree tree = replayed.tree();
        if (!last.isAfter(tree.lastApplied())) {
            return true;
        }
        boolean[] isWanted = {true};
        boolean[] isPassed = {false};
        StoredHistory.End end = history.replay(tree.lastApplied(), entry -> {
            isPassed[0] = entry.zxid().isAfter(last);
            if (isPassed[0]) {
                return false;
            }
            Txn txn = Txn.decode(entry.payload());
            isWanted[0] = visitor.visit(txn, tree);
            if (isWanted[0]) {
                replayed.apply(txn);
                visitor.applied(txn, tree);
            }
            return isWanted[0];
        });
        if (isWanted[0] && !isPassed[0] && last.isAfter(end.last()) && last.counter() != 0) {
            throw new MalformedException(end.damage() != null ? end.damage() : "the log ends at " + end.last());
        }
        return isWanted[0];
    }

    /** The path that the source was opened with, or the server that it is from. */
    @Override
    public String toString() {
        return serverName != null ? serverName : source.toString();
    }
}
