package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.session.EnsembleSessions;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch ensemble sessions}: lists the sessions of all servers, largest first. */
@Command(
        name = "sessions",
        mixinStandardHelpOptions = true,
        description = {
            "List the sessions with their clients, ephemeral znodes and watches, largest first.%n",
            "The command reads each server's admin port. ZooKeeper servers report no identities or watches, and need"
                    + " 'cons' and 'dump' in 4lw.commands.whitelist.%n",
            "Permission: on a secured ensemble, authenticate as an administrator or a monitor.%n",
            "Exit code: 0 if the list is complete, 2 if a server was not read or has withheld something."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExample:%n",
        footer = "  matriarch ensemble sessions --servers zk1:2181")
public final class SessionsCommand implements Callable<Integer> {
    private static final int DEFAULT_ROWS = 20;

    @Spec
    private CommandSpec spec;

    @Mixin
    private EnsembleAddressOptions ensemble = EnsembleAddressOptions.withLocalDefault();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The number of sessions to print (default: " + DEFAULT_ROWS + ", or all with --json).")
    private @Nullable Integer limit;

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean isJson;

    @Override
    public Integer call() {
        int rows = Objects.requireNonNullElse(limit, isJson ? Integer.MAX_VALUE : DEFAULT_ROWS);
        if (rows < 1) {
            throw new ParameterException(spec.commandLine(), "--limit must be at least 1, not " + rows);
        }
        Network network = ensemble.network();
        EnsembleSessions sessions;
        try {
            sessions = EnsembleSessions.read(network, EnsembleReport.of(network, ensemble.addresses()));
        } catch (CannotVerifyException e) {
            spec.commandLine().getErr().println(e.getMessage());
            return Outcome.UNKNOWN.exitCode();
        }
        PrintWriter out = spec.commandLine().getOut();
        if (isJson) {
            out.println(sessions.json(rows));
        } else {
            SessionsText.print(out, sessions, rows, ensemble.suggestions());
        }
        out.flush();
        return sessions.outcome().exitCode();
    }
}
