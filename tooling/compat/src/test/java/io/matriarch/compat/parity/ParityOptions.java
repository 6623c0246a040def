package io.matriarch.compat.parity;

import io.matriarch.compat.TimeBudget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The command line of {@link ParityRun}. */
final class ParityOptions {
    static final String USAGE = """
            Usage: parity.sh run|show|report [OPTION...]
              run                      compares the products, and continues the run in --dir if there is one
              show                     prints the sequences
              report                   prints the tables of the run in --dir
              --seeds LIST             seeds and ranges, such as 1-200 or 7,12-15; FIRST+COUNT is a range too
              --for TIME               starts no further sequence after this time, such as 20m (default: no limit)
              --sequence TEXT          a sequence as it is printed; can be repeated
              --matriarch [NAME=]FILE  bin/matriarch of an unpacked tarball; can be repeated
              --noise                  compares ZooKeeper with itself
              --control FILE           takes ZooKeeper's results from the results.jsonl of an earlier run, where it has them
              --light-jit              saves CPU time: both products compile little, so their CPU and memory differ from production
              --jobs N                 sequences at a time (default 4)
              --attempts N             runs of both products that may decide a difference (default 3); with 1, each difference counts
              --shrink-minutes N       starts no further run for shortening failures after this time (default 10)
              --no-shrink              does not shorten failures
              --dir DIRECTORY          for results.jsonl and the logs (default target/parity)
            Exit code: 0 if nothing is worse, 1 if something is, 2 for invalid arguments, and 3 if a sequence is inconclusive.
            """;

    private static final Pattern RANGE = Pattern.compile("(-?\\d+)(?:([-+])(\\d+))?");

    final String command;
    final Map<String, EventSequence> sequences = new LinkedHashMap<>();
    final Map<String, Path> launchers = new LinkedHashMap<>();
    Optional<Path> control = Optional.empty();
    Path directory = Path.of("target", "parity").toAbsolutePath();
    Duration budget = ChronoUnit.FOREVER.getDuration();
    boolean measuresNoise;
    boolean hasLightJit;
    int jobs = 4;
    int attempts = 3;
    int shrinkMinutes = 10;

    /** Parses the arguments, and throws IllegalArgumentException if they are invalid. */
    ParityOptions(List<String> arguments) {
        Deque<String> words = new ArrayDeque<>(arguments);
        command = words.isEmpty() ? "" : words.remove();
        require(List.of("run", "show", "report").contains(command), "Expected run, show or report.");
        while (!words.isEmpty()) {
            String option = words.remove();
            switch (option) {
                case "--noise" -> measuresNoise = true;
                case "--light-jit" -> hasLightJit = true;
                case "--no-shrink" -> shrinkMinutes = 0;
                default -> {
                    require(!words.isEmpty(), "Unknown option or missing value: " + option);
                    set(option, words.remove());
                }
            }
        }
        require(command.equals("report") || !sequences.isEmpty(), "Missing --seeds or --sequence.");
        require(!command.equals("run") || measuresNoise || !launchers.isEmpty(), "Missing --matriarch or --noise.");
        require(jobs > 0 && attempts > 0, "--jobs and --attempts must be at least 1.");
    }

    private void set(String option, String value) {
        switch (option) {
            case "--seeds" -> Stream.of(value.split(",")).forEach(this::addSeeds);
            case "--sequence" -> {
                EventSequence sequence = EventSequence.parse(value);
                sequences.put(nameOf(sequence), sequence);
            }
            case "--matriarch" -> {
                String[] parts = value.contains("=") ? value.split("=", 2) : new String[] {"matriarch", value};
                require(
                        !parts[0].equals(ServerBuild.REFERENCE) && !launchers.containsKey(parts[0]),
                        "Name in use: " + parts[0]);
                launchers.put(parts[0], existing(parts[1]));
            }
            case "--control" -> control = Optional.of(existing(value));
            case "--for" -> budget = TimeBudget.parse(value);
            case "--jobs" -> jobs = Integer.parseInt(value);
            case "--attempts" -> attempts = Integer.parseInt(value);
            case "--shrink-minutes" -> shrinkMinutes = Integer.parseInt(value);
            case "--dir" -> directory = Path.of(value).toAbsolutePath();
            default -> throw new IllegalArgumentException("Unknown option: " + option);
        }
    }

    /** Returns the name of a sequence that has no seed. */
    static String nameOf(EventSequence sequence) {
        return "text-" + Integer.toHexString(sequence.toString().hashCode());
    }

    private void addSeeds(String text) {
        Matcher range = RANGE.matcher(text);
        require(range.matches(), "Invalid seeds '" + text + "': expected N, FIRST-LAST or FIRST+COUNT.");
        long first = Long.parseLong(range.group(1));
        long count = range.group(2) == null
                ? 1
                : Long.parseLong(range.group(3)) - (range.group(2).equals("-") ? first - 1 : 0);
        for (long i = 0; i < count; i++) {
            sequences.put("seed-" + (first + i), SequenceGenerator.generate(first + i));
        }
    }

    private static Path existing(String file) {
        require(Files.isRegularFile(Path.of(file)), "No such file: " + file);
        return Path.of(file).toAbsolutePath();
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
