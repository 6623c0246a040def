package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.ensemble.AppKeyRetirement;
import io.matriarch.provision.ensemble.AppRevocation;
import io.matriarch.provision.ensemble.Enforcement;
import io.matriarch.provision.ensemble.PolicyAccess;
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
            "The command covers earlier renewals, and closes open connections. It succeeds only if every server"
                    + " confirms that it refuses them. The data stays private. Only 'app add' issues new"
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
final class AppRevokeCommand extends DirectoryCommand.OnPolicy {
    @Parameters(paramLabel = "NAME", description = "The application, administrator or monitor.")
    private String name = "";

    @Option(names = "--older", description = "Keep the credentials that are in DIR/apps/NAME, and revoke earlier ones.")
    private boolean keepsCurrent;

    @Option(
            names = "--force",
            description = "With --older, continue although clients may be connected with older credentials.")
    private boolean isForced;

    @Override
    void execute(PolicyAccess access, StepRunner runner) throws OperationException, IOException, InterruptedException {
        if (keepsCurrent) {
            printConfirmed("the older", new AppKeyRetirement(name, isForced).run(access), access);
            return;
        } else if (isForced) {
            throw new IllegalArgumentException(
                    "--force needs --older; without that, the command always closes all connections");
        }
        AppRevocation.Applied applied = new AppRevocation(name, false).run(access);
        App app = applied.result().app();
        printConfirmed("all", applied.enforcement(), access);
        print((app.path() == null || runner.outcome() != Outcome.DONE ? "" : app.path() + " stays private. ")
                + "To issue new credentials, run: "
                + inDirectory(
                        "app add " + name
                                + (app.role() == App.Kind.APP
                                        ? ""
                                        : " --role " + app.role().word()),
                        access));
        if (app.role() == App.Kind.ADMIN) {
            print(checkPolicy(access));
        }
    }

    static String checkPolicy(PolicyAccess access) {
        return "An administrator can have changed the policy. Check it with: "
                + access.shellCommand("get", "/zookeeper/isolation");
    }

    private void printConfirmed(String which, Enforcement after, PolicyAccess access) {
        if (!after.enforcing().isEmpty()) {
            print("Revoked " + which + (access.isTls() ? " certificates" : " passwords") + " of " + name
                    + (after.outcome() == Outcome.DONE ? " on " : " only on ") + String.join(", ", after.enforcing())
                    + ".");
        }
    }
}
