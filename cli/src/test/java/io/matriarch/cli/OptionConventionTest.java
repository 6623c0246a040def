package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.CommandTable.Trait;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;

/** Checks the conventions on picocli's model, so that they also apply to future commands. */
class OptionConventionTest {
    /** The commands that need no connection options although they are not offline: they only group others, or read a configuration. */
    private static final Set<String> WITHOUT_CONNECTION_OPTIONS = Set.of(
            "matriarch",
            "server",
            "ensemble",
            "purge",
            "set-aside",
            "init",
            "deploy",
            "app",
            "certs",
            "member",
            "adopt");

    /** The commands that never guess their servers, because they maintain an ensemble, work on files or decide who leads. */
    private static final String WITHOUT_DEFAULT_SERVER =
            "matriarch (backup|restore|recover|member .*|history|adopt|server|elect|sidecar|witness"
                    + "|ensemble (close-session|safe-to-stop|rolling-restart|transfer-leader|verify))";

    /** The subcommands that need no --json. A top-level command declares this with {@link Trait#NO_JSON}. */
    private static final String WITHOUT_REPORT =
            "matriarch (app (add|grant|revoke|remove)|certs (renew|rotate)|member .*|context (add|use|remove)|ensemble (rolling-restart|transfer-leader))";

    private static final List<CommandSpec> COMMANDS =
            withSubcommands(Main.commandLine()).toList();

    private static Stream<CommandSpec> withSubcommands(CommandLine command) {
        // Lets a test pass one option without the required ones.
        command.getCommandSpec().parser().collectErrors(true);
        return Stream.concat(
                Stream.of(command.getCommandSpec()),
                command.getSubcommands().values().stream().flatMap(OptionConventionTest::withSubcommands));
    }

    static Stream<String> commands() {
        return COMMANDS.stream().map(CommandSpec::qualifiedName);
    }

    private static CommandSpec spec(String command) {
        return COMMANDS.stream()
                .filter(spec -> spec.qualifiedName().equals(command))
                .findFirst()
                .orElseThrow();
    }

    /** A subcommand has the traits of its top-level command. */
    private static boolean has(String command, Trait trait) {
        return Launchers.commandsWith(trait).stream().anyMatch(name -> command.matches("matriarch " + name + "( .*)?"));
    }

    @Test
    void everyCommand_acceptsHelp() {
        assertThat(commands().filter(command -> spec(command).findOption("--help") == null))
                .as("help itself, and the commands that the launcher runs")
                .allMatch(command -> command.equals("matriarch help") || has(command, Trait.CLONE_ONLY));
    }

    /** Picocli continues a long line at the left margin, where it looks like another example. */
    @Test
    void examples_fitTheWidthOfTheHelp() {
        assertThat(COMMANDS.stream().map(CommandSpec::usageMessage).flatMap(OptionConventionTest::wrappedExamples))
                .isEmpty();
    }

    private static Stream<String> wrappedExamples(UsageMessageSpec usage) {
        return Stream.of(usage.footer())
                .flatMap(text -> text.replace("%n", "\n").lines())
                .filter(line -> line.startsWith("  ") && line.length() >= usage.width());
    }

    /** Parses from the root, whose parser sees all arguments first. */
    private static ParseResult parse(String command, String... arguments) {
        ParseResult result = COMMANDS.get(0)
                .commandLine()
                .parseArgs(Stream.concat(Stream.of(command.split(" ")).skip(1), Stream.of(arguments))
                        .toArray(String[]::new));
        while (result.hasSubcommand()) {
            result = result.subcommand();
        }
        assertThat(result.errors())
                .as("%s %s", command, List.of(arguments))
                .allMatch(error -> String.valueOf(error.getMessage()).startsWith("Missing required"));
        return result;
    }

    private static String valueOf(String command, String option, String text) {
        Object value = parse(command, option, text).matchedOption(option).getValue();
        return String.valueOf(value instanceof List<?> list ? list.get(0) : value);
    }

    private static boolean isDuration(OptionSpec option) {
        return option.arity().max() > 0
                && (option.type() == Duration.class
                        || option.paramLabel().matches("TIME|DURATION|MS|MILLIS|SECONDS|MINUTES|HOURS")
                        || option.longestName().matches(".*-(timeout|interval|duration|delay|wait|age|every|for)")
                        || (option.userObject() instanceof Field field
                                && field.getName().matches(".*(Nanos|Millis|Seconds|Minutes|Hours)")));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void durations_acceptEveryUnit(String command) {
        for (OptionSpec option : spec(command).options()) {
            if (isDuration(option)) {
                assertThat(Stream.of("86400000ms", "86400s", "1440m", "24h", "1d")
                                .map(text -> valueOf(command, option.longestName(), text)))
                        .containsOnly("86400000");
                assertThat(option.paramLabel()).isEqualTo("TIME");
                assertThat(option.converters()[0].getClass().getNestHost()).isEqualTo(TimeSpan.class);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "shell, --timeout, 7",
        "shell, --wait, 7",
        "simulate, --duration, 7",
        "ensemble status, --timeout, 7000",
        "ensemble verify, --for, 7000",
        "ensemble rolling-restart, --wait, 7000",
        "backup, --timeout, 7000",
        "restore, --timeout, 7000"
    })
    void bareNumbers_keepTheirUnit(String command, String option, String millis) {
        assertThat(valueOf("matriarch " + command, option, "7")).isEqualTo(millis);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void commandsThatConnect_shareOneDeclaration(String command) {
        CommandSpec spec = spec(command);
        // The subcommands of app and certs connect as the administrator of their directory.
        if (!has(command, Trait.OFFLINE)
                && !WITHOUT_CONNECTION_OPTIONS.contains(spec.name())
                && !command.matches("matriarch (context|app|certs).*")) {
            assertThat(mixins(spec))
                    .as("add the mixin, or Trait.OFFLINE in CommandTable")
                    .contains("ConnectionOptions");
            parse(command, "--servers", "a:1,b", "--servers", "c", "--auth", "digest:A", "--client-configuration", "f");
        }
    }

    @ParameterizedTest
    @MethodSource("commands")
    void serversDefaultToTheLocalOne(String command) {
        connections(spec(command)).forEach(connection -> {
            parse(command, "--context", "none");
            assertThat(String.valueOf(connection.connectString()))
                    .matches(command.matches(WITHOUT_DEFAULT_SERVER) ? "null" : "(127.0.0.1|localhost):2181");
        });
    }

    private static Stream<ConnectionOptions> connections(CommandSpec spec) {
        return spec.userObject() instanceof ConnectionOptions own
                ? Stream.of(own)
                : spec.mixins().values().stream().flatMap(OptionConventionTest::connections);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void znode_isAnArgumentOrAnOption_unlessTheArgumentsAreSomethingElse(String command) {
        CommandSpec spec = spec(command);
        boolean isAboutAZnode = spec.positionalParameters().isEmpty()
                ? spec.optionsMap().containsKey("--path")
                : spec.positionalParameters().get(0).paramLabel().equals("PATH");
        assertThat(mixins(spec).anyMatch("PathArgument"::equals)).isEqualTo(isAboutAZnode);
    }

    /** Only ColorOption can tell a command whether to use colors. */
    @ParameterizedTest
    @MethodSource("commands")
    void reportsHaveJson_andColorsHaveOneSwitch(String command) {
        CommandSpec spec = spec(command);
        if (spec.subcommands().isEmpty() && !has(command, Trait.NO_JSON) && !command.matches(WITHOUT_REPORT)) {
            assertThat(spec.optionsMap())
                    .as("add --json, or Trait.NO_JSON in CommandTable")
                    .containsKey("--json");
        }
        assertThat(spec.optionsMap().keySet()).noneMatch(name -> name.matches("--(.*colou?r|format|output)"));
        assertThat(mixins(spec).anyMatch("ColorOption"::equals))
                .isEqualTo(spec.optionsMap().containsKey("--plain"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void bareNumbers_areRejectedOrCauseAWarning(String command) {
        for (OptionSpec option : spec(command).options()) {
            if (isDuration(option) && !(option.converters()[0] instanceof TimeSpan)) {
                String name = option.names()[0];
                String meaning = TimeSpan.format(Long.parseLong(valueOf(command, name, "7")));
                assertThat(warnings(command, name, "7"))
                        .contains(name + " 7 ", " " + meaning)
                        .hasLineCount(1);
                assertThat(warnings(command, name, "7s") + warnings(command, name, "0"))
                        .isEmpty();
            }
        }
    }

    @Test
    void zkCliOptions_causeNoWarning() {
        assertThat(warnings("matriarch shell", "-timeout", "7")).isEmpty();
        assertThat(warnings("matriarch shell", "--wait", "--json")).isEmpty();
    }

    /** Adds --version, which keeps the command from running. */
    private static String warnings(String command, String option, String value) {
        StringWriter err = new StringWriter();
        CommandLine root = COMMANDS.get(0)
                .commandLine()
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err));
        parse(command, "--version", option, value);
        root.getExecutionStrategy().execute(root.getParseResult());
        return err.toString();
    }

    @Test
    void examples_giveUnits() throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(Path.of("../README.md")));
        COMMANDS.forEach(spec -> lines.addAll(List.of(spec.usageMessage().footer())));
        for (String directory : List.of("docs", "dist/src", "dist/container", "dist/kubernetes/matriarch")) {
            try (Stream<Path> files = Files.walk(Path.of("..", directory))) {
                for (Path file : files.filter(each -> each.toString().matches(".*\\.(md|sh|bash|yaml|tpl|txt|service)"))
                        .toList()) {
                    lines.addAll(Files.readAllLines(file));
                }
            }
        }
        Pattern bare = Pattern.compile("matriarch .*--(timeout|wait|for|duration)[ =][1-9][0-9.]*+(?![a-z])");
        assertThat(lines.stream().filter(bare.asPredicate())).isEmpty();
    }

    private static Stream<String> mixins(CommandSpec spec) {
        return spec.mixins().values().stream()
                .flatMap(mixin ->
                        Stream.concat(Stream.of(mixin.userObject().getClass().getSimpleName()), mixins(mixin)));
    }

    private static List<String> specialValues(Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("body"), "expanded");
        List<String> values = new ArrayList<>(
                List.of("@" + file, "@@x", "${sys:user.dir}", "$${x}", "%n", "_NULL_", "null", "\"a\\\"b\""));
        " !\"#$%&'()*+:;<=>?@[\\]^`{|}~"
                .chars()
                .forEach(c -> values.addAll(List.of((char) c + "x" + (char) c, "x" + (char) c + "y")));
        return values;
    }

    @ParameterizedTest
    @MethodSource("commands")
    @VerifyTier
    void textValues_arriveAsTyped(String command, @TempDir Path directory) throws IOException {
        List<String> values = specialValues(directory);
        for (OptionSpec option : spec(command).options()) {
            if (option.auxiliaryTypes()[0] == String.class || option.auxiliaryTypes()[0] == Path.class) {
                for (String value : values) {
                    assertThat(valueOf(command, option.longestName(), value))
                            .as(option.longestName())
                            .isEqualTo(value);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"elect, --", "elect, --quiet", "shell, --", "shell, --plain"})
    void nestedCommands_arriveAsTyped(String command, String before, @TempDir Path directory) throws IOException {
        List<String> words =
                new ArrayList<>(List.of("run", "--", "", "-h", "--servers=a", "--ser", "help", "--", "a,b"));
        words.addAll(specialValues(directory));
        ParseResult result = parse(
                "matriarch " + command,
                Stream.concat(Stream.of(before), words.stream()).toArray(String[]::new));
        assertThat(result.matchedPositionalValue(0, List.<String>of())).isEqualTo(words);
    }
}
