package io.matriarch.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command line. */
final class Options {
    static final String USAGE = """
            Usage: bin/release-check [OPTION]... [PART]...
            Run the gate, or the named parts, on a private checkout of one commit, and
            print the results. A release needs a green gate at its commit, in one run.

            The parts require Linux and root. They install missing packages with apt-get.

              --commit REV    The commit to test (default: HEAD).
              --seed N        Repeat a failure. Such a run is not the gate (default: a
                              fresh seed for each part).
              --dir DIR       The directory for results, downloaded tools and the checkout
                              (default: .release-check in the repository).

            Instead of running tests:
              --prepare       Install and download what the parts need, and build the
                              released commits. A run does that too.
              --list          Print all parts with their estimates, limits and commands.
              -h, --help      Print this help.

            Exit code: 0 if all parts passed, 1 if one failed or could not run, 2 for
            invalid arguments or an error of the runner.
            """;

    enum Action {
        RUN,
        PREPARE,
        LIST,
        HELP
    }

    Action action = Action.RUN;
    String revision = "HEAD";
    Optional<String> seed = Optional.empty();
    Path directory;
    private final List<String> names = new ArrayList<>();

    Options(Path repository, List<String> arguments) {
        directory = repository.resolve(".release-check");
        Iterator<String> words = arguments.stream()
                .flatMap(word -> Stream.of(word.split("=", word.startsWith("--") ? 2 : 1)))
                .iterator();
        while (words.hasNext()) {
            String word = words.next();
            switch (word) {
                case "--commit" -> revision = value(word, words);
                case "--seed" -> seed = Optional.of(validSeed(value(word, words)));
                case "--dir" ->
                    directory = Path.of(value(word, words)).toAbsolutePath().normalize();
                case "--prepare" -> choose(Action.PREPARE);
                case "--list" -> choose(Action.LIST);
                case "-h", "--help" -> action = Action.HELP;
                default -> {
                    if (word.startsWith("-")) {
                        throw new IllegalArgumentException("Unknown option '" + word + "': see --help.");
                    }
                    names.add(word);
                }
            }
        }
    }

    /** Returns the named parts in the order of their names, or those of the gate. */
    List<Part> select(List<Part> parts) {
        if (names.isEmpty()) {
            return parts.stream().filter(Part::isInGate).toList();
        }
        return names.stream().distinct().map(name -> find(name, parts)).toList();
    }

    /** Nobody can prepare a pass of the gate by choosing its parts or seeds. */
    boolean isGate() {
        return names.isEmpty() && seed.isEmpty();
    }

    private static Part find(String name, List<Part> parts) {
        return parts.stream()
                .filter(part -> part.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Unknown part '" + name + "': expected one of "
                        + parts.stream().map(Part::name).collect(Collectors.joining(", ")) + "."));
    }

    private void choose(Action chosen) {
        if (action != Action.RUN) {
            throw new IllegalArgumentException("Specify only one of --prepare, --list and --help.");
        }
        action = chosen;
    }

    private static String value(String option, Iterator<String> words) {
        String value = words.hasNext() ? words.next() : "";
        if (value.isEmpty() || value.startsWith("--")) {
            throw new IllegalArgumentException("Missing value for " + option + ": see --help.");
        }
        return value;
    }

    private static String validSeed(String text) {
        if (!text.matches("[1-9]\\d{0,8}")) {
            throw new IllegalArgumentException("Invalid seed '" + text + "': expected 1 to 999999999.");
        }
        return text;
    }
}
