package io.matriarch.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch help COMMAND}: prints the same text as {@code matriarch COMMAND --help}. Supports nested subcommands. */
@Command(name = "help", description = "Show the help for a command, or list all commands.")
final class HelpCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "COMMAND", arity = "0..*", description = "For example: ensemble status.")
    private List<String> names = new ArrayList<>();

    @Override
    public Integer call() {
        CommandLine told = spec.root().commandLine();
        for (String name : names) {
            CommandLine next = told.getSubcommands().get(name);
            if (next == null) {
                throw new ParameterException(told, "unknown command '" + name + "'", null, name);
            }
            told = next;
        }
        told.usage(spec.commandLine().getOut());
        return ExitCode.OK;
    }

    /** Prints the usage of a command that was run without its required subcommand, then throws a usage error. */
    static int commandMissing(CommandSpec spec) {
        spec.commandLine().usage(spec.commandLine().getErr());
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }
}
