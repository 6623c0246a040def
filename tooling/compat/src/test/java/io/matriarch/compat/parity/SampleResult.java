package io.matriarch.compat.parity;

import io.matriarch.compat.parity.ParityComparison.Attempt;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Builds the results of imaginary trials. Outcomes that are not set are zero. */
final class SampleResult {
    static final String SEQUENCE =
            "voters=3 observers=0 tls=none tick=500 latency=0 members=zoo.cfg: replace-disk(at=leader); restart(at=leader)";

    private final Map<UserOutcome, Double> values = new EnumMap<>(UserOutcome.class);
    private final List<Map<UserOutcome, Double>> steps = new ArrayList<>();
    private long stallMillis;
    private String sequence = SEQUENCE;

    static SampleResult result(UserOutcome outcome, double value) {
        return new SampleResult().and(outcome, value);
    }

    static Attempt attempt(SampleResult reference, SampleResult candidate) {
        return new Attempt(reference.on(ServerBuild.REFERENCE), candidate.on("matriarch"));
    }

    SampleResult and(UserOutcome outcome, double value) {
        values.put(outcome, value);
        return this;
    }

    SampleResult step(UserOutcome outcome, double seconds) {
        return step(Map.of(outcome, seconds));
    }

    SampleResult step(Map<UserOutcome, Double> downtime) {
        steps.add(downtime);
        downtime.forEach((outcome, seconds) -> values.merge(outcome, seconds, Double::sum));
        return this;
    }

    SampleResult of(String text) {
        sequence = text;
        return this;
    }

    SampleResult starved() {
        stallMillis = TrialResult.MAX_STALL_MILLIS + 1;
        return this;
    }

    TrialResult on(String product) {
        return new TrialResult(
                "seed-1",
                sequence,
                product,
                false,
                1,
                values,
                steps,
                new TrialResult.Cost(30, 10, stallMillis, 1),
                "logs/1");
    }
}
