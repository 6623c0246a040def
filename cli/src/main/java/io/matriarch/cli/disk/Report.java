package io.matriarch.cli.disk;

import io.matriarch.backup.disk.Finding;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.server.json.Json;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Zxid;
import java.io.PrintWriter;

/** Prints lines as text or JSON and counts the problems. */
final class Report {
    private final PrintWriter out;
    private final boolean isJson;
    private long wrongCount;

    Report(PrintWriter out, boolean isJson) {
        this.out = out;
        this.isJson = isJson;
    }

    void print(PrintedLine line) {
        if (!isJson) {
            out.println(Wrapping.atTerminal(line.toString()));
            return;
        }
        out.println(Json.MAPPER.writeValueAsString(line.fields()));
    }

    /** Prints a file's name above its contents. In JSON, each line names its file. */
    void printHeading(StoredFile file) {
        if (!isJson) {
            print(new PrintedLine("file").bare("file", file.path()));
        }
    }

    void print(Finding finding) {
        if (finding.isWrong()) {
            wrongCount++;
        }
        PrintedLine line = new PrintedLine("finding");
        line.shown("wrong", finding.isWrong(), finding.isWrong() ? "WRONG:" : "note:");
        line.bare("file", finding.file());
        if (finding.offset() >= 0) {
            line.named("offset", finding.offset());
        }
        Zxid zxid = finding.zxid();
        if (zxid != null) {
            line.named("zxid", zxid.toString());
        }
        line.bare("what", finding.what());
        if (!finding.remedy().isEmpty()) {
            line.shown("remedy", finding.remedy(), "-- " + finding.remedy());
        }
        print(line);
    }

    /** Returns the number of problems reported so far. */
    long wrongCount() {
        return wrongCount;
    }

    void flush() {
        out.flush();
    }
}
