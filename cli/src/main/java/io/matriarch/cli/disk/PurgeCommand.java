package io.matriarch.cli.disk;

import io.matriarch.cli.archive.ConfigArgument;
import io.matriarch.server.DirectoryLocks;
import io.matriarch.server.ServerStartException;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.storage.BackupGuard;
import io.matriarch.storage.Purge;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch purge}: removes old snapshots and logs on demand. */
@Command(
        name = "purge",
        mixinStandardHelpOptions = true,
        description = {
            "Remove old snapshots and logs. The server may be running.%n",
            "The command keeps the newest snapshots and the logs needed to recover from the oldest of them. Corrupt"
                    + " snapshots do not count. If no snapshot is intact, nothing is removed. A Matriarch server"
                    + " purges automatically if autopurge.purgeInterval is set in zoo.cfg. Exit codes: 0 on success,"
                    + " 1 if a snapshot is corrupt or a file cannot be removed, 2 for invalid arguments, 3"
                    + " if a ZooKeeper "
                    + "server uses the directory or it cannot be locked.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch purge --dry-run /var/lib/matriarch       preview only",
            "  matriarch purge --retain 5 --log-dir /logs /data",
        })
public final class PurgeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "DIR|ZOO.CFG",
            description =
                    "The server's dataDir, which contains version-2, or its configuration file (*.cfg, *.conf, *.properties).")
    private Path dataDir = Path.of("");

    @Option(
            names = "--log-dir",
            paramLabel = "DIR",
            description = "The server's dataLogDir (default: from zoo.cfg, or dataDir).")
    private @Nullable Path logDir;

    @Option(
            names = {"-n", "--retain"},
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of snapshots to keep, at least 3 (default: ${DEFAULT-VALUE}).")
    private int retained;

    @Option(names = "--dry-run", description = "List the files to remove without removing them.")
    private boolean isDryRun;

    @Override
    public Integer call() {
        ToolConfig.Directories configured = ConfigArgument.directories(spec, dataDir);
        if (configured != null) {
            dataDir = configured.dataDir();
            logDir = logDir == null ? configured.dataLogDir() : logDir;
        }
        Path logs = logDir == null ? dataDir : logDir;
        String objection = BackupGuard.objection(dataDir, logs);
        if (objection != null) {
            throw new ParameterException(spec.commandLine(), objection + ".");
        }
        if (retained < Purge.MIN_RETAINED) {
            throw new ParameterException(
                    spec.commandLine(), "--retain must be at least " + Purge.MIN_RETAINED + ", not " + retained);
        }
        for (Path dir : new Path[] {dataDir, logs}) {
            if (!Files.isDirectory(dir.resolve("version-2"))) {
                throw new ParameterException(spec.commandLine(), dir.resolve("version-2") + " is not a directory");
            }
        }
        try {
            return isDryRun ? purge(logs) : purgeLocked(logs);
        } catch (IOException e) {
            spec.commandLine().getErr().println("matriarch purge: " + e);
            return ExitCode.SOFTWARE;
        }
    }

    /** Keeps a stopped server from starting meanwhile. {@link Purge#perform} is safe alongside a running one. */
    private int purgeLocked(Path logs) throws IOException {
        DirectoryLocks locks;
        try {
            locks = DirectoryLocks.takeIfFree(dataDir, logs);
        } catch (ServerStartException e) {
            spec.commandLine().getErr().println("matriarch purge: " + e.getMessage());
            return e.exitCode();
        }
        try {
            return purge(logs);
        } finally {
            locks.close();
        }
    }

    private int purge(Path logs) throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        StorageOptions options = StorageOptions.in(dataDir.toString()).withLogDir(logs.toString());
        Purge purge = new Purge(new RealFileSystem(), options, retained);
        Purge.Plan plan = purge.plan();
        plan.kept().forEach(path -> out.println("keeping " + path));
        plan.broken().forEach(path -> out.println("corrupt, not counted: " + path));
        plan.removable().forEach(path -> out.println((isDryRun ? "would remove " : "removing ") + path));
        if (!isDryRun) {
            purge.perform(plan);
            if (plan.removable().stream().map(Path::of).anyMatch(Files::exists)) {
                out.flush();
                spec.commandLine()
                        .getErr()
                        .println("matriarch purge: stopped early because the server is replacing or truncating its"
                                + " history. Run the command again once the server is serving.");
                return ExitCode.SOFTWARE;
            }
        }
        out.flush();
        return plan.broken().isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
    }
}
