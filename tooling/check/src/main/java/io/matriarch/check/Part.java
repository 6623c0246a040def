package io.matriarch.check;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** One line of {@code parts.txt}, whose header describes the fields. */
record Part(String name, boolean isInGate, Duration estimate, Duration limit, Pattern evidence, String command) {
    static final String LIST = "tooling/check/parts/parts.txt";
    static final String SCRIPT = "tooling/check/parts/suites.sh";
    private static final String SEED = "SEED";

    static List<Part> parseAll(String text) {
        List<Part> parts = text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Part::parse)
                .toList();
        if (parts.stream().noneMatch(Part::isInGate)
                || parts.stream().map(Part::name).distinct().count() < parts.size()) {
            throw new IllegalArgumentException(LIST + " must declare a part of the gate, and each name only once.");
        }
        return parts;
    }

    private static Part parse(String line) {
        String[] fields = line.strip().split(" +\\| +");
        if (fields.length != 6 || !fields[0].matches("[a-z][a-z0-9-]*") || !fields[1].matches("gate|extra")) {
            throw new IllegalArgumentException("Invalid line '" + line + "' in " + LIST
                    + ": expected name | gate or extra | estimate | limit | evidence | command.");
        }
        Duration estimate = Durations.parse(fields[2], fields[0]);
        Duration limit = Durations.parse(fields[3], fields[0]);
        if (estimate.compareTo(limit) > 0) {
            throw new IllegalArgumentException("Invalid limit " + fields[3] + " for " + fields[0] + " in " + LIST
                    + ": expected at least the estimate.");
        }
        return new Part(fields[0], fields[1].equals("gate"), estimate, limit, Pattern.compile(fields[4]), fields[5]);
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
