package io.matriarch.compat.overload;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Judges the results of a long run against the latency bound and the control, and prints them. */
final class OverloadReport {
    private final Consumer<String> out;
    private final List<SeedResult> controls;
    private final List<SeedResult> results = new ArrayList<>();
    private final List<Long> failed = new ArrayList<>();
    private final List<Long> inconclusive = new ArrayList<>();
    private final List<Long> uncompared = new ArrayList<>();
    private final Map<String, List<Long>> counts = new TreeMap<>();

    OverloadReport(Consumer<String> out, List<SeedResult> controls) {
        this.out = out;
        this.controls = controls;
    }

    /** Judges one seed and prints its line. */
    void add(SeedResult result) {
        results.add(result);
        SeedResult.Timing timing = result.timing();
        List<String> notes = new ArrayList<>(result.describe(Outcome.Status.FAILED));
        Optional<SeedResult> control = controls.stream()
                .filter(other -> other.seed() == result.seed() && other.servers() == result.servers())
                .filter(SeedResult::decidesComparison)
                .reduce((first, last) -> last);
        control.ifPresent(other -> result.worseThan(other).forEach(client -> notes.add("ZooKeeper serves " + client)));
        count(
                "control: "
                        + control.map(other -> other.completedLoad() ? "completed the load" : "failed")
                                .orElse("none"),
                1);
        LargeClose close = result.largeClose();
        Verdict closing = close != null && result.hasLateClose() ? close.judge(timing) : Verdict.OK;
        Scenario scenario = Scenario.of(result.seed());
        boolean hasBound = scenario.burstEvents() <= EventBurst.MAX_TIMELY_EVENTS;
        String verdict = "ok";
        if (!notes.isEmpty() || (hasBound && timing.exceedsBoundWithoutStarvation()) || closing == Verdict.FAILED) {
            verdict = "FAILED";
            failed.add(result.seed());
        } else if ((hasBound && timing.exceedsBound()) || closing == Verdict.INCONCLUSIVE) {
            verdict = "STARVED";
            inconclusive.add(result.seed());
        }
        if (timing.exceedsBound()) {
            notes.add("late: " + timing.slowestRequest());
        }
        if (!hasBound) {
            notes.add("no latency bound for a burst of " + scenario.burstEvents() + " events");
            count("burst without a latency bound", 1);
        }
        if (close != null) {
            notes.add(close.describe());
        }
        if (result.completedLoad()) {
            List<String> limited = result.describe(Outcome.Status.LIMITED);
            if (!limited.isEmpty() && control.isEmpty() && !scenario.filling().isFull()) {
                uncompared.add(result.seed());
            }
            limited.forEach(client -> notes.add("limited " + client));
            limited.stream()
                    .map(client -> client.replaceFirst("\\d+:", ":"))
                    .distinct()
                    .forEach(kind -> count("limited " + kind, 1));
        }
        if (result.outcomes().containsKey("server")) {
            count("server died", 1);
        }
        result.limits().forEach(this::count);
        out.accept(String.format(
                Locale.ROOT,
                "seed %3d %-7s %4.1f s, CPU %.1f+%.1f s, latency %4d ms, stall %3d ms, other CPU %2d%%  %s",
                result.seed(),
                verdict,
                timing.elapsedMillis() / 1e3,
                timing.serverCpuMillis() / 1e3,
                timing.generatorCpuMillis() / 1e3,
                timing.slowestMillis(),
                timing.stallMillis(),
                timing.otherCpuPercent(),
                String.join("; ", notes)));
    }

    /** Prints the summary and returns the exit code. */
    int finish() {
        out.accept("seeds   times  limit or situation");
        counts.forEach((name, perSeed) -> out.accept(String.format(
                Locale.ROOT,
                "%5d %7d  %s",
                perSeed.size(),
                perSeed.stream().mapToLong(Long::longValue).sum(),
                name)));
        long slowest = results.stream()
                .mapToLong(result -> result.timing().slowestMillis())
                .max()
                .orElse(0);
        out.accept(results.size() + " seeds; highest latency " + slowest + " ms; " + list(failed, "failed") + "; "
                + list(inconclusive, "starved") + "; " + list(uncompared, "need a control"));
        if (!failed.isEmpty()) {
            return 1;
        }
        return inconclusive.isEmpty() && uncompared.isEmpty() ? 0 : 3;
    }

    private void count(String name, long times) {
        counts.computeIfAbsent(name, key -> new ArrayList<>()).add(times);
    }

    private static String list(List<Long> seeds, String verdict) {
        return seeds.size() + " " + verdict
                + (seeds.isEmpty()
                        ? ""
                        : seeds.stream().map(String::valueOf).collect(Collectors.joining(",", " (--seeds ", ")")));
    }
}
