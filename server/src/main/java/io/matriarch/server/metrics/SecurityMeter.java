package io.matriarch.server.metrics;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Counts plaintext client connections and authentication failures. There is one instance per server. Thread-safe.
 *
 * <pre>{@code
 * HandshakeMeter tls = security.handshakes();     // once, if TLS is enabled
 * tls.began();
 * tls.ended(isSuccess);
 * security.authenticationFailed();                // an invalid certificate, password or ticket
 * }</pre>
 */
public final class SecurityMeter {
    private static final String FAILURES = "auth_failed_count";
    private static final String PLAINTEXT_LOCAL = "non_mtls_local_conn_count";
    private static final String PLAINTEXT_REMOTE = "non_mtls_remote_conn_count";

    private final Metrics metrics;
    private final Counter failures;
    private final Counter clearLocal;
    private final Counter clearRemote;
    private final AtomicReference<@Nullable HandshakeMeter> handshakes = new AtomicReference<>();

    /** Registers the counts in {@code metrics}. Compat: they are gauges, and {@code srst} does not reset them. */
    SecurityMeter(Metrics metrics) {
        this.metrics = metrics;
        failures = metrics.countingGauge(FAILURES, "failed client authentication attempts");
        clearLocal = metrics.countingGauge(PLAINTEXT_LOCAL, "plaintext connections from this machine");
        clearRemote = metrics.countingGauge(PLAINTEXT_REMOTE, "plaintext connections from other machines");
    }

    /** Resets the count of failed authentications in {@code metrics}. */
    public static void resetFailures(Metrics metrics) {
        metrics.resetGauge(FAILURES);
    }

    /** Resets the counts of plaintext connections in {@code metrics}. */
    public static void resetPlaintextConnections(Metrics metrics) {
        metrics.resetGauge(PLAINTEXT_LOCAL);
        metrics.resetGauge(PLAINTEXT_REMOTE);
    }

    /** Records a plaintext connection to a client port. */
    public void connectedInClearText(boolean isFromThisMachine) {
        (isFromThisMachine ? clearLocal : clearRemote).increment();
    }

    /** Records a failed client authentication. Do not call it for a failed TLS handshake, which {@link HandshakeMeter} records. */
    public void authenticationFailed() {
        failures.increment();
    }

    /** Returns the TLS handshake metrics. They are registered on the first call, so a server without TLS does not export them. */
    public HandshakeMeter handshakes() {
        HandshakeMeter known = handshakes.get();
        if (known != null) {
            return known;
        }
        synchronized (handshakes) {
            return handshakes.updateAndGet(made -> made == null ? new HandshakeMeter(metrics, this) : made);
        }
    }
}
