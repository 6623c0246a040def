package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.ensemble.AppRevocation;
import io.matriarch.provision.ensemble.PolicyAccess;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code matriarch app remove}: retires a name, and leaves its data private. */
@Command(
        name = "remove",
        mixinStandardHelpOptions = true,
        description = {
            "Remove an application, an administrator or a monitor.%n",
            "The command revokes all its credentials, withdraws its role and its grants, and deletes the files that were"
                    + " issued in DIR/apps/NAME. It deletes no znode. The subtree stays private, and reserved for this name.%n",
            ProvisionCommand.EXIT_CODES
        },
        footerHeading = "%nExamples:%n",
        footer = {"  matriarch app remove reports"})
final class AppRemoveCommand extends DirectoryCommand.OnPolicy {
    @Parameters(paramLabel = "NAME", description = "The application, administrator or monitor.")
    private String name = "";

    @Override
    void execute(PolicyAccess access, StepRunner runner) throws OperationException, IOException, InterruptedException {
        AppRevocation.Applied applied = new AppRevocation(name, true).run(access);
        if (runner.outcome() != Outcome.DONE) {
            return;
        }
        AppRevocation.Result result = applied.result();
        print("Removed " + name + ". Its credentials are refused on "
                + String.join(", ", applied.enforcement().enforcing()) + ".");
        String root = result.app().path();
        if (root != null && result.hasData()) {
            print(root + " keeps its data, and stays private. To delete it, run: "
                    + access.shellCommand("deleteall", root));
        }
        if (!result.grantees().isEmpty()) {
            print("These names keep their grants in " + root + ": " + String.join(", ", result.grantees()) + ".");
        }
        if (result.app().role() == App.Kind.ADMIN) {
            print(AppRevokeCommand.checkPolicy(access));
        }
    }
}
