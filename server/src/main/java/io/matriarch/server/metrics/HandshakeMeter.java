package io.matriarch.server.metrics;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts the TLS handshakes of clients. Any thread may call it. */
public final class HandshakeMeter {
    private final SecurityMeter security;
    private final AtomicInteger underWay = new AtomicInteger();
    private final Counter failures;
    private final Counter refusals;

    HandshakeMeter(Metrics metrics, SecurityMeter security) {
        this.security = security;
        metrics.gauge("outstanding_tls_handshake", "client TLS handshakes in progress", underWay::get);
        failures = metrics.counter("unsuccessful_handshake", "client TLS handshakes that failed");
        refusals = metrics.counter(
                "tls_handshake_exceeded", "connections rejected because too many TLS handshakes were in progress");
    }

    /** One begins; {@link #ended} has to follow, also when the connection breaks. */
    public void began() {
        underWay.incrementAndGet();
    }

    /** One ended. Compat: a failed one is a failed authentication too. */
    public void ended(boolean isSuccess) {
        underWay.decrementAndGet();
        if (!isSuccess) {
            failures.increment();
            security.authenticationFailed();
        }
    }

    /** How many are under way. */
    public int underWay() {
        return underWay.get();
    }

    /** One did not begin, since too many are under way. */
    public void refused() {
        refusals.increment();
    }
}
