package io.matriarch.provision.ensemble;

import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Administrator;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.core.isolation.IsolationRule.Monitor;
import io.matriarch.core.isolation.IsolationRule.Owner;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.App.Custody;
import io.matriarch.provision.directory.App.Kind;
import io.matriarch.provision.directory.App.Share;
import io.matriarch.provision.directory.AppCredentials;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.wire.Id;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Creates or changes an application, an administrator or a monitor. A null value keeps what the name has.
 *
 * @param wantsNewKey whether a name with working credentials gets new ones
 */
public record AppAddition(
        String name,
        @Nullable Kind role,
        @Nullable String path,
        @Nullable String installDir,
        @Nullable Long maxZnodes,
        @Nullable Long maxBytes,
        boolean wantsNewKey) {
    /**
     * The stored change.
     *
     * @param wasKnown whether the directory had credentials for the name before
     * @param isReplaced whether new credentials succeed earlier ones
     * @param usage null unless the name has a subtree with a quota
     */
    public record Result(
            App app,
            boolean wasKnown,
            boolean wasRevoked,
            boolean isReplaced,
            @Nullable SubtreeUsage usage) {}

    /** Records with the runner if a part of the change has no effect. */
    public Result run(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        EnsembleDirectory directory = ensemble.directory();
        // Invalid arguments fail before a server is contacted.
        check(directory);
        PolicyAccess access = new PolicyAccess(ensemble, runner);
        access.align();
        App app = check(directory);
        App known = directory.inventory().app(name).orElse(null);
        boolean wasKnown = known != null && known.custody() == Custody.OWN;
        boolean wasRevoked = known != null && known.revoked();
        boolean isReplaced = known != null && (wasRevoked || wantsNewKey || known.custody() == Custody.REMOVED);
        AppCredentials credentials = new AppCredentials(directory, app);
        // Another copy of the directory has the password, and its znodes name that one in their ACLs.
        boolean needsNew = isReplaced || (known != null && !wasKnown && !credentials.exists());
        List<IsolationRule> liveRules = access.read((draft, client) -> {
            if (known != null && known.custody() == Custody.REMOVED) {
                requireNoData(known, client, access);
            }
            return draft.rulesOf(name);
        });
        Enforcement enforcement = Enforcement.of(access);
        if (directory.inventory().blueprint().tls()) {
            if (liveRules.contains(new Revocation(Revocation.ALL, credentials.identity()))) {
                throw new OperationException(
                        "the line 'revoked all x509:" + credentials.identity().id() + "' in " + IsolationPolicy.PATH
                                + " would also refuse a new certificate. Remove it in the administrator's shell, or choose another name.");
            }
            if (directory.inventory().blueprint().companyCa()) {
                requireUnrevoked(credentials, liveRules);
            }
        } else if (needsNew && enforcement.enforcing().isEmpty()) {
            throw new OperationException("a new password could not use the znodes of the old one, because no server"
                    + " enforces the isolation policy. " + Enforcement.HOW_TO_ENABLE);
        }
        if (needsNew || (!wasKnown && isRevoked(credentials, liveRules))) {
            credentials.replace();
        }
        credentials.createIdentity();
        Id identity = credentials.identity();
        access.update(update -> {
            apply(update, app, identity);
            PolicyUpdate.recordCertificate(update.draft(), directory, app);
        });
        // A new name has received its certificate only now, so the policy has yet to record it.
        AtomicReference<@Nullable SubtreeUsage> usage = new AtomicReference<>();
        String root = app.path();
        access.update(update -> usage.set(root == null ? null : Shares.usage(update.client(), root)));
        reportGaps(app, enforcement, directory, runner);
        return new Result(app, wasKnown, wasRevoked, isReplaced, usage.get());
    }

    /** Returns the name as it will be recorded. */
    private App check(EnsembleDirectory directory) throws OperationException, IOException {
        App app = wanted(directory.inventory().app(name).orElse(null));
        directory.inventory().requireRoomFor(app);
        if (directory.inventory().blueprint().companyCa() && wantsNewKey) {
            throw new OperationException("your CA issues the keys. Replace "
                    + directory.of(app).resolve("client.pem")
                    + ", and run '" + command("app add " + name, directory.root()) + "'. When all clients use it, run: "
                    + command("app revoke " + name + " --older", directory.root()));
        }
        new AppCredentials(directory, app).check();
        return app;
    }

    /** Another team may choose the name of a removed application, and must not get its data unasked. */
    private void requireNoData(App removed, ZooKeeper client, PolicyAccess access)
            throws KeeperException, OperationException, InterruptedException {
        String root = removed.path();
        if (root != null && path == null && client.exists(root, false) != null) {
            throw new OperationException(
                    name + " was removed, and " + root + " still has its data. To hand that to the new"
                            + " application, add --path " + ShellWords.quoted(root)
                            + ". To delete it, first run: " + access.shellCommand("deleteall", root));
        }
    }

    private static boolean isRevoked(AppCredentials credentials, List<IsolationRule> liveRules) throws IOException {
        return credentials.exists()
                && IsolationPolicy.of(liveRules)
                        .isRevoked(List.of(credentials.identity()), credentials.issuedSeconds());
    }

    private void reportGaps(App app, Enforcement enforcement, EnsembleDirectory directory, StepRunner runner) {
        if (app.role() == Kind.APP && enforcement.isOff()) {
            // The ACL of the root gives the application its subtree.
            enforcement.warnIfIgnored(runner);
        } else if (enforcement.enforcing().isEmpty()) {
            enforcement.requireEverywhere(runner, "the role of " + name);
        } else {
            enforcement.omitIfIgnored(runner, "the role of " + name);
        }
        boolean limits =
                (maxZnodes != null && maxZnodes != Share.NO_LIMIT) || (maxBytes != null && maxBytes != Share.NO_LIMIT);
        if (limits && !directory.inventory().blueprint().enables("enforceQuota")) {
            runner.omit(
                    Outcome.NOT_DONE,
                    "the limits are stored, but not enforced. Add enforceQuota=true to the settings in"
                            + " ensemble.json, and run: " + command("deploy", directory.root()));
        }
    }

    public boolean hasLimits() {
        return maxZnodes != null || maxBytes != null;
    }

    private void requireUnrevoked(AppCredentials provided, List<IsolationRule> liveRules)
            throws OperationException, IOException {
        for (IsolationRule rule : liveRules) {
            if (rule instanceof Revocation revocation
                    && rule.identity().equals(provided.identity())
                    && provided.issuedSeconds() <= revocation.upToSeconds()) {
                throw new OperationException("the certificate in apps/" + name
                        + "/client.pem is revoked. Replace it with one whose validity starts after "
                        + Instant.ofEpochSecond(revocation.upToSeconds()) + ".");
            }
        }
    }

    /** Combines the options with what the directory has recorded for the name. */
    private App wanted(@Nullable App known) {
        String knownPath = known == null ? null : known.path();
        // A removed name keeps only its subtree.
        Kind knownRole =
                known == null || (known.custody() == Custody.REMOVED && knownPath == null) ? null : known.role();
        // A role that another copy has given is never assumed: the caller might hand out an administrator's key
        // unawares.
        Kind kind = role != null ? role : known != null && known.custody() == Custody.OWN ? known.role() : Kind.APP;
        if (knownRole != null && knownRole != kind) {
            throw new IllegalArgumentException(
                    name + " has the role " + knownRole.word() + ", and a role cannot change. Use --role "
                            + knownRole.word() + ", or add another name and revoke this one.");
        } else if (kind != Kind.APP && hasLimits()) {
            throw new IllegalArgumentException(
                    "the role " + kind.word() + " has no subtree; omit --max-znodes and --max-bytes");
        } else if (path != null && knownPath != null && !path.equals(knownPath)) {
            throw new IllegalArgumentException("the application " + name + " already owns " + knownPath
                    + ". Omit --path, or choose another name.");
        }
        return new App(
                name,
                kind,
                path != null || kind != Kind.APP ? path : Objects.requireNonNullElse(knownPath, "/" + name),
                installDir != null || known == null ? installDir : known.installDir(),
                false,
                known == null ? List.of() : known.rules(),
                known == null ? Share.UNLIMITED : known.share());
    }

    private void apply(PolicyUpdate update, App app, Id identity)
            throws KeeperException, OperationException, InterruptedException {
        PolicyDraft draft = update.draft();
        List<IsolationRule> rules = draft.rulesOf(name);
        String root = app.path();
        if (root == null) {
            draft.add(app.role() == Kind.ADMIN ? new Administrator(identity) : new Monitor(identity));
        } else {
            if (rules.stream().noneMatch(rule -> rule.equals(new Owner(root, rule.identity())))) {
                requireUnowned(draft.policy(), root);
                update.subtrees().requireAvailable(root, identity);
            }
            draft.add(new Owner(root, identity));
            if (hasLimits()) {
                update.shares().change(root, app.share(), maxZnodes, maxBytes);
            }
        }
        // A new password is a new identity. The former ones stay owners, which lets it use the znodes whose ACLs name
        // them.
        for (IsolationRule rule : rules) {
            if (rule instanceof Grant grant) {
                draft.add(new Grant(grant.permissions(), grant.path(), identity));
            }
        }
        draft.markRemoved(app, false);
        update.record(app);
    }

    private static void requireUnowned(IsolationPolicy policy, String root) throws OperationException {
        if (policy.subtreeOf(root) != null || policy.hasPrivateBelow(root)) {
            throw new OperationException(root + " overlaps a private subtree in " + IsolationPolicy.PATH
                    + ". Choose another --path, and give access with 'matriarch app grant'.");
        }
    }
}
