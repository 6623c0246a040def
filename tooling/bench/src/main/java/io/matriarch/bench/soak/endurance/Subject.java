package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server, the backup or the fleet, with its measurements in the current phase. */
final class Subject {
    private static final int SUSPECTS = 5;
    private static final int LOG_LINE_CHARS = 80;

    interface Source<T> {
        T get() throws IOException;
    }

    final String name;

    /** The directory with the process's files, whose subdirectory "logs" has its log. */
    final Path home;

    private final Source<Long> pid;
    private final Source<List<String>> series;
    private final List<Map<Measure, Map<String, Long>>> samples = new ArrayList<>();
    private final Map<Long, Duration> cpuByPid = new HashMap<>();
    private Map<String, Long> loggedSoFar = Map.of();

    /** The process that must live through the phase, or null if the phase restarts it. */
    private @Nullable Long lastingPid;

    Subject(String name, Path home, Source<Long> pid, Source<List<String>> series) {
        this.name = name;
        this.home = home;
        this.pid = pid;
        this.series = series;
    }

    long pid() throws IOException {
        return pid.get();
    }

    void startPhase(boolean isRestarted) throws IOException {
        samples.clear();
        lastingPid = isRestarted ? null : pid.get();
    }

    /** Measures after a cycle. Warm-up cycles are measured too and then discarded, because measuring has effects of its own. */
    void measure(boolean isWarmUp, Path scratch) throws IOException {
        Map<Measure, Map<String, Long>> sample = new EnumMap<>(Measure.class);
        if (lastingPid != null) {
            Checks.require(lastingPid.equals(pid.get()), "%s has restarted", name);
            sample.put(
                    Measure.METRIC_SERIES,
                    series.get().stream().collect(Collectors.groupingBy(one -> one, Collectors.counting())));
            sample.putAll(ProcessMeter.measure(lastingPid, scratch));
        }
        Map<String, Long> logged = logLines();
        sample.put(Measure.LOG_LINES, difference(loggedSoFar, logged));
        loggedSoFar = logged;
        FileUsage files = FileUsage.of(home);
        Checks.require(files.violations().isEmpty(), "the files of %s exceed a limit: %s", name, files.violations());
        sample.put(Measure.FILES, files.counted());
        if (!isWarmUp) {
            samples.add(sample);
        }
    }

    List<Growth> growth(Phase phase) {
        return samples.get(0).keySet().stream()
                .map(measure -> new Growth(
                        phase,
                        name,
                        measure,
                        samples.stream()
                                .map(sample -> total(parts(sample, measure)))
                                .toList()))
                .toList();
    }

    /** Returns the classes, mappings, threads, series, lines or files that grew most from the first measured cycle to the last. */
    List<String> suspects(Measure measure) {
        return difference(parts(samples.get(0), measure), parts(samples.get(samples.size() - 1), measure))
                .entrySet()
                .stream()
                .filter(entry -> entry.getValue() > 0)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(SUSPECTS)
                .map(entry -> "+" + entry.getValue() + " " + entry.getKey())
                .toList();
    }

    /** Returns the CPU time of this subject's processes, each as of the last call during its life. */
    Duration cpuTime() throws IOException {
        long current = pid.get();
        ProcessHandle.of(current)
                .flatMap(process -> process.info().totalCpuDuration())
                .ifPresent(time -> cpuByPid.put(current, time));
        return cpuByPid.values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    List<Path> logFiles() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("logs"))) {
            return files.toList();
        }
    }

    /** Counts the lines by their start, without numbers. */
    private Map<String, Long> logLines() throws IOException {
        Map<String, Long> counts = new HashMap<>();
        Pattern number = Pattern.compile("(0x\\p{XDigit}+|[-\\d:.TZ]*\\d)");
        for (Path file : logFiles()) {
            try (Stream<String> lines = Files.lines(file)) {
                lines.map(line -> number.matcher(line.substring(0, Math.min(line.length(), LOG_LINE_CHARS)))
                                .replaceAll("N"))
                        .forEach(line -> counts.merge(line, 1L, Long::sum));
            }
        }
        return counts;
    }

    private static Map<String, Long> parts(Map<Measure, Map<String, Long>> sample, Measure measure) {
        return Objects.requireNonNull(sample.get(measure));
    }

    private static long total(Map<String, Long> parts) {
        return parts.values().stream().mapToLong(Long::longValue).sum();
    }

    private static Map<String, Long> difference(Map<String, Long> before, Map<String, Long> after) {
        Map<String, Long> difference = new TreeMap<>(after);
        difference.replaceAll((name, value) -> value - before.getOrDefault(name, 0L));
        return difference;
    }
}
