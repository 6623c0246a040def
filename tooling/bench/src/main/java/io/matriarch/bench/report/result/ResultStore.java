package io.matriarch.bench.report.result;

import io.matriarch.bench.run.Implementation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Stores results in a directory, one JSON file per run, so that an interrupted report can resume. */
public final class ResultStore {
    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .build();

    private final Path directory;

    public ResultStore(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    /** Returns whether a successful result with the same sizes is stored. */
    public boolean has(String experiment, Implementation implementation, int run, boolean isQuick) throws IOException {
        Path file = file(experiment, implementation, run);
        return Files.exists(file)
                && read(file)
                        .filter(o -> o.isSuccessful() && o.isQuick() == isQuick)
                        .isPresent();
    }

    /** Stores a result atomically. */
    public void save(ExperimentResult outcome) throws IOException {
        ObjectNode root = JSON.createObjectNode();
        root.put("experiment", outcome.experiment());
        root.put("contestant", outcome.implementation().key());
        root.put("run", outcome.run());
        root.put("quick", outcome.isQuick());
        root.put("started", outcome.started());
        root.put("tookSeconds", outcome.tookSeconds());
        root.put("loadAverage", outcome.loadAverage());
        root.put("failure", outcome.failure());
        ArrayNode values = root.putArray("values");
        for (Value value : outcome.values()) {
            ObjectNode node = values.addObject();
            node.put("figure", value.metric().key());
            node.put("at", value.at());
            node.put("value", value.value());
            node.put("cpuMicros", value.cpuMicros());
        }
        Path file = file(outcome.experiment(), outcome.implementation(), outcome.run());
        Path part = file.resolveSibling(file.getFileName() + ".part");
        Files.writeString(part, JSON.writeValueAsString(root) + System.lineSeparator());
        Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns all stored results in file name order. Files from other programs or versions are ignored. */
    public List<ExperimentResult> all() throws IOException {
        List<ExperimentResult> outcomes = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file :
                    files.filter(f -> f.toString().endsWith(".json")).sorted().toList()) {
                read(file).ifPresent(outcomes::add);
            }
        }
        return outcomes;
    }

    private Path file(String experiment, Implementation implementation, int run) {
        return directory.resolve(experiment + "-" + implementation.key() + "-" + run + ".json");
    }

    private static Optional<ExperimentResult> read(Path file) throws IOException {
        JsonNode root;
        try {
            root = JSON.readTree(Files.readAllBytes(file));
        } catch (JacksonException e) {
            throw new IOException(file + " is not JSON: " + e.getOriginalMessage(), e);
        }
        Optional<Implementation> implementation = Arrays.stream(Implementation.values())
                .filter(c -> c.key().equals(root.path("contestant").asString("")))
                .findFirst();
        if (implementation.isEmpty()) {
            return Optional.empty();
        }
        List<Value> values = new ArrayList<>();
        for (JsonNode node : root.path("values")) {
            Arrays.stream(ReportMetric.values())
                    .filter(f -> f.key().equals(node.path("figure").asString("")))
                    .forEach(f -> values.add(new Value(
                            f,
                            node.path("at").asDouble(0),
                            node.path("value").asDouble(0),
                            node.path("cpuMicros").asDouble(0))));
        }
        return Optional.of(new ExperimentResult(
                root.path("experiment").asString(""),
                implementation.get(),
                root.path("run").asInt(0),
                root.path("quick").asBoolean(false),
                root.path("started").asString(""),
                root.path("tookSeconds").asDouble(0),
                root.path("loadAverage").asDouble(0),
                values,
                root.path("failure").asString("")));
    }
}
