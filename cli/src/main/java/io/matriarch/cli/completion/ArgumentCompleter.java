package io.matriarch.cli.completion;

import io.matriarch.admin.context.Contexts;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.shell.ShellSyntax;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Finds what may follow some arguments. The command's own parser reads them, so abbreviations and contexts work as they do in a run. */
final class ArgumentCompleter {
    private final Map<String, String> commands;
    private final Function<String, CommandLine> parsers;
    private final Map<String, String> environment;

    ArgumentCompleter(
            Map<String, String> commands, Function<String, CommandLine> parsers, Map<String, String> environment) {
        this.commands = commands;
        this.parsers = parsers;
        this.environment = environment;
    }

    /** Returns the choices for the word that starts with {@code typed}. The caller removes those that do not match. */
    Choices complete(List<String> before, String typed) {
        boolean isHelp = before.indexOf("help") == 0;
        List<String> words = new ArrayList<>(before.subList(isHelp ? 1 : 0, before.size()));
        if (words.isEmpty()) {
            return typed.startsWith("-") ? Choices.of(List.of("--help", "--version")) : Choices.described(commands);
        } else if (!commands.containsKey(words.get(0))) {
            return Choices.NONE;
        }
        int valueStart = typed.startsWith("--") ? typed.indexOf('=') + 1 : 0;
        if (valueStart > 0) {
            words.add(typed.substring(0, valueStart - 1));
        }
        ParseResult parsed = parse(parsers.apply(words.get(0)), words);
        if (isHelp) {
            return Choices.described(subcommands(parsed.commandSpec()));
        } else if (valueStart > 0 && optionWithoutValue(parsed) == null) {
            return Choices.NONE;
        }
        // An unknown word may be a misspelled --servers, in which case the default servers are the wrong ones.
        ConnectionOptions connection = parsed.unmatched().isEmpty() ? connectionOf(parsed.commandSpec()) : null;
        return next(parsed, typed.substring(valueStart), connection).withPrefix(typed.substring(0, valueStart));
    }

    private Choices next(ParseResult parsed, String typed, @Nullable ConnectionOptions connection) {
        CommandSpec command = parsed.commandSpec();
        List<String> operands = parsed.matchedPositionalsSet().stream()
                .flatMap(positional -> positional.originalStringValues().stream())
                .toList();
        ArgSpec option = optionWithoutValue(parsed);
        boolean areOptionsOver =
                parsed.originalArgs().contains("--") || (command.parser().stopAtPositional() && !operands.isEmpty());
        if (option != null) {
            return values(option, typed, connection);
        } else if (typed.startsWith("-") && !areOptionsOver) {
            return options(command);
        } else if (command.name().equals("shell")) {
            if (operands.isEmpty() || operands.equals(List.of("help"))) {
                return Choices.described(ShellSyntax.verbs());
            }
            return ShellSyntax.parser(operands.get(0))
                    .map(verb -> next(parse(verb, operands.subList(1, operands.size())), typed, connection))
                    .orElse(Choices.NONE);
        } else if (!command.subcommands().isEmpty() && parsed.matchedArgs().isEmpty() && !typed.startsWith("/")) {
            return Choices.described(subcommands(command));
        }
        return command.positionalParameters().stream()
                .filter(positional -> positional.index().contains(operands.size()))
                .findFirst()
                .map(positional -> values(positional, typed, connection))
                .orElseGet(() -> options(command));
    }

    private Choices values(ArgSpec argument, String typed, @Nullable ConnectionOptions connection) {
        String label = argument.paramLabel();
        Class<?> type = argument.auxiliaryTypes()[0];
        if (label.matches("[a-z]+(\\|[a-z]+)+")) {
            return Choices.of(List.of(label.split("\\|", -1)));
        } else if (argument.completionCandidates() != null) {
            boolean isLowerCase = type.isEnum() && !typed.matches("[A-Z].*");
            List<String> values = new ArrayList<>();
            argument.completionCandidates()
                    .forEach(value -> values.add(isLowerCase ? value.toLowerCase(Locale.ROOT) : value));
            return Choices.of(values);
        } else if (type == Path.class && !label.equals("DIR")) {
            return Choices.FILES;
        }
        return switch (label) {
            case "DIR", "DIR|URL" -> Choices.DIRECTORIES;
            case "COMMAND", "SOURCE", "SURVIVOR" -> Choices.FILES;
            case "CONTEXT" -> contexts(List.of());
            case "NAME|PATH" -> typed.matches("[.~].*|.*/.*") ? Choices.FILES : contexts(List.of(Contexts.NONE));
            case "TIME", "TTL" -> durations(typed.replaceFirst("[a-z]+$", ""));
            case "PATH" ->
                connection == null ? Choices.NONE : Choices.of(new ZnodeLookup(connection, environment).find(typed));
            default -> Choices.NONE;
        };
    }

    private Choices contexts(List<String> others) {
        return Choices.of(Stream.concat(Contexts.namesIn(environment).stream(), others.stream())
                .toList());
    }

    private static Choices durations(String number) {
        return number.matches("[0-9.]+")
                ? Choices.of(List.of("ms", "s", "m", "h", "d")).withPrefix(number)
                : Choices.NONE;
    }

    private static Choices options(CommandSpec command) {
        Map<String, String> options = new TreeMap<>();
        for (OptionSpec option : command.options()) {
            if (!option.hidden()) {
                String name = Stream.of(option.names())
                        .filter(each -> each.startsWith("--"))
                        .findFirst()
                        .orElse(option.longestName());
                options.put(name, String.join(" ", option.description()));
            }
        }
        return Choices.described(options);
    }

    private static Map<String, String> subcommands(CommandSpec command) {
        Map<String, String> names = new TreeMap<>();
        command.subcommands()
                .forEach((name, line) -> names.put(
                        name,
                        String.join(" ", line.getCommandSpec().usageMessage().description())));
        return names;
    }

    /** Returns the result for the innermost command. */
    private static ParseResult parse(CommandLine parser, List<String> words) {
        collectErrors(parser);
        // The standard converter waits for DNS.
        parser.registerConverter(InetAddress.class, name -> InetAddress.getLoopbackAddress());
        ParseResult parsed = parser.parseArgs(words.toArray(String[]::new));
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        return parsed;
    }

    private static void collectErrors(CommandLine parser) {
        parser.getCommandSpec().parser().collectErrors(true);
        parser.getSubcommands().values().forEach(ArgumentCompleter::collectErrors);
    }

    private static @Nullable ArgSpec optionWithoutValue(ParseResult parsed) {
        for (Exception error : parsed.errors()) {
            // Only the message distinguishes this error from an absent required option.
            if (error instanceof MissingParameterException missing
                    && String.valueOf(missing.getMessage()).startsWith("Missing required parameter for option")) {
                return missing.getMissing().get(0);
            }
        }
        return null;
    }

    private static @Nullable ConnectionOptions connectionOf(CommandSpec command) {
        for (CommandSpec mixin : command.mixins().values()) {
            ConnectionOptions found = mixin.userObject() instanceof ConnectionOptions own ? own : connectionOf(mixin);
            if (found != null) {
                return found;
            }
        }
        return null;
    }
}
