package io.matriarch.server.config;

/**
 * The Prometheus settings, from the {@code metricsProvider.*} keys (SURFACE-5.1).
 *
 * @param isPrometheus whether ZooKeeper's Prometheus provider is configured; if so, the server opens a dedicated port and {@code mntr} uses
 *     that provider's names
 * @param host a host name or IP address; 0.0.0.0 for all addresses
 * @param port the plaintext port, or the HTTPS port if there is no other; 0 selects a free one
 * @param exportsJvm whether JVM metrics are included
 */
public record MetricsSettings(boolean isPrometheus, String host, int port, boolean exportsJvm) {
    /** Compat: ZooKeeper's default, which existing scrape configurations use. */
    public static final int DEFAULT_PORT = 7000;

    static final MetricsSettings DEFAULT = new MetricsSettings(false, HostName.ANY, DEFAULT_PORT, true);
}
