package io.matriarch.bench.scaling;

import io.matriarch.bench.scaling.RowOutcome.Failed;
import io.matriarch.bench.scaling.RowOutcome.Measured;
import io.matriarch.bench.scaling.RowOutcome.Skipped;
import io.matriarch.bench.scaling.RowOutcome.TimedOut;
import io.matriarch.bench.summary.Table;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints the table, with one line for each row, size and client. */
final class ScalingReport {
    private static final Table LABELS =
            new Table().left("row", 16).right("size", 6).left("client", 9).left("result", 0);
    private static final Table RESULTS = new Table()
            .right("ms", 6)
            .right("ops/s", 8)
            .right("req/op", 7)
            .right("txn/op", 7)
            .right("threads", 0)
            .right("peak MB", 0)
            .right("vs peer", 0)
            .right("growth", 0);

    private final PrintWriter out;

    /** The result at the usual size, by row and client. */
    private final Map<String, Measured> usual = new HashMap<>();

    private boolean isSuccessful = true;

    ScalingReport(PrintWriter out) {
        this.out = out;
    }

    void printHeader() {
        out.println("vs peer: Matriarch's rate divided by the peer's; above 1 is faster.");
        out.println("growth: the time per operation divided by that at the usual size; 1 is linear.");
        out.println(LABELS.row("row", "size", "client", RESULTS.header()));
        out.flush();
    }

    /** Prints the outcomes at one size. The usual size of a row must come first. */
    void print(Row row, int size, RowOutcome own, @Nullable RowOutcome peer) {
        String ratio = own instanceof Measured first && peer instanceof Measured second
                ? Table.decimal(second.nanosPerOperation() / first.nanosPerOperation(), 2)
                : "-";
        printLine(row, size, "Matriarch", own, ratio);
        if (peer != null) {
            printLine(row, size, row.peer().orElseThrow(), peer, "");
        }
        isSuccessful &= own instanceof Measured && !(peer instanceof Failed);
        out.flush();
    }

    boolean isSuccessful() {
        return isSuccessful;
    }

    private void printLine(Row row, int size, String client, RowOutcome outcome, String ratio) {
        String result = switch (outcome) {
            case Measured measured -> cells(measured, ratio, usual.putIfAbsent(row.name() + " " + client, measured));
            case TimedOut timedOut ->
                "exceeded the time limit of " + Table.decimal(timedOut.limit().toMillis() / 1e3, 1) + " s";
            case Skipped _ -> "not run";
            case Failed failed -> "FAILED: " + failed.reason();
        };
        out.println(LABELS.row(row.name(), size, client, result));
    }

    private static String cells(Measured measured, String ratio, @Nullable Measured smaller) {
        Cost cost = measured.cost();
        return RESULTS.row(
                Table.decimal(cost.nanos() / 1e6, 0),
                Table.decimal(1e9 / measured.nanosPerOperation(), 1),
                Table.decimal((double) cost.requests() / measured.operations(), 3),
                Table.decimal((double) cost.transactions() / measured.operations(), 3),
                measured.threads(),
                measured.residentKilobytes() / 1024,
                ratio,
                smaller == null ? "" : Table.decimal(measured.nanosPerOperation() / smaller.nanosPerOperation(), 2));
    }
}
