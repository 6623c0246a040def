package io.matriarch.server.metrics;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Counts how clients connect, and who is turned away for want of a proof. There is one per server; any thread may call it.
 *
 * <pre>{@code
 * HandshakeMeter tls = security.handshakes();     // once, where TLS is offered
 * tls.began();
 * tls.ended(isSuccess);
 * security.authenticationFailed();                // a certificate, password or ticket that does not convince
 * }</pre>
 */
public final class SecurityMeter {
    private final Metrics metrics;
    private final Counter failures = new Counter();
    private final Counter clearLocal = new Counter();
    private final Counter clearRemote = new Counter();
    private final AtomicReference<@Nullable HandshakeMeter> handshakes = new AtomicReference<>();

    /** Shows what it counts among {@code metrics}. Compat: as gauges, and {@code srst} leaves them alone. */
    public SecurityMeter(Metrics metrics) {
        this.metrics = metrics;
        metrics.gauge("auth_failed_count", "failed client authentication attempts", failures::value);
        metrics.gauge("non_mtls_local_conn_count", "plaintext connections from this machine", clearLocal::value);
        metrics.gauge(
                "non_mtls_remote_conn_count", "plaintext connections from other machines", clearRemote::value);
    }

    /** Somebody connected to a port for clients without TLS. */
    public void connectedInClearText(boolean isFromThisMachine) {
        (isFromThisMachine ? clearLocal : clearRemote).increment();
    }

    /** A client failed to prove who it is, in whatever way, but for a handshake that {@link HandshakeMeter} hears of. */
    public void authenticationFailed() {
        failures.increment();
    }

    /** Figures of TLS, shown from the first call on: a server that offers none has none to show. */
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
