package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.LeaderTransfer;
import io.matriarch.admin.report.Outcome;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code matriarch ensemble transfer-leader}: transfers leadership to a specific server without disconnecting clients. */
@Command(
        name = "transfer-leader",
        mixinStandardHelpOptions = true,
        description = {
            "Transfer leadership to a specific server.%n",
            "The leader stops accepting writes and waits until all pending writes are committed and logged on the"
                    + " target. The other servers then follow the target without an election. Clients keep their"
                    + " connections, and the new leader processes the requests that arrive during the transfer.%n",
            "The request can go to any Matriarch server of the ensemble. A ZooKeeper server cannot accept"
                    + " the request or be the target. The Matriarch servers must form a quorum.%n",
            "Permission: authenticate as an administrator, with --context, --auth or --client-configuration. An"
                    + " administrator is the superuser, or a user to whom the ACL of / grants all permissions (cdrwa) by name."
                    + " No permission is needed from a loopback address, or if the server's 4lw.commands.whitelist names"
                    + " 'lead'.%n",
            "Exit code: 0 if only the target leads, 1 if refused or another server leads (the reason is printed), 2 if no"
                    + " server responded or the result is unknown."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExample:%n",
        footer = "  matriarch ensemble transfer-leader --to 2 --servers localhost:2181")
public final class TransferLeaderCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private EnsembleAddressOptions whom;

    @Option(names = "--to", paramLabel = "ID", required = true, description = "Server id of the new leader.")
    private long target;

    @Override
    public Integer call() throws InterruptedException {
        LeaderTransfer.Result result = transfer();
        Outcome outcome = result.outcome();
        String message = whom.suggestions().complete(result.message());
        if (outcome == Outcome.DONE) {
            spec.commandLine().getOut().println(message);
        } else {
            spec.commandLine().getErr().println(outcome.words() + ": " + message);
        }
        return outcome.exitCode();
    }

    private LeaderTransfer.Result transfer() throws InterruptedException {
        Network network = whom.network();
        try {
            return LeaderTransfer.complete(
                    network,
                    List.copyOf(whom.addresses().keySet()),
                    target,
                    spec.commandLine().getErr()::println);
        } catch (CannotVerifyException e) {
            return new LeaderTransfer.Result(Outcome.UNKNOWN, String.valueOf(e.getMessage()));
        }
    }
}
