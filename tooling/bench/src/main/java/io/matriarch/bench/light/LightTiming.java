package io.matriarch.bench.light;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The lengths of the phases of the light workload.
 * @param duration the measurement time under load, and again without load; null for the default of each phase
 * @param isQuick whether the unmeasured phases are shortened for a smoke test
 */
public record LightTiming(@Nullable Duration duration, boolean isQuick) {
    /** Three of ZooKeeper's ticks, so that its periodic work counts equally wherever the measurement starts. */
    private static final Duration DEFAULT_IDLE = Duration.ofSeconds(6);

    Duration load(LightState state) {
        return duration == null ? state.defaultDuration() : duration;
    }

    Duration idle() {
        return duration == null ? DEFAULT_IDLE : duration;
    }

    /** The default equals half an hour of the paced load. */
    int agingRequests() {
        return isQuick ? 2_000 : 180_000;
    }

    /** Returns the time for the servers to finish the compilations that aging has queued. */
    Duration pauseAfterAging() {
        return Duration.ofMillis(isQuick ? 200 : 5000);
    }

    /** Returns the time for the servers to finish the work that the load and the closed session have caused. */
    Duration pauseBeforeIdle() {
        return Duration.ofMillis(isQuick ? 200 : 1000);
    }

    /** Returns the time for one ensemble, without its start, aging and failover. */
    Duration minimum(LightState state) {
        Duration common = load(state).plus(pauseBeforeIdle()).plus(idle());
        return state == LightState.AGED ? common.plus(pauseAfterAging()) : common;
    }
}
