package io.matriarch.cli.provision;

import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.App.Kind;
import io.matriarch.provision.directory.App.Share;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.ensemble.AppAddition;
import io.matriarch.provision.ensemble.ManagedEnsemble;
import io.matriarch.provision.ensemble.SubtreeUsage;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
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

    @Override
    void execute(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        EnsembleDirectory directory = ensemble.directory();
        AppAddition addition = new AppAddition(name, role, path, installDir, maxZnodes, maxBytes, wantsNewKey);
        AppAddition.Result result = addition.run(ensemble, runner);
        App app = result.app();
        if (app.path() != null && addition.hasLimits()) {
            reportShare(directory.inventory().requireApp(name).share(), result.usage());
        }
        if (!addition.hasLimits() || !result.wasKnown() || result.isReplaced() || installDir != null) {
            printFiles(directory, app);
        }
        if (result.wasRevoked()) {
            print("\n" + name + " was revoked, and has new credentials. The old ones stay revoked.");
        } else if (result.isReplaced()) {
            print("\n" + name + " has new credentials. When all its clients use them, run: "
                    + command("app revoke " + name + " --older", directory.root()));
        }
    }

    private void reportShare(Share share, @Nullable SubtreeUsage usage) {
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
                    + " with " + directory.backup() + ", and ensemble verify with " + directory.admin() + ".");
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
