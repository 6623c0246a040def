package io.matriarch.cli.backup;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.report.LimitHints;
import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.agent.BackupException;
import io.matriarch.backup.agent.BackupInspection;
import io.matriarch.backup.agent.BackupJob;
import io.matriarch.backup.agent.BackupSettings;
import io.matriarch.backup.agent.BackupSource;
import io.matriarch.backup.agent.FileErrors;
import io.matriarch.backup.agent.Retention;
import io.matriarch.cli.contact.ServersOption;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.terminal.ShutdownHooks;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch backup}: takes, lists and verifies backups. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = {
            "Back up a running ensemble, or list or verify a backup.%n",
            "The command joins the leader of Matriarch or ZooKeeper servers as a passive observer, over the quorum port."
                    + " It writes snapshots and transaction logs in ZooKeeper's formats. If the directory already"
                    + " holds a backup, the command continues it. The directory can be copied at any time.%n",
            "Exit code: 0 on success, 1 if the backup failed or is invalid, 2 for invalid arguments, 3 if the servers"
                    + " hold another history than the backup."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch backup --servers zk1:2181,zk2:2181,zk3:2181 --to /backup/zk",
            "  matriarch backup --config conf/zoo.cfg --to /backup/zk --follow",
            "  matriarch backup --list /backup/zk",
            "  matriarch backup --verify /backup/zk",
        })
public final class BackupCommand implements Callable<Integer> {
    /** The exit code when the servers hold another history than the backup. Supervisors should not restart the command. */
    private static final int EXIT_FOREIGN = 3;

    private static final int DEFAULT_TIMEOUT_SECONDS = 10;
    private static final long STOP_TIMEOUT_SECONDS = 20;
    private static final long FOLLOW_MAX_AGE_MILLIS = 300_000;
    private static final long ONCE_MAX_AGE_MILLIS = 25 * 3_600_000L;
    private static final List<String> WRITE_OPTIONS = List.of(
            "--servers",
            "--config",
            "--follow",
            "--allow-restored",
            "--retain",
            "--snapshot-every",
            "--max-age",
            "--metrics",
            "--metrics-file");

    private final FileSystem files;
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile @Nullable BackupJob job;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ServersOption servers = new ServersOption(DEFAULT_TIMEOUT_SECONDS);

    @Option(
            names = "--config",
            paramLabel = "ZOO.CFG",
            description = "A configuration file of the ensemble, with server.N lines or the name of a dynamic file."
                    + " Its TLS and SASL settings for quorum ports replace the context's.")
    private @Nullable Path configFile;

    @Option(
            names = "--to",
            paramLabel = "DIR",
            description = "Write to this directory: a new or empty one, or an existing backup.")
    private @Nullable Path target;

    @Option(names = "--follow", description = "Keep streaming transactions until stopped.")
    private boolean isFollowing;

    @Option(
            names = "--allow-restored",
            description =
                    "Continue the backup with servers that replace its ensemble after 'recover' or 'restore --data-dir'.")
    private boolean allowsRestored;

    @Option(
            names = "--retain",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description =
                    "Keep every state of this period restorable, and delete older files. The backup stores the period"
                            + " (default: the stored one, or 7d for a new backup).")
    private @Nullable Long retainMillis;

    @Option(
            names = "--snapshot-every",
            paramLabel = "TIME",
            defaultValue = "6h",
            converter = TimeSpan.class,
            description = "The time between snapshots (default: ${DEFAULT-VALUE}).")
    private long snapshotEveryMillis;

    @Option(
            names = "--metrics",
            paramLabel = "HOST:PORT",
            description = "With --follow, serve Prometheus metrics at /metrics, and a probe at /readyz.")
    private @Nullable String metricsAddress;

    @Option(
            names = "--metrics-file",
            paramLabel = "FILE",
            description = "Write the metrics to this file, for the textfile collector of the node exporter.")
    private @Nullable Path metricsFile;

    @Option(
            names = "--max-age",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "The age at which the alert fires (default: 5m with --follow, otherwise 25h).")
    private @Nullable Long maxAgeMillis;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "The local address for all connections. Default: chosen by the operating system.")
    private @Nullable InetAddress bindAddress;

    @Option(
            names = "--list",
            paramLabel = "DIR",
            description = "Show the ranges of time and zxids that can be restored.")
    private @Nullable Path listed;

    @Option(
            names = "--verify",
            paramLabel = "DIR",
            description =
                    "Check that a backup, or a copy of a data directory, is complete, matches its digests and can start a server.")
    private @Nullable Path verified;

    @Option(
            names = "--log-dir",
            paramLabel = "DIR",
            description = "With --list or --verify, the copy of the server's dataLogDir, if it has one.")
    private @Nullable Path logDir;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean isJson;

    /** Called by picocli. */
    public BackupCommand() {
        this(new RealFileSystem());
    }

    BackupCommand(FileSystem files) {
        this.files = files;
    }

    @Override
    public Integer call() {
        servers.setConfig(configFile);
        checkArguments();
        BackupReport report =
                new BackupReport(spec.commandLine().getOut(), spec.commandLine().getErr(), isJson);
        try {
            if (target != null) {
                write(target, report);
            } else if (listed != null) {
                new BackupInspection(listed, logDir, report).list();
            } else {
                new BackupInspection(Objects.requireNonNull(verified), logDir, report).verify();
            }
            return Outcome.DONE.exitCode();
        } catch (BackupException e) {
            report.error(String.valueOf(e.getMessage()));
            return switch (e.reason()) {
                case FAILED -> Outcome.NOT_DONE.exitCode();
                case INVALID_CONFIG -> ExitCode.USAGE;
                case FOREIGN_HISTORY -> EXIT_FOREIGN;
            };
        } catch (IOException e) {
            report.error(FileErrors.describe(e));
        } catch (InterruptedException e) {
            report.error("interrupted");
        } catch (OutOfMemoryError e) {
            report.error(LimitHints.outOfMemory());
        } finally {
            finished.countDown();
        }
        return Outcome.NOT_DONE.exitCode();
    }

    private void checkArguments() {
        require(
                Stream.of(target, listed, verified).filter(Objects::nonNull).count() == 1,
                "Specify exactly one of --to, --list and --verify.");
        if (target == null) {
            for (String option : WRITE_OPTIONS) {
                require(!spec.commandLine().getParseResult().hasMatchedOption(option), option + " requires --to.");
            }
            return;
        }
        require(
                servers.isGiven() || configFile != null,
                "--servers or --config is missing, and no --context names servers");
        require(logDir == null, "--log-dir requires --list or --verify.");
        require(
                metricsAddress == null || isFollowing,
                "--metrics requires --follow. For a single backup, use --metrics-file.");
        require(snapshotEveryMillis > 0, "Invalid --snapshot-every 0: expected a positive duration, such as 6h.");
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), problem);
        }
    }

    private void write(Path root, BackupReport report) throws IOException, InterruptedException {
        BackupSource source =
                new BackupSource(configFile, servers.observer(), servers.network(bindAddress), servers.named(), report);
        report.suggest(servers.suggestions());
        BackupSettings settings = new BackupSettings(
                isFollowing,
                allowsRestored,
                snapshotEveryMillis,
                new Retention(retainMillis, !allowsRestored),
                System::currentTimeMillis);
        long maxAge = maxAgeMillis != null ? maxAgeMillis : isFollowing ? FOLLOW_MAX_AGE_MILLIS : ONCE_MAX_AGE_MILLIS;
        BackupJob created =
                new BackupJob(source, settings, new BackupJob.Monitoring(listenAddress(), metricsFile, maxAge), report);
        job = created;
        Thread hook = new Thread(this::stopAndWait, "backup-stop");
        try {
            created.run(root, files, () -> ShutdownHooks.add(hook));
        } finally {
            ShutdownHooks.remove(hook);
        }
    }

    private @Nullable Address listenAddress() {
        try {
            return metricsAddress == null ? null : Address.parse(metricsAddress);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--metrics: " + e.getMessage());
        }
    }

    /** Stops a running backup and waits until it has published what it received. Thread-safe. */
    void stopAndWait() {
        BackupJob running = job;
        if (running != null) {
            running.stop();
        }
        try {
            boolean _ = finished.await(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
