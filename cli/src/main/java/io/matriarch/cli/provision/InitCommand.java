package io.matriarch.cli.provision;

import static io.matriarch.provision.directory.CommandHints.DEFAULT_DIRECTORY;
import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.BackupHost;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.CompanyCertificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostNames;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.ensemble.DirectoryRecovery;
import io.matriarch.provision.ensemble.ManagedEnsemble;
import io.matriarch.provision.host.Software;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code matriarch init}: writes the files of a new ensemble. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        description = {
            "Write the configuration and certificates of a new ensemble.%n",
            "The command creates one directory for each host, and contexts for the administrator and the"
                    + " backup. Every port requires a certificate, and applications are isolated from each other."
                    + " It overwrites no file, and contacts hosts only with --from. Loopback"
                    + " addresses give an ensemble on this machine, with its data in DIR/local.%n",
            ProvisionCommand.EXIT_CODES
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch init zk1.example.com zk2.example.com zk3.example.com",
            "  matriarch init --set dataLogDir=/mnt/log 10.0.0.1 10.0.0.2 10.0.0.3",
            "  matriarch init 127.0.0.1 127.0.0.2 127.0.0.3",
            "  matriarch init --company-ca zk1.example.com zk2.example.com zk3.example.com",
            "  matriarch init --from zk1.example.com",
            "%ninit --from HOST replaces a lost directory. It logs in to the hosts, reads their description,"
                    + " and starts a rotation to new authorities. No server restarts. Repeat it after an interruption.",
            "%ninit --prefix DIR keeps all files in one directory of the login user, without root or"
                    + " systemd. init --plaintext omits TLS, and uses port 2181. The administrator and the"
                    + " applications then have passwords, and anonymous clients can create znodes below /."
        })
public final class InitCommand extends ProvisionCommand {
    @Parameters(
            paramLabel = "HOST",
            arity = "0..*",
            description = "The name or IP address by which servers and clients reach each host.")
    private List<String> hosts = List.of();

    @Option(names = "--dir", paramLabel = "DIR", description = "The directory to create (default: ${DEFAULT-VALUE}).")
    private Path root = DEFAULT_DIRECTORY;

    @Option(names = "--plaintext", description = "Use no TLS. The administrator and the applications get passwords.")
    private boolean isPlaintext;

    @Option(
            names = "--client-port",
            paramLabel = "PORT",
            description = "The port for clients (default: 2281, or 2181 with --plaintext).")
    private @Nullable Integer clientPort;

    @Option(
            names = "--quorum-port",
            paramLabel = "PORT",
            description = "The port for replication (default: ${DEFAULT-VALUE}).")
    private int quorumPort = 2888;

    @Option(
            names = "--election-port",
            paramLabel = "PORT",
            description = "The port for elections (default: ${DEFAULT-VALUE}).")
    private int electionPort = 3888;

    @Option(
            names = "--admin-port",
            paramLabel = "PORT",
            description = "The port for metrics and restores (default: ${DEFAULT-VALUE}).")
    private int adminPort = 8080;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "The data directory on each host (default: /var/lib/matriarch).")
    private @Nullable String dataDir;

    @Option(
            names = "--prefix",
            paramLabel = "DIR",
            description =
                    "Keep all files on each host in this directory, and use neither root nor systemd. {host} is replaced.")
    private @Nullable String prefix;

    @Option(
            names = "--alt-name",
            paramLabel = "HOST",
            description =
                    "Another name for every server's certificate, such as that of a load balancer. Can be repeated.")
    private List<String> altNames = List.of();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting for every zoo.cfg. {host} is replaced. Can be repeated.")
    private List<String> settings = List.of();

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description = "The heap of each server, such as 2g (default: 1000m).")
    private @Nullable String heap;

    @Option(
            names = "--backup",
            paramLabel = "HOST",
            description = "The host that runs a continuous backup. It may be a server's host.")
    private @Nullable String backupHost;

    @Option(
            names = "--valid-for",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            defaultValue = "365d",
            description = "The lifetime of certificates (default: ${DEFAULT-VALUE}). Authorities last ten years.")
    private long validMillis;

    @Option(names = "--company-ca", description = "Create no authority. You provide the certificates from your own CA.")
    private boolean isCompanyCa;

    @Option(
            names = "--from",
            paramLabel = "HOST",
            description = "Replace a lost directory, starting from this host of the ensemble.")
    private @Nullable String from;

    @Option(
            names = "--ssh",
            paramLabel = "COMMAND",
            description = "With --from, the login command, such as 'ssh -l ops' (default: ssh).")
    private @Nullable String ssh;

    private void recover(String host) throws OperationException, IOException, InterruptedException {
        if (!hosts.isEmpty()
                || Stream.of(
                                "--plaintext",
                                "--client-port",
                                "--quorum-port",
                                "--election-port",
                                "--admin-port",
                                "--data-dir",
                                "--alt-name",
                                "--set",
                                "--heap",
                                "--valid-for",
                                "--company-ca",
                                "--backup")
                        .anyMatch(this::hasOption)) {
            throw new IllegalArgumentException(
                    "--from reads the description from the hosts; combine it only with --ssh, --prefix and --dir");
        } else if (ssh != null && (ssh.isBlank() || ssh.equals(Inventory.Transport.NONE))) {
            throw new IllegalArgumentException("--from needs access to the hosts; name a login command with --ssh");
        } else if (prefix == null && HostNames.isLoopback(host)) {
            throw new IllegalArgumentException(
                    "servers on this machine need their --prefix, such as '/path/ensemble/local/{host}'");
        }
        StepRunner runner =
                new StepRunner(TimeLimit.after(Duration.ofMinutes(10).toMillis()), this::report);
        track(runner);
        Inventory.Transport transport = ssh == null ? Inventory.Transport.DEFAULT : new Inventory.Transport(ssh, null);
        new DirectoryRecovery(root, transport, prefix, runner).run(host);
        try (EnsembleDirectory directory = EnsembleDirectory.openToRead(root)) {
            printRecovery(directory);
        }
    }

    private void printRecovery(EnsembleDirectory directory) {
        Inventory inventory = directory.inventory();
        print("Recovered " + root + " from " + ManagedEnsemble.hostsOf(inventory.members())
                + ". Keep an encrypted copy of it.");
        for (App app : inventory.apps()) {
            if (app.revoked()) {
                print(app.name() + " has a revocation, and got no credentials. If it is in use, run: "
                        + command("app add " + app.name(), root));
            } else if (!inventory.blueprint().tls()) {
                print(app.name() + " keeps its old password. To activate the new one in this directory, run: "
                        + command("app add " + app.name(), root));
            }
        }
        if (inventory.rotation() != Inventory.Rotation.NONE) {
            print("\nThe servers trust the lost and the new authorities.\n" + CertsCommand.handOut(directory));
            print("\nThen run: " + command("certs rotate --finish", root));
        }
    }

    @Override
    void execute() throws OperationException, IOException, InterruptedException {
        if (from != null) {
            recover(HostNames.parse(from));
            return;
        } else if (hosts.isEmpty()) {
            throw new IllegalArgumentException("Missing required parameter: 'HOST'");
        } else if (ssh != null) {
            throw new IllegalArgumentException(
                    "--ssh needs --from. For a new ensemble, pass it to 'matriarch deploy'.");
        } else if (isCompanyCa && (isPlaintext || hasOption("--valid-for"))) {
            throw new IllegalArgumentException(
                    "--company-ca contradicts --plaintext and --valid-for; omit one of them");
        }
        List<String> names = hosts.stream().map(HostNames::parse).toList();
        boolean isLocal = names.stream().allMatch(HostNames::isLoopback);
        if (isLocal && Stream.of(prefix, dataDir).anyMatch(path -> path != null && !path.contains("{host}"))) {
            throw new IllegalArgumentException(
                    "servers on one machine need separate directories: put {host} into --prefix and --data-dir");
        }
        Blueprint blueprint = new Blueprint(
                UUID.randomUUID().toString().substring(0, 8),
                !isPlaintext,
                Objects.requireNonNullElse(clientPort, isPlaintext ? 2181 : 2281),
                quorumPort,
                electionPort,
                adminPort,
                prefix == null && isLocal ? root.toAbsolutePath().normalize() + "/local/{host}" : prefix,
                dataDir,
                altNames.stream().map(HostNames::parse).toList(),
                settings,
                Map.of(),
                heap,
                List.of(),
                isCompanyCa,
                backupHost == null ? null : new BackupHost(backupHost, null, null, BackupHost.DEFAULT_METRICS_PORT),
                validMillis);
        EnsembleDirectory.create(root, Inventory.of(blueprint.withIsolation(), names))
                .forEach(warning -> report("Warning: " + warning));
        if (names.size() < 3) {
            report("Warning: an ensemble needs three servers to survive the failure of one.");
        }
        printSummary(blueprint, names.size());
        if (isCompanyCa) {
            try (EnsembleDirectory directory = EnsembleDirectory.openToRead(root)) {
                print("\nBefore deploy, "
                        + CompanyCertificates.describe(new CompanyCertificates(directory).problems()));
            }
        }
        printSteps(isLocal);
    }

    private void printSummary(Blueprint blueprint, int count) {
        print("Created " + root + " for " + count + (count == 1 ? " server" : " servers")
                + (isPlaintext ? " without TLS" : " with mutual TLS") + ". Keep it private.\n");
        print("  ensemble.json  the description, which deploy applies to the hosts");
        print("  hosts/HOST     the files for each host, with a setup script");
        print("  admin          the administrator's context");
        print("  backup         the context for matriarch backup");
        if (isCompanyCa) {
            print("  authority      the certificates of your CAs");
        } else if (!isPlaintext) {
            print("  authority      the CA keys, which never go to a host");
        }
        print("\nOpen these TCP ports on each host"
                + (isPlaintext ? ", to nobody else, because they expose all data" : "") + ":\n");
        print("  %-5d  to applications, the backup and this machine".formatted(blueprint.clientPort()));
        print("  %-5d  to the other servers, the backup and this machine".formatted(quorumPort));
        print("  %-5d  to the other servers".formatted(electionPort));
        print("  %-5d  to monitoring and this machine".formatted(adminPort));
        if (blueprint.backup() != null) {
            print("  %-5d  to monitoring, only on the backup's host"
                    .formatted(blueprint.backup().metricsPort()));
        }
    }

    private void printSteps(boolean isLocal) {
        boolean hasSoftware = Software.ownTarball() != null;
        print("\nNext steps, for an application named billing:\n");
        print("  " + command("deploy", root) + (hasSoftware ? "" : " --package FILE"));
        print("  matriarch context use " + ShellWords.quoted(root.resolve("admin")));
        print("  " + command("app add billing", root));
        print("  " + AppCommand.electExample(root.resolve("apps/billing"), "/billing"));
        print("\nWhen deploy has finished, keep an encrypted copy of " + root + ".");
        if (!hasSoftware) {
            print("\nFILE is Matriarch's tarball" + (isLocal || prefix != null ? "." : " or Debian package."));
        }
        if (!isLocal) {
            print("\ndeploy logs in with ssh" + (prefix == null ? ", and needs root or sudo" : "")
                    + ". To copy the directories yourself, add --ssh none.");
        }
    }
}
