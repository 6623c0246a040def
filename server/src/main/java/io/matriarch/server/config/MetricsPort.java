package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import io.matriarch.wire.election.HostPort;
import java.util.List;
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
    /** Returns whether the operator has restricted metrics to HTTPS with these ports. */
    public static boolean requireTls(List<MetricsPort> ports) {
        return !ports.isEmpty() && ports.stream().allMatch(port -> port.tls != null && !port.tls.isUnified());
    }

    /** Returns the accepted protocols, for messages. */
    public String protocols() {
        return tls == null ? "HTTP" : tls.isUnified() ? "HTTP and HTTPS" : "HTTPS";
    }
}
