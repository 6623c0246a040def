package io.matriarch.cli;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.report.LimitHints;
import io.matriarch.cli.CommandTable.Entry;
import io.matriarch.cli.CommandTable.Trait;
import io.matriarch.cli.completion.CompletionRequest;
import io.matriarch.cli.elect.ElectCommand;
import io.matriarch.cli.option.ParserSettings;
import io.matriarch.cli.terminal.Columns;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.server.internal.BuildInfo;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The root command of {@code bin/matriarch}. Exit codes: 0 success, 1 the operation or check failed, 2 invalid arguments or configuration,
 * 130 interrupted.
 */
@Command(
        name = "matriarch",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "A ZooKeeper-compatible coordination server. The servers elect a leader and replicate a tree of"
                + " znodes. Clients use that tree to elect leaders of their own.",
        commandListHeading = "%nCommands:%n",
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch demo                     show both elections and a failover",
            "  matriarch server conf/zoo.cfg      run a server from a zoo.cfg file",
            "  matriarch status                   check the health of an ensemble",
            "  matriarch shell ls /               read and write znodes with zkCli commands",
            "  matriarch adopt /opt/zookeeper     plan a migration from Apache ZooKeeper",
            "  matriarch elect --path /a -- CMD   run a command only on the leader",
            "  matriarch help COMMAND             show the help for one command",
        })
public final class Main implements Callable<Integer> {
    static {
        // picocli would search the jar for Groovy, and load the types of converters that no option uses.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java.(sql|time).*");
    }

    @Spec
    private CommandSpec spec;

    private Main() {}

    /** Runs one command and exits with its exit code. */
    public static void main(String[] args) {
        if (args.length > 0 && args[0].equals(CompletionRequest.NAME)) {
            PrintWriter out = new PrintWriter(System.out, false, Charset.defaultCharset());
            reserveStandardOutput();
            completion(System.getenv()).respond(List.of(args).subList(1, args.length), out);
            System.exit(CommandLine.ExitCode.OK);
        }
        exitIfCloneIsNeeded(args);
        try {
            if (runsServer(args)) {
                System.exit(commandLine(args).execute(args));
            }
            PrintWriter out = new PrintWriter(System.out, true, standardOutputCharset());
            reserveStandardOutput();
            BufferLimit.liftFieldLimit();
            Runnable awaitPreloader = ClientPreloader.start(args);
            CommandLine commandLine = commandLine(args).setOut(out);
            awaitPreloader.run();
            System.exit(commandLine.execute(args));
        } catch (OutOfMemoryError e) {
            System.err.println("matriarch: " + LimitHints.outOfMemory());
            System.exit(CommandLine.ExitCode.SOFTWARE);
        }
    }

    /** Returns the character set that picocli would choose. */
    private static Charset standardOutputCharset() {
        String name = System.getProperty("sun.stdout.encoding");
        try {
            return name == null ? Charset.defaultCharset() : Charset.forName(name);
        } catch (IllegalArgumentException e) {
            return Charset.defaultCharset();
        }
    }

    /** Every option of {@code server} makes it print a result instead of running a server. */
    private static boolean runsServer(String[] args) {
        return args.length > 1
                && args[0].equals("server")
                && Stream.of(args)
                        .takeWhile(argument -> !argument.equals("--"))
                        .noneMatch(argument -> argument.startsWith("-"));
    }

    /**
     * Leaves standard output to an existing writer, through which commands print their results. Everything else goes to standard error, such as
     * a user's Logback configuration or a JAAS module. Libraries are silent by default, because the commands report their errors.
     */
    static void reserveStandardOutput() {
        System.setOut(System.err);
        if (System.getProperties().putIfAbsent("matriarch.log.level", "WARN") == null) {
            System.setProperty("matriarch.log.libraryLevel", "OFF");
        }
    }

    /** An installation does not list the commands of a clone, but it explains their absence. */
    private static void exitIfCloneIsNeeded(String[] args) {
        for (Entry entry : CommandTable.ALL) {
            if (args.length > 0 && entry.has(Trait.CLONE_ONLY) && !entry.isAvailable() && entry.isNamed(args[0])) {
                System.err.println("matriarch: '" + args[0] + "' needs a clone of the repository:"
                        + " an installation does not include the sources or benchmarks");
                System.exit(CommandLine.ExitCode.SOFTWARE);
            }
        }
    }

    static CompletionRequest completion(Map<String, String> environment) {
        Map<String, String> summaries = new TreeMap<>();
        for (Entry entry : CommandTable.available()) {
            summaries.put(entry.name(), entry.summary());
        }
        return new CompletionRequest(summaries, Main::commandLine, environment);
    }

    /** Returns a parser for {@code args}. If they start with a command, it has only that one, because picocli inspects each by reflection. */
    static CommandLine commandLine(String... args) {
        List<Entry> named = CommandTable.available().stream()
                .filter(entry -> args.length > 0 && entry.type() != HelpCommand.class && entry.isNamed(args[0]))
                .limit(1)
                .toList();
        CommandLine commandLine = new CommandLine(new Main());
        for (Entry entry : named.isEmpty() ? CommandTable.available() : named) {
            // Options after the name of elect's COMMAND belong to that command.
            CommandLine command = new CommandLine(entry.type());
            commandLine.addSubcommand(entry.type() == ElectCommand.class ? command.setStopAtPositional(true) : command);
        }
        addVersion(commandLine);
        if ("dumb".equals(System.getenv("TERM"))) {
            // picocli itself checks only for a terminal and NO_COLOR.
            commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        }
        commandLine.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandTable::render);
        return ParserSettings.apply(commandLine)
                .setUsageHelpWidth(Columns.ofTerminal())
                .setAbbreviatedOptionsAllowed(true)
                .setParameterExceptionHandler(Main::printUsageError);
    }

    private static void addVersion(CommandLine command) {
        command.getCommandSpec().versionProvider(new Version());
        command.getSubcommands().values().forEach(Main::addVersion);
    }

    @Override
    public Integer call() {
        return HelpCommand.commandMissing(spec);
    }

    /** Prints the usage error, spelling suggestions and a pointer to --help, without the full usage text. */
    private static int printUsageError(ParameterException wrong, String[] args) {
        CommandLine command = wrong.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        String what = wrong instanceof UnmatchedArgumentException unmatched
                ? "unknown command or argument '" + unmatched.getUnmatched().get(0) + "'"
                : wrong.getMessage();
        command.getErr().println(Wrapping.atTerminal(name + ": " + what));
        UnmatchedArgumentException.printSuggestions(wrong, command.getErr());
        command.getErr().println("Try '" + name + " --help'.");
        return CommandLine.ExitCode.USAGE;
    }

    @Command(
            name = "bench",
            description = "Benchmark Matriarch against Apache ZooKeeper 3.9: writes, reads, failover, cold start.")
    static final class BenchPlaceholder extends Placeholder {}

    @Command(
            name = "soak",
            description = "Inject faults into servers and 100 candidates, and check that there are never two leaders.")
    static final class SoakPlaceholder extends Placeholder {}

    @Command(
            name = "build",
            description = "Rebuild if the sources have changed. A server restart never triggers a" + " build.")
    static final class BuildPlaceholder extends Placeholder {}

    @Command(name = "prepare", description = "Create the class archive, which speeds up startup.")
    static final class PreparePlaceholder extends Placeholder {}

    /** An entry in the command list for a command that bin/matriarch runs itself, or with another main class. */
    abstract static class Placeholder implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Override
        public Integer call() {
            String name = spec.qualifiedName();
            spec.commandLine().getErr().println(name + ": run this command as bin/" + name);
            return CommandLine.ExitCode.USAGE;
        }
    }

    /** {@code matriarch version}: prints the version on one line. */
    @Command(
            name = "version",
            mixinStandardHelpOptions = true,
            description = "Print the version, the commit and its date, and the Java version.")
    static final class VersionCommand implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Option(names = "--json", description = "Print one JSON object.")
        private boolean isJson;

        @Override
        public Integer call() {
            if (isJson) {
                BuildInfo build = BuildInfo.CURRENT;
                spec.commandLine()
                        .getOut()
                        .println(JsonNodeFactory.instance
                                .objectNode()
                                .put("version", build.version())
                                .put("commit", build.commit())
                                .put("modified", build.isModified())
                                .put("java", Runtime.version().toString()));
                return CommandLine.ExitCode.OK;
            }
            for (String line : new Version().getVersion()) {
                spec.commandLine().getOut().println(line);
            }
            return CommandLine.ExitCode.OK;
        }
    }
}
