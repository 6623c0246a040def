package io.matriarch.cli.disk;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.LogScan;
import io.matriarch.storage.SnapshotScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.Txn;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads one snapshot, and prints its contents and problems. */
final class SnapshotPrinter {
    private static final String ANOTHER_BASE =
            "at startup the server falls back to the previous snapshot, provided the logs after it are complete; keep"
                    + " those files and move this one elsewhere; without an older snapshot: " + Finding.GET_A_SNAPSHOT;

    private final FileSystem files;
    private final StoredFile file;
    private final List<StoredFile> logs;
    private final ZxidRange range;
    private final OutputOptions appearance;
    private final Report report;
    private final DataTree.Loader loader = new DataTree.Loader();

    private long sessionCount;
    private long aclCount;
    private long nodeCount;
    private long dataBytes;

    /** Creates a reader for {@code file}. {@code logs} are the logs that may follow it, in ascending order. */
    SnapshotPrinter(
            FileSystem files,
            StoredFile file,
            List<StoredFile> logs,
            ZxidRange range,
            OutputOptions appearance,
            Report report) {
        this.files = files;
        this.file = file;
        this.logs = logs;
        this.range = range;
        this.appearance = appearance;
        this.report = report;
    }

    void read() throws IOException {
        if (!appearance.isJson()) {
            report.print(new PrintedLine("file").bare("file", file.path()));
        }
        SnapshotScan scan = SnapshotScan.read(files, file, this::take);
        if (scan.damage() != null) {
            report.print(Finding.wrong(file, scan.goodBytes(), file.zxid(), scan.damage(), ANOTHER_BASE));
            report.print(summary(scan));
            return;
        }
        DataTree tree = loader.finish(file.zxidOrZero());
        long digest = tree.digest();
        String verdict = verdict(scan, tree, digest);
        report.print(summary(scan).named("digest", Hex.of(digest)).bare("verdict", verdict));
    }

    private void take(SnapshotPiece piece) {
        loader.accept(piece);
        if (piece instanceof SnapshotPiece.Tables tables) {
            sessionCount = tables.sessions().size();
            aclCount = tables.aclCount();
            tables.sessions()
                    .forEach((id, timeout) -> print(new PrintedLine("session")
                            .named("session", Hex.of(id))
                            .named("timeoutMillis", timeout)));
        }
        if (piece instanceof SnapshotPiece.WithAcls part) {
            part.acls()
                    .forEach((id, acl) ->
                            print(new PrintedLine("acl").named("acl", id).bare("entries", Operation.text(acl))));
        } else if (piece instanceof SnapshotPiece.Nodes nodes) {
            for (NodeRecord node : nodes.nodes()) {
                nodeCount++;
                dataBytes += node.data() == null ? 0 : node.data().length();
                if (range.contains(new Zxid(Math.max(node.mzxid(), node.pzxid())))) {
                    print(line(node));
                }
            }
        }
    }

    private void print(PrintedLine line) {
        if (!appearance.isSummary()) {
            report.print(line.json("file", file.path()));
        }
    }

    private PrintedLine line(NodeRecord node) {
        PrintedLine line = new PrintedLine("znode")
                .bare("path", node.path().isEmpty() ? "/" : node.path())
                .data(node.data(), appearance.isWithData())
                .named("acl", node.aclId())
                .named("czxid", Hex.of(node.czxid()))
                .named("mzxid", Hex.of(node.mzxid()))
                .named("pzxid", Hex.of(node.pzxid()))
                .named("ctime", Instant.ofEpochMilli(node.ctime()).toString())
                .named("mtime", Instant.ofEpochMilli(node.mtime()).toString())
                .named("version", node.version())
                .named("cversion", node.cversion())
                .named("aversion", node.aversion());
        String owner = Hex.of(node.ephemeralOwner());
        return node.ephemeralOwner() == 0 ? line.json("owner", owner) : line.named("owner", owner);
    }

    /** Checks the tree's digest against the snapshot's trailer and the following log, and describes the result. */
    private String verdict(SnapshotScan scan, DataTree tree, long digest) throws IOException {
        long wrongBefore = report.wrongCount();
        boolean isNamed = file.zxid() != null;
        Zxid digestZxid = scan.digestZxid();
        boolean isByTrailer = digestZxid != null && digestZxid.equals(file.zxid()) && scan.digest() == digest;
        Replay replay = new Replay(files, List.of(), report::print);
        replay.begin(file, scan, tree);
        if (isNamed) {
            replayOnto(replay);
            replay.giveUp();
        }
        if (report.wrongCount() > wrongBefore) {
            return "digest is wrong";
        }
        boolean isByLog = replay.verifiedCount() > 0;
        if (!isByLog) {
            requireAcls(tree);
        }
        if (isByTrailer || isByLog) {
            return "digest verified by " + (isByTrailer ? isByLog ? "trailer and log" : "trailer" : "log");
        }
        if (digestZxid != null && digestZxid.equals(file.zxid()) && scan.digest() != 0) {
            report.print(Finding.note(
                    file,
                    -1,
                    file.zxid(),
                    "the trailer has digest " + Hex.of(scan.digest()) + ", but the znodes give "
                            + Hex.of(digest)
                            + ": this is normal for a snapshot that ZooKeeper took under load; verifying it"
                            + " requires the log after the snapshot, which was not found"));
        }
        return "digest not verified";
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
            report.print(Finding.wrong(file, -1, file.zxid(), missing.getMessage(), ANOTHER_BASE));
        }
    }

    private PrintedLine summary(SnapshotScan scan) {
        PrintedLine line = new PrintedLine("summary")
                .json("file", file.path())
                .shown("sessions", sessionCount, sessionCount + " sessions")
                .shown("acls", aclCount, aclCount + " ACLs")
                .shown("znodes", nodeCount, nodeCount + " znodes")
                .shown("dataBytes", dataBytes, dataBytes + " bytes of data");
        Zxid end = scan.endOf(file.zxidOrZero());
        if (file.zxid() != null && end.isAfter(file.zxidOrZero())) {
            line.shown("fuzzyUntil", end.toString(), "fuzzy until " + end);
        }
        return line;
    }
}
