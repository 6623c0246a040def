package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.status.EnsembleWarnings;
import io.matriarch.admin.status.FailoverForecast;
import io.matriarch.admin.status.StatusJson;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code matriarch status} and {@code ensemble status}: queries each server once and summarizes the state of the ensemble. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = {
            "Show whether an ensemble is healthy, and which server leads.%n",
            "Shows each server's role, epoch, zxid, lag, fsync latency, connections and version. Also shows the"
                    + " expected next leader, the expected failover time and any warnings.%n",
            "Matriarch servers report everything through the four-letter word 'peer'. ZooKeeper servers are queried"
                    + " with srvr. They report their fsync latency and id only if 4lw.commands.whitelist includes"
                    + " mntr and conf.%n",
            "Exit code: 0 if healthy, 1 if a fault was found, 2 if no server responded, or if no fault was found but"
                    + " a member or the membership could not be read. A member that refuses the connection is down,"
                    + " which is a fault."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch status",
            "  matriarch status --servers zk1:2181,zk2:2181,zk3:2181",
            "  matriarch ensemble status --config conf/zoo.cfg --json",
            "%nIf the server lines have no client port, list all members that share a host or use"
                    + " different client ports in --servers. ZooKeeper servers report the membership only while they"
                    + " have a leader. A listed server that was removed, or is not yet added, has the role"
                    + " non-member. A version that is a plain number is a ZooKeeper release.",
            "%nOverload counts are not warnings: they do not change the exit code or block a rolling"
                    + " restart. Their lines about clients appear only if 4lw.commands.whitelist includes busy.",
        })
public final class StatusCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private EnsembleAddressOptions whom = EnsembleAddressOptions.withLocalDefault();

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean isJson;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        Network network = whom.network();
        EnsembleReport ensemble;
        try {
            ensemble = whom.discovery(network).report();
        } catch (CannotVerifyException e) {
            spec.commandLine().getErr().println(e.getMessage());
            return Outcome.UNKNOWN.exitCode();
        }
        FailoverForecast forecast = FailoverForecast.query(network, ensemble);
        List<String> concerns = EnsembleWarnings.of(ensemble, forecast).stream()
                .map(whom.suggestions()::complete)
                .toList();
        print(out, ensemble, forecast, concerns);
        return EnsembleWarnings.outcome(ensemble).exitCode();
    }

    private void print(
            PrintWriter out, EnsembleReport ensemble, @Nullable FailoverForecast forecast, List<String> concerns) {
        if (isJson) {
            out.println(new StatusJson().of(ensemble, forecast, concerns));
            out.flush();
        } else {
            new StatusText(out).print(ensemble, forecast, concerns);
        }
    }
}
