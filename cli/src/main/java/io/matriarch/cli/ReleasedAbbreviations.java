package io.matriarch.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Keeps the abbreviations that worked in a release and that newer options would make ambiguous. */
final class ReleasedAbbreviations {
    private ReleasedAbbreviations() {}

    static void addTo(CommandLine root) {
        keep(root, "adopt", "--help", "--h", "--he");
        keep(root, "deploy", "--dir", "--d");
        keep(root, "deploy", "--package", "--p");
        keep(root, "elect", "--client-configuration", "--c");
        keep(root, "elect", "--layout", "--l");
        keep(root, "elect", "--missed-runs", "--m");
        keep(root, "elect", "--rest", "--r", "--re");
        keep(root, "explain", "--servers", "--se");
        keep(root, "explain", "--version", "--v");
        keep(root, "history", "--clients-from", "--c", "--cl", "--cli", "--clie", "--clien", "--client");
        keep(root, "history", "--auth", "--a");
        keep(root, "init", "--help", "--h", "--he");
        keep(root, "restore", "--client-configuration", "--c");
        keep(root, "restore", "--delete-extra", "--de", "--del", "--dele", "--delet", "--delete");
        keep(root, "restore", "--epoch", "--e");
        keep(root, "server", "--check", "--c");
        keep(root, "server", "--help", "--h", "--he");
        keep(root, "sidecar", "--max-connections", "--m");
        keep(root, "sidecar", "--auth", "--a");
        keep(root, "witness", "--auth", "--a");
        keep(root, "witness", "--socket", "--s");
        keepDespiteContext(root);
    }

    /** Leaves the first letters of {@code --context} to the one other option of a command that starts with them. */
    private static void keepDespiteContext(CommandLine parent) {
        parent.getSubcommands().forEach((command, line) -> {
            List<String> names = List.copyOf(line.getCommandSpec().optionsMap().keySet());
            for (String prefix : List.of("--c", "--co", "--con")) {
                List<String> others = names.stream()
                        .filter(name -> name.startsWith(prefix) && !name.equals("--context"))
                        .toList();
                if (names.contains("--context") && others.size() == 1) {
                    keep(parent, command, others.get(0), prefix);
                }
            }
            keepDespiteContext(line);
        });
    }

    /** Adds a hidden option that replaces itself with the full name. */
    @SuppressWarnings("JdkObsolete") // picocli's interface uses Stack
    private static void keep(CommandLine root, String command, String name, String... abbreviations) {
        CommandLine line = root.getSubcommands().get(command);
        if (line == null) {
            return;
        }
        OptionSpec alias = OptionSpec.builder(abbreviations)
                .hidden(true)
                .preprocessor((arguments, spec, option, info) -> {
                    arguments.push("=".equals(info.get("separator")) ? name + "=" + arguments.pop() : name);
                    return true;
                })
                .build();
        line.getCommandSpec().addOption(alias);
    }
}
