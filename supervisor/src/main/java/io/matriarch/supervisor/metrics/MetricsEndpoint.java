package io.matriarch.supervisor.metrics;

import static io.matriarch.admin.http.HttpEndpoint.TEXT;
import static io.matriarch.admin.http.HttpEndpoint.send;

import com.sun.net.httpserver.HttpExchange;
import io.matriarch.admin.http.HttpEndpoint;
import io.matriarch.admin.http.PrometheusExport;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyMetrics;
import io.matriarch.candidate.ContentWatch;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Problem;
import io.matriarch.candidate.SessionMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Serves the meters of a session and its elections, and its probes. Thread-safe. */
public final class MetricsEndpoint implements AutoCloseable {
    /** A session reports no problem in its first seconds. A read of this missing znode shows a connection, and needs no permission. */
    private static final String PROBED_PATH = "/matriarch-readiness-probe";

    private final ElectionSession session;
    private final PrometheusExport export = new PrometheusExport();
    /** Each path has its own registry, because {@link CandidacyMetrics} keeps state for each path as long as its registry lives. */
    private final Map<String, MeterRegistry> elections = new ConcurrentHashMap<>();

    private final CompletableFuture<Boolean> firstResponse = new CompletableFuture<>();
    private final HttpEndpoint server;

    private MetricsEndpoint(InetSocketAddress address, ElectionSession session) throws IOException {
        this.session = session;
        new SessionMetrics(session).bindTo(export.registry());
        server = HttpEndpoint.start(
                address, "/livez", (exchange, isBodyWanted) -> send(exchange, isBodyWanted, 200, TEXT, "ok\n"));
        server.serve("/readyz", this::sendReadiness);
        server.serve("/metrics", export);
        ContentWatch probe = session.watchContent(PROBED_PATH, content -> firstResponse.complete(true));
        var _ = firstResponse.thenRun(probe::close);
    }

    /** Starts serving. Throws IllegalArgumentException if the address cannot be bound. */
    public static MetricsEndpoint start(
            InetSocketAddress address, ElectionSession session, Consumer<String> infoOutput) {
        try {
            MetricsEndpoint endpoint = new MetricsEndpoint(address, session);
            infoOutput.accept("serving /metrics, /livez and /readyz on port " + endpoint.port());
            return endpoint;
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "Cannot listen on --metrics " + address.getHostString() + ":" + address.getPort() + ": "
                            + e.getMessage(),
                    e);
        }
    }

    public int port() {
        return server.port();
    }

    /** Exports meters for the life of this endpoint. */
    public void add(MeterBinder meters) {
        meters.bindTo(export.registry());
    }

    /** Exports the gauges of a candidacy. Candidacies with the same path share them. */
    public void addCandidacy(Candidacy candidacy) {
        new CandidacyMetrics(candidacy)
                .bindTo(elections.computeIfAbsent(
                        candidacy.path(), path -> new CompositeMeterRegistry().add(export.registry())));
    }

    /** Stops exporting the gauges of a path. */
    public void removeElection(String path) {
        MeterRegistry removed = elections.remove(path);
        if (removed != null) {
            removed.clear();
        }
    }

    /** A move to another server is not a problem of the session, so it does not fail the probe. */
    private void sendReadiness(HttpExchange exchange, boolean isBodyWanted) throws IOException {
        List<String> reasons = session.problems().stream().map(Problem::message).toList();
        if (!reasons.isEmpty()) {
            send(exchange, isBodyWanted, 503, TEXT, String.join("\n", reasons) + "\n");
        } else if (!firstResponse.isDone()) {
            send(exchange, isBodyWanted, 503, TEXT, "no server has responded yet\n");
        } else {
            send(exchange, isBodyWanted, 200, TEXT, "ok\n");
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
