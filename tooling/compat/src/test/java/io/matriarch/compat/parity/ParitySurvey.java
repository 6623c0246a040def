package io.matriarch.compat.parity;

import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs the trials that a comparison needs, unless their results are already known. Thread-safe. */
final class ParitySurvey {
    private final SharedFixtures fixtures;
    private final ServerBuild reference;
    private final ResultLog results;
    private final Optional<ResultLog> control;
    private final Path logs;
    private final int maxAttempts;

    /**
     * First attempts share the machine, and each repetition has it alone. Parallel jobs run the same product at about the same time, so a
     * neighbor's load would otherwise confirm the difference that it has caused.
     */
    private final ReadWriteLock machine = new ReentrantReadWriteLock(true);

    ParitySurvey(SharedFixtures fixtures, ServerBuild reference, ResultLog results, ParityOptions options)
            throws IOException {
        this.fixtures = fixtures;
        this.reference = reference;
        this.results = results;
        control = options.control.isPresent() ? Optional.of(new ResultLog(options.control.get())) : Optional.empty();
        logs = options.directory.resolve("logs");
        maxAttempts = options.attempts;
        if (Stream.concat(Stream.of(results), control.stream())
                .flatMap(log -> log.all().stream())
                .anyMatch(result -> result.hasLightJit() != options.hasLightJit)) {
            throw new IllegalArgumentException(
                    "The results in --dir or --control differ from this run in --light-jit.");
        }
        results.resume(maxAttempts);
    }

    /** Runs both products until {@code needsAttempt} is false, or the attempts are used up. */
    ParityComparison compare(
            String name, EventSequence sequence, ServerBuild candidate, Predicate<ParityComparison> needsAttempt) {
        ParityComparison comparison = results.comparison(sequence.toString(), candidate.name(), maxAttempts);
        // A resumed run can have gaps in its attempts.
        for (int attempt = 1;
                attempt <= maxAttempts && (comparison.attempts().isEmpty() || needsAttempt.test(comparison));
                attempt++) {
            Lock turn = attempt == 1 ? machine.readLock() : machine.writeLock();
            turn.lock();
            try {
                run(name, sequence, reference, attempt);
                run(name, sequence, candidate, attempt);
            } finally {
                turn.unlock();
            }
            comparison = results.comparison(sequence.toString(), candidate.name(), maxAttempts);
        }
        return comparison;
    }

    void deleteLogs(String name, ServerBuild build) {
        ChildProcesses.delete(logs.resolve(name).resolve(build.name()).toFile());
    }

    private void run(String name, EventSequence sequence, ServerBuild build, int attempt) {
        if (results.find(sequence.toString(), build.name(), attempt).isPresent()) {
            return;
        }
        Optional<TrialResult> known = control.filter(earlier -> build.equals(reference))
                .flatMap(earlier -> earlier.find(sequence.toString(), build.name(), attempt))
                .filter(result -> result.hasValues() && !result.wasStarved());
        Path directory = logs.resolve(name).resolve(build.name()).resolve("attempt-" + attempt);
        try {
            results.add(
                    known.isPresent()
                            ? known.get()
                            : new SequenceTrial(fixtures, build, sequence, directory).run(name, attempt));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
