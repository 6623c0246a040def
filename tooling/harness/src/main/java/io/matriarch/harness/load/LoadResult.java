package io.matriarch.harness.load;

import java.time.Duration;
import org.HdrHistogram.Histogram;

/**
 * The results of the measured part of a load.
 * @param elapsed the measurement time
 * @param clientCpu the CPU time that this process used
 * @param latencies nanoseconds from sending a request to reading its response
 * @param errors the number of error responses, which are excluded from the latencies
 */
public record LoadResult(Duration elapsed, Duration clientCpu, Histogram latencies, long errors) {
    /** Returns the successful responses per second. */
    public double perSecond() {
        return latencies.getTotalCount() / seconds(elapsed);
    }

    /** Returns the average number of CPUs that this process used. At 1.0, the load generator is the bottleneck. */
    public double clientCpus() {
        return seconds(clientCpu) / seconds(elapsed);
    }

    /** Returns the latency in milliseconds at this percentile. */
    public double latencyMillis(double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1e6;
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }
}
