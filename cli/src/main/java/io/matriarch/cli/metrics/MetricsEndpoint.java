package io.matriarch.cli.metrics;

import com.sun.net.httpserver.HttpExchange;
import io.matriarch.admin.http.HttpEndpoint;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyMetrics;
import io.matriarch.candidate.ContentWatch;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Problem;
import io.matriarch.candidate.SessionMetrics;
import io.matriarch.server.metrics.PrometheusText;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Serves the meters of a session and its elections, and its probes. Thread-safe. */
public final class MetricsEndpoint implements AutoCloseable {
    private static final String TEXT = "text/plain; charset=utf-8";

    /** A session reports no problem in its first seconds. A read of this missing znode shows a connection, and needs no permission. */
    private static final String PROBED_PATH = "/matriarch-readiness-probe";

    private final ElectionSession session;
    private final MeterRegistry registry = new SimpleMeterRegistry();

    /** Each path has its own registry, so that nothing remains of an election that is removed. */
    private final Map<String, MeterRegistry> elections = new ConcurrentHashMap<>();

    private final CompletableFuture<Boolean> firstResponse = new CompletableFuture<>();
    private final HttpEndpoint server;

    MetricsEndpoint(InetSocketAddress address, ElectionSession session) throws IOException {
        this.session = session;
        new SessionMetrics(session).bindTo(registry);
        server = HttpEndpoint.start(
                address, "/livez", (exchange, isBodyWanted) -> send(exchange, isBodyWanted, 200, TEXT, "ok\n"));
        server.serve("/readyz", this::sendReadiness);
        server.serve("/metrics", this::sendMetrics);
        ContentWatch probe = session.watchContent(PROBED_PATH, content -> firstResponse.complete(true));
        var _ = firstResponse.thenRun(probe::close);
    }

    int port() {
        return server.port();
    }

    /** Exports meters for the life of this endpoint. */
    public void add(MeterBinder meters) {
        meters.bindTo(registry);
    }

    /** Exports the gauges of a candidacy. Candidacies with the same path share them. */
    public void addCandidacy(Candidacy candidacy) {
        new CandidacyMetrics(candidacy)
                .bindTo(elections.computeIfAbsent(candidacy.path(), path -> new SimpleMeterRegistry()));
    }

    /** Stops exporting the gauges of a path. */
    public void removeElection(String path) {
        elections.remove(path);
    }

    private void sendMetrics(HttpExchange exchange, boolean isBodyWanted) throws IOException {
        List<Meter> meters = new ArrayList<>(registry.getMeters());
        elections.values().forEach(election -> meters.addAll(election.getMeters()));
        send(exchange, isBodyWanted, 200, PrometheusText.CONTENT_TYPE, MeterText.of(meters));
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

    private static void send(HttpExchange exchange, boolean isBodyWanted, int status, String type, String text)
            throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.sendResponseHeaders(status, isBodyWanted ? body.length : -1);
        if (isBodyWanted) {
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
