package io.matriarch.server.metrics;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts client TLS handshakes. Thread-safe. */
public final class HandshakeMeter {
    private final SecurityMeter security;
    private final AtomicInteger inFlight = new AtomicInteger();
    private final Counter failures;
    private final Counter refusals;

    HandshakeMeter(Metrics metrics, SecurityMeter security) {
        this.security = security;
        metrics.gauge("outstanding_tls_handshake", "client TLS handshakes in progress", inFlight::get);
        failures = metrics.counter("unsuccessful_handshake", "client TLS handshakes that failed");
        refusals = metrics.counter(
                "tls_handshake_exceeded", "connections rejected because too many TLS handshakes were in progress");
    }

    /** Records the start of a handshake. The caller must later call {@link #ended}, even if the connection breaks. */
    public void began() {
        inFlight.incrementAndGet();
    }

    /** Records the end of a handshake. Compat: a failed handshake also counts as a failed authentication. */
    public void ended(boolean isSuccess) {
        inFlight.decrementAndGet();
        if (!isSuccess) {
            failures.increment();
            security.authenticationFailed();
        }
    }

    /** Returns the number of handshakes in progress. */
    public int underWay() {
        return inFlight.get();
    }

    /** Records a handshake that was rejected because too many are in progress. */
    public void refused() {
        refusals.increment();
    }
}
