package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.context.CallerEnvironment;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.LeaderTransfer;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.restart.RestartPlan;
import io.matriarch.admin.restart.RollingRestart;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.terminal.Wrapping;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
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
            "Exit code: 0 if completed, 1 if aborted, 2 if not started."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExample:%n",
        footer = {
            "  matriarch ensemble rolling-restart --servers zk1:2181,zk2:2181,zk3:2181 \\",
            "      --restart-command 'systemctl --host {host} restart zookeeper'",
        })
public final class RollingRestartCommand implements Callable<Integer> {
    private static final int LOOK_AGAIN_MILLIS = 500;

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
            EnsembleDiscovery discovery = new EnsembleDiscovery(network, whom.addresses());
            EnsembleReport ensemble = discovery.report();
            RestartPlan plan = RestartPlan.of(ensemble);
            String template = command;
            if (template == null) {
                out.println("Dry run: nothing is restarted without --restart-command.");
            }
            print(out, plan, ensemble);
            if (template == null) {
                return ExitCode.OK;
            }
            RollingRestart restart = new RollingRestart(new NetworkOperations(network, discovery, template), step -> {
                out.println(Wrapping.atTerminal(step));
                out.flush();
            });
            return restart.run(plan) ? ExitCode.OK : ExitCode.SOFTWARE;
        } catch (CannotVerifyException e) {
            spec.commandLine()
                    .getErr()
                    .println(Wrapping.atTerminal(whom.suggestions().complete(String.valueOf(e.getMessage()))));
            return ExitCode.USAGE;
        } catch (IOException e) {
            spec.commandLine().getErr().println("cannot run the restart command: " + e.getMessage());
            return ExitCode.SOFTWARE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            spec.commandLine().getErr().println("interrupted: no more servers will be restarted");
            return ExitCode.SOFTWARE;
        }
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

    /** Substitutes the id, host and port of {@code server} into {@code template}. */
    static String commandFor(String template, ServerReport server) {
        return template.replace("{id}", String.valueOf(server.sid()))
                .replace("{host}", server.address().ownHost())
                .replace("{port}", Integer.toString(server.address().port()));
    }

    private final class NetworkOperations implements RollingRestart.Operations {
        private final Network network;
        private final EnsembleDiscovery discovery;
        private final String template;

        NetworkOperations(Network network, EnsembleDiscovery discovery, String template) {
            this.network = network;
            this.discovery = discovery;
            this.template = template;
        }

        /** Synchronized, because a query that has missed its deadline may still be running. */
        @Override
        public synchronized EnsembleReport query() {
            return discovery.report();
        }

        @Override
        public int restart(ServerReport server) throws IOException, InterruptedException {
            return CallerEnvironment.restore(new ProcessBuilder("sh", "-c", commandFor(template, server)))
                    .inheritIO()
                    .start()
                    .waitFor();
        }

        @Override
        public String handOver(ServerReport leader, ServerReport next) {
            try {
                return LeaderTransfer.request(network, leader.address(), Objects.requireNonNull(next.sid()));
            } catch (IOException e) {
                return "the request failed; the leader will transfer leadership when it shuts down";
            }
        }

        @Override
        public @Nullable EnsembleReport poll(Predicate<EnsembleReport> isDone) throws InterruptedException {
            TimeLimit limit = TimeLimit.after(waitMillis);
            EnsembleReport report = null;
            try {
                do {
                    report = limit.call(this::query);
                } while (!isDone.test(report) && limit.pause(LOOK_AGAIN_MILLIS));
            } catch (IOException timedOut) {
                // The previous report shows what was still missing.
            }
            return report;
        }
    }
}
