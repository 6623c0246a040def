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
import java.util.Optional;
import java.util.stream.Stream;

/** The attempts of one commit, or of the commits since an earlier one, in {@code results/COMMIT/PART/TIME}. */
final class Results {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path root;
    private final List<String> commits;

    /** The commits are in order, and the last is the one under test. */
    Results(Path stateDirectory, List<String> commits) {
        this.root = stateDirectory.resolve("results");
        this.commits = List.copyOf(commits);
    }

    String firstCommit() {
        return commits.get(0);
    }

    String commit() {
        return commits.get(commits.size() - 1);
    }

    Path directory() {
        return root.resolve(commit());
    }

    Path newAttemptDirectory(Part part) throws IOException {
        Path parent = Files.createDirectories(directory().resolve(part.name()));
        return Files.createDirectory(parent.resolve(TIME.format(Instant.now())));
    }

    /** Returns the attempt that counts: at the newest commit that has a result, the latest of those with the highest status. */
    Optional<Attempt> decisive(Part part) throws IOException {
        return attempts(part).stream()
                .max(Comparator.comparing((Attempt attempt) -> attempt.status() != Status.NOT_RUN)
                        .thenComparing(attempt -> commits.indexOf(attempt.commit()))
                        .thenComparing(Attempt::status)
                        .thenComparing(Attempt::directory));
    }

    Status status(Part part) throws IOException {
        return decisive(part).map(Attempt::status).orElse(Status.NOT_RUN);
    }

    /** Returns the attempts of all commits, oldest first. */
    List<Attempt> attempts(Part part) throws IOException {
        List<Attempt> attempts = new ArrayList<>();
        for (String commit : commits) {
            attempts.addAll(attempts(part, commit));
        }
        return attempts;
    }

    List<Attempt> attempts(Part part, String commit) throws IOException {
        List<Attempt> attempts = new ArrayList<>();
        Path parent = root.resolve(commit).resolve(part.name());
        if (Files.isDirectory(parent)) {
            try (Stream<Path> entries = Files.list(parent)) {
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
