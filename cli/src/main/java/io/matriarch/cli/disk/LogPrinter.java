package io.matriarch.cli.disk;

import io.matriarch.backup.disk.Finding;
import io.matriarch.backup.disk.LogInspection;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import java.time.Instant;
import java.util.List;

/** Prints the records and problems of transaction logs. */
final class LogPrinter implements LogInspection.Output {
    private final ZxidRange range;
    private final OutputOptions appearance;
    private final Report report;

    LogPrinter(ZxidRange range, OutputOptions appearance, Report report) {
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
    public void transaction(StoredFile file, Txn txn, long offset, int sizeBytes) {
        if (!appearance.isSummary() && range.contains(txn.header().zxid())) {
            report.print(line(file, txn, offset, sizeBytes));
        }
    }

    private PrintedLine line(StoredFile file, Txn txn, long offset, int sizeBytes) {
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

    @Override
    public void fileEnded(LogInspection.Summary summary) {
        PrintedLine line = new PrintedLine("summary")
                .json("file", summary.file().path())
                .shown("records", summary.records(), summary.records() + " records");
        Zxid first = summary.first();
        Zxid last = summary.last();
        if (first != null && last != null) {
            line.json("first", first.toString()).shown("last", last.toString(), first + " to " + last);
        }
        report.print(line.shown(
                "digestsVerified",
                summary.digestsVerified(),
                summary.digestsVerified() + " digests verified by replay"));
    }
}
