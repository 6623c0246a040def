package io.matriarch.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The results of one run, as a Markdown table that is also readable in a terminal. */
final class ResultTable {
    private static final String FILE = "results.md";
    private static final String FAILED_CELL = "| failed ";

    private final String commit;
    private final List<Part> parts;
    private final boolean isGate;
    private final Path directory;
    private final List<Result> results = new ArrayList<>();

    /**
     * @param isGate whether the parts are the gate's, with fresh seeds
     * @param directory the run's directory, next to those of the commit's other runs
     */
    ResultTable(String commit, List<Part> parts, boolean isGate, Path directory) {
        this.commit = commit;
        this.parts = parts;
        this.isGate = isGate;
        this.directory = directory;
    }

    /** Adds the result of the next part, and saves the table. */
    void add(Result result) throws IOException {
        results.add(result);
        Files.writeString(directory.resolve(FILE), text());
    }

    boolean hasPassed() {
        return results.size() == parts.size() && results.stream().allMatch(Result::hasPassed);
    }

    String text() throws IOException {
        StringBuilder text = new StringBuilder("Commit " + commit + ", on Java " + Runtime.version() + " with "
                + Runtime.getRuntime().availableProcessors() + " CPUs\n\n");
        text.append(row("part", "result", "checks", "time", "seed", "notes"));
        text.append(row("---", "---", "--:", "--:", "--:", "---"));
        results.forEach(result -> text.append(rowOf(result)));
        parts.stream().skip(results.size()).forEach(part -> text.append(row(part.name(), "not run", "", "", "", "")));
        text.append('\n').append(conclusion()).append('\n');
        failedRuns().forEach(run -> text.append("An earlier run of this commit failed: " + run + "\n"));
        return text.toString();
    }

    private String conclusion() {
        Duration total = results.stream().map(Result::duration).reduce(Duration.ZERO, Duration::plus);
        String counts = results.stream().filter(Result::hasPassed).count() + " of " + parts.size() + " parts passed in "
                + Durations.format(total) + ". ";
        if (!isGate) {
            return counts + "This run is not the gate, because its parts or its seed were chosen.";
        }
        return counts + (hasPassed() ? "The gate is green." : "The gate is not green.");
    }

    /** A pass after a failure at the same commit means that a fault is rare, not that it is gone. */
    private List<Path> failedRuns() throws IOException {
        List<Path> failed = new ArrayList<>();
        try (Stream<Path> runs = Files.list(directory.resolve("..").normalize())) {
            for (Path run : runs.sorted().toList()) {
                Path file = run.resolve(FILE);
                if (!run.equals(directory)
                        && Files.exists(file)
                        && Files.readString(file).contains(FAILED_CELL)) {
                    failed.add(run.getFileName());
                }
            }
        }
        return failed;
    }

    private static String rowOf(Result result) {
        List<String> notes = new ArrayList<>(result.failures());
        notes.add(result.evidence().summary);
        notes.removeIf(String::isEmpty);
        return row(
                result.part().name(),
                result.label(),
                result.evidence().checks,
                Durations.format(result.duration()),
                result.seed(),
                String.join("; ", notes).replace("|", "\\|"));
    }

    private static String row(Object... cells) {
        return String.format(Locale.ROOT, "| %-17s | %-7s | %6s | %7s | %9s | %s |\n", cells);
    }
}
