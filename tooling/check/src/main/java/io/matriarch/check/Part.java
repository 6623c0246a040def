package io.matriarch.check;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** One line of {@code parts.txt}, whose header describes the fields. */
record Part(String name, Duration estimate, Duration limit, Pattern evidence, String command) {
    static final String LIST = "tooling/check/parts/parts.txt";
    static final String SCRIPT = "tooling/check/parts/suites.sh";
    private static final Duration MAX_LIMIT = Duration.ofMinutes(60);
    private static final String SEED = "SEED";

    static List<Part> parseAll(String text) {
        List<Part> parts = text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Part::parse)
                .toList();
        if (parts.isEmpty() || parts.stream().map(Part::name).distinct().count() < parts.size()) {
            throw new IllegalArgumentException(LIST + " must declare at least one part, and each name only once.");
        }
        return parts;
    }

    private static Part parse(String line) {
        String[] fields = line.strip().split(" +\\| +");
        if (fields.length != 5 || !fields[0].matches("[a-z][a-z0-9-]*")) {
            throw new IllegalArgumentException("Invalid line '" + line + "' in " + LIST
                    + ": expected name | estimate | limit | evidence | command.");
        }
        Duration estimate = Durations.parse(fields[1], fields[0]);
        Duration limit = Durations.parse(fields[2], fields[0]);
        if (estimate.compareTo(limit) > 0 || limit.compareTo(MAX_LIMIT) > 0) {
            throw new IllegalArgumentException("Invalid limit " + fields[2] + " for " + fields[0] + " in " + LIST
                    + ": expected at least the estimate and at most 60m. Split a longer part.");
        }
        return new Part(fields[0], estimate, limit, Pattern.compile(fields[3]), fields[4]);
    }

    /** Returns whether the selector is the name or its first words: {@code faults} selects {@code faults-kill}. */
    boolean isSelectedBy(String selector) {
        return name.equals(selector) || name.startsWith(selector + "-");
    }

    boolean usesJUnit() {
        return evidence.pattern().equals("junit");
    }

    boolean usesSeed() {
        return command.contains(SEED);
    }

    List<String> arguments(String seed) {
        return List.of(command.replace(SEED, seed).split(" +"));
    }
}
