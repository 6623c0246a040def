package io.matriarch.bench.soak.recipes;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Problem;
import io.matriarch.candidate.SessionMetrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** One instance of an application: a session of its own, with its warnings and metrics. Thread-safe. */
final class Instance implements AutoCloseable {
    private final int number;
    private final ElectionSession session;
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();
    private final MeterRegistry metrics = new SimpleMeterRegistry();

    Instance(int number, String servers, Duration timeout, boolean rejoinsAfterDataLoss, Consumer<String> log) {
        this(
                number,
                ElectionSession.builder(servers).sessionTimeout(timeout).rejoinAfterDataLoss(rejoinsAfterDataLoss),
                log);
    }

    Instance(int number, ElectionSession.Builder builder, Consumer<String> log) {
        this.number = number;
        this.session = builder.onWarning(warning -> {
                    warnings.add(warning);
                    log.accept("instance " + number + " warns: " + warning);
                })
                .start();
        new SessionMetrics(session).bindTo(metrics);
    }

    /** Returns the instance's number in its fleet, from 1. */
    int number() {
        return number;
    }

    ElectionSession session() {
        return session;
    }

    Health health() {
        Map<String, String> problems = new TreeMap<>();
        Set<String> warned = new TreeSet<>();
        for (Problem problem : session.problems()) {
            String cause = problem.cause().name().toLowerCase(Locale.ROOT);
            problems.put(cause, problem.message());
            if (warnings.stream().anyMatch(warning -> warning.contains(problem.message()))) {
                warned.add(cause);
            }
        }
        Set<String> measured = new TreeSet<>();
        for (Gauge gauge : metrics.find("matriarch.session.problems").gauges()) {
            if (gauge.value() > 0) {
                measured.add(String.valueOf(gauge.getId().getTag("cause")));
            }
        }
        return new Health(toString(), problems, warned, measured);
    }

    @Override
    public void close() {
        session.close();
    }

    @Override
    public String toString() {
        return "instance " + number;
    }
}
