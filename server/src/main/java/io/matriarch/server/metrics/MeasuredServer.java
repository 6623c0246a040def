package io.matriarch.server.metrics;

import java.util.concurrent.CompletableFuture;

/** Provides access to a server's metrics. Thread-safe. */
public interface MeasuredServer {
    /** Returns the registry in which components create their metrics. */
    Metrics metrics();

    /** Reads all metrics. The future completes within one second and omits the values that a busy server has not provided by then. */
    CompletableFuture<Readings> readings();
}
