package io.matriarch.server.config;

/**
 * The Prometheus settings, from the {@code metricsProvider.*} keys (SURFACE-5.1).
 *
 * @param isPrometheus whether ZooKeeper's Prometheus provider is configured; if so, the server opens a dedicated port and {@code mntr} uses
 *     that provider's names
 * @param host a host name or IP address; 0.0.0.0 for all addresses
 * @param port the port; 0 selects a free one
 * @param exportsJvm whether JVM metrics are included
 */
public record MetricsSettings(boolean isPrometheus, String host, int port, boolean exportsJvm) {
    /** Compat: ZooKeeper's default, which existing scrape configurations use. */
    public static final int DEFAULT_PORT = 7000;

    static final MetricsSettings DEFAULT = new MetricsSettings(false, ClientReader.ANY_HOST, DEFAULT_PORT, true);

    private static final String PACKAGE = "org.apache.zookeeper.metrics.";
    private static final String CLASS = "metricsProvider.className";
    private static final String PORT = "metricsProvider.httpPort";

    static MetricsSettings read(Settings settings) {
        String provider = settings.textOr(CLASS, "").strip();
        boolean isPrometheus = provider.equals(PACKAGE + "prometheus.PrometheusMetricsProvider");
        if (!isPrometheus && !provider.isEmpty() && !provider.startsWith(PACKAGE + "impl.")) {
            settings.warn(
                    CLASS,
                    "has no effect: custom metrics providers are not loaded; the admin port serves all Prometheus"
                            + " metrics at /metrics");
        }
        int port = settings.number(PORT, DEFAULT_PORT);
        if (port < 0 || port > 65_535) {
            settings.add(PORT, "must be a port from 0 to 65535");
        }
        String host = settings.textOr("metricsProvider.httpHost", "").strip();
        String exportsJvm =
                settings.textOr("metricsProvider.exportJvmInfo", "true").strip();
        return new MetricsSettings(
                isPrometheus,
                host.isEmpty() ? ClientReader.ANY_HOST : host,
                port,
                // Compat: any value other than true means false.
                exportsJvm.equalsIgnoreCase("true"));
    }
}
