package io.matriarch.server.metrics;

import io.matriarch.server.metrics.Family.Amount;
import io.matriarch.server.metrics.Family.Sample;
import io.matriarch.server.metrics.Family.Spread;
import io.matriarch.server.metrics.Family.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The metrics registry of one server. A component registers each metric once and then updates it:
 *
 * <pre>{@code
 * Counter errors = metrics.counter("snapshot_error_count", "failed HTTP snapshot requests");
 * errors.increment();
 * }</pre>
 *
 * A metric is exported only after it is registered. Metrics that also exist in ZooKeeper have the same name. All other names start with
 * {@code matriarch_}.
 */
public final class Metrics {
    /** Compat: the only label name that ZooKeeper uses. */
    static final String LABEL = "key";

    /**
     * The number of checks for which a deleted top-level znode keeps its metrics. A write is measured before it is applied, and a znode such
     * as Kafka's {@code /controller} is deleted and created again.
     */
    static final int NAMESPACE_CHECKS = 5;

    private final Periods periods = new Periods();
    private final Map<String, Supplier<@Nullable Family>> registered = new ConcurrentSkipListMap<>();
    private final Map<String, Runnable> resets = new ConcurrentSkipListMap<>();
    private final Map<String, Counter> countingGauges = new ConcurrentSkipListMap<>();
    private final List<Keyed<?>> perNamespace = new CopyOnWriteArrayList<>();

    /** Registers a thread-safe counter. */
    public Counter counter(String name, String help) {
        Counter counter = new Counter();
        resets.put(name, counter::reset);
        return single(name, Family.Type.COUNTER, help, counter, each -> new Amount(each.value()));
    }

    /** Registers a single-writer counter for the request path. */
    Tally tally(String name, String help) {
        Tally tally = new Tally();
        resets.put(name, tally::reset);
        return single(name, Family.Type.COUNTER, help, tally, each -> new Amount(each.value()));
    }

    /** Registers a counter with one instance per key. */
    Keyed<Counter> counters(String name, String help) {
        Keyed<Counter> counters = new Keyed<>(Counter::new);
        resets.put(name, () -> counters.all().values().forEach(Counter::reset));
        return keyed(name, Family.Type.COUNTER, help, counters, each -> new Amount(each.value()));
    }

    /** Registers a summary of sizes or counts. */
    public Summary summary(String name, Detail detail, String help) {
        return single(name, typeOf(detail), help, new Summary(periods, 1), each -> new Spread(each.read()));
    }

    /** Registers a summary with one instance per key. */
    Keyed<Summary> summaries(String name, Detail detail, String help) {
        Keyed<Summary> summaries = new Keyed<>(() -> new Summary(periods, 1));
        return keyed(name, typeOf(detail), help, summaries, each -> new Spread(each.read()));
    }

    /** Registers a summary of durations, reported in milliseconds. */
    Latency latency(String name, Detail detail, String help) {
        return single(name, typeOf(detail), help, new Latency(periods), each -> new Spread(each.read()));
    }

    /** Registers a summary of durations with one instance per key. */
    Keyed<Latency> latencies(String name, Detail detail, String help) {
        Keyed<Latency> latencies = new Keyed<>(() -> new Latency(periods));
        return keyed(name, typeOf(detail), help, latencies, each -> new Spread(each.read()));
    }

    /** Registers a gauge. {@code value} is called on the reader's thread, and the gauge is omitted while it returns null. */
    public void gauge(String name, String help, Supplier<? extends @Nullable Number> value) {
        register(name, () -> {
            Number now = value.get();
            return now == null ? null : Family.gauge(name, help, now);
        });
    }

    /** Registers a count that is exported as a gauge. {@link #reset} does not affect it; {@link #resetGauge} does. */
    Counter countingGauge(String name, String help) {
        Counter counter = new Counter();
        gauge(name, help, counter::value);
        countingGauges.put(name, counter);
        return counter;
    }

    /** Resets a gauge that was registered with {@link #countingGauge}. */
    void resetGauge(String name) {
        Counter counter = countingGauges.get(name);
        if (counter != null) {
            counter.reset();
        }
    }

    /** Registers a metric with custom labels. {@code samples} is called on the reader's thread. */
    public void family(String name, Family.Type type, String help, Supplier<List<Sample>> samples) {
        register(name, () -> new Family(name, type, help, samples.get()));
    }

    /** Starts a new quantile period. Call it at a fixed interval. Quantiles cover the current and the previous period. */
    void nextPeriod() {
        periods.next();
    }

    /** Removes the metrics of top-level znodes that no longer exist. Call it at a fixed interval. */
    void removeObsoleteNamespaces(Predicate<String> exists) {
        perNamespace.forEach(metric -> metric.removeObsolete(exists, NAMESPACE_CHECKS));
    }

    /** Resets all counters and summaries. */
    public void reset() {
        periods.reset();
        resets.values().forEach(Runnable::run);
    }

    /** Returns the current values of all metrics, sorted by name. */
    public List<Family> families() {
        List<Family> families = new ArrayList<>(registered.size());
        for (Supplier<@Nullable Family> metric : registered.values()) {
            Family family = metric.get();
            if (family != null) {
                families.add(family);
            }
        }
        return families;
    }

    private static Family.Type typeOf(Detail detail) {
        return detail == Detail.TAIL ? Family.Type.DETAILED_SUMMARY : Family.Type.SUMMARY;
    }

    private <F> F single(String name, Family.Type type, String help, F metric, Function<F, Value> read) {
        register(name, () -> new Family(name, type, help, List.of(new Sample(Map.of(), read.apply(metric)))));
        return metric;
    }

    private <F> Keyed<F> keyed(
            String name, Family.Type type, String help, Keyed<F> registered, Function<F, Value> read) {
        register(name, () -> {
            List<Sample> samples = new ArrayList<>();
            registered.all().forEach((key, metric) -> samples.add(new Sample(Map.of(LABEL, key), read.apply(metric))));
            return new Family(name, type, help, samples);
        });
        if (name.endsWith(Readings.PER_NAMESPACE)) {
            perNamespace.add(registered);
        }
        return registered;
    }

    private void register(String name, Supplier<@Nullable Family> metric) {
        if (registered.putIfAbsent(name, metric) != null) {
            throw new IllegalArgumentException("the metric " + name + " is already registered");
        }
    }
}
