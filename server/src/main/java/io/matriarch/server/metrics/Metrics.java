package io.matriarch.server.metrics;

import io.matriarch.server.metrics.Family.Amount;
import io.matriarch.server.metrics.Family.Sample;
import io.matriarch.server.metrics.Family.Spread;
import io.matriarch.server.metrics.Family.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The figures of one server. Whoever measures something makes its figure here once and adds to that:
 *
 * <pre>{@code
 * Counter errors = metrics.counter("snapshot_error_count", "snapshots asked for by HTTP that failed");
 * errors.increment();
 * }</pre>
 *
 * A figure is shown from then on, and nothing is shown that nobody measures. Names are Apache's where it has the same figure,
 * and begin with {@code matriarch_} where it has none.
 */
public final class Metrics {
    /** Compat: the one name that Apache has for labels. */
    private static final String LABEL = "key";

    private final Periods periods = new Periods();
    private final Map<String, Supplier<@Nullable Family>> figures = new ConcurrentSkipListMap<>();
    private final Map<String, Runnable> resets = new ConcurrentSkipListMap<>();

    /** Counts from 0. */
    public Counter counter(String name, String help) {
        Counter counter = new Counter();
        resets.put(name, counter::reset);
        return single(name, Family.Type.COUNTER, help, counter, each -> new Amount(each.value()));
    }

    /** Counts from 0 what happens at every request. */
    public Tally tally(String name, String help) {
        Tally tally = new Tally();
        resets.put(name, tally::reset);
        return single(name, Family.Type.COUNTER, help, tally, each -> new Amount(each.value()));
    }

    /** Counts for each of several things. */
    public Keyed<Counter> counters(String name, String help) {
        Keyed<Counter> counters = new Keyed<>(Counter::new);
        resets.put(name, () -> counters.all().values().forEach(Counter::reset));
        return keyed(name, Family.Type.COUNTER, help, counters, each -> new Amount(each.value()));
    }

    /** Sizes or counts of which the distribution matters. */
    public Summary summary(String name, Detail detail, String help) {
        return single(name, typeOf(detail), help, new Summary(periods, 1), each -> new Spread(each.read()));
    }

    /** The same for each of several things. */
    public Keyed<Summary> summaries(String name, Detail detail, String help) {
        Keyed<Summary> summaries = new Keyed<>(() -> new Summary(periods, 1));
        return keyed(name, typeOf(detail), help, summaries, each -> new Spread(each.read()));
    }

    /** Times, shown in milliseconds. */
    public Latency latency(String name, Detail detail, String help) {
        return single(name, typeOf(detail), help, new Latency(periods), each -> new Spread(each.read()));
    }

    /** The same for each of several things. */
    public Keyed<Latency> latencies(String name, Detail detail, String help) {
        Keyed<Latency> latencies = new Keyed<>(() -> new Latency(periods));
        return keyed(name, typeOf(detail), help, latencies, each -> new Spread(each.read()));
    }

    /** A number that is asked for when somebody reads, on any thread; left out while it is null. */
    public void gauge(String name, String help, Supplier<? extends @Nullable Number> value) {
        register(name, () -> {
            Number now = value.get();
            return now == null ? null : Family.gauge(name, help, now);
        });
    }

    /** A figure with labels of its own, asked for when somebody reads, on any thread. */
    public void family(String name, Family.Type type, String help, Supplier<List<Sample>> samples) {
        register(name, () -> new Family(name, type, help, samples.get()));
    }

    /** To be called every five minutes: quantiles tell of the time since the call before the last. */
    public void nextPeriod() {
        periods.next();
    }

    /** Counters and summaries start over. */
    public void reset() {
        periods.reset();
        resets.values().forEach(Runnable::run);
    }

    /** All figures now, sorted by name. */
    public List<Family> families() {
        List<Family> families = new ArrayList<>(figures.size());
        for (Supplier<@Nullable Family> figure : figures.values()) {
            Family family = figure.get();
            if (family != null) {
                families.add(family);
            }
        }
        return families;
    }

    private static Family.Type typeOf(Detail detail) {
        return detail == Detail.TAIL ? Family.Type.DETAILED_SUMMARY : Family.Type.SUMMARY;
    }

    private <F> F single(String name, Family.Type type, String help, F figure, Function<F, Value> read) {
        register(name, () -> new Family(name, type, help, List.of(new Sample(Map.of(), read.apply(figure)))));
        return figure;
    }

    private <F> Keyed<F> keyed(String name, Family.Type type, String help, Keyed<F> figures, Function<F, Value> read) {
        register(name, () -> {
            List<Sample> samples = new ArrayList<>();
            figures.all().forEach((key, figure) -> samples.add(new Sample(Map.of(LABEL, key), read.apply(figure))));
            return new Family(name, type, help, samples);
        });
        return figures;
    }

    private void register(String name, Supplier<@Nullable Family> figure) {
        if (figures.putIfAbsent(name, figure) != null) {
            throw new IllegalArgumentException("the metric " + name + " is already registered");
        }
    }
}
