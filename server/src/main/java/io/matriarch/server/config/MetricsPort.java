package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import io.matriarch.wire.election.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * A port that serves only Prometheus metrics.
 *
 * @param address the listen address, where port 0 selects a free port
 * @param tls null if the port accepts only plaintext
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public record MetricsPort(HostPort address, @Nullable QuorumTls tls) {
    /** Returns the accepted protocols, for messages. */
    public String protocols() {
        return tls == null ? "HTTP" : tls.isUnified() ? "HTTP and HTTPS" : "HTTPS";
    }
}
