package io.matriarch.backup.disk;

import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.SourceConfig;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.LogScan;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.SnapshotScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Acl;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.Txn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads one snapshot, and reports its contents and problems. */
public final class SnapshotInspection {
    private static final String ANOTHER_BASE =
            "at startup the server falls back to the previous snapshot, provided the logs after it are complete; keep"
                    + " those files and move this one elsewhere; without an older snapshot: " + Finding.GET_A_SNAPSHOT;

    private final FileSystem files;
    private final StoredFile file;
    private final List<StoredFile> logs;
    private final Output output;
    private final DataTree.Loader loader = new DataTree.Loader();

    private long sessionCount;
    private long aclCount;
    private long nodeCount;
    private long dataBytes;
    private boolean hasProblem;

    /** Whether the trailer has a digest. ZooKeeper writes none before 3.6, and 0 before its first transaction. */
    private boolean hasDigest;

    /** Receives the contents of each snapshot in order. */
    public interface Output {
        void fileStarted(StoredFile file);

        void session(StoredFile file, long id, int timeoutMillis);

        void acl(StoredFile file, long id, List<Acl> entries);

        void znode(StoredFile file, NodeRecord node);

        void finding(Finding finding);

        void fileEnded(Summary summary);

        /** Receives the reason if a snapshot has a digest, and the logs that could verify it are missing. */
        void unverified(Finding reason);
    }

    /**
     * The totals of one snapshot.
     *
     * @param fuzzyUntil the last zxid whose changes the snapshot may contain; null unless that is after the zxid in the file's name
     * @param digest null if the file is damaged
     */
    public record Summary(
            StoredFile file,
            long sessions,
            long acls,
            long znodes,
            long dataBytes,
            @Nullable Zxid fuzzyUntil,
            @Nullable Digest digest) {}

    /** The digest of a snapshot's tree, and the result of its check. */
    public record Digest(long value, Verdict verdict) {}

    /** Tells which source has confirmed a digest. */
    public enum Verdict {
        WRONG,
        BY_TRAILER,
        BY_LOG,
        BY_TRAILER_AND_LOG,
        NOT_VERIFIED
    }

    /** Creates a reader for {@code file}. {@code logs} are the logs that may follow it, in ascending order. */
    private SnapshotInspection(FileSystem files, StoredFile file, List<StoredFile> logs, Output output) {
        this.files = files;
        this.file = file;
        this.logs = logs;
        this.output = output;
    }

    /**
     * Verifies the snapshots that {@code argument} names, which is a file, a directory or a server's configuration file.
     *
     * @param logPlace the directory with the logs; null for the configured one, or else that of the snapshots
     * @throws ArchiveException if {@code argument} is an invalid configuration, or has no snapshots
     */
    public static void run(Path argument, @Nullable Path logPlace, Output output) throws IOException {
        FileSystem files = new RealFileSystem();
        ToolConfig.Directories configured = SourceConfig.directories(argument);
        Path place = configured == null ? argument : configured.dataDir();
        StoredFile only = Files.isDirectory(place) ? null : StoredFile.at(place.toString());
        String directory = only == null ? place.toString() : only.directory();
        List<StoredFile> snapshots = only == null ? StoredFile.snapshotsIn(files, directory) : List.of(only);
        if (snapshots.isEmpty()) {
            throw new ArchiveException(place + " contains no snapshots"
                    + (configured == null ? "; specify the server's zoo.cfg or its dataDir" : ""));
        }
        String logDirectory = logPlace != null
                ? logPlace.toString()
                : configured == null ? directory : configured.dataLogDir().toString();
        List<StoredFile> logs = StoredFile.logsIn(files, logDirectory);
        String remedy = configured == null ? "if the server has a dataLogDir, specify its zoo.cfg instead" : "";
        if (logs.isEmpty() && only == null) {
            output.finding(Finding.note(
                    logDirectory, "contains no transaction logs, so no snapshot is checked against a log", remedy));
        }
        boolean isAnyVerified = false;
        boolean isAnyUnverified = false;
        for (StoredFile snapshot : snapshots) {
            SnapshotInspection reading = new SnapshotInspection(files, snapshot, logs, output);
            Verdict verdict = reading.read();
            isAnyVerified |= verdict != Verdict.NOT_VERIFIED && verdict != Verdict.WRONG;
            isAnyUnverified |= verdict == Verdict.NOT_VERIFIED && reading.hasDigest;
        }
        // A healthy server can have a snapshot that no log continues, if the leader has sent it a later one.
        if (isAnyUnverified && (logs.isEmpty() || !isAnyVerified)) {
            output.unverified(Finding.note(
                    logDirectory,
                    "contains no transaction log that verifies the digest of " + (only == null ? "each" : "the")
                            + " snapshot",
                    remedy));
        }
    }

    private Verdict read() throws IOException {
        output.fileStarted(file);
        SnapshotScan scan = SnapshotScan.read(files, file, this::take);
        hasDigest = scan.digestZxid() != null && scan.digest() != 0;
        Digest digest = null;
        if (scan.damage() != null) {
            find(Finding.wrong(file, scan.goodBytes(), file.zxid(), scan.damage(), ANOTHER_BASE));
        } else {
            DataTree tree = loader.finish(file.zxidOrZero());
            long value = tree.digest();
            digest = new Digest(value, verdict(scan, tree, value));
        }
        Zxid end = scan.endOf(file.zxidOrZero());
        boolean isFuzzy = file.zxid() != null && end.isAfter(file.zxidOrZero());
        output.fileEnded(new Summary(file, sessionCount, aclCount, nodeCount, dataBytes, isFuzzy ? end : null, digest));
        return digest == null ? Verdict.WRONG : digest.verdict();
    }

    private void take(SnapshotPiece piece) {
        loader.accept(piece);
        if (piece instanceof SnapshotPiece.Tables tables) {
            sessionCount = tables.sessions().size();
            aclCount = tables.aclCount();
            tables.sessions().forEach((id, timeout) -> output.session(file, id, timeout));
        }
        if (piece instanceof SnapshotPiece.WithAcls part) {
            part.acls().forEach((id, acl) -> output.acl(file, id, acl));
        } else if (piece instanceof SnapshotPiece.Nodes nodes) {
            for (NodeRecord node : nodes.nodes()) {
                nodeCount++;
                dataBytes += node.data() == null ? 0 : node.data().length();
                output.znode(file, node);
            }
        }
    }

    private void find(Finding finding) {
        hasProblem |= finding.isWrong();
        output.finding(finding);
    }

    /** Checks the tree's digest against the snapshot's trailer and the following log. */
    private Verdict verdict(SnapshotScan scan, DataTree tree, long digest) throws IOException {
        boolean isNamed = file.zxid() != null;
        Zxid digestZxid = scan.digestZxid();
        boolean isByTrailer = digestZxid != null && digestZxid.equals(file.zxid()) && scan.digest() == digest;
        Replay replay = new Replay(files, List.of(), this::find);
        replay.begin(file, scan, tree);
        if (isNamed) {
            replayOnto(replay);
            replay.giveUp();
        }
        if (hasProblem) {
            return Verdict.WRONG;
        }
        boolean isByLog = replay.verifiedCount() > 0;
        if (!isByLog) {
            requireAcls(tree);
        }
        if (isByTrailer || isByLog) {
            return !isByTrailer ? Verdict.BY_LOG : isByLog ? Verdict.BY_TRAILER_AND_LOG : Verdict.BY_TRAILER;
        }
        if (digestZxid != null && digestZxid.equals(file.zxid()) && scan.digest() != 0) {
            find(Finding.note(
                    file,
                    -1,
                    file.zxid(),
                    "the trailer has digest " + Hex.of(scan.digest()) + ", but the znodes give "
                            + Hex.of(digest)
                            + ": this is normal for a snapshot that ZooKeeper took under load; verifying it"
                            + " requires the log after the snapshot, which was not found"));
        }
        return Verdict.NOT_VERIFIED;
    }

    private void replayOnto(Replay replay) throws IOException {
        for (int i = firstNeeded(); i < logs.size() && !replay.isDecided(); i++) {
            StoredFile log = logs.get(i);
            LogScan.read(files, log, new LogScan.Visitor() {
                @Override
                public boolean takeRecord(LogEntry entry, long offset, int sizeBytes) throws IOException {
                    if (!entry.zxid().isAfter(replay.last())) {
                        return true;
                    }
                    if (!replay.continuesWith(entry.zxid())) {
                        // The log continues from a later snapshot, so it cannot verify this one.
                        replay.giveUp();
                        return false;
                    }
                    replay.take(log, offset, entry.zxid(), decoded(entry));
                    return !replay.isDecided();
                }

                @Override
                public void takeDamage(LogScan.Damage damage) {
                    // The log command reports damaged logs.
                }
            });
        }
    }

    /** Returns the index of the newest log that starts at or before the first zxid after the snapshot (DISK-3.3). */
    private int firstNeeded() {
        int first = 0;
        Zxid next = file.zxidOrZero().next();
        for (int i = 0; i < logs.size() && !logs.get(i).zxidOrZero().isAfter(next); i++) {
            first = i;
        }
        return first;
    }

    private static @Nullable Txn decoded(LogEntry entry) {
        try {
            return Txn.decode(entry.payload());
        } catch (MalformedException unreadable) {
            return null;
        }
    }

    private void requireAcls(DataTree tree) {
        try {
            tree.requireResolvedAcls();
        } catch (MalformedException missing) {
            find(Finding.wrong(file, -1, file.zxid(), String.valueOf(missing.getMessage()), ANOTHER_BASE));
        }
    }
}
