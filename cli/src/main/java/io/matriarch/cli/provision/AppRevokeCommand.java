package io.matriarch.cli.provision;

import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.ensemble.AppRevocation;
import io.matriarch.provision.ensemble.Enforcement;
import io.matriarch.provision.ensemble.ManagedEnsemble;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code matriarch app revoke}: makes all servers refuse the credentials of a name. */
@Command(
        name = "revoke",
        mixinStandardHelpOptions = true,
        description = {
            "Refuse the certificates or passwords of a name, on all servers.%n",
            "The command covers earlier renewals, and closes open connections. It waits for every serving server, and"
                    + " fails if one does not enforce the policy. The data stays private. Only 'app add' issues new"
                    + " credentials afterward.%n",
            ProvisionCommand.EXIT_CODES
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch app revoke billing",
            "%nTo replace a key without an outage, copy the new files between these steps:",
            "  matriarch app add billing --new-key",
            "  matriarch app revoke billing --older"
        })
final class AppRevokeCommand extends DirectoryCommand.Only {
    @Parameters(paramLabel = "NAME", description = "The application, administrator or monitor.")
    private String name = "";

    @Option(names = "--older", description = "Keep the credentials that are in DIR/apps/NAME, and revoke earlier ones.")
    private boolean keepsCurrent;

    @Override
    void execute(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        EnsembleDirectory directory = ensemble.directory();
        boolean isTls = directory.inventory().blueprint().tls();
        Enforcement after = new AppRevocation(name, keepsCurrent).run(ensemble, runner);
        App app = directory.inventory().requireApp(name);
        print("Revoked " + (keepsCurrent ? "the older" : "all") + (isTls ? " certificates" : " passwords") + " of "
                + name + " on " + String.join(", ", after.enforcing()) + ".");
        if (!keepsCurrent) {
            print((app.path() == null ? "" : app.path() + " stays private. ") + "To issue new credentials, run: "
                    + command("app add " + name, directory.root()));
        }
        if (app.role() == App.Kind.ADMIN) {
            print(
                    "An administrator can have changed the policy. Check it with: matriarch shell get /zookeeper/isolation");
        }
    }
}
