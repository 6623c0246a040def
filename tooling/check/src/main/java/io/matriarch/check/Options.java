package io.matriarch.check;

import java.nio.file.Path;
import java.time.Duration;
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
            Run the test suites on a private checkout of one commit, and print the results.

            Parts that have a result for the commit are not repeated, so the same command
            resumes. A PART such as 'faults' also selects every 'faults-*'. Default: all.

              --commit REV    The commit to test (default: HEAD).
              --since REV     Also use the results of REV and the commits after it. For
                              each part, the newest commit with a result counts.
              --budget TIME   Start only parts whose estimate fits into what is left of
                              this time, such as 45m or 2h. A started part keeps its limit.
              --install       Install missing system packages with apt-get. Requires root.
              --again         Also run parts that have a result. Failures stay on record.
              --seed N        Repeat a failure. With a chosen seed, a part can fail but not
                              pass (default: a fresh seed).
              --dir DIR       The directory for results, downloaded tools and the checkout
                              (default: .release-check in the repository).

            Instead of running tests:
              --prepare       Download the tools, and list what is missing. For the part
                              'upgrades', this builds the released commits.
              --report        Print the results so far.
              --list          Print each part with its estimate, limit and command.
              -h, --help      Print this help.

            Exit code: 0 if all selected parts passed, 1 if one failed, 2 for invalid
            arguments or an error of the runner, 3 if one is incomplete or has not run.
            """;

    enum Action {
        RUN,
        PREPARE,
        REPORT,
        LIST,
        HELP
    }

    Action action = Action.RUN;
    String revision = "HEAD";
    Optional<String> since = Optional.empty();
    Optional<Duration> budget = Optional.empty();
    Optional<String> seed = Optional.empty();
    boolean mayInstall;
    boolean repeats;
    Path directory;
    private final List<String> selectors = new ArrayList<>();

    Options(Path repository, List<String> arguments) {
        directory = repository.resolve(".release-check");
        Iterator<String> words = arguments.stream()
                .flatMap(word -> Stream.of(word.split("=", word.startsWith("--") ? 2 : 1)))
                .iterator();
        while (words.hasNext()) {
            String word = words.next();
            switch (word) {
                case "--commit" -> revision = value(word, words);
                case "--since" -> since = Optional.of(value(word, words));
                case "--budget" -> budget = Optional.of(Durations.parse(value(word, words), word));
                case "--seed" -> seed = Optional.of(validSeed(value(word, words)));
                case "--dir" -> directory = Path.of(value(word, words)).toAbsolutePath();
                case "--install" -> mayInstall = true;
                case "--again" -> repeats = true;
                case "--prepare" -> choose(Action.PREPARE);
                case "--report" -> choose(Action.REPORT);
                case "--list" -> choose(Action.LIST);
                case "-h", "--help" -> action = Action.HELP;
                default -> {
                    if (word.startsWith("-")) {
                        throw new IllegalArgumentException("Unknown option '" + word + "': see --help.");
                    }
                    selectors.add(word);
                }
            }
        }
    }

    List<Part> select(List<Part> parts) {
        for (String selector : selectors) {
            if (parts.stream().noneMatch(part -> part.isSelectedBy(selector))) {
                throw new IllegalArgumentException("Unknown part '" + selector + "': expected one of "
                        + parts.stream().map(Part::name).collect(Collectors.joining(", ")) + ".");
            }
        }
        return parts.stream()
                .filter(part -> selectors.isEmpty() || selectors.stream().anyMatch(part::isSelectedBy))
                .toList();
    }

    private void choose(Action chosen) {
        if (action != Action.RUN) {
            throw new IllegalArgumentException("Specify only one of --prepare, --report, --list and --help.");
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
