package io.matriarch.cli.disk;

import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.LogScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the logs of one directory in order, and prints their records and problems. */
final class LogPrinter implements LogScan.Visitor {
    private static final String CRASH_TAIL =
            "harmless if the server crashed during a write: Matriarch truncates the file here at its next start,"
                    + " after which ZooKeeper can read it too; if the machine did not crash, check the disk";
    private static final String EMPTY_FILE =
            "harmless: Matriarch removes the file at its next start; to start ZooKeeper instead, move the file"
                    + " elsewhere first";

    private final FileSystem files;
    private final Zxid highWater;
    private final ZxidRange range;
    private final OutputOptions appearance;
    private final Report report;
    private final Replay replay;

    private StoredFile file = StoredFile.at("none");
    private boolean isAsked;
    private @Nullable StoredFile nextFile;
    private @Nullable Zxid first;
    private @Nullable Zxid last;
    private long count;

    /** Creates a reader that replays from {@code snapshots}, which are in ascending order. The logs must reach {@code highWater}. */
    LogPrinter(
            FileSystem files,
            List<StoredFile> snapshots,
            Zxid highWater,
            ZxidRange range,
            OutputOptions appearance,
            Report report) {
        this.files = files;
        this.highWater = highWater;
        this.range = range;
        this.appearance = appearance;
        this.report = report;
        this.replay = new Replay(files, snapshots, this::find);
    }

    /**
     * Reads {@code log}, which precedes {@code following}. Unless {@code isReported} is set, the file is replayed without output.
     *
     * @param isLast whether no further file will be read
     */
    void read(StoredFile log, boolean isReported, boolean isLast, @Nullable StoredFile following) throws IOException {
        file = log;
        isAsked = isReported;
        nextFile = following;
        first = null;
        last = null;
        count = 0;
        long verifiedBefore = replay.verifiedCount();
        if (isAsked && !appearance.isJson()) {
            report.print(new PrintedLine("file").bare("file", file.path()));
        }
        LogScan.read(files, file, this);
        if (isLast) {
            replay.giveUp();
        }
        if (following == null && endsBeforeHighWater()) {
            find(lostRecords(file.path()));
        }
        if (isAsked) {
            summarize(replay.verifiedCount() - verifiedBefore);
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
        if (txn != null && isAsked && !appearance.isSummary() && range.contains(zxid)) {
            report.print(line(txn, offset, sizeBytes));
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
    void reportNoLogs(String directory) {
        report.print(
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
            report.print(finding);
        }
    }

    private PrintedLine line(Txn txn, long offset, int sizeBytes) {
        Operation operation = Operation.of(txn.header().type(), txn.body());
        PrintedLine line = new PrintedLine("transaction")
                .json("file", file.path())
                .json("offset", offset)
                .bare("zxid", txn.header().zxid().toString())
                .bare("time", Instant.ofEpochMilli(txn.header().timeMillis()).toString())
                .named("session", Hex.of(txn.header().clientId()))
                .named("cxid", txn.header().cxid());
        describe(line, operation);
        if (!operation.parts().isEmpty()) {
            List<PrintedLine> parts = operation.parts().stream()
                    .map(part -> describe(new PrintedLine("part"), part))
                    .toList();
            line.shown(
                    "parts",
                    parts.stream().map(PrintedLine::fields).toList(),
                    "["
                            + String.join(
                                    "; ",
                                    parts.stream().map(PrintedLine::toString).toList()) + "]");
        }
        TxnDigest digest = txn.digest();
        if (digest != null) {
            line.named("digest", Hex.of(digest.value()));
            line.json("digestVersion", digest.version());
        }
        return line.shown("sizeBytes", sizeBytes, sizeBytes + " bytes at " + offset);
    }

    private PrintedLine describe(PrintedLine line, Operation operation) {
        line.bare("type", operation.type());
        String path = operation.path();
        if (path != null) {
            line.bare("path", path);
        }
        if (operation.hasData()) {
            line.data(operation.data(), appearance.isWithData());
        }
        return line.all(operation.details());
    }

    private void summarize(long verified) {
        PrintedLine line =
                new PrintedLine("summary").json("file", file.path()).shown("records", count, count + " records");
        if (first != null && last != null) {
            line.json("first", first.toString()).shown("last", last.toString(), first + " to " + last);
        }
        report.print(line.shown("digestsVerified", verified, verified + " digests verified by replay"));
    }
}
