package io.matriarch.admin.http;

import com.sun.net.httpserver.HttpExchange;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.IOException;

/** Exports meters in the Prometheus text format. It loads hundreds of classes, so create it only if metrics are enabled. Thread-safe. */
public final class PrometheusExport implements HttpEndpoint.Responder {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    public MeterRegistry registry() {
        return registry;
    }

    public String text() {
        return registry.scrape();
    }

    @Override
    public void respond(HttpExchange exchange, boolean isBodyWanted) throws IOException {
        HttpEndpoint.send(exchange, isBodyWanted, 200, PrometheusTextFormatWriter.CONTENT_TYPE, text());
    }
}
