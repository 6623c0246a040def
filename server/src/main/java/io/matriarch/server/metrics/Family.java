package io.matriarch.server.metrics;

import java.util.List;
import java.util.Map;

/**
 * A metric family: the samples of one metric at one instant, for all label values.
 *
 * @param name the Prometheus name, without a prefix
 * @param help a one-line description without a final period
 */
public record Family(String name, Type type, String help, List<Sample> samples) {
    /** The Prometheus metric type. */
    public enum Type {
        COUNTER,
        GAUGE,
        /** A summary with count and sum only. */
        TOTALS,
        /** A summary with count, sum and median. */
        SUMMARY,
        /** A summary that also has p90 and p99. */
        DETAILED_SUMMARY
    }

    /** A value with its labels. Most samples have no labels. */
    public record Sample(Map<String, String> labels, Value value) {}

    /** A single number or a distribution. */
    public sealed interface Value {}

    /** A single integer or floating-point number. */
    public record Amount(Number number) implements Value {}

    record Spread(Distribution distribution) implements Value {}

    /** Returns a gauge without labels. */
    static Family gauge(String name, String help, Number value) {
        return new Family(name, Type.GAUGE, help, List.of(new Sample(Map.of(), new Amount(value))));
    }

    /** Returns a counter without labels, for a value that is maintained elsewhere. */
    static Family counter(String name, String help, Number value) {
        return new Family(name, Type.COUNTER, help, List.of(new Sample(Map.of(), new Amount(value))));
    }
}
