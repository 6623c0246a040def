package io.matriarch.cli.ensemble;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.restart.SafeToStop;
import io.matriarch.cli.terminal.Wrapping;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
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
                    + " the leader. A voter that runs as an observer does not count. A voter that lists other voters"
                    + " counts only if a quorum of its own list remains.%n",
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
        SafeToStop check = check();
        Outcome outcome = check.outcome();
        boolean isUnknown = outcome == Outcome.UNKNOWN;
        if (isJson) {
            spec.commandLine()
                    .getOut()
                    .println(JsonNodeFactory.instance
                            .objectNode()
                            .put("safe", isUnknown ? null : Boolean.valueOf(check.isSafe()))
                            .put("sid", sid)
                            .put("reason", check.reason())
                            .put(Outcome.FIELD, outcome.id()));
        } else if (isUnknown) {
            spec.commandLine().getErr().println(Wrapping.atTerminal("unknown: " + check.reason()));
        } else {
            spec.commandLine()
                    .getOut()
                    .println(Wrapping.atTerminal((check.isSafe() ? "yes: " : "no: ") + check.reason()));
        }
        return outcome.exitCode();
    }

    private SafeToStop check() {
        try {
            return SafeToStop.of(whom.discovery(whom.network()).report(), sid);
        } catch (CannotVerifyException e) {
            return new SafeToStop(Outcome.UNKNOWN, whom.suggestions().complete(String.valueOf(e.getMessage())));
        }
    }
}
