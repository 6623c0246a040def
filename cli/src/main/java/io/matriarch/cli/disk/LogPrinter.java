package io.matriarch.cli.disk;

import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.LogScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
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
    private final ZxidRange range;
    private final OutputOptions appearance;
    private final Report report;
    private final Replay replay;

    private StoredFile file = StoredFile.at("none");
    private boolean isAsked;
    private boolean isLastFile;
    private @Nullable Zxid first;
    private @Nullable Zxid last;
    private long count;

    /** Creates a reader that replays from {@code snapshots}, which are in ascending order. */
    LogPrinter(FileSystem files, List<StoredFile> snapshots, ZxidRange range, OutputOptions appearance, Report report) {
        this.files = files;
        this.range = range;
        this.appearance = appearance;
        this.report = report;
        this.replay = new Replay(files, snapshots, this::find);
    }

    /** Reads the next file. Unless {@code isReported} is set, the file is replayed without output. */
    void read(StoredFile next, boolean isReported, boolean isLast) throws IOException {
        file = next;
        isAsked = isReported;
        isLastFile = isLast;
        first = null;
        last = null;
        count = 0;
        long verifiedBefore = replay.verifiedCount();
        if (isAsked && !appearance.isJson()) {
            report.print(new PrintedLine("file").bare("file", file.path()));
        }
        LogScan.read(files, file, this);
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
            StoredFile holder = replay.snapshotCovering(next);
            String remedy = holder == null
                    ? Finding.GET_A_SNAPSHOT
                    : "the server does not need this record to start as long as " + holder.path()
                            + " or a newer snapshot is intact; check the disk";
            find(Finding.wrong(file, damage.offset(), last, what, remedy));
            return;
        }
        String what = damage.what() + (last == null ? "; the file contains no records" : "; no record follows");
        String remedy = !damage.isTorn()
                ? Finding.GET_A_SNAPSHOT
                : isLastFile
                        ? damage.hasRecords() ? CRASH_TAIL : EMPTY_FILE
                        : "harmless if the next file continues with the next zxid; otherwise a gap is reported"
                                + " for that file";
        find(Finding.wrong(file, damage.offset(), last, what, remedy));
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
                .named("session", Report.hex(txn.header().clientId()))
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
            line.named("digest", Report.hex(digest.value()));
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
