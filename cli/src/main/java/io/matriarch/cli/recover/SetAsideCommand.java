package io.matriarch.cli.recover;

import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.recover.RefusedException;
import io.matriarch.backup.recover.SetAside;
import io.matriarch.cli.terminal.InterruptNotice;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.storage.RealFileSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch set-aside}: empties a stopped member, and keeps its history. */
@Command(
        name = "set-aside",
        mixinStandardHelpOptions = true,
        description = {
            "Set a stopped server's data aside, so that it takes the ensemble's.%n",
            "Run it as the server's user. It moves the files in version-2 of dataDir and dataLogDir to version-2/former.N, which"
                    + " is never deleted automatically, and prints how to undo that. The configuration and myid stay."
                    + " An interrupted run can be repeated. Exit codes: 0 on success or if the server is already empty, 1 if it"
                    + " refused or failed, 2 for invalid arguments or configuration.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {"  matriarch set-aside zoo.cfg --dry-run", "  matriarch set-aside zoo.cfg"})
public final class SetAsideCommand implements Callable<Integer> {
    private static final String NAME = "matriarch set-aside";

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "ZOO.CFG", description = "The configuration file of the server that gives up its data.")
    private Path zooCfg = Path.of("");

    @Option(names = "--dry-run", description = "Print what would be moved, and change nothing.")
    private boolean isDryRun;

    @Override
    public Integer call() throws InterruptedException {
        ServerConfig config;
        try {
            config = ToolConfig.server(zooCfg);
        } catch (ConfigException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
        if (config.isStandalone() || config.members().size() < 2) {
            throw new ParameterException(
                    spec.commandLine(),
                    zooCfg + " names no other server, so this server would serve an empty database."
                            + " Add the server.N lines of the ensemble first.");
        }
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try (InterruptNotice notice = new InterruptNotice(NAME, err)) {
            new SetAside(config, zooCfg, new RealFileSystem(), new RecoveryPrinter(out, err, notice)).run(isDryRun);
            out.flush();
            return Outcome.DONE.exitCode();
        } catch (RefusedException e) {
            return fail(Outcome.NOT_DONE, String.valueOf(e.getMessage()), "Nothing was changed.");
        } catch (IOException e) {
            return fail(
                    Outcome.PARTLY_DONE,
                    "Cannot move the files: " + e + ". Check the disk's space and permissions.",
                    SetAside.INCOMPLETE);
        }
    }

    private int fail(Outcome outcome, String problem, String state) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(Wrapping.atTerminal(NAME + ": " + problem));
        err.println(state);
        err.flush();
        return outcome.exitCode();
    }
}
