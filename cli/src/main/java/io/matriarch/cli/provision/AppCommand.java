package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.cli.provision.directory.Inventory.App;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code matriarch app}: the identities and subtrees of applications. */
@Command(
        name = "app",
        mixinStandardHelpOptions = true,
        description = "Give an application a certificate and its own subtree.",
        commandListHeading = "%nCommands:%n",
        subcommands = {AppCommand.Add.class})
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

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = {
                "Create the certificate, the subtree and the settings of an application.%n",
                "The files are in DIR/apps/NAME. Only this application and the administrator have access to the"
                        + " new znode. A repeated command keeps the key and the data.%n",
                ProvisionCommand.EXIT_CODES
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  matriarch app add billing",
                "  matriarch app add billing --path /shop/billing --install-dir /etc/billing"
            })
    static final class Add extends DirectoryCommand.Only {
        @Parameters(paramLabel = "NAME", description = "The application's name. Its identity is x509:CN=NAME.")
        private String name = "";

        @Option(names = "--path", paramLabel = "ZNODE", description = "The root of its subtree (default: /NAME).")
        private @Nullable String path;

        @Option(
                names = "--install-dir",
                paramLabel = "DIR",
                description =
                        "The directory to which you will copy the files, because Java clients need absolute paths (default: DIR/apps/NAME).")
        private @Nullable String installDir;

        @Override
        void execute(ManagedEnsemble ensemble, StepRunner runner)
                throws OperationException, IOException, InterruptedException {

            EnsembleDirectory directory = ensemble.directory();
            App known = directory.inventory().apps().stream()
                    .filter(other -> other.name().equals(name))
                    .findFirst()
                    .orElse(null);
            App app = new App(
                    name,
                    path != null ? path : known != null ? known.path() : "/" + name,
                    installDir != null || known == null ? installDir : known.installDir());
            directory.inventory().requireRoomFor(app);
            Id owner = directory.identity(app);
            Id admin = directory.adminIdentity();
            // No application has a certificate before the root is protected.
            ensemble.administer(client -> {
                new Subtrees(client, admin).create(app.path(), owner);
                return null;
            });
            directory.save(directory.inventory().with(app));

            print(name + " owns " + app.path() + ". Copy " + directory.of(app) + " to "
                    + (app.installDir() == null ? "" : app.installDir() + " on ") + "its hosts:\n");
            print("  context.properties      for elect, sidecar and the other commands");
            print("  application.properties  for the Spring Boot starter");
            if (directory.inventory().blueprint().tls()) {
                print("  client.properties       for ZooKeeper's Java client and Curator");
                print("  client.pem, ca.pem      its key and certificate, and the servers' CA");
                if (app.installDir() == null) {
                    print(
                            "\nThe two files for Java have absolute paths. To change them, repeat this command with --install-dir.");
                }
            } else {
                print("  password                its credentials for the digest scheme");
            }
            print("\nTry it: " + electExample(directory.of(app), app.path()));
        }
    }
}
