package io.matriarch.sim.world;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Checks the {@code expect} commands of a scenario. They state its outcome, and regenerating the transcript does not change them. */
final class ScenarioExpectations {
    /** Five times initLimit, so that a server that is going to join or to give up has done so. */
    private static final long STABLE_MILLIS = 10_000;

    private final ScenarioEnsemble ensemble;
    private final ScenarioTranscript transcript;
    private final Map<String, List<String>> writes = new HashMap<>();

    ScenarioExpectations(ScenarioEnsemble ensemble, ScenarioTranscript transcript) {
        this.ensemble = ensemble;
        this.transcript = transcript;
    }

    void nameWrites(String name, List<String> paths) {
        writes.put(name, paths);
    }

    boolean isMet(ScenarioLine line) {
        return switch (line.word()) {
            case "serving" -> areServing(line.accept("none") ? List.of() : ensemble.hosts(line));
            case "sync" ->
                transcript
                        .lastSyncOf(ensemble.host(line.skip("of")).sid())
                        .equals(line.skip("by").rest());
            case "all" -> {
                List<String> paths = paths(line);
                yield holdsOn(line, host -> paths.stream().allMatch(path -> isInTree(host, path)));
            }
            case "none" -> {
                List<String> paths = paths(line);
                yield holdsOn(line, host -> paths.stream().noneMatch(path -> isInTree(host, path)));
            }
            case "copy" -> {
                List<String> paths = paths(line);
                yield holdsOn(line, host -> paths.stream().allMatch(path -> isInCopy(host, path)));
            }
            case "alert" ->
                holdsOn(
                        line,
                        host -> !host.peer().status().integrity().warnings().isEmpty());
            default -> throw line.invalid("expected serving, sync, all, none, copy or alert");
        };
    }

    /** Whether exactly these servers come to serve, and stay so. No other server may start to serve on the way. */
    private boolean areServing(List<SimHost> expected) {
        List<SimHost> allowed = new ArrayList<>(expected);
        allowed.addAll(serving());
        BooleanSupplier isReached = () -> serving().size() == expected.size() && expected.containsAll(serving());
        ensemble.runUntil(
                ScenarioEnsemble.LIMIT_MILLIS, () -> isReached.getAsBoolean() || !allowed.containsAll(serving()));
        return !ensemble.runUntil(STABLE_MILLIS, () -> !isReached.getAsBoolean());
    }

    private List<SimHost> serving() {
        return ensemble.world.hosts().stream().filter(World::isServing).toList();
    }

    private List<String> paths(ScenarioLine line) {
        String name = line.skip("of").word();
        List<String> paths = writes.getOrDefault(name, List.of());
        line.require(!paths.isEmpty(), "no acknowledged writes are named '" + name + "'");
        return paths;
    }

    private boolean holdsOn(ScenarioLine line, Predicate<SimHost> condition) {
        return ensemble.hosts(line.skip("on")).stream().allMatch(host -> host.isUp() && condition.test(host));
    }

    private static boolean isInTree(SimHost host, String path) {
        return host.server().tree().find(path) != null;
    }

    /** Copies are in subdirectories of version-2. Both logs and snapshots store a path after its length. */
    private static boolean isInCopy(SimHost host, String path) {
        String stored = (char) path.length() + path;
        return host.disk().durableImage().entrySet().stream()
                .filter(file -> file.getKey().matches(HostStorage.EPOCH_DIRECTORY + "/.+/.+"))
                .map(Map.Entry::getValue)
                .map(bytes -> new String(bytes.array(), bytes.offset(), bytes.length(), StandardCharsets.ISO_8859_1))
                .anyMatch(content -> content.contains(stored));
    }
}
