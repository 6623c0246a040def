package io.matriarch.cli.disk;

import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.disk.DirectoryPurge;
import io.matriarch.server.ServerStartException;
import io.matriarch.storage.Purge;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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
        if (retained < Purge.MIN_RETAINED) {
            throw new ParameterException(
                    spec.commandLine(), "--retain must be at least " + Purge.MIN_RETAINED + ", not " + retained);
        }
        try {
            DirectoryPurge.Result result =
                    DirectoryPurge.of(dataDir, logDir, retained).run(isDryRun, this::print);
            int exitCode = result.outcome().exitCode();
            return result.isStoppedEarly()
                    ? fail(
                            "stopped early because the server is replacing or truncating its history. Run the command"
                                    + " again once the server is serving.",
                            exitCode)
                    : exitCode;
        } catch (ArchiveException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        } catch (ServerStartException e) {
            return fail(String.valueOf(e.getMessage()), e.exitCode());
        } catch (IOException e) {
            return fail(e.toString(), Outcome.NOT_DONE.exitCode());
        }
    }

    private void print(Purge.Plan plan) {
        PrintWriter out = spec.commandLine().getOut();
        plan.kept().forEach(path -> out.println("keeping " + path));
        plan.broken().forEach(path -> out.println("corrupt, not counted: " + path));
        plan.removable().forEach(path -> out.println((isDryRun ? "would remove " : "removing ") + path));
        out.flush();
    }

    private int fail(String message, int exitCode) {
        spec.commandLine().getErr().println("matriarch purge: " + message);
        return exitCode;
    }
}
