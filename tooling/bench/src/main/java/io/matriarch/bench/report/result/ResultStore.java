package io.matriarch.bench.report.result;

import io.matriarch.bench.run.Implementation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Stores results in a directory, one JSON file per run, so that an interrupted report can resume. */
public final class ResultStore {
    private final Path directory;

    public ResultStore(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    /** Returns whether a successful result with the same sizes is stored. */
    public boolean has(String experiment, Implementation implementation, int run, boolean isQuick) throws IOException {
        Path file = file(experiment, implementation, run);
        if (!Files.exists(file)) {
            return false;
        }
        ExperimentResult stored = read(file);
        return stored.isSuccessful() && stored.isQuick() == isQuick;
    }

    /** Stores a result atomically. */
    public void save(ExperimentResult outcome) throws IOException {
        Path file = file(outcome.experiment(), outcome.implementation(), outcome.run());
        Path part = file.resolveSibling(file.getFileName() + ".part");
        Files.write(part, JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsBytes(outcome));
        Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns all stored results in file name order. */
    public List<ExperimentResult> all() throws IOException {
        List<ExperimentResult> outcomes = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file :
                    files.filter(f -> f.toString().endsWith(".json")).sorted().toList()) {
                outcomes.add(read(file));
            }
        }
        return outcomes;
    }

    private Path file(String experiment, Implementation implementation, int run) {
        return directory.resolve(experiment + "-" + implementation.key() + "-" + run + ".json");
    }

    private static ExperimentResult read(Path file) throws IOException {
        try {
            return JsonMapper.shared()
                    .readerFor(ExperimentResult.class)
                    .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(Files.readAllBytes(file));
        } catch (JacksonException e) {
            throw new IOException(
                    "Cannot read the result " + file + " (" + e.getOriginalMessage() + "): use a new directory.", e);
        }
    }
}
