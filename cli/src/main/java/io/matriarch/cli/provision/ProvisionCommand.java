package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.Callable;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The output and the exit codes of the commands in this package. Progress goes to standard error, and results to standard output. */
abstract class ProvisionCommand implements Callable<Integer> {
    static final String EXIT_CODES =
            "Exit codes: 0 on success, 1 if a step failed or was refused, 2 for invalid arguments.%n";

    @Spec
    private CommandSpec spec;

    /** Throws IllegalArgumentException for invalid arguments. */
    abstract void execute() throws OperationException, IOException, InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        try {
            execute();
            return ExitCode.OK;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        } catch (FileSystemException e) {
            report(spec.qualifiedName() + ": " + e.getFile() + ": " + TextFiles.describeReadError(e));
        } catch (OperationException | IOException e) {
            report(spec.qualifiedName() + ": " + e.getMessage());
        }
        return ExitCode.SOFTWARE;
    }

    final boolean hasOption(String name) {
        return spec.commandLine().getParseResult().hasMatchedOption(name);
    }

    final void print(String result) {
        spec.commandLine().getOut().println(result);
        spec.commandLine().getOut().flush();
    }

    final void report(String step) {
        spec.commandLine().getErr().println(step);
        spec.commandLine().getErr().flush();
    }

    /** A command that only groups others. */
    abstract static class Group implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Override
        public final Integer call() {
            spec.commandLine().usage(spec.commandLine().getErr());
            throw new ParameterException(
                    spec.commandLine(),
                    "a command is missing: "
                            + String.join(", ", spec.subcommands().keySet()));
        }
    }
}
