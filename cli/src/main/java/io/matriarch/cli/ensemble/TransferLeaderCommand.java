package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.discovery.LeaderTransfer;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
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
            "Exit code: 0 if the target leads, 1 if refused (the reason is printed), 2 if no server responded."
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
    public Integer call() {
        Network network = whom.network();
        List<Address> servers;
        try {
            servers = List.copyOf(whom.addresses().keySet());
        } catch (CannotVerifyException e) {
            return nobody(String.valueOf(e.getMessage()));
        }
        OptionalInt exit = transferThroughAny(network, network.serversAt(servers));
        if (exit.isEmpty()) {
            // The given servers may be ZooKeeper servers of a mixed ensemble.
            exit = transferThroughAny(network, EnsembleDiscovery.otherMatriarchMembers(network, servers));
        }
        return exit.orElseGet(() -> nobody("no server responded"));
    }

    private OptionalInt transferThroughAny(Network network, List<Address> servers) {
        for (Address server : servers) {
            try {
                return OptionalInt.of(transfer(network, server));
            } catch (IOException e) {
                spec.commandLine().getErr().println(server + ": " + e.getMessage());
            }
        }
        return OptionalInt.empty();
    }

    private int nobody(String why) {
        spec.commandLine().getErr().println(why);
        return ExitCode.USAGE;
    }

    private int transfer(Network network, Address server) throws IOException {
        LeaderTransfer.Result result = LeaderTransfer.complete(network, server, target);
        (result.isDone() ? spec.commandLine().getOut() : spec.commandLine().getErr()).println(result.message());
        return result.isDone() ? ExitCode.OK : ExitCode.SOFTWARE;
    }
}
