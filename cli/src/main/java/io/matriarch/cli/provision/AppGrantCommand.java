package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.provision.ensemble.GrantChange;
import io.matriarch.provision.ensemble.PolicyAccess;
import io.matriarch.wire.Permission;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code matriarch app grant}: gives an application access to znodes of another. */
@Command(
        name = "grant",
        mixinStandardHelpOptions = true,
        description = {
            "Let an application use a part of another application's subtree.%n",
            "The grant covers PATH and everything below it, and never exceeds the owner's own rights. It replaces an"
                    + " earlier grant for the same name and path.%n",
            ProvisionCommand.EXIT_CODES
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch app grant reports /billing/leader",
            "  matriarch app grant reports /billing/queue --permissions cr",
            "  matriarch app grant reports /billing/queue --remove"
        })
final class AppGrantCommand extends DirectoryCommand.OnPolicy {
    @Parameters(index = "0", paramLabel = "NAME", description = "The application that gets access.")
    private String name = "";

    @Parameters(
            index = "1",
            paramLabel = "PATH",
            description = "A znode of another application. It need not exist yet.")
    private String path = "";

    @Option(
            names = "--permissions",
            paramLabel = "LETTERS",
            description = "Any of c (create), d (delete), r (read), w (write) and a (set ACLs) (default: r).")
    private @Nullable String letters;

    @Option(names = "--remove", description = "Withdraw the grant.")
    private boolean removes;

    @Override
    void execute(PolicyAccess access, StepRunner runner) throws OperationException, IOException, InterruptedException {
        if (letters != null && removes) {
            throw new IllegalArgumentException("--remove withdraws all permissions; omit --permissions");
        } else if (letters != null && !letters.matches("[" + Permission.LETTERS + "]+")) {
            throw new IllegalArgumentException(
                    "--permissions '" + letters + "': expected letters of " + Permission.LETTERS + ", such as r or rw");
        }
        int permissions = letters == null ? Permission.READ : Permission.bits(letters);
        GrantChange.Result result = new GrantChange(name, path, permissions, removes).run(access);
        String granted = "the permissions " + Permission.letters(permissions) + " at and below " + path;
        if (removes && !result.wasGranted()) {
            print(name + " had no grant for " + path + ".");
        } else if (runner.outcome() == Outcome.DONE && !result.enforcement().isOff()) {
            print(removes ? "Removed the grant of " + name + " for " + path + "." : name + " has " + granted + ".");
        } else {
            print(
                    removes
                            ? "The policy no longer has a grant of " + name + " for " + path + "."
                            : "The policy gives " + name + " " + granted + ".");
        }
        result.app().parsedRules().stream()
                .filter(rule -> rule instanceof Grant other && !other.path().equals(path) && overlaps(other.path()))
                .map(rule -> ((Grant) rule).path())
                .distinct()
                .forEach(other -> report("Warning: " + name + " still has its grant for " + other + "."));
    }

    private boolean overlaps(String other) {
        return path.startsWith(other + "/") || other.startsWith(path + "/");
    }
}
