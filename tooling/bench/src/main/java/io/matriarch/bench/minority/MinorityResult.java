package io.matriarch.bench.minority;

import java.time.Duration;
import java.util.Optional;

/**
 * The results of one case.
 * @param busyShare the part of the fault's duration in which the limited resource was busy, for the least affected member
 * @param rejoin the time from the end of the fault until the members had the writes acknowledged until then; empty on timeout
 * @param failure the reason why the case failed, whatever its rate and latency
 */
record MinorityResult(
        MinorityCase of,
        PhaseResult healthy,
        PhaseResult faulty,
        double busyShare,
        Optional<Duration> rejoin,
        Optional<String> failure) {
    private static final double MIN_RATE_RATIO = 0.9;
    private static final double MAX_P99_RATIO = 2;

    String verdict() {
        if (failure.isPresent()) {
            return "failed: " + failure.get();
        } else if (of.kind() == MinorityCase.Kind.NECESSARY) {
            return faulty.writesPerSecond() > 0 ? "met: none lost" : "missed: no writes";
        } else if (faulty.writesPerSecond() < MIN_RATE_RATIO * healthy.writesPerSecond()) {
            return "missed: rate";
        } else if (Math.min(healthy.samples(), faulty.samples()) < PhaseResult.MIN_SAMPLES) {
            return "too few samples";
        }
        return faulty.p99Millis() > MAX_P99_RATIO * healthy.p99Millis() ? "missed: p99" : "met";
    }
}
