package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.provision.directory.App;
import io.matriarch.cli.provision.directory.AppCredentials;
import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.wire.Id;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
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
        if (App.isReserved(name)) {
            throw new IllegalArgumentException("'" + name + "' belongs to the ensemble itself, and cannot be revoked. "
                    + (isTls
                            ? "To replace its key, run: " + command("certs rotate", directory.root())
                            : "Only admin has a password. To replace it, edit admin/password, set superDigest in every"
                                    + " zoo.cfg to match, and restart one server at a time."));
        }
        AppCommand.named(directory.inventory(), name);
        ensemble.administer(PolicyUpdate.Change.NONE);
        App app = AppCommand.named(directory.inventory(), name);
        Enforcement before = Enforcement.of(ensemble, runner);
        if (before.enforcing().isEmpty() && !before.ignoring().isEmpty()) {
            throw new OperationException("nothing was revoked, because " + before.describeIgnoring() + ". "
                    + Enforcement.HOW_TO_ENABLE
                    + (isTls ? " Or replace all keys with: " + command("certs rotate", directory.root()) : ""));
        } else if (keepsCurrent && app.revoked()) {
            throw new OperationException("the credentials in " + directory.of(app) + " are revoked, so --older has none"
                    + " to keep. Issue new ones with: " + command("app add " + name, directory.root()));
        }
        AppCredentials credentials = new AppCredentials(directory, app);
        ensemble.administer(
                update -> revocations(update.draft(), credentials, isTls).forEach(update.draft()::add));

        Enforcement after = awaitServers(ensemble, runner);
        if (!after.down().isEmpty()) {
            report("Warning: not serving: " + String.join(", ", after.down())
                    + ". A server applies the revocation before it rejoins the ensemble.");
        }
        if (!after.ignoring().isEmpty()) {
            throw new OperationException("the revocation is stored, but the credentials still work, because "
                    + after.describeIgnoring() + ". " + Enforcement.HOW_TO_ENABLE);
        }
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

    private List<Revocation> revocations(PolicyDraft draft, AppCredentials credentials, boolean isTls)
            throws IOException {
        Id current = credentials.identity();
        if (isTls) {
            return List.of(new Revocation(
                    keepsCurrent ? credentials.issuedSeconds() - 1 : credentials.latestIssueSeconds(), current));
        }
        // Passwords after the current one come from a newer copy of the directory.
        List<Id> all = draft.identitiesOf(name);
        if (keepsCurrent && !all.contains(current)) {
            throw new IOException(
                    "the ensemble does not know the current password yet. First run: matriarch app add " + name);
        }
        return Stream.concat(all.stream(), Stream.of(current))
                .takeWhile(identity -> !(keepsCurrent && identity.equals(current)))
                .map(identity -> new Revocation(Revocation.ALL, identity))
                .toList();
    }

    private static Enforcement awaitServers(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, InterruptedException {
        AtomicReference<Enforcement> last = new AtomicReference<>();
        runner.await("the servers to apply the revocation", () -> {
            Enforcement now = Enforcement.of(ensemble, runner);
            last.set(now);
            if (!now.failures().isEmpty()) {
                return String.join("; ", now.failures());
            }
            return now.enforcing().isEmpty() && now.ignoring().isEmpty() ? "no server is serving" : null;
        });
        return Objects.requireNonNull(last.get());
    }
}
