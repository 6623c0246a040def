package io.matriarch.cli.provision;

import io.matriarch.wire.text.ShellWords;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code matriarch app}: the identities and subtrees of applications. */
@Command(
        name = "app",
        mixinStandardHelpOptions = true,
        description = "Manage applications, administrators and monitors.",
        commandListHeading = "%nCommands:%n",
        subcommands = {
            AppAddCommand.class,
            AppGrantCommand.class,
            AppRevokeCommand.class,
            AppRemoveCommand.class,
            AppListCommand.class
        })
public final class AppCommand extends ProvisionCommand.Group {
    static String electExample(Path context, String subtree) {
        return ShellWords.line(List.of(
                "matriarch",
                "elect",
                "--context",
                context,
                "--path",
                subtree + "/leader",
                "--once",
                "--",
                "echo",
                "leading"));
    }
}
