package io.matriarch.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Markdown table that is also readable in a terminal. A part's row has the attempt that counts, and its other attempts follow. */
final class ResultTable {
    private static final int COMMIT_LENGTH = 9;

    private final Results results;
    private final boolean linksLogs;

    private ResultTable(Results results, boolean linksLogs) {
        this.results = results;
        this.linksLogs = linksLogs;
    }

    static String format(Results results, List<Part> parts) throws IOException {
        return new ResultTable(results, false).text(parts);
    }

    /** Writes the table beside the attempts, so that its links work. */
    static Path write(Results results, List<Part> parts) throws IOException {
        Path file = Files.createDirectories(results.directory()).resolve("results.md");
        return Files.writeString(file, new ResultTable(results, true).text(parts));
    }

    private String text(List<Part> parts) throws IOException {
        StringBuilder text = new StringBuilder("Release check of commit " + results.commit());
        if (!results.firstCommit().equals(results.commit())) {
            text.append(", with the results since ").append(results.firstCommit());
        }
        text.append("\n\n");
        text.append(row("part", "result", "checks", "time", "seed", "commit", "Java", "machine", "notes"));
        text.append(row("---", "---", "--:", "--:", "--:", "---", "---", "---", "---"));
        Map<Status, Integer> counts = new EnumMap<>(Status.class);
        for (Part part : parts) {
            counts.merge(results.status(part), 1, Integer::sum);
            text.append(rows(part));
        }
        return text
                + Stream.of(Status.PASSED, Status.FAILED, Status.INCOMPLETE, Status.NOT_RUN)
                        .map(status -> counts.getOrDefault(status, 0) + " " + status.label())
                        .collect(Collectors.joining(", ", "\n", ".\n"));
    }

    private String rows(Part part) throws IOException {
        Optional<Attempt> decisive = results.decisive(part);
        if (decisive.isEmpty()) {
            return row(part.name(), Status.NOT_RUN.label(), "", "", "", "", "", "", "");
        }
        StringBuilder rows = new StringBuilder(attemptRow(part.name(), decisive.get()));
        List<Attempt> attempts = results.attempts(part);
        for (int i = 0; i < attempts.size(); i++) {
            if (!attempts.get(i).directory().equals(decisive.get().directory())) {
                rows.append(attemptRow("  (attempt " + (i + 1) + " of " + attempts.size() + ")", attempts.get(i)));
            }
        }
        return rows.toString();
    }

    private String attemptRow(String name, Attempt attempt) {
        String notes = Stream.of(attempt.note(), attempt.summary())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "))
                .replace("|", "\\|");
        Path log = attempt.directory().resolve(Attempt.LOG);
        if (linksLogs && Files.exists(log)) {
            notes += " [log](" + results.directory().relativize(log) + ")";
        }
        return row(
                name,
                attempt.status().label(),
                attempt.checks(),
                Durations.format(attempt.duration()),
                attempt.seed().value(),
                attempt.commit().substring(0, COMMIT_LENGTH),
                attempt.java(),
                attempt.machine(),
                notes.strip());
    }

    private static String row(Object... cells) {
        return String.format(Locale.ROOT, "| %-21s | %-10s | %6s | %6s | %9s | %-9s | %-7s | %-13s | %s |\n", cells);
    }
}
