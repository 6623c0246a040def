package io.matriarch.backup.disk;

import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.SourceConfig;
import io.matriarch.core.port.LogEntry;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.HighWaterMark;
import io.matriarch.storage.LogScan;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the logs of one directory in order, and reports their records and problems. */
public final class LogInspection implements LogScan.Visitor {
    private static final String CRASH_TAIL =
            "harmless if the server crashed during a write: Matriarch truncates the file here at its next start,"
                    + " after which ZooKeeper can read it too; if the machine did not crash, check the disk";
    private static final String EMPTY_FILE =
            "harmless: Matriarch removes the file at its next start; to start ZooKeeper instead, move the file"
                    + " elsewhere first";

    private final FileSystem files;
    private final Zxid highWater;
    private final Output output;
    private final Replay replay;

    private StoredFile file = StoredFile.at("none");
    private boolean isAsked;
    private @Nullable StoredFile nextFile;
    private @Nullable Zxid first;
    private @Nullable Zxid last;
    private long count;

    /** Whether a reported record has a digest. ZooKeeper writes none before 3.6, or with digest.enabled=false. */
    private boolean hasDigest;

    private boolean isAnyVerified;

    /** Receives the contents of each log in order. */
    public interface Output {
        void fileStarted(StoredFile file);

        void transaction(StoredFile file, Txn txn, long offset, int sizeBytes);

        void finding(Finding finding);

        void fileEnded(Summary summary);

        /** Receives the reason if the records have digests, and none could be verified. */
        void unverified(Finding reason);
    }

    /** The totals of one log. {@code first} and {@code last} are null if it has no records. */
    public record Summary(
            StoredFile file,
            long records,
            @Nullable Zxid first,
            @Nullable Zxid last,
            long digestsVerified) {}

    /** Creates a reader that replays from {@code snapshots}, which are in ascending order. The logs must reach {@code highWater}. */
    private LogInspection(FileSystem files, List<StoredFile> snapshots, Zxid highWater, Output output) {
        this.files = files;
        this.highWater = highWater;
        this.output = output;
        this.replay = new Replay(files, snapshots, this::find);
    }

    /**
     * Verifies the logs that {@code argument} names, which is a file, a directory or a server's configuration file.
     *
     * @param snapshotPlace the directory with the snapshots to replay from; null for the configured one, or else that of the logs
     * @throws ArchiveException if {@code argument} is an invalid configuration, or a directory without logs
     */
    public static void run(Path argument, @Nullable Path snapshotPlace, Output output) throws IOException {
        FileSystem files = new RealFileSystem();
        ToolConfig.Directories configured = SourceConfig.directories(argument);
        Path place = configured == null ? argument : configured.dataLogDir();
        StoredFile only = Files.isDirectory(place) ? null : StoredFile.at(place.toString());
        String directory = only == null ? place.toString() : only.directory();
        String dataDir = snapshotPlace != null
                ? snapshotPlace.toString()
                : configured == null ? directory : configured.dataDir().toString();
        // Read the mark before the logs, because a running server keeps advancing both.
        Zxid highWater = highWaterIn(files, dataDir);
        List<StoredFile> logs = StoredFile.logsIn(files, directory);
        if (only == null && logs.isEmpty() && configured == null) {
            throw new ArchiveException(
                    place + " contains no transaction logs; specify the server's zoo.cfg or its dataLogDir");
        }
        List<StoredFile> snapshots = StoredFile.snapshotsIn(files, dataDir);
        if (only != null && !logs.contains(only)) {
            // The file does not have a standard log name, so its place in the history is unknown. Read it on its own.
            logs = List.of(only);
            highWater = Zxid.NONE;
        }
        LogInspection reading = new LogInspection(files, snapshots, highWater, output);
        for (int i = 0; i < logs.size(); i++) {
            StoredFile log = logs.get(i);
            // Logs before the requested file are only replayed to build the tree. They are not reported.
            boolean isAsked = only == null || log.equals(only);
            StoredFile following = i == logs.size() - 1 ? null : logs.get(i + 1);
            reading.read(log, isAsked, following == null || log.equals(only), following);
            if (only != null && isAsked) {
                break;
            }
        }
        if (logs.isEmpty()) {
            reading.reportNoLogs(directory);
        } else if (reading.hasDigest && !reading.isAnyVerified && (only != null || reading.isNeeded())) {
            output.unverified(Finding.note(
                    dataDir,
                    "contains no snapshot from which a replay gives the records' digests, so no digest was verified",
                    configured == null ? "if this is a dataLogDir, specify the server's zoo.cfg instead" : ""));
        }
    }

    /** Whether a server would replay any record. After a purge, an idle server may have only a log that all its snapshots cover. */
    private boolean isNeeded() {
        return replay.snapshotCovering(replay.last().next()) == null;
    }

    private static Zxid highWaterIn(FileSystem files, String directory) throws IOException {
        Path place = Path.of(directory).toAbsolutePath().normalize();
        return HighWaterMark.in(files, String.valueOf(place.endsWith("version-2") ? place.getParent() : place));
    }

    /**
     * Reads {@code log}, which precedes {@code following}. Unless {@code isReported} is set, the file is replayed without output.
     *
     * @param isLast whether no further file will be read
     */
    private void read(StoredFile log, boolean isReported, boolean isLast, @Nullable StoredFile following)
            throws IOException {
        file = log;
        isAsked = isReported;
        nextFile = following;
        first = null;
        last = null;
        count = 0;
        long verifiedBefore = replay.verifiedCount();
        if (isAsked) {
            output.fileStarted(file);
        }
        LogScan.read(files, file, this);
        if (isLast) {
            replay.giveUp();
        }
        if (following == null && endsBeforeHighWater()) {
            find(lostRecords(file.path()));
        }
        if (isAsked) {
            long verified = replay.verifiedCount() - verifiedBefore;
            isAnyVerified |= verified > 0;
            output.fileEnded(new Summary(file, count, first, last, verified));
        }
    }

    @Override
    public boolean takeRecord(LogEntry entry, long offset, int sizeBytes) throws IOException {
        Zxid zxid = entry.zxid();
        first = first == null ? zxid : first;
        last = zxid;
        count++;
        Txn txn = null;
        try {
            txn = Txn.decode(entry.payload());
        } catch (MalformedException unreadable) {
            find(Finding.wrong(
                    file,
                    offset,
                    zxid,
                    "the checksum is correct, but the record is not a valid transaction: " + unreadable.getMessage(),
                    Finding.GET_A_SNAPSHOT));
        }
        if (txn != null && isAsked) {
            hasDigest |= txn.digest() != null;
            output.transaction(file, txn, offset, sizeBytes);
        }
        replay.take(file, offset, zxid, txn);
        return true;
    }

    @Override
    public void takeDamage(LogScan.Damage damage) {
        Zxid next = damage.next();
        if (next != null) {
            String what = damage.what() + "; the record of zxid " + next + " follows at offset " + damage.nextOffset();
            findLoss(damage.offset(), what, next);
            return;
        }
        String what = damage.what() + (last == null ? "; the file contains no records" : "; no record follows");
        StoredFile following = nextFile;
        if (!damage.isTorn()) {
            find(Finding.wrong(file, damage.offset(), last, what, Finding.GET_A_SNAPSHOT));
        } else if (following != null && !replay.continuesWith(following.zxidOrZero())) {
            findLoss(
                    damage.offset(),
                    what + ", and the next log starts at " + following.zxidOrZero(),
                    following.zxidOrZero());
        } else if (following != null) {
            find(Finding.note(
                    file, damage.offset(), last, what + "; harmless, because the next log continues without a gap"));
        } else if (!endsBeforeHighWater()) {
            // A torn write was never acknowledged, and a server discards it (DISK-R1).
            find(new Finding(
                    false, file.path(), damage.offset(), last, what, damage.hasRecords() ? CRASH_TAIL : EMPTY_FILE));
        }
    }

    /** Reports that records before {@code next} are unreadable. */
    private void findLoss(long offset, String what, Zxid next) {
        StoredFile holder = replay.snapshotCovering(next);
        String remedy = holder == null
                ? Finding.GET_A_SNAPSHOT
                : "the server does not need this record to start as long as " + holder.path()
                        + " or a newer snapshot is intact; check the disk";
        find(Finding.wrong(file, offset, last, what, remedy));
    }

    /** Reports a directory without logs, which is normal for a server that has received only a snapshot. */
    private void reportNoLogs(String directory) {
        output.finding(
                endsBeforeHighWater()
                        ? lostRecords(directory)
                        : Finding.note(directory, "contains no transaction logs", ""));
    }

    private boolean endsBeforeHighWater() {
        return !highWater.equals(Zxid.NONE)
                && (replay.last().equals(Zxid.NONE) || highWater.isAfter(replay.last()))
                && replay.snapshotCovering(highWater.next()) == null;
    }

    private Finding lostRecords(String path) {
        return new Finding(
                true,
                path,
                -1,
                last,
                "the log ends before zxid " + highWater + ", which the server had fsynced",
                Finding.GET_A_SNAPSHOT);
    }

    private void find(Finding finding) {
        if (isAsked) {
            output.finding(finding);
        }
    }
}
