package io.matriarch.cli.recover;

import io.matriarch.cli.recover.Survivor.History;
import io.matriarch.cli.terminal.Table;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.wire.ServerId;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints the comparison of the survivors, the possible loss, and the planned changes. */
final class RecoveryText {
    private final PrintWriter out;

    RecoveryText(PrintWriter out) {
        this.out = out;
    }

    static String servers(Collection<ServerId> sids) {
        return (sids.size() == 1 ? "server " : "servers ")
                + sids.stream().map(ServerId::toString).collect(Collectors.joining(", "));
    }

    /** Prints a paragraph after an empty line. */
    void paragraph(String text) {
        out.println();
        line(text);
    }

    void line(String text) {
        out.println(Wrapping.atTerminal(text));
        out.flush();
    }

    /** Prints a configuration line or a command. It is never wrapped, so that it can be copied. */
    void literal(String text) {
        out.println("       " + text);
    }

    void survivors(Comparison comparison) {
        List<Survivor> all = comparison.all();
        Table table = new Table();
        table.text("server", cells(all, survivor -> Objects.toString(survivor.sid(), "?")));
        table.numbers("epoch", historyCells(all, history -> String.valueOf(history.currentEpoch())));
        table.text(
                "last zxid",
                historyCells(
                        all, history -> history.isEmpty() ? "-" : history.last().toString()));
        table.text("comparison", cells(all, survivor -> comparison.relationOf(survivor).text));
        table.text("source", cells(all, Survivor::source));
        table.lines().forEach(out::println);
        paragraph(
                all.size() == 1
                        ? "No other survivor was named or found. If there is one, even an observer, it may have a newer history: add its"
                                + " zoo.cfg or data directory, or its address with --servers."
                        : "The newest history that could be compared is that of "
                                + comparison.newest().name() + ".");
    }

    private static List<String> cells(List<Survivor> all, Function<Survivor, String> cell) {
        return all.stream().map(cell).toList();
    }

    private static List<String> historyCells(List<Survivor> all, Function<History, String> cell) {
        return cells(all, survivor -> {
            History history = survivor.history();
            return history == null ? "?" : cell.apply(history);
        });
    }

    void loss(Comparison comparison, LocalServer server) {
        Survivor own = comparison.all().get(0);
        History history = Objects.requireNonNull(own.history());
        Instant time = history.lastWritten();
        String after = "after zxid " + history.last() + (time == null ? "" : " (" + time + ")");
        if (!comparison.newest().equals(own)) {
            paragraph("Lost: the writes " + after + ". Some are on "
                    + comparison.newest().name() + ".");
        } else if (comparison.isOnlyVoter()) {
            paragraph("May be lost: all writes " + after + " that the removed servers committed.");
        } else if (comparison.areMissingVotersAQuorum() || server.hasPendingMembers()) {
            paragraph("May be lost: all writes " + after + ", even acknowledged ones. The missing voters ("
                    + servers(comparison.missingVoters()) + ") could commit them without a survivor.");
        } else {
            paragraph("No acknowledged write is lost if the compared data is each server's latest: the missing voters ("
                    + servers(comparison.missingVoters()) + ") could not commit without a survivor.");
        }
        line(
                "Writes that this server logged but never confirmed take effect. All sessions expire, and ephemeral znodes are deleted.");
    }

    void plan(LocalServer server, long epoch, int waitMillis) {
        paragraph("This was a dry run. With --yes, the command:");
        if (waitMillis > 0) {
            line("- waits " + waitMillis + " ms for old leases to run out, unless you add --no-wait");
        }
        line("- copies the snapshots and logs to " + server.config().dataDir().resolve("version-2") + "/former.N");
        line("- starts a new ensemble in epoch " + epoch + ", which former members cannot join or overwrite");
        line(
                server.isConfigWritable()
                        ? "- makes server " + server.config().self() + " the only member in " + server.zooCfg()
                        : "- prints the changes for " + server.zooCfg() + ", which is read-only");
        line("Continue only if the missing servers are lost for good, and not just unreachable.");
    }
}
