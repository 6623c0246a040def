package io.matriarch.server;

import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpHandler;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.server.metrics.PrometheusText;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The Prometheus port. Like ZooKeeper's metrics provider, it serves only {@code /metrics}. */
final class MetricsPort implements HttpHandler {
    private volatile @Nullable MeasuredServer server;

    /** Starts serving the metrics of {@code measured}. */
    void attach(MeasuredServer measured) {
        server = measured;
    }

    @Override
    public CompletableFuture<HttpAnswer> answer(HttpRequest request) {
        MeasuredServer measured = server;
        if (!request.path().equals("/metrics")) {
            return CompletableFuture.completedFuture(
                    HttpAnswer.text(404, "not found; this port serves only /metrics\n"));
        }
        return measured == null
                ? CompletableFuture.completedFuture(HttpAnswer.text(503, "this server is starting\n"))
                : measured.readings()
                        .thenApply(
                                readings -> HttpAnswer.of(200, PrometheusText.CONTENT_TYPE, readings.prometheusPage()));
    }
}
