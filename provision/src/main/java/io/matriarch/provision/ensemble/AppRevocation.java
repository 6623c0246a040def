package io.matriarch.provision.ensemble;

import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.AppCredentials;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.wire.Id;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Makes all servers refuse the credentials of a name.
 *
 * @param keepsCurrent whether the credentials in the directory stay valid
 */
public record AppRevocation(String name, boolean keepsCurrent) {
    /** Returns the state of the servers once all serving ones have applied the revocation. */
    public Enforcement run(ManagedEnsemble ensemble, StepRunner runner)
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
        directory.inventory().requireApp(name);
        ensemble.administer(PolicyUpdate.Change.NONE);
        App app = directory.inventory().requireApp(name);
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
            runner.report("Warning: not serving: " + String.join(", ", after.down())
                    + ". A server applies the revocation before it rejoins the ensemble.");
        }
        if (!after.ignoring().isEmpty()) {
            throw new OperationException("the revocation is stored, but the credentials still work, because "
                    + after.describeIgnoring() + ". " + Enforcement.HOW_TO_ENABLE);
        }
        return after;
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
