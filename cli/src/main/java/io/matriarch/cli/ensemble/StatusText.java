package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.WordWrap;
import io.matriarch.admin.restart.SafeToStop;
import io.matriarch.admin.status.EnsembleWarnings;
import io.matriarch.admin.status.FailoverForecast;
import io.matriarch.admin.status.Headline;
import io.matriarch.admin.status.KeeperSummary;
import io.matriarch.admin.status.ProtectionSummary;
import io.matriarch.admin.status.ServerRelease;
import io.matriarch.admin.status.TreeSummary;
import io.matriarch.cli.terminal.Columns;
import io.matriarch.cli.terminal.Table;
import io.matriarch.server.metrics.OverloadCount;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Escapes;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Prints the ensemble status: a table that fits the terminal, the failover forecast, any overload and the warnings. */
final class StatusText {
    /** The total width of the mandatory columns, excluding the server name. */
    private static final int OTHER_COLUMNS = 59;

    private final PrintWriter out;
    private final int width = Columns.ofTerminal();

    StatusText(PrintWriter out) {
        this.out = out;
    }

    void print(EnsembleReport ensemble, @Nullable FailoverForecast forecast, List<String> concerns) {
        ServerReport leader = ensemble.leader();
        printWrapped("", Headline.of(ensemble));
        List<ServerReport> answered = ensemble.servers().stream()
                .filter(server -> server.failure() == null)
                .toList();
        if (!answered.isEmpty()) {
            out.println();
            table(ensemble, answered, leader);
        }
        TreeSummary tree = TreeSummary.of(ensemble);
        if (tree != null) {
            out.println();
            printWrapped("", tree.text());
        }
        if (leader != null && forecast != null) {
            out.println();
            printWrapped("", forecast.text(leader));
        }
        String keeper = new KeeperSummary(ensemble).text();
        if (keeper != null) {
            out.println();
            printWrapped("", keeper);
        }
        String protection = new ProtectionSummary(ensemble).text();
        if (protection != null) {
            out.println();
            printWrapped("", protection);
        }
        answered.forEach(this::overload);
        for (String advisory : EnsembleWarnings.advisories(ensemble)) {
            out.println();
            printWrapped("NOTE: ", advisory);
        }
        if (!concerns.isEmpty()) {
            out.println();
            concerns.forEach(concern -> printWrapped("WARNING: ", concern));
        } else if (EnsembleWarnings.outcome(ensemble) == Outcome.UNKNOWN) {
            out.println();
            printWrapped("UNKNOWN: ", SafeToStop.UNKNOWN_MEMBERS);
        }
        out.flush();
    }

    private void overload(ServerReport server) {
        List<OverloadCount> counts =
                server.overload().stream().filter(count -> !count.isRoutine()).toList();
        if (!counts.isEmpty()) {
            out.println();
            printWrapped("", "Overload on " + server.name() + " since it started:");
        }
        for (OverloadCount count : counts) {
            String total = String.format(Locale.ROOT, "%s: %,d", count.description(), count.count());
            printWrapped("  ", Escapes.printable(total) + (count.isRecent() ? " (latest within a minute)" : ""));
            if (!count.line().isEmpty()) {
                printWrapped("    ", Escapes.printable(count.line()));
            }
        }
    }

    private void table(EnsembleReport ensemble, List<ServerReport> servers, @Nullable ServerReport leader) {
        Table table = new Table();
        table.text("server", namesOf(servers));
        table.text("role", each(servers, server -> role(ensemble, server)));
        table.text("serving", each(servers, server -> server.isServing() ? "yes" : "no"));
        table.numbers("epoch", each(servers, server -> server.epoch() < 0 ? "-" : Long.toString(server.epoch())));
        table.text(
                "zxid", each(servers, server -> hasZxid(server) ? server.zxid().toString() : "-"));
        table.numbers("lag", each(servers, server -> lag(leader, server)));
        table.numbers(
                "fsync ms", each(servers, server -> millis(server.fsync(), ServerReport.FsyncLatency::medianMicros)));
        table.numbers("max ms", each(servers, server -> millis(server.fsync(), ServerReport.FsyncLatency::maxMicros)));
        table.numbers("clients", each(servers, server -> Integer.toString(server.clients())));
        table.text(
                "version",
                each(servers, server -> ServerRelease.of(server.version()).text()));
        boolean isWithoutVersions = table.dropIfWiderThan(width, "version");
        table.dropIfWiderThan(width, "max ms");
        table.dropIfWiderThan(width, "fsync ms");
        table.lines().forEach(out::println);
        if (isWithoutVersions) {
            versions(ensemble.servers());
        }
    }

    /** Returns each server's id or else its address. Drops the domain names if the table is too wide and the names stay unique. */
    private List<String> namesOf(List<ServerReport> servers) {
        List<String> names = each(
                servers,
                server -> server.sid() == null
                        ? server.address().toString()
                        : server.sid().toString());
        List<String> brief = each(servers, StatusText::briefly);
        boolean fitsNames = names.stream().allMatch(name -> name.length() <= width - OTHER_COLUMNS);
        return fitsNames || Set.copyOf(brief).size() < brief.size() ? names : brief;
    }

    private static String briefly(ServerReport server) {
        Address address = server.address();
        int dot = address.host().indexOf('.');
        boolean isName = dot > 0
                && address.selected() == null
                && Character.isLetter(address.host().charAt(address.host().length() - 1));
        return server.sid() != null
                ? server.sid().toString()
                : isName ? address.host().substring(0, dot) + ":" + address.port() : address.toString();
    }

    /** Prints the versions below the table when their column does not fit. */
    private void versions(List<ServerReport> servers) {
        Map<String, String> byVersion = new LinkedHashMap<>();
        servers.forEach(server -> byVersion.merge(
                ServerRelease.of(server.version()).text(), server.name(), (some, one) -> some + ", " + one));
        byVersion.remove(ServerRelease.UNKNOWN);
        if (!byVersion.isEmpty()) {
            out.println();
        }
        boolean isUniform = servers.stream()
                        .map(server -> ServerRelease.of(server.version()).text())
                        .distinct()
                        .count()
                == 1;
        byVersion.forEach((version, names) ->
                printWrapped("  ", isUniform ? "All servers run " + version + "." : version + ": " + names));
    }

    private static List<String> each(List<ServerReport> servers, Function<ServerReport, String> cell) {
        return servers.stream().map(cell).toList();
    }

    private static String role(EnsembleReport ensemble, ServerReport server) {
        if (server.role() == null) {
            return "standalone";
        }
        boolean mayBeMember = ensemble.isMember(server) || ensemble.describeRivalLeader() != null;
        return mayBeMember ? server.role().name().toLowerCase(Locale.ROOT) : "non-member";
    }

    /** A ZooKeeper server reports no zxid while it is not serving, and a server without a database has none. */
    private static boolean hasZxid(ServerReport server) {
        return !server.zxid().equals(Zxid.NONE);
    }

    private static String lag(@Nullable ServerReport leader, ServerReport server) {
        if (leader == null || server.equals(leader) || server.isStandalone() || !hasZxid(server)) {
            return "-";
        }
        long lag = SafeToStop.lag(leader, server);
        return lag == Long.MAX_VALUE ? "epoch" : Long.toString(lag);
    }

    private static String millis(
            ServerReport.@Nullable FsyncLatency fsync, Function<ServerReport.FsyncLatency, Long> metric) {
        if (fsync == null) {
            return "-";
        }
        long micros = metric.apply(fsync);
        return String.format(Locale.ROOT, micros < 10_000 ? "%.2f" : "%.0f", micros / 1000.0);
    }

    private void printWrapped(String head, String text) {
        WordWrap.withPrefix(head, text, width).forEach(out::println);
    }
}
