package io.matriarch.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The attempts of one commit, in {@code results/COMMIT/PART/TIME}, and their table. */
final class Results {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final String commit;
    private final Path directory;

    Results(Path stateDirectory, String commit) {
        this.commit = commit;
        this.directory = stateDirectory.resolve("results").resolve(commit);
    }

    Path newAttemptDirectory(Part part) throws IOException {
        Path parent = Files.createDirectories(directory.resolve(part.name()));
        return Files.createDirectory(parent.resolve(TIME.format(Instant.now())));
    }

    /** Returns the attempt that counts: the latest of those with the highest status. */
    Optional<Attempt> decisive(Part part) throws IOException {
        return attempts(part).stream().max(Comparator.comparing(Attempt::status).thenComparing(Attempt::directory));
    }

    Status status(Part part) throws IOException {
        return decisive(part).map(Attempt::status).orElse(Status.NOT_RUN);
    }

    /** Writes the table beside the attempts, so that its links work. */
    Path writeTable(List<Part> parts) throws IOException {
        return Files.writeString(Files.createDirectories(directory).resolve("results.md"), table(parts, true));
    }

    /** Formats a Markdown table that is also readable in a terminal. */
    String table(List<Part> parts, boolean linksLogs) throws IOException {
        StringBuilder text = new StringBuilder("Release check of commit " + commit + "\n\n");
        text.append(row("part", "result", "checks", "time", "seed", "Java", "notes"));
        text.append(row("---", "---", "--:", "--:", "--:", "---", "---"));
        Map<Status, Integer> counts = new TreeMap<>();
        for (Part part : parts) {
            counts.merge(status(part), 1, Integer::sum);
            text.append(partRow(part, linksLogs));
        }
        return text
                + Stream.of(Status.PASSED, Status.FAILED, Status.INCOMPLETE, Status.NOT_RUN)
                        .map(status -> counts.getOrDefault(status, 0) + " " + status.label())
                        .collect(Collectors.joining(", ", "\n", ".\n"));
    }

    private String partRow(Part part, boolean linksLog) throws IOException {
        Optional<Attempt> decisive = decisive(part);
        if (decisive.isEmpty()) {
            return row(part.name(), Status.NOT_RUN.label(), "", "", "", "", "");
        }
        Attempt attempt = decisive.get();
        List<String> history =
                attempts(part).stream().map(each -> each.status().label()).toList();
        String notes = attempt.note().replace("|", "\\|");
        if (history.size() > 1 && attempt.status() != Status.NOT_RUN) {
            notes += " (attempts: " + String.join(", ", history) + ")";
        }
        if (linksLog) {
            notes += " [log](" + directory.relativize(attempt.directory().resolve(Attempt.LOG)) + ")";
        }
        return row(
                part.name(),
                attempt.status().label(),
                attempt.checks(),
                Durations.format(attempt.duration()),
                attempt.seed(),
                attempt.java(),
                notes.strip());
    }

    private static String row(Object... cells) {
        return String.format(Locale.ROOT, "| %-21s | %-10s | %6s | %6s | %9s | %-7s | %s |\n", cells);
    }

    private List<Attempt> attempts(Part part) throws IOException {
        List<Attempt> attempts = new ArrayList<>();
        if (Files.isDirectory(directory.resolve(part.name()))) {
            try (Stream<Path> entries = Files.list(directory.resolve(part.name()))) {
                for (Path entry : entries.sorted().toList()) {
                    if (Files.exists(entry.resolve(Attempt.FILE))) {
                        attempts.add(Attempt.read(entry, commit));
                    }
                }
            }
        }
        return attempts;
    }
}
