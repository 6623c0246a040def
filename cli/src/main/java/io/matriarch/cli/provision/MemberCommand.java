package io.matriarch.cli.provision;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code matriarch member}: changes of the membership. */
@Command(
        name = "member",
        mixinStandardHelpOptions = true,
        description = "Add, remove or replace a server of a running ensemble.",
        footer = {
            "%nWithout the directory of init, the servers need reconfigEnabled=true. Pass the superuser's"
                    + " context, and use server lines and IDs instead of hosts. The command waits until you have"
                    + " started the new server:",
            "  matriarch member replace --context prod 2 'server.4=zk4:2888:3888;2181'",
            "%nIf the servers share a host and their lines have no client port, also list all client"
                    + " addresses in --servers.",
            "%nWith groups or weights, use the shell's reconfig instead. It works with any mix of"
                    + " Matriarch and ZooKeeper servers. Start a new server with a zoo.cfg that lists itself and"
                    + " some members, and add it once it is following; with membersOnly, one CA for clients and"
                    + " servers, or a quorum certificate without its IP address, only 'member add' can add"
                    + " it. A removed server keeps following until you stop it. A reconfig fails with"
                    + " NewConfigNoQuorum while too few of the new members are up to date.",
            "%nA joining server can be restarted. If all servers stop during a change, restart them,"
                    + " including the joining ones. They complete the change if the new leader had it on disk;"
                    + " /zookeeper/config shows the result.",
        },
        commandListHeading = "%nCommands:%n",
        subcommands = {MemberCommand.Add.class, MemberCommand.Remove.class, MemberCommand.Replace.class})
public final class MemberCommand extends ProvisionCommand.Group {
    private static final String NEW = "The new host or, without the directory of init, its server line.";
    private static final String OLD = "The member's server ID or, with the directory of init, its host.";

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = {
                "Add a server, and let it vote once it has caught up.%n",
                "With the directory of init, the command also installs and starts the server. Otherwise it waits"
                        + " until you have started it; the ensemble needs reconfigEnabled=true.%n",
                ProvisionCommand.EXIT_CODES
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  matriarch member add zk4.example.com",
                "  matriarch member add --context prod 'server.4=zk4:2888:3888;2181'"
            })
    static final class Add extends MemberChangeCommand {
        @Parameters(paramLabel = "NEW", description = NEW)
        private String added = "";

        @Option(names = "--observer", description = "Leave the server an observer.")
        private boolean isObserver;

        @Override
        boolean staysObserver() {
            return isObserver;
        }

        @Override
        String joining() {
            return added;
        }

        @Override
        @Nullable
        String leaving() {
            return null;
        }
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            description = {
                "Remove a server, unless the others would have no quorum.%n",
                "With the directory of init, the command also stops the server, and moves its data aside.%n",
                ProvisionCommand.EXIT_CODES
            },
            footerHeading = "%nExamples:%n",
            footer = {"  matriarch member remove zk4.example.com", "  matriarch member remove --context prod 4"})
    static final class Remove extends MemberChangeCommand {
        @Parameters(paramLabel = "OLD", description = OLD)
        private String old = "";

        @Override
        @Nullable
        String joining() {
            return null;
        }

        @Override
        String leaving() {
            return old;
        }
    }

    @Command(
            name = "replace",
            mixinStandardHelpOptions = true,
            description = {
                "Replace a running or failed server with a new one.%n",
                "The new server catches up without a vote, and then takes the old one's place in one step.%n",
                ProvisionCommand.EXIT_CODES
            },
            footerHeading = "%nExamples:%n",
            footer = {"  matriarch member replace zk2.example.com zk4.example.com"})
    static final class Replace extends MemberChangeCommand {
        @Parameters(index = "0", paramLabel = "OLD", description = OLD)
        private String old = "";

        @Parameters(index = "1", paramLabel = "NEW", description = NEW)
        private String added = "";

        @Override
        String joining() {
            return added;
        }

        @Override
        String leaving() {
            return old;
        }
    }
}
