package io.matriarch.cli.ensemble;

import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.admin.session.EnsembleSessions;
import io.matriarch.admin.session.SessionCloser;
import io.matriarch.admin.session.SessionRow;
import io.matriarch.cli.terminal.Columns;
import io.matriarch.cli.terminal.Table;
import io.matriarch.wire.text.Hex;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Prints the list of sessions, and the result of closing one. */
final class SessionsText {
    private static final String UNKNOWN = "?";

    private SessionsText() {}

    static void print(PrintWriter out, EnsembleSessions sessions, int limit, SuggestedCommands commands) {
        List<SessionRow> rows = sessions.rows().stream().limit(limit).toList();
        int total = sessions.rows().size();
        if (!rows.isEmpty()) {
            table(sessions, rows).lines().forEach(out::println);
            out.println();
            Long largest = rows.getFirst().ephemerals();
            if (largest != null && largest > 0) {
                out.println("To close the first session and delete its ephemeral znodes, run:");
                out.println("  "
                        + commands.line(
                                List.of("ensemble", "close-session"),
                                Hex.of(rows.getFirst().id())));
            }
        }
        warnings(out, sessions.gaps());
        String found =
                plural(total, "session") + (total > rows.size() ? "; --limit " + total + " prints all of them." : ".");
        out.println(
                sessions.outcome() == Outcome.DONE
                        ? "The ensemble has " + found
                        : "Unknown: the list is incomplete. It has " + found);
    }

    private static Table table(EnsembleSessions sessions, List<SessionRow> rows) {
        boolean isComplete = sessions.outcome() == Outcome.DONE;
        String absent = isComplete ? "-" : UNKNOWN;
        Table table = new Table();
        table.numbers(
                "ephemerals", rows.stream().map(row -> count(row.ephemerals())).toList());
        table.numbers(
                "watches",
                rows.stream().map(row -> count(sessions.watchesOf(row))).toList());
        table.text("session", rows.stream().map(row -> Hex.of(row.id())).toList());
        table.text("client", ofClients(rows, SessionRow.Client::address, isComplete ? "not connected" : UNKNOWN));
        table.text("identity", ofClients(rows, SessionsText::identity, absent));
        table.text("server", ofClients(rows, SessionRow.Client::server, absent));
        table.dropIfWiderThan(Columns.ofTerminal(), "server");
        return table;
    }

    private static List<String> ofClients(
            List<SessionRow> rows, Function<SessionRow.Client, String> cell, String absent) {
        return rows.stream()
                .map(SessionRow::client)
                .map(client -> client == null ? absent : cell.apply(client))
                .toList();
    }

    private static String identity(SessionRow.Client client) {
        List<String> identities = client.identities();
        if (identities == null) {
            return UNKNOWN;
        }
        // A client chooses its digest name, which can contain terminal control sequences.
        return identities.isEmpty() ? "anonymous" : String.join(" ", identities).replaceAll("[\\p{Cc}\\p{Cf}]", "?");
    }

    static void print(PrintWriter out, SessionCloser.Result result) {
        warnings(out, result.gaps());
        String session = "session " + Hex.of(result.id());
        SessionRow row = result.session();
        SessionRow.Client client = row == null ? null : row.client();
        String owner = client == null ? session : session + " of " + client.address() + " (" + identity(client) + ")";
        Long ephemerals = row == null ? null : row.ephemerals();
        String closed = owner + (ephemerals == null ? "" : ", which had " + plural(ephemerals, "ephemeral znode"));
        out.println(
                switch (result.state()) {
                    case CLOSED -> "Closed " + closed + ". No server has the session or any of its ephemeral znodes.";
                    case CLOSED_ON_SOME ->
                        "Unknown: closed " + closed + ", but the servers above have not confirmed that it is gone.";
                    case UNCONFIRMED -> "Unknown: " + owner + " may still be open. Run this command again.";
                    case ABSENT -> "Not done: " + session + " does not exist. Nothing was changed.";
                    case NOT_FOUND ->
                        "Unknown: " + session + " was not found, but not all servers were read. Nothing was changed.";
                    case REFUSED ->
                        "Not done: no server closes " + owner + " for this caller. That needs an administrator and"
                                + " the admin port of a current Matriarch server. Or stop the client, and its session expires."
                                + " Nothing was changed.";
                });
    }

    private static void warnings(PrintWriter out, List<EnsembleSessions.Gap> gaps) {
        gaps.forEach(gap -> out.println("WARNING: " + gap.server() + ": " + gap.reason()));
    }

    private static String plural(long count, String noun) {
        return count(count) + " " + noun + (count == 1 ? "" : "s");
    }

    private static String count(@Nullable Long value) {
        return value == null ? UNKNOWN : String.format(Locale.ROOT, "%,d", value);
    }
}
