package io.matriarch.compat.verdicts;

import io.matriarch.compat.TimeBudget;
import io.matriarch.compat.parity.EventSequence;
import io.matriarch.compat.parity.Topology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The command line of {@link VerdictRun}.
 *
 * @param sequences if there are any, they replace those of the seeds
 */
record VerdictOptions(Path launcher, long seed, Duration budget, List<EventSequence> sequences, Path directory) {
    static final String USAGE = """
            Usage: verdicts.sh --matriarch FILE [OPTION...]
              --matriarch FILE  bin/matriarch of an unpacked tarball, for the servers and the commands
              --seed N          the first seed; each further sequence takes the next one (default 1)
              --for TIME        starts no further step after this time, such as 90s or 20m (default 20m); the first
                                nine seeds, one for each mistake, always run to their end
              --sequence TEXT   runs a printed sequence to its end, instead of the seeds; can be repeated
              --dir DIRECTORY   for the logs and the output of each call (default target/verdicts)
            Exit code: 0 if no verdict is contradicted, 1 if one is, 2 for invalid arguments, and 3 if inconclusive.
            """;

    /** Parses the arguments, and throws IllegalArgumentException if they are invalid. */
    static VerdictOptions parse(List<String> arguments) {
        Path launcher = Path.of("");
        long seed = 1;
        Duration budget = Duration.ofMinutes(20);
        List<EventSequence> sequences = new ArrayList<>();
        Path directory = Path.of("target", "verdicts");
        for (int i = 0; i < arguments.size(); i += 2) {
            require(i + 1 < arguments.size(), "Unknown option or missing value: " + arguments.get(i));
            String value = arguments.get(i + 1);
            switch (arguments.get(i)) {
                case "--matriarch" -> launcher = Path.of(value);
                case "--seed" -> seed = Long.parseLong(value);
                case "--for" -> budget = TimeBudget.parse(value);
                case "--sequence" -> sequences.add(EventSequence.parse(value));
                case "--dir" -> directory = Path.of(value);
                default -> throw new IllegalArgumentException("Unknown option: " + arguments.get(i));
            }
        }
        require(
                sequences.stream().allMatch(sequence -> sequence.topology().tls() == Topology.Tls.NONE),
                "The commands get no certificates: use tls=none.");
        require(
                Files.isRegularFile(launcher),
                "Invalid --matriarch '" + launcher + "': expected the file bin/matriarch.");
        return new VerdictOptions(launcher.toAbsolutePath(), seed, budget, sequences, directory.toAbsolutePath());
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
