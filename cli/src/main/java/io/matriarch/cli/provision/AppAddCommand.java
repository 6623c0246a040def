package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.provision.directory.App;
import io.matriarch.cli.provision.directory.App.Kind;
import io.matriarch.cli.provision.directory.App.Share;
import io.matriarch.cli.provision.directory.AppCredentials;
import io.matriarch.cli.provision.directory.Blueprint;
import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Administrator;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.core.isolation.IsolationRule.Monitor;
import io.matriarch.core.isolation.IsolationRule.Owner;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.wire.Id;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code matriarch app add}: creates or changes an application, an administrator or a monitor. */
@Command(
        name = "add",
        mixinStandardHelpOptions = true,
        description = {
            "Create or change an application, an administrator or a monitor.%n",
            "The credentials and settings are in DIR/apps/NAME. An application gets a subtree, which only it and"
                    + " administrators can reach. A repeated command keeps the key, the data and every option that you"
                    + " omit. For a revoked name, it issues new credentials.%n",
            ProvisionCommand.EXIT_CODES
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch app add billing",
            "  matriarch app add billing --path /shop/billing --install-dir /etc/billing",
            "  matriarch app add billing --max-znodes 100000 --max-bytes 50m",
            "  matriarch app add ann --role admin"
        })
final class AppAddCommand extends DirectoryCommand.Only {
    @Parameters(
            paramLabel = "NAME",
            description =
                    "The application's name. Its identity is x509:CN=NAME, or the subject of the certificate that you provide.")
    private String name = "";

    @Option(names = "--path", paramLabel = "ZNODE", description = "The root of its subtree (default: /NAME).")
    private @Nullable String path;

    @Option(
            names = "--install-dir",
            paramLabel = "DIR",
            description =
                    "The directory to which you will copy the files, because Java clients need absolute paths (default: DIR/apps/NAME).")
    private @Nullable String installDir;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            converter = AppOptions.Role.class,
            completionCandidates = AppOptions.Role.class,
            description =
                    "app (the default), admin with all rights, or monitor, which sees metrics and connections but no data.")
    private @Nullable Kind role;

    @Option(
            names = "--max-znodes",
            paramLabel = "COUNT",
            converter = AppOptions.ZnodeLimit.class,
            description = "The hard limit on the subtree's znodes, or none.")
    private @Nullable Long maxZnodes;

    @Option(
            names = "--max-bytes",
            paramLabel = "SIZE",
            converter = AppOptions.ByteLimit.class,
            description = "The hard limit on their data, such as 4096, 512k, 50m or 1g, or none.")
    private @Nullable Long maxBytes;

    @Option(
            names = "--new-key",
            description = "Issue a new key or password. The old one works until 'app revoke NAME --older'.")
    private boolean wantsNewKey;

    /** The name's rules before this command. */
    private List<IsolationRule> liveRules = List.of();

    private Shares.@Nullable Usage usage;

    @Override
    void execute(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {

        EnsembleDirectory directory = ensemble.directory();
        // Invalid arguments fail before a server is contacted.
        directory.inventory().requireRoomFor(wanted(directory));
        boolean isCompanyCa = directory.inventory().blueprint().companyCa();
        if (isCompanyCa && wantsNewKey) {
            throw new OperationException("your CA issues the keys. Replace "
                    + directory.of(wanted(directory)).resolve("client.pem") + ". When all clients use it, run: "
                    + command("app revoke " + name + " --older", directory.root()));
        }
        new AppCredentials(directory, wanted(directory)).check();
        ensemble.administer(update -> liveRules = update.draft().rulesOf(name));
        App app = wanted(directory);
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
                requireUnrevoked(credentials);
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
        if (app.path() != null && hasLimits()) {
            ensemble.administer(update -> usage = update.shares().usage(Objects.requireNonNull(app.path())));
            reportShare(
                    AppCommand.named(directory.inventory(), name).share(),
                    directory.inventory().blueprint());
        }
        if (!hasLimits() || !isKnown || isReplaced || installDir != null) {
            printFiles(directory, app);
        }
        if (wasRevoked) {
            print("\n" + name + " was revoked, and has new credentials. The old ones stay revoked.");
        } else if (isReplaced) {
            print("\n" + name + " has new credentials. When all its clients use them, run: "
                    + command("app revoke " + name + " --older", directory.root()));
        }
        enforcement.warnIfIgnored(runner);
    }

    private void requireUnrevoked(AppCredentials provided) throws OperationException, IOException {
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

    private boolean hasLimits() {
        return maxZnodes != null || maxBytes != null;
    }

    /** Combines the options with what the directory has for the name, or else the policy. */
    private App wanted(EnsembleDirectory directory) {
        App known = directory.inventory().app(name).orElse(null);
        String knownPath = known != null
                ? known.path()
                : liveRules.stream()
                        .filter(Owner.class::isInstance)
                        .map(rule -> ((Owner) rule).path())
                        .findFirst()
                        .orElse(null);
        Kind knownRole = known != null ? known.role() : knownPath != null ? Kind.APP : liveRole();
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

    private @Nullable Kind liveRole() {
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

    private void reportShare(Share share, Blueprint blueprint) {
        print(name + " may have " + limit(share.maxZnodes()) + " znodes and " + limit(share.maxBytes())
                + " bytes of data.");
        if (share.maxZnodes() != Share.NO_LIMIT || share.maxBytes() != Share.NO_LIMIT) {
            report(
                    "A write above a limit fails with QuotaExceeded. Clients that do not know this error, such as kazoo 2.8, stop working.");
        }
        if (usage != null) {
            warnIfAbove(usage.znodes(), share.maxZnodes(), "znodes");
            warnIfAbove(usage.bytes(), share.maxBytes(), "bytes");
        }
        if (!blueprint.enables("enforceQuota")) {
            report("Warning: the limits are not enforced unless the servers have enforceQuota=true, which is not among"
                    + " the settings in ensemble.json.");
        }
    }

    private static String limit(long value) {
        return value == Share.NO_LIMIT ? "any number of" : "up to " + value;
    }

    private void warnIfAbove(long used, long limit, String unit) {
        if (limit != Share.NO_LIMIT && used > limit) {
            report("Warning: " + name + " already has " + used + " " + unit + ", which is above the limit of " + limit
                    + ". Writes that add " + unit + " fail until it is below.");
        }
    }

    private void printFiles(EnsembleDirectory directory, App app) {
        Blueprint blueprint = directory.inventory().blueprint();
        String root = app.path();
        print(name
                + (root != null ? " owns " + root : app.role() == Kind.ADMIN ? " is an administrator" : " is a monitor")
                + ". Copy " + directory.of(app) + " to " + (app.installDir() == null ? "" : app.installDir() + " on ")
                + "its hosts:\n");
        print("  context.properties      for " + (root == null ? "status, shell" : "elect, sidecar")
                + " and the other commands");
        if (root != null) {
            print("  application.properties  for the Spring Boot starter");
        }
        if (blueprint.tls()) {
            print("  client.properties       for ZooKeeper's Java client and Curator");
            print("  client.pem, ca.pem      its key and certificate, and the servers' CA");
            if (app.installDir() == null) {
                print(
                        "\nThe files for Java have absolute paths. To change them, repeat this command with --install-dir.");
            }
        } else {
            print("  password                its credentials for the digest scheme");
        }
        if (app.role() == Kind.ADMIN && blueprint.tls()) {
            print("\nThis context has no certificate for the quorum port, because that could not be revoked. Run backup"
                    + " and ensemble verify with " + directory.backup() + ".");
        }
        if (app.role() == Kind.ADMIN && !blueprint.enables("audit.enable")) {
            print("\nTo log each change with its author's name, set audit.enable=true on the servers.");
        }
        print("\nTry it: "
                + (root == null
                        ? "matriarch status --context " + ShellWords.quoted(directory.of(app))
                        : AppCommand.electExample(directory.of(app), root)));
    }
}
