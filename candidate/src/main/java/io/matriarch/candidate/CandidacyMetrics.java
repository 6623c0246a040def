package io.matriarch.candidate;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;

/**
 * Micrometer gauges for a candidacy. The application must provide Micrometer.
 *
 * <table>
 * <caption>Gauges, tagged with the {@code path} of the election</caption>
 * <tr><td>{@code matriarch.candidacy.leading}</td><td>1 while the candidate holds a valid lease, otherwise 0</td></tr>
 * <tr><td>{@code matriarch.candidacy.lease}</td><td>seconds until the lease expires unless it is renewed</td></tr>
 * <tr><td>{@code matriarch.candidacy.will}</td><td>1 while a {@link Witness} would close the session if this process died</td></tr>
 * <tr><td>{@code matriarch.candidacy.problems}</td><td>the number of its {@linkplain Candidacy#problems() problems}</td></tr>
 * <tr><td>{@code matriarch.candidacy.stuck}</td><td>1 while the work of an ended leadership has not stopped in time</td></tr>
 * </table>
 *
 * <p>Candidacies with the same path share their gauges in a registry. Each gauge reports the highest value among the open candidacies, or
 * 0 if all are closed. A candidacy that replaces a closed one therefore continues its time series.
 */
public final class CandidacyMetrics implements MeterBinder {
    private static final String PREFIX = "matriarch.candidacy.";
    private static final double MILLIS_PER_SECOND = 1000;

    /** The open candidacies by registry and path. A gauge keeps the object that it was first registered with, so it observes these sets. */
    private static final Map<MeterRegistry, Map<String, Set<Candidacy>>> BOUND = new WeakHashMap<>();

    private final Candidacy candidacy;

    /** Creates a binder for {@code candidacy}. */
    public CandidacyMetrics(Candidacy candidacy) {
        this.candidacy = Objects.requireNonNull(candidacy, "candidacy");
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Set<Candidacy> open = boundTo(Objects.requireNonNull(registry, "registry"), candidacy.path());
        open.add(candidacy);
        var _ = candidacy.whenClosed().thenRun(() -> open.remove(candidacy));
        if (registry.find(PREFIX + "leading").tag("path", candidacy.path()).gauge() != null) {
            return; // Micrometer logs a warning if a gauge is registered twice.
        }
        gauge("leading", open, one -> one.leadership().isPresent() ? 1 : 0)
                .description("Whether this candidate holds a valid lease")
                .register(registry);
        gauge("lease", open, CandidacyMetrics::leaseSeconds)
                .description("Time until the lease expires unless it is renewed")
                .baseUnit("seconds")
                .register(registry);
        gauge("will", open, one -> one.hasLastWill() ? 1 : 0)
                .description("Whether the session is closed at once if this process dies")
                .register(registry);
        gauge(
                        "stuck",
                        open,
                        one -> one.problems().stream().anyMatch(problem -> problem.cause() == Problem.Cause.OVERRUN)
                                ? 1
                                : 0)
                .description("Whether the work of an ended leadership has not stopped in time")
                .register(registry);
        gauge("problems", open, one -> one.problems().size())
                .description("The reasons why this candidate cannot take part in the election at the moment")
                .register(registry);
    }

    private static Set<Candidacy> boundTo(MeterRegistry registry, String path) {
        synchronized (BOUND) {
            return BOUND.computeIfAbsent(registry, key -> new HashMap<>())
                    .computeIfAbsent(path, key -> ConcurrentHashMap.newKeySet());
        }
    }

    private Gauge.Builder<Set<Candidacy>> gauge(String name, Set<Candidacy> open, ToDoubleFunction<Candidacy> value) {
        return Gauge.builder(
                        PREFIX + name,
                        open,
                        all -> all.stream().mapToDouble(value).max().orElse(0))
                .strongReference(true)
                .tag("path", candidacy.path());
    }

    private static double leaseSeconds(Candidacy candidacy) {
        return candidacy
                .leadership()
                .map(held -> held.remaining().toMillis() / MILLIS_PER_SECOND)
                .orElse(0.0);
    }
}
