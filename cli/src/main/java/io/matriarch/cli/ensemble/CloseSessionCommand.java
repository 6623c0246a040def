package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.session.SessionCloser;
import io.matriarch.cli.option.SessionIdParser;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch ensemble close-session}: closes one session, and confirms that it and its ephemeral znodes are gone. */
@Command(
        name = "close-session",
        mixinStandardHelpOptions = true,
        description = {
            "Close a session, and confirm on each server that it and its ephemeral znodes are gone.%n",
            "The client's session expires at once, so it loses its locks and leaderships before its leases end. The client"
                    + " can open a new session. The request goes to the admin port of a Matriarch server.%n",
            "Permission: authenticate as an administrator. If no ACL restricts clients, a caller on the server's own host"
                    + " needs no permission.%n",
            "Exit code: 0 if all servers have confirmed it, 1 if the request was refused or the session does not exist,"
                    + " 2 if a server was not read or has not confirmed it."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExample:%n",
        footer = "  matriarch ensemble close-session --servers zk1:2181 0x100a3c5e2f40001")
public final class CloseSessionCommand implements Callable<Integer> {
    /** Deleting a million znodes takes seconds, so a short {@code --timeout} does not limit the confirmation. */
    private static final int MIN_CONFIRMATION_MILLIS = 30_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private EnsembleAddressOptions ensemble = new EnsembleAddressOptions();

    @Parameters(
            paramLabel = "SESSION",
            converter = SessionIdParser.class,
            description = "The session ID, as 'ensemble sessions' prints it.")
    private long id;

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean isJson;

    @Override
    public Integer call() throws InterruptedException {
        Network network = ensemble.network();
        EnsembleReport report;
        try {
            report = EnsembleReport.of(network, ensemble.addresses());
        } catch (CannotVerifyException e) {
            spec.commandLine().getErr().println(e.getMessage());
            return Outcome.UNKNOWN.exitCode();
        }
        Duration timeout = Duration.ofMillis(Math.max(MIN_CONFIRMATION_MILLIS, network.timeoutMillis()));
        SessionCloser.Result result = new SessionCloser(network, report, id, timeout).close();
        PrintWriter out = spec.commandLine().getOut();
        if (isJson) {
            out.println(result.json());
        } else {
            SessionsText.print(out, result);
        }
        out.flush();
        return result.outcome().exitCode();
    }
}
