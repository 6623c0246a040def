package io.matriarch.provision.ensemble;

import static io.matriarch.provision.directory.CommandHints.DEFAULT_DIRECTORY;
import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.OperationException;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.core.isolation.IsolationRule.Owner;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.AppCredentials;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.wire.Id;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ClientInfo;

/** Makes all servers refuse every certificate or password of a name, and removes the name if requested. */
public record AppRevocation(String name, boolean removes) {
    /**
     * The stored revocation.
     *
     * @param hasData whether the name has a subtree that exists
     * @param grantees the names that have a grant in that subtree
     */
    public record Result(App app, boolean hasData, List<String> grantees) {}

    /** The result, and the state of the servers once all serving ones have applied the revocation. */
    public record Applied(Result result, Enforcement enforcement) {}

    /** Records with the runner if the revocation is not in effect on every server. */
    public Applied run(PolicyAccess access) throws OperationException, IOException, InterruptedException {
        requireRevocable(name, access);
        Result result = access.change((draft, client) -> revoke(draft, client, access));
        EnsembleDirectory directory = access.directory();
        if (removes && directory != null) {
            new AppCredentials(directory, result.app()).discard();
        }
        return new Applied(result, confirm(access));
    }

    /** Refuses the names of the ensemble itself, and an ensemble on which a revocation would have no effect. */
    static void requireRevocable(String name, PolicyAccess access) throws OperationException, InterruptedException {
        EnsembleDirectory directory = access.directory();
        String rotate = command("certs rotate", directory == null ? DEFAULT_DIRECTORY : directory.root());
        if (App.isReserved(name)) {
            throw new IllegalArgumentException("'" + name + "' belongs to the ensemble itself, and cannot be revoked. "
                    + (access.isTls()
                            ? "To replace its key, run: " + rotate
                            : "Only admin has a password. To replace it, edit admin/password, set superDigest in every"
                                    + " zoo.cfg to match, and restart one server at a time."));
        }
        Enforcement before = Enforcement.of(access);
        if (before.isOff()) {
            throw new OperationException("nothing was revoked, because " + before.describeIgnoring() + ". "
                    + Enforcement.HOW_TO_ENABLE + (access.isTls() ? " Or replace all keys with: " + rotate : ""));
        }
    }

    static Enforcement confirm(PolicyAccess access) throws OperationException, InterruptedException {
        Enforcement after = Enforcement.await(access);
        after.requireEverywhere(access.runner(), "the revocation");
        return after;
    }

    private Result revoke(PolicyDraft draft, ZooKeeper client, PolicyAccess access)
            throws KeeperException, OperationException, InterruptedException {
        App app = draft.requireApp(name);
        List<Id> identities = draft.identitiesOf(name);
        List<ClientInfo> caller = client.whoAmI();
        if (caller == null) {
            // Compat: ZooKeeper's client reports no error for this request.
            throw new KeeperException.ConnectionLossException();
        }
        // A server reports only the user name of a password.
        if (caller.stream()
                .anyMatch(own -> own.getAuthScheme().equals("digest")
                        ? own.getUser().equals(name)
                        : identities.contains(new Id(own.getAuthScheme(), own.getUser())))) {
            throw new OperationException("this command runs as " + name
                    + ", so it could not confirm the revocation. Use the context of another administrator.");
        }
        EnsembleDirectory directory = access.directory();
        boolean isOwnAuthority = directory == null
                ? draft.certificates().hasOwnAuthority()
                : !directory.inventory().blueprint().companyCa();
        for (Id identity : identities) {
            draft.add(coveringAll(draft, name, identity, isOwnAuthority));
        }
        if (removes) {
            // The owners stay, because only they keep the subtree private.
            draft.remove(name, rule -> !(rule instanceof Owner || rule instanceof Revocation));
            draft.markRemoved(app, true);
        }
        String root = app.path();
        List<String> grantees = draft.policy().rules().stream()
                .filter(rule ->
                        root != null && rule instanceof Grant grant && (grant.path() + "/").startsWith(root + "/"))
                .map(rule -> Objects.requireNonNullElse(
                        draft.nameOf(rule.identity()), rule.identity().id()))
                .distinct()
                .toList();
        return new Result(app, root != null && client.exists(root, false) != null, grantees);
    }

    /** Returns the revocation of the password, or of every certificate until now. */
    static Revocation coveringAll(PolicyDraft draft, String name, Id identity, boolean isOwnAuthority) {
        long revokedUpTo = draft.revokedUpToSeconds(identity);
        if (!"x509".equals(identity.scheme()) || revokedUpTo == Revocation.ALL) {
            return new Revocation(Revocation.ALL, identity);
        }
        Instant now = Instant.now();
        long known = draft.certificates().latestStartSeconds(identity);
        // Another copy of the directory may have issued a certificate just after the last revocation.
        long upTo = Math.max(
                (isOwnAuthority ? AppCredentials.startAt(now) : now).getEpochSecond(),
                Math.max(known, revokedUpTo + 1));
        if (known == 0) {
            draft.certificates().addUnseen(name, identity, isOwnAuthority, upTo);
        }
        return new Revocation(upTo, identity);
    }
}
