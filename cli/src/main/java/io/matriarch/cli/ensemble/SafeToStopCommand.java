package io.matriarch.cli.ensemble;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.restart.SafeToStop;
import io.matriarch.cli.terminal.Wrapping;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code matriarch ensemble safe-to-stop ID}: lets a script check that the ensemble keeps its quorum before it stops a server. */
@Command(
        name = "safe-to-stop",
        mixinStandardHelpOptions = true,
        description = {
            "Check whether a server is safe to stop: the remaining voters must form a quorum and be caught up with"
                    + " the leader.%n",
            "Exit code: 0 if safe, 1 if not safe (the reason is printed), 2 if unknown."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExample:%n",
        footer =
                "  matriarch ensemble safe-to-stop 2 --servers zk1:2181,zk2:2181,zk3:2181 \\%n      && systemctl restart"
                        + " zookeeper")
public final class SafeToStopCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private EnsembleAddressOptions whom;

    @Parameters(paramLabel = "ID", description = "The server id, as in its myid file.")
    private long sid;

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean isJson;

    @Override
    public Integer call() {
        try {
            SafeToStop verdict = SafeToStop.of(EnsembleReport.of(whom.network(), whom.addresses()), sid);
            return report(verdict.isSafe(), verdict.reason());
        } catch (CannotVerifyException e) {
            return unknown(whom.suggestions().complete(String.valueOf(e.getMessage())));
        }
    }

    private int report(boolean isSafe, String reason) {
        spec.commandLine()
                .getOut()
                .println(isJson ? json(isSafe, reason) : Wrapping.atTerminal((isSafe ? "yes: " : "no: ") + reason));
        return isSafe ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private String json(@Nullable Boolean isSafe, String reason) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("safe", isSafe)
                .put("sid", sid)
                .put("reason", reason)
                .toString();
    }

    private int unknown(String why) {
        if (isJson) {
            spec.commandLine().getOut().println(json(null, why));
        } else {
            spec.commandLine().getErr().println(Wrapping.atTerminal("unknown: " + why));
        }
        return ExitCode.USAGE;
    }
}
