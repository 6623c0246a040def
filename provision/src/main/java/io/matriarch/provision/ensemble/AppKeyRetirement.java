package io.matriarch.provision.ensemble;

import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.OperationException;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.AppCredentials;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.wire.Id;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Revokes the credentials of a name that are older than those in the directory.
 *
 * @param isForced whether to continue although clients may be connected with those
 */
public record AppKeyRetirement(String name, boolean isForced) {
    /** Records with the runner if the revocation is not in effect on every server. */
    public Enforcement run(PolicyAccess access) throws OperationException, IOException, InterruptedException {
        EnsembleDirectory directory = access.directory();
        if (directory == null) {
            throw new IllegalArgumentException("--older keeps the credentials in DIR/apps/" + name
                    + ". Name the directory that has issued them with --dir.");
        }
        AppRevocation.requireRevocable(name, access);
        access.align();
        App app = directory.inventory().requireApp(name);
        if (!directory.inventory().activeApps().contains(app)) {
            throw new OperationException(directory.of(app) + " has no valid credentials, so --older has none to keep."
                    + " Use the copy of the directory that has them, or issue new ones with: "
                    + command("app add " + name, directory.root()));
        }
        AppCredentials current = new AppCredentials(directory, app);
        current.check();
        List<Revocation> unusedChecked = access.read((draft, client) -> revocations(draft, current, directory));
        ConnectedClients before = ConnectedClients.of(access);
        List<String> outdated = outdated(before.belongingTo(app), current, access.isTls());
        if (!isForced) {
            requireNone(outdated, before.failures(), directory);
        }
        access.update(update -> revocations(update.draft(), current, directory).forEach(update.draft()::add));
        Enforcement after = AppRevocation.confirm(access);
        if (directory.inventory().blueprint().companyCa()) {
            // The CA may have issued certificates that no command has seen.
            access.runner()
                    .report("Every certificate of " + current.identity().id() + " that starts at or after "
                            + Instant.ofEpochSecond(current.issuedSeconds()) + " stays valid.");
        }
        reportClosed(before.belongingTo(app), app, access);
        return after;
    }

    private List<Revocation> revocations(PolicyDraft draft, AppCredentials current, EnsembleDirectory directory)
            throws IOException, OperationException {
        Id kept = current.identity();
        List<Id> all = draft.identitiesOf(name);
        if (!all.contains(kept)) {
            throw new OperationException("nothing was revoked, because the ensemble does not know " + current.file()
                    + " yet. First run: " + command("app add " + name, directory.root()));
        } else if (!directory.inventory().blueprint().tls()) {
            // Passwords after the current one come from a newer copy of the directory.
            return all.subList(0, all.indexOf(kept)).stream()
                    .map(identity -> new Revocation(Revocation.ALL, identity))
                    .toList();
        }
        boolean isCompanyCa = directory.inventory().blueprint().companyCa();
        long start = current.issuedSeconds();
        List<Revocation> revocations = new ArrayList<>();
        for (Id identity : all) {
            // A revocation separates the certificates of one subject only by their start.
            long from = Math.max(
                    identity.equals(kept) ? start : start + 1,
                    Math.min(draft.revokedUpToSeconds(identity), Revocation.ALL - 1) + 1);
            if (draft.certificates().hasOtherFrom(identity, from, current.fingerprint())) {
                throw new OperationException(
                        "nothing was revoked, because " + name + " has another certificate that is not older than "
                                + current.file() + ", which starts at " + Instant.ofEpochSecond(start)
                                + ". If that is its newest one, use the copy of the directory that has it. Otherwise "
                                + (isCompanyCa
                                        ? "replace this file with a certificate that starts later or has another subject, and run: "
                                                + command("app add " + name, directory.root())
                                        : "run: " + command("app add " + name + " --new-key", directory.root())));
            }
            revocations.add(
                    identity.equals(kept)
                            ? new Revocation(start - 1, identity)
                            : AppRevocation.coveringAll(draft, name, identity, !isCompanyCa));
        }
        return List.copyOf(revocations);
    }

    /** Servers do not report which password a client has sent. A connection from before the current one cannot have that. */
    private static List<String> outdated(List<JsonNode> connections, AppCredentials current, boolean isTls)
            throws IOException {
        String fingerprint = isTls ? current.fingerprint() : "";
        long writtenMillis = Files.getLastModifiedTime(current.file()).toMillis();
        return connections.stream()
                .filter(each -> isTls
                        ? !each.path("certificate_sha256").asString("").equals(fingerprint)
                        : each.path("established").asLong(0) < writtenMillis)
                .map(ConnectedClients::addressOf)
                .sorted()
                .toList();
    }

    private void requireNone(List<String> outdated, List<String> failures, EnsembleDirectory directory)
            throws OperationException {
        if (!outdated.isEmpty()) {
            throw new OperationException("nothing was revoked, because these clients of " + name
                    + " are connected with older credentials, and would be cut off:\n  " + String.join("\n  ", outdated)
                    + "\nGive them the files in "
                    + directory.of(directory.inventory().requireApp(name))
                    + " and restart them, or add --force.");
        } else if (!failures.isEmpty()) {
            throw new OperationException("nothing was revoked, because clients of " + name
                    + " may be connected with older credentials: " + String.join("; ", failures)
                    + ". Try again when all servers respond, or add --force.");
        }
    }

    private void reportClosed(List<JsonNode> before, App app, PolicyAccess access) {
        if (before.isEmpty()) {
            return;
        }
        ConnectedClients after = ConnectedClients.of(access);
        List<String> remaining =
                after.belongingTo(app).stream().map(ConnectedClients::addressOf).toList();
        List<String> closed = before.stream()
                .map(ConnectedClients::addressOf)
                .filter(address -> !remaining.contains(address))
                .toList();
        if (!closed.isEmpty()) {
            access.runner()
                    .report("Warning: these clients of " + name
                            + (after.failures().isEmpty() ? " are" : " may be") + " no longer connected: "
                            + String.join(", ", closed));
        }
    }
}
