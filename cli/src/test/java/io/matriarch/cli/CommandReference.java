package io.matriarch.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders the summary, exit codes and arguments in the help texts of commands as Markdown. */
final class CommandReference {
    private static final int WIDTH = 140;
    private static final Pattern EXIT_CODES = Pattern.compile("Exit (?:codes?|status):.*");
    private static final Pattern CODE = Pattern.compile("(?<![\\w-])(?:'([^']+)'|(--[a-z][a-z-]*))");

    /** The page states these codes once, under "Exit codes". */
    private static final String USUAL_EXIT_CODES =
            "Exit codes: 0 on success, 1 if a step failed or was refused, 2 for invalid arguments.";

    private final List<CommandSpec> commands;
    private final Set<String> commonNames;

    /** @param commonNames the options to describe once for all commands */
    CommandReference(List<CommandLine> topLevel, Set<String> commonNames) {
        this.commands = topLevel.stream().flatMap(CommandReference::runnable).toList();
        this.commonNames = commonNames;
    }

    private static Stream<CommandSpec> runnable(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        boolean isGroup = !command.getSubcommands().isEmpty() && arguments(spec).isEmpty();
        return Stream.concat(
                isGroup ? Stream.empty() : Stream.of(spec),
                command.getSubcommands().values().stream().distinct().flatMap(CommandReference::runnable));
    }

    String render() {
        List<String> common =
                commonNames.stream().sorted().map(this::mostFrequentItem).toList();
        StringBuilder page = new StringBuilder("## Common options\n\n").append(String.join("", common));
        StringBuilder others = new StringBuilder();
        for (CommandSpec command : commands) {
            if (arguments(command).isEmpty()) {
                others.append(item(name(command), command.usageMessage().description()));
            } else {
                page.append(section(command, common));
            }
        }
        return page + (others.isEmpty() ? "" : "\n## Other commands\n\n" + others);
    }

    /** A command that describes a common option differently keeps its own item. */
    private String mostFrequentItem(String option) {
        List<String> items = commands.stream()
                .filter(command -> command.optionsMap().containsKey(option))
                .map(command -> item(command.findOption(option)))
                .toList();
        return items.stream()
                .max(Comparator.comparingLong(
                        item -> items.stream().filter(item::equals).count()))
                .orElseThrow(() -> new IllegalArgumentException("No command has the common option " + option));
    }

    private static String section(CommandSpec command, List<String> common) {
        String[] description = command.usageMessage().description();
        List<String> sentences = new ArrayList<>(List.of(markdown(description[0])));
        Arrays.stream(description).skip(1).flatMap(CommandReference::exitCodes).forEach(sentences::add);
        List<String> accepted = new ArrayList<>();
        StringBuilder own = new StringBuilder();
        for (ArgSpec argument : arguments(command)) {
            if (argument instanceof OptionSpec option && common.contains(item(option))) {
                accepted.add("`" + option.longestName() + "`");
            } else {
                // The common item for --servers has the syntax.
                String text = item(argument).replace(" as HOST[:PORT], separated by commas", "");
                own.append(wrap(text.strip(), "  "));
            }
        }
        if (!accepted.isEmpty()) {
            sentences.add(accepted.stream().sorted().collect(Collectors.joining(", ", "Common options: ", ".")));
        }
        return "\n## " + name(command) + "\n\n" + wrap(String.join(" ", sentences), "")
                + (own.isEmpty() ? "" : "\n" + own);
    }

    /** A paragraph that starts with an option has the exit codes of only that option. */
    private static Stream<String> exitCodes(String paragraph) {
        String scope = paragraph.startsWith("--") ? " with " + paragraph.split(" ", 2)[0] : "";
        return EXIT_CODES
                .matcher(paragraph)
                .results()
                .filter(codes -> !markdown(codes.group()).equals(USUAL_EXIT_CODES))
                .map(codes -> markdown(codes.group().replaceFirst(":", scope + ":")));
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring(command.root().name().length()).strip();
    }

    private static List<ArgSpec> arguments(CommandSpec command) {
        Stream<OptionSpec> options =
                command.options().stream().filter(option -> !option.usageHelp() && !option.versionHelp());
        return Stream.<ArgSpec>concat(command.positionalParameters().stream(), options)
                .filter(argument -> !argument.hidden())
                .toList();
    }

    private static String item(ArgSpec argument) {
        String value = argument.arity().min() == 0 ? "[" + argument.paramLabel() + "]" : argument.paramLabel();
        if (argument instanceof OptionSpec option) {
            String syntax = String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + value);
            return item(syntax, option.required() ? "Required." : "", String.join(" ", option.description()));
        }
        return item(value + (argument.isMultiValue() ? "..." : ""), argument.description());
    }

    private static String item(String syntax, String... description) {
        return wrap("- `" + syntax + "`: " + markdown(String.join(" ", description)), "  ");
    }

    private static String markdown(String help) {
        String text = help.replace("%n", " ").replace("%%", "%").replaceAll("[*<]", "\\\\$0");
        return CODE.matcher(text.strip()).replaceAll("`$1$2`");
    }

    private static String wrap(String text, String indent) {
        StringBuilder lines = new StringBuilder();
        for (String word : text.split("\\s+", -1)) {
            if (!lines.isEmpty()) {
                int column = lines.length() - lines.lastIndexOf("\n");
                lines.append(column + word.length() > WIDTH ? "\n" + indent : " ");
            }
            lines.append(word);
        }
        return lines + "\n";
    }
}
