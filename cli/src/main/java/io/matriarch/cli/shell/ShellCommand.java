package io.matriarch.cli.shell;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.znode.ReplaceableSession.ConnectOptions;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.ColorOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch shell}: a zkCli-compatible client for reading and modifying znodes. */
@Command(
        name = "shell",
        mixinStandardHelpOptions = true,
        description = {
            "Read and modify znodes with zkCli-compatible commands, on any ZooKeeper ensemble.%n",
            "With COMMAND, the shell runs that command and exits. Otherwise it reads commands from standard input. In"
                    + " a terminal it provides history and completes commands and znode paths. From a pipe it reads"
                    + " one command per line and stops at the first failure.%n"
        },
        footerHeading = "%nExit codes: 0 success, 1 command failed, 2 invalid arguments.%n%nExamples:%n",
        footer = {
            "  matriarch shell                                    use localhost:2181",
            "  matriarch shell --servers a:2181,b:2181/app        use /app as the root",
            "  matriarch shell --servers a:2181 get -s /config    one command",
            "  matriarch shell --json ls / | jq -r .children[]    JSON output",
            "  matriarch shell < commands.txt                     run a script",
            "  matriarch shell help                               list all commands",
            ShellHelp.RULES,
        })
public final class ShellCommand implements Callable<Integer> {
    private static final int DEFAULT_WAIT_MILLIS = 10_000;

    private CommandSpec spec = CommandSpec.create();

    /** Compat: zkCli names the local server localhost, which matters to certificates and Kerberos. */
    @Mixin
    private ConnectionOptions connection =
            new ConnectionOptions("A /CHROOT may follow.", "-server").withDefault("localhost:2181");

    @Option(
            names = {"--timeout", "-timeout"},
            paramLabel = "TIME",
            converter = TimeSpan.OrIntMillis.class,
            defaultValue = "30s",
            description = "Session timeout (default: 30s)." + " A bare number is in milliseconds.")
    private int timeoutMillis;

    @Option(
            names = {"--wait", "-waitforconnection"},
            paramLabel = "TIME",
            converter = TimeSpan.OrIntMillis.class,
            arity = "0..1",
            fallbackValue = "60000",
            preprocessor = OptionalMillis.class,
            description = "How long to wait for a connection (default: 10s, or about 1s if no server"
                    + " is listening)." + " A bare number is in milliseconds.")
    private @Nullable Integer waitMillis;

    @Option(
            names = {"--read-only", "-r"},
            description = "Allow connecting to a read-only server that has no quorum.")
    private boolean isReadOnly;

    @Mixin
    private ColorOption colors = new ColorOption();

    @Option(names = "--json", description = "Print results and errors as one JSON object per line.")
    private boolean isJson;

    @Option(
            names = "--keep-going",
            description = "Continue a script after a command fails. The first failure sets" + " the exit code.")
    private boolean isKeepingGoing;

    @Parameters(paramLabel = "COMMAND", arity = "0..*", description = "A shell command and its arguments.")
    private List<String> command = new ArrayList<>();

    /** Configures the parser to pass all arguments after the command name to that command, even if they look like options. */
    @Spec
    void spec(CommandSpec injected) {
        spec = injected;
        // Compat: zkCli uses the last value of a repeated option, and wrapper scripts rely on that.
        spec.parser().stopAtPositional(true).overwrittenOptionsAllowed(true);
    }

    @Override
    public Integer call() throws Exception {
        requirePositive("--timeout", timeoutMillis);
        requirePositive("--wait", waitMillis == null ? DEFAULT_WAIT_MILLIS : waitMillis);
        PrintWriter out = spec.commandLine().getOut();
        Screen.Style style =
                isJson ? Screen.Style.JSON : colors.isEnabled() ? Screen.Style.COLOURED : Screen.Style.PLAIN;
        Screen screen = new Screen(out, spec.commandLine().getErr(), style, AnsiStyle.isTerminal());
        try (Session session = new Session(screen, terms(), servers())) {
            Shell shell =
                    new Shell(session, screen, spec.root().versionProvider().getVersion()[0], connection);
            return run(shell, screen);
        } catch (ShellException e) {
            screen.failed(e.kind(), e.text());
            return Shell.USAGE;
        }
    }

    @SuppressWarnings("SystemConsoleNull") // bin/matriarch makes newer JVMs return null without a terminal
    private int run(Shell shell, Screen screen) throws ShellException, IOException, InterruptedException {
        if (!command.isEmpty() && isOffline(command.get(0))) {
            return shell.execute(command);
        }
        if (!command.isEmpty()) {
            rejectMisplacedOption(command.get(0), command.subList(1, command.size()));
        }
        boolean isInteractive = command.isEmpty() && !isJson && System.console() != null;
        try {
            shell.session().connect(servers());
        } catch (ShellException e) {
            screen.failed(e.kind(), connection.suggestions().complete(e.text()));
            if (!isInteractive) {
                return e.isUsage() ? Shell.USAGE : Shell.FAILED;
            }
        }
        if (!command.isEmpty()) {
            return shell.execute(command);
        }
        if (isInteractive) {
            return new InteractivePrompt(shell).run();
        }
        return new Script(shell, isKeepingGoing).run(Script.reader(System.in));
    }

    /** Rejects an option of the shell after the command, before the shell connects to servers that the user did not mean. */
    private void rejectMisplacedOption(String verb, List<String> arguments) throws ShellException {
        Optional<String> option = arguments.stream()
                .takeWhile(word -> !word.equals("--"))
                .map(word -> word.split("=", 2)[0])
                .filter(name -> name.length() > 2 && spec.optionsMap().containsKey(name))
                .filter(name -> !name.equals("--help") && !name.equals("--version"))
                .findFirst();
        if (option.isEmpty()) {
            return;
        }
        try {
            // The command may accept the word as data.
            ShellSyntax.parser(verb).orElseThrow().parseArgs(arguments.toArray(new String[0]));
        } catch (ParameterException e) {
            throw ShellException.usage(verb + ": put " + option.get() + " before the command: matriarch shell "
                    + "[OPTIONS] " + verb + " … (put -- before data that starts with -)");
        }
    }

    private String servers() {
        return connection.connectStringOrDefault();
    }

    private static boolean isOffline(String name) {
        return Verbs.named(name)
                .filter(entry -> !entry.name().equals("help") && !entry.name().equals("version"))
                .isEmpty();
    }

    private ConnectOptions terms() throws ShellException {
        return new ConnectOptions(
                timeoutMillis,
                waitMillis == null ? DEFAULT_WAIT_MILLIS : waitMillis,
                waitMillis != null,
                isReadOnly,
                access());
    }

    private ClientAccess access() throws ShellException {
        try {
            return connection.client().access();
        } catch (IllegalArgumentException e) {
            throw ShellException.usage(String.valueOf(e.getMessage()));
        }
    }

    private void requirePositive(String option, int millis) {
        if (millis < 1) {
            throw new ParameterException(spec.commandLine(), option + " must be at least 1ms, not " + millis);
        }
    }
}
