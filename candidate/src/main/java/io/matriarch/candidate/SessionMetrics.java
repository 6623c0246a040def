package io.matriarch.candidate;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The Micrometer gauge {@code matriarch.session.problems}: the number of {@linkplain ElectionSession#problems() problems}, tagged with
 * their {@code cause} in lower case. The application must provide Micrometer.
 *
 * <p>All sessions in a registry share the gauges, which report the sum of the open ones.
 */
public final class SessionMetrics implements MeterBinder {
    /** The open sessions by registry. A gauge keeps the object that it was first registered with, so it observes these sets. */
    private static final Map<MeterRegistry, Set<ElectionSession>> BOUND = new WeakHashMap<>();

    private static final String NAME = "matriarch.session.problems";

    private final ElectionSession session;

    /** Creates a binder for {@code session}. */
    public SessionMetrics(ElectionSession session) {
        this.session = Objects.requireNonNull(session, "session");
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Set<ElectionSession> open;
        synchronized (BOUND) {
            open = BOUND.computeIfAbsent(
                    Objects.requireNonNull(registry, "registry"), key -> ConcurrentHashMap.newKeySet());
        }
        open.removeIf(one -> one.delegate().isClosed());
        open.add(session);
        if (registry.find(NAME).gauge() != null) {
            return; // Micrometer logs a warning if a gauge is registered twice.
        }
        for (Problem.Cause cause : Problem.Cause.values()) {
            Gauge.builder(NAME, open, sessions -> count(sessions, cause))
                    .strongReference(true)
                    .tag("cause", cause.name().toLowerCase(Locale.ROOT))
                    .description("The reasons why elections and recipes cannot work at the moment")
                    .register(registry);
        }
    }

    private static double count(Set<ElectionSession> sessions, Problem.Cause cause) {
        return (double) sessions.stream()
                .flatMap(one -> one.problems().stream())
                .filter(problem -> problem.cause() == cause)
                .count();
    }
}
