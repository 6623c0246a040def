package io.matriarch.server.config;

/**
 * How Prometheus reads this server, as the keys {@code metricsProvider.*} describe it (SURFACE-5.1).
 *
 * @param isPrometheus whether Apache's provider for Prometheus is named: then there is a port, and {@code mntr} has its names
 * @param host a name or address; 0.0.0.0 for all of this machine
 * @param port 0 takes any free one
 * @param exportsJvm whether figures of the JVM are among the others
 */
public record MetricsSettings(boolean isPrometheus, String host, int port, boolean exportsJvm) {
    /** Compat: the port that scrape configurations name. */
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
                // Compat: whatever is not true is false.
                exportsJvm.equalsIgnoreCase("true"));
    }
}
