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
    public static final int DEFAULT_PORT = ConfigKeys.DEFAULT_METRICS_PORT;

    static final MetricsSettings DEFAULT = new MetricsSettings(false, ConfigKeys.ANY_HOST, DEFAULT_PORT, true);

    private static final String PACKAGE = "org.apache.zookeeper.metrics.";

    static MetricsSettings read(Settings settings) {
        String provider = settings.get(ConfigKeys.METRICS_PROVIDER);
        boolean isPrometheus = provider.equals(PACKAGE + "prometheus.PrometheusMetricsProvider");
        if (!isPrometheus && !provider.isEmpty() && !provider.startsWith(PACKAGE + "impl.")) {
            settings.warn(
                    ConfigKeys.METRICS_PROVIDER,
                    "has no effect: custom metrics providers are not loaded; the admin port serves all Prometheus"
                            + " metrics at /metrics");
        }
        int port = isPrometheus ? settings.get(ConfigKeys.METRICS_PORT) : DEFAULT_PORT;
        String error = ConfigKeys.METRICS_PORT.rangeError(port);
        if (error != null) {
            settings.add(ConfigKeys.METRICS_PORT, error);
        }
        String host = settings.get(ConfigKeys.METRICS_ADDRESS);

        return new MetricsSettings(
                isPrometheus, host.isEmpty() ? ConfigKeys.ANY_HOST : host, port, settings.get(ConfigKeys.JVM_METRICS));
    }
}
