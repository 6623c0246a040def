package io.matriarch.cli.ensemble;

import io.matriarch.admin.load.EnsembleLoad;
import io.matriarch.admin.load.EnsembleLoad.Row;
import io.matriarch.admin.load.Rates;
import io.matriarch.admin.report.Outcome;
import io.matriarch.cli.terminal.Columns;
import io.matriarch.cli.terminal.Table;
import io.matriarch.server.internal.load.Usage.Measure;
import io.matriarch.wire.text.Sizes;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Prints the rankings as tables. */
final class TopText {

    private TopText() {}

    static void print(PrintWriter out, EnsembleLoad load, Measure measure, int limit) {
        if (!load.servers().isEmpty()) {
            Rates total = load.total();
            out.println(count(total.requests()) + " requests/s, " + size(total.bytes()) + "/s, " + count(total.events())
                    + " watch events/s, " + count((double) total.watches()) + " watches; sorted by "
                    + EnsembleLoad.nameOf(measure));
            table(out, "server", load.servers());
            table(out, "client", load.clients(measure, limit));
            table(out, "host", load.hosts(measure, limit));
            table(out, "path", load.paths(measure, limit));
            out.println();
        }
        if (load.isRestricted()) {
            out.println("NOTE: " + EnsembleLoad.RESTRICTION);
        }
        load.failures().forEach((server, reason) -> out.println("WARNING: " + server + " is not included: " + reason));
        out.println(
                load.outcome() == Outcome.DONE
                        ? "All servers were measured."
                        : "Unknown: the source of the load may be missing from this result.");
    }

    private static void table(PrintWriter out, String head, List<Row> rows) {
        if (rows.isEmpty()) {
            return;
        }
        Table table = new Table();
        table.numbers("requests/s", cells(rows, row -> count(row.rates().requests())));
        table.numbers("   bytes/s", cells(rows, row -> size(row.rates().bytes())));
        table.numbers("events/s", cells(rows, row -> count(row.rates().events())));
        table.numbers("watches", cells(rows, row -> count((double) row.rates().watches())));
        // A path comes from a request that may have been invalid, so it can contain terminal control sequences.
        table.text(head, cells(rows, row -> row.name().replaceAll("[\\p{Cc}\\p{Cf}]", "?")));
        if (!rows.get(0).server().isEmpty()) {
            table.text("session", cells(rows, Row::session));
            table.text("server", cells(rows, Row::server));
            table.dropIfWiderThan(Columns.ofTerminal(), "server");
        }
        out.println();
        table.lines().forEach(out::println);
    }

    private static List<String> cells(List<Row> rows, Function<Row, String> cell) {
        return rows.stream().map(cell).toList();
    }

    private static String count(double value) {
        return String.format(Locale.ROOT, value > 0 && value < 0.95 ? "%.1f" : "%,.0f", value);
    }

    private static String size(double bytes) {
        return Sizes.scaled(bytes, "B");
    }
}
