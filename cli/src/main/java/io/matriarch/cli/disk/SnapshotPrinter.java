package io.matriarch.cli.disk;

import io.matriarch.backup.disk.Finding;
import io.matriarch.backup.disk.SnapshotInspection;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.text.Hex;
import java.time.Instant;
import java.util.List;

/** Prints the contents and problems of snapshots. */
final class SnapshotPrinter implements SnapshotInspection.Output {
    private final ZxidRange range;
    private final OutputOptions appearance;
    private final Report report;

    SnapshotPrinter(ZxidRange range, OutputOptions appearance, Report report) {
        this.range = range;
        this.appearance = appearance;
        this.report = report;
    }

    @Override
    public void fileStarted(StoredFile file) {
        report.printHeading(file);
    }

    @Override
    public void finding(Finding finding) {
        report.print(finding);
    }

    @Override
    public void unverified(Finding reason) {
        report.printUnverified(reason);
    }

    @Override
    public void session(StoredFile file, long id, int timeoutMillis) {
        print(file, new PrintedLine("session").named("session", Hex.of(id)).named("timeoutMillis", timeoutMillis));
    }

    @Override
    public void acl(StoredFile file, long id, List<Acl> entries) {
        print(file, new PrintedLine("acl").named("acl", id).bare("entries", Operation.text(entries)));
    }

    @Override
    public void znode(StoredFile file, NodeRecord node) {
        if (range.contains(new Zxid(Math.max(node.mzxid(), node.pzxid())))) {
            print(file, line(node));
        }
    }

    @Override
    public void fileEnded(SnapshotInspection.Summary summary) {
        PrintedLine line = new PrintedLine("summary")
                .json("file", summary.file().path())
                .shown("sessions", summary.sessions(), summary.sessions() + " sessions")
                .shown("acls", summary.acls(), summary.acls() + " ACLs")
                .shown("znodes", summary.znodes(), summary.znodes() + " znodes")
                .shown("dataBytes", summary.dataBytes(), summary.dataBytes() + " bytes of data");
        Zxid end = summary.fuzzyUntil();
        if (end != null) {
            line.shown("fuzzyUntil", end.toString(), "fuzzy until " + end);
        }
        SnapshotInspection.Digest digest = summary.digest();
        if (digest != null) {
            line.named("digest", Hex.of(digest.value())).bare("verdict", text(digest.verdict()));
        }
        report.print(line);
    }

    private static String text(SnapshotInspection.Verdict verdict) {
        return switch (verdict) {
            case WRONG -> "digest is wrong";
            case BY_TRAILER -> "digest verified by trailer";
            case BY_LOG -> "digest verified by log";
            case BY_TRAILER_AND_LOG -> "digest verified by trailer and log";
            case NOT_VERIFIED -> "digest not verified";
        };
    }

    private void print(StoredFile file, PrintedLine line) {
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
}
