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
    private final Metrics metrics;
    private final Counter failures = new Counter();
    private final Counter clearLocal = new Counter();
    private final Counter clearRemote = new Counter();
    private final AtomicReference<@Nullable HandshakeMeter> handshakes = new AtomicReference<>();

    /** Registers the counts in {@code metrics}. Compat: they are gauges, and {@code srst} does not reset them. */
    public SecurityMeter(Metrics metrics) {
        this.metrics = metrics;
        metrics.gauge("auth_failed_count", "failed client authentication attempts", failures::value);
        metrics.gauge("non_mtls_local_conn_count", "plaintext connections from this machine", clearLocal::value);
        metrics.gauge("non_mtls_remote_conn_count", "plaintext connections from other machines", clearRemote::value);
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
