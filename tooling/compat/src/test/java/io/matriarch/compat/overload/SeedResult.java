package io.matriarch.compat.overload;

import io.matriarch.server.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of one trial, which is one line of JSON in a results file.
 *
 * @param completedLoad whether the servers and the bystanders survived until the end of the load
 * @param outcomes the worst outcome of each group of clients
 * @param limits how often each limit was observed by a client or logged
 * @param largeClose null unless one session owned the whole filling
 */
record SeedResult(
        long seed,
        int servers,
        String scenario,
        boolean completedLoad,
        Map<String, Outcome> outcomes,
        Map<String, Long> limits,
        Timing timing,
        @Nullable LargeClose largeClose) {

    /** The bystanders' highest latency, and the state of the machine during the trial. */
    record Timing(
            long elapsedMillis,
            long slowestMillis,
            String slowestRequest,
            long stallMillis,
            long serverCpuMillis,
            long generatorCpuMillis,
            long otherCpuPercent) {
        static final long BOUND_MILLIS = 2000;

        boolean exceedsBound() {
            return slowestMillis > BOUND_MILLIS;
        }

        /** Returns whether the latency exceeds the bound even without the generator's stall and the CPU share of other processes. */
        boolean exceedsBoundWithoutStarvation() {
            return withoutStarvation(slowestMillis) > BOUND_MILLIS;
        }

        long withoutStarvation(long latencyMillis) {
            return (latencyMillis - stallMillis) * (100 - otherCpuPercent) / 100;
        }
    }

    static List<SeedResult> read(Path file) throws IOException {
        List<SeedResult> results = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            results.add(Json.MAPPER.readValue(line, SeedResult.class));
        }
        return results;
    }

    void appendTo(Path file) throws IOException {
        Files.writeString(
                file,
                Json.MAPPER.writeValueAsString(this) + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    boolean hasLateClose() {
        return largeClose != null && largeClose.blockedMillis() > Timing.BOUND_MILLIS;
    }

    SeedResult with(LargeClose close) {
        return new SeedResult(seed, servers, scenario, completedLoad, outcomes, limits, timing, close);
    }

    /** Describes the clients with this status. */
    List<String> describe(Outcome.Status status) {
        return outcomes.entrySet().stream()
                .filter(entry -> entry.getValue().status() == status)
                .map(entry -> entry.getKey() + ": " + entry.getValue().detail())
                .toList();
    }

    /** Returns false for a control that a busy machine may have aborted, because it would excuse every limited client. */
    boolean decidesComparison() {
        return completedLoad || outcomes.containsKey("server") || timing.otherCpuPercent() < 60;
    }

    /** Returns the clients that were limited here, but served in the control. */
    List<String> worseThan(SeedResult control) {
        if (!scenario.equals(control.scenario)) {
            throw new IllegalArgumentException("The control has another scenario for seed " + seed
                    + ": run it again with this version of the generator.");
        }
        return outcomes.keySet().stream()
                .filter(client -> outcomes.get(client).status() == Outcome.Status.LIMITED)
                .filter(client -> control.completedLoad && Outcome.SERVED.equals(control.outcomes.get(client)))
                .toList();
    }
}
