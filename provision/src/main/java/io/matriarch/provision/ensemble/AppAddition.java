package io.matriarch.provision.ensemble;

import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Administrator;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.core.isolation.IsolationRule.Monitor;
import io.matriarch.core.isolation.IsolationRule.Owner;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.App.Kind;
import io.matriarch.provision.directory.App.Share;
import io.matriarch.provision.directory.AppCredentials;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.wire.Id;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.KeeperException;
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
     * The outcome.
     *
     * @param wasKnown whether the directory had the name before
     * @param isReplaced whether new credentials succeed earlier ones
     * @param usage null unless a limit was changed
     */
    public record Result(
            App app,
            boolean wasKnown,
            boolean wasRevoked,
            boolean isReplaced,
            @Nullable SubtreeUsage usage,
            Enforcement enforcement) {}

    public Result run(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        EnsembleDirectory directory = ensemble.directory();
        // Invalid arguments fail before a server is contacted.
        App requested = wanted(directory, List.of());
        directory.inventory().requireRoomFor(requested);
        boolean isCompanyCa = directory.inventory().blueprint().companyCa();
        if (isCompanyCa && wantsNewKey) {
            throw new OperationException("your CA issues the keys. Replace "
                    + directory.of(requested).resolve("client.pem") + ". When all clients use it, run: "
                    + command("app revoke " + name + " --older", directory.root()));
        }
        new AppCredentials(directory, requested).check();
        List<IsolationRule> liveRules = new ArrayList<>();
        ensemble.administer(update -> {
            liveRules.clear();
            liveRules.addAll(update.draft().rulesOf(name));
        });
        App app = wanted(directory, liveRules);
        Enforcement enforcement = Enforcement.of(ensemble, runner);
        boolean wasRevoked = directory
                .inventory()
                .app(name)
                .map(App::revoked)
                .orElse(liveRules.stream().anyMatch(Revocation.class::isInstance));
        boolean isKnown = directory.inventory().app(name).isPresent();
        boolean isReplaced = wasRevoked || (wantsNewKey && !liveRules.isEmpty());
        AppCredentials credentials = new AppCredentials(directory, app);
        if (directory.inventory().blueprint().tls()) {
            if (liveRules.contains(new Revocation(Revocation.ALL, credentials.identity()))) {
                throw new OperationException(
                        "the line 'revoked all x509:" + credentials.identity().id() + "' in " + IsolationPolicy.PATH
                                + " would also refuse a new certificate. Remove it in the administrator's shell, or choose another name.");
            }
            if (isCompanyCa) {
                requireUnrevoked(credentials, liveRules);
            }
        } else if (isReplaced && enforcement.enforcing().isEmpty()) {
            throw new OperationException("a new password could not use the znodes of the old one, because no server"
                    + " enforces the isolation policy. " + Enforcement.HOW_TO_ENABLE);
        }
        // A name that is new to the directory gets its certificate when it is recorded, which is after the policy is
        // stored.
        if (isReplaced && isKnown) {
            credentials.replace();
        }
        Id identity = credentials.identity();
        ensemble.administer(update -> apply(update, app, identity));
        AtomicReference<@Nullable SubtreeUsage> usage = new AtomicReference<>();
        String root = app.path();
        if (root != null && hasLimits()) {
            ensemble.administer(update -> usage.set(update.shares().usage(root)));
        }
        return new Result(app, isKnown, wasRevoked, isReplaced, usage.get(), enforcement);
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

    /** Combines the options with what the directory has for the name, or else the policy. */
    private App wanted(EnsembleDirectory directory, List<IsolationRule> liveRules) {
        App known = directory.inventory().app(name).orElse(null);
        String knownPath = known != null
                ? known.path()
                : liveRules.stream()
                        .filter(Owner.class::isInstance)
                        .map(rule -> ((Owner) rule).path())
                        .findFirst()
                        .orElse(null);
        Kind knownRole = known != null ? known.role() : knownPath != null ? Kind.APP : liveRole(liveRules);
        // A role that only the policy has is never assumed: the caller might hand out an administrator's key unawares.
        Kind kind = role != null ? role : known != null ? known.role() : Kind.APP;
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

    private static @Nullable Kind liveRole(List<IsolationRule> liveRules) {
        if (liveRules.stream().anyMatch(Administrator.class::isInstance)) {
            return Kind.ADMIN;
        }
        return liveRules.stream().anyMatch(Monitor.class::isInstance) ? Kind.MONITOR : null;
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
        update.record(app);
    }

    private static void requireUnowned(IsolationPolicy policy, String root) throws OperationException {
        if (policy.subtreeOf(root) != null || policy.hasPrivateBelow(root)) {
            throw new OperationException(root + " overlaps a private subtree in " + IsolationPolicy.PATH
                    + ". Choose another --path, and give access with 'matriarch app grant'.");
        }
    }
}
