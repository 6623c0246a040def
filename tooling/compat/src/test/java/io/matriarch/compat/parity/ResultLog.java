package io.matriarch.compat.parity;

import io.matriarch.server.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A file with one {@link TrialResult} per line, appended as the trials finish. Thread-safe. */
final class ResultLog {

    private final Path file;
    private final List<TrialResult> results = new ArrayList<>();

    /** Reads the file, if it exists. A last line without its end is from an interrupted run, and is ignored. */
    ResultLog(Path file) throws IOException {
        this.file = file;
        String text = Files.exists(file) ? Files.readString(file) : "";
        for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
            results.add(Json.MAPPER.readValue(line, TrialResult.class));
        }
    }

    /** Prepares the file for more results. Removes the trials that left a sequence inconclusive, so that they run again. */
    synchronized void resume(int maxAttempts) throws IOException {
        Set<String> inconclusive = results.stream()
                .filter(result -> !result.product().equals(ServerBuild.REFERENCE))
                .filter(result -> comparison(result.sequence(), result.product(), maxAttempts)
                                .judgment()
                        == ParityComparison.Judgment.INCONCLUSIVE)
                .map(TrialResult::sequence)
                .collect(Collectors.toSet());
        results.removeIf(result -> inconclusive.contains(result.sequence()) && result.provesNothing());
        List<String> lines = new ArrayList<>();
        for (TrialResult result : results) {
            lines.add(Json.MAPPER.writeValueAsString(result));
        }
        Path rewritten = Files.write(file.resolveSibling(file.getFileName() + ".new"), lines);
        Files.move(rewritten, file, StandardCopyOption.ATOMIC_MOVE);
    }

    synchronized void add(TrialResult result) {
        try {
            Files.writeString(
                    file,
                    Json.MAPPER.writeValueAsString(result) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
        results.add(result);
    }

    /** Looks up a sequence by its text, because a seed means another sequence once the generator changes. */
    synchronized Optional<TrialResult> find(String sequence, String product, int attempt) {
        return results.stream()
                .filter(result -> result.sequence().equals(sequence)
                        && result.product().equals(product)
                        && result.attempt() == attempt)
                .findFirst();
    }

    synchronized List<TrialResult> all() {
        return List.copyOf(results);
    }

    /** Returns the comparison of the attempts that both products have finished. */
    ParityComparison comparison(String sequence, String product, int maxAttempts) {
        List<ParityComparison.Attempt> attempts = new ArrayList<>();
        for (int attempt = 1; attempt <= maxAttempts; attempt++) {
            Optional<TrialResult> reference = find(sequence, ServerBuild.REFERENCE, attempt);
            Optional<TrialResult> candidate = find(sequence, product, attempt);
            if (reference.isPresent() && candidate.isPresent()) {
                attempts.add(new ParityComparison.Attempt(reference.get(), candidate.get()));
            }
        }
        return new ParityComparison(attempts, maxAttempts);
    }
}
