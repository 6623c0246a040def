package io.matriarch.cli.disk;

import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.disk.Finding;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.server.json.Json;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.PrintWriter;

/** Prints lines as text or JSON and derives the outcome from the findings. */
final class Report {
    private final PrintWriter out;
    private final boolean isJson;
    private final boolean isCheck;
    private Outcome outcome = Outcome.DONE;

    /** {@code isCheck} tells whether the user has asked for a check, and not only for the contents. */
    Report(PrintWriter out, boolean isJson, boolean isCheck) {
        this.isCheck = isCheck;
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
        print(finding, Outcome.of(!finding.isWrong()));
    }

    /** Prints why digests could not be verified. */
    void printUnverified(Finding reason) {
        print(reason, isCheck ? Outcome.UNKNOWN : Outcome.DONE);
    }

    /** Prints why {@code file} could not be checked. */
    void printUnreadable(String file, IOException cause) {
        print(
                new Finding(true, file, -1, null, "cannot be read: " + cause, "check the permissions and the disk"),
                Outcome.UNKNOWN);
    }

    private void print(Finding finding, Outcome ofFinding) {
        outcome = outcome.andCheck(ofFinding);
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

    /** Returns the outcome of the checks so far. */
    Outcome outcome() {
        return outcome;
    }

    void flush() {
        out.flush();
    }
}
