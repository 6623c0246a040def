package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.restart.NetworkOperations;
import io.matriarch.admin.restart.RestartPlan;
import io.matriarch.admin.restart.RollingRestart;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.terminal.Wrapping;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch ensemble rolling-restart}: prints the restart plan, and executes it if a restart command is given. */
@Command(
        name = "rolling-restart",
        mixinStandardHelpOptions = true,
        description = {
            "Restart the servers of an ensemble one at a time, without downtime. Observers restart first, then"
                    + " followers, then the leader after it has transferred leadership. A server is stopped only if"
                    + " the others form a quorum. The next restart waits until the previous server is serving and has"
                    + " caught up with the leader.%n",
            "Without --restart-command, only the plan is printed. The command runs in a shell once per server and"
                    + " must return after the server has been stopped and started. {id}, {host} and {port} are"
                    + " replaced by the server id and client address. If the command fails or a server does not"
                    + " rejoin, no more servers are restarted.%n",
            "Exit code: 0 if completed, 1 if aborted, 2 if not started, or if a restart could not be confirmed."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExample:%n",
        footer = {
            "  matriarch ensemble rolling-restart --servers zk1:2181,zk2:2181,zk3:2181 \\",
            "      --restart-command 'systemctl --host {host} restart zookeeper'",
        })
public final class RollingRestartCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private EnsembleAddressOptions whom;

    @Option(
            names = "--restart-command",
            paramLabel = "COMMAND",
            description = "Shell command that restarts one server, for example 'systemctl --host {host} restart"
                    + " zookeeper'.")
    private @Nullable String command;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = TimeSpan.OrSeconds.class,
            defaultValue = "2m",
            description = "How long to wait for each server to become safe to stop, and to rejoin. Default: 2m."
                    + " A bare number is in seconds.")
    private long waitMillis;

    @Override
    public Integer call() {
        if (waitMillis < 1 || waitMillis > TimeUnit.DAYS.toMillis(1)) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid --wait " + TimeSpan.format(waitMillis) + ": expected 1ms to 1d.");
        }
        PrintWriter out = spec.commandLine().getOut();
        try {
            Network network = whom.network();
            EnsembleDiscovery discovery = whom.discovery(network);
            EnsembleReport ensemble = discovery.report();
            RestartPlan plan = RestartPlan.of(ensemble);
            String template = command;
            if (template == null) {
                out.println("Dry run: nothing is restarted without --restart-command.");
            }
            print(out, plan, ensemble);
            if (template == null) {
                return Outcome.DONE.exitCode();
            }
            RollingRestart restart =
                    new RollingRestart(new NetworkOperations(network, discovery, template, waitMillis), step -> {
                        out.println(Wrapping.atTerminal(step));
                        out.flush();
                    });
            return restart.run(plan).exitCode();
        } catch (CannotVerifyException e) {
            spec.commandLine()
                    .getErr()
                    .println(Wrapping.atTerminal(whom.suggestions().complete(String.valueOf(e.getMessage()))));
            return ExitCode.USAGE;
        } catch (IOException e) {
            return abort("cannot run the restart command: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return abort("interrupted");
        }
    }

    private int abort(String why) {
        spec.commandLine().getErr().println("aborted: " + why + "; no more servers will be restarted");
        return Outcome.PARTLY_DONE.exitCode();
    }

    private static void print(PrintWriter out, RestartPlan plan, EnsembleReport ensemble) {
        int number = 1;
        for (long sid : plan.order()) {
            ServerReport server = ensemble.server(sid);
            String hint = server != null && server.isLeading() ? ", after it transfers leadership" : "";
            out.println(number++ + ". server " + sid + (server == null ? "" : " at " + server.address()) + hint);
        }
        out.flush();
    }
}
