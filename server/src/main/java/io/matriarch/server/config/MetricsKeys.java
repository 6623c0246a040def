package io.matriarch.server.config;

import static io.matriarch.server.config.Key.OutOfRange.BY_RULE;

import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.server.internal.Internal;
import io.matriarch.wire.election.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The settings of the Prometheus ports (SURFACE-5.1).
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class MetricsKeys {
    /** Compat: the value with which ZooKeeper does not open a port. */
    private static final int NO_PORT = -1;

    private static final String PACKAGE = "org.apache.zookeeper.metrics.";

    static final Section SECTION = new Section("Prometheus", Feature.ALWAYS, Effect.PORT);

    static final Key<String> METRICS_PROVIDER = SECTION.text("metricsProvider.className", "")
            .fileOnlyInZooKeeper()
            .doc("As in ZooKeeper, `org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider` opens a"
                    + " dedicated Prometheus port and makes `mntr` use that provider's metric names.");
    static final Key<Integer> METRICS_PORT = SECTION.integer(
                    "metricsProvider.httpPort", MetricsSettings.DEFAULT_PORT, "")
            .fileOnlyInZooKeeper()
            .range(0, Section.MAX_PORT, "must be a port from 0 to 65535")
            .outOfRange(BY_RULE)
            .conditional()
            .doc("The Prometheus endpoint accepts plaintext on this port. With `httpsPort`, the default is none.");
    static final Key<Integer> HTTPS_PORT = SECTION.integer("metricsProvider.httpsPort", NO_PORT, "")
            .fileOnlyInZooKeeper()
            .sinceZooKeeper3(10)
            .partOf(Feature.PROMETHEUS)
            .protective()
            .range(0, Section.MAX_PORT, "must be a port from 0 to 65535")
            .outOfRange(BY_RULE)
            .conditional()
            .shownDefault("none")
            .doc("The Prometheus endpoint accepts [HTTPS](security.md#the-metrics-port) on this port.");
    static final Key<String> METRICS_ADDRESS = SECTION.address("metricsProvider.httpHost")
            .fileOnlyInZooKeeper()
            .shownDefault("the client port's address, and loopback")
            .doc("The Prometheus endpoint listens on this address.");
    static final Key<Boolean> JVM_METRICS = SECTION.key(
                    "metricsProvider.exportJvmInfo", BooleanSyntax.TRUE_OR_ANYTHING, true)
            .fileOnlyInZooKeeper()
            .doc("If false, the server omits the JVM metrics.");
    public static final Key<Integer> QUANTILE_PERIOD = SECTION.integer(
                    "metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds", 300, "s")
            .fileOnlyInZooKeeper()
            .atLeast(1)
            .lenient()
            .doc("Quantiles cover the current period of this length and the previous one.")
            .explain("quantiles cover the current and the previous period of {} s");
    static final Key<String> HTTP_VERSION = SECTION.text("metricsProvider.httpVersion", "")
            .fileOnlyInZooKeeper()
            .conditional()
            .doc("The server accepts any value and always uses HTTP/1.1, as ZooKeeper does.")
            .explain("the metrics port always uses HTTP/1.1, regardless of this setting");

    private MetricsKeys() {}

    static void read(Settings settings, LocalMember own, boolean hasAdminPort, ServerConfig.Builder builder) {
        String provider = settings.get(METRICS_PROVIDER);
        boolean isPrometheus = provider.equals(PACKAGE + "prometheus.PrometheusMetricsProvider");
        if (!isPrometheus && !provider.isEmpty() && !provider.startsWith(PACKAGE + "impl.")) {
            settings.warn(
                    METRICS_PROVIDER,
                    "has no effect: custom metrics providers are not loaded; the admin port serves all Prometheus"
                            + " metrics at /metrics");
        }
        if (!isPrometheus && settings.isGiven(HTTPS_PORT)) {
            settings.warn(
                    HTTPS_PORT,
                    "opens no port, because " + METRICS_PROVIDER + " is not ZooKeeper's Prometheus provider");
        }

        String host = HttpAddresses.host(settings, METRICS_ADDRESS, own);
        List<MetricsPort> ports = isPrometheus ? ports(settings, host) : List.of();
        if (MetricsPort.requireTls(ports) && hasAdminPort && !settings.isGiven(AdminKeys.ADMIN_ENABLED)) {
            settings.warn(
                    HTTPS_PORT,
                    "the admin port is open by default, unlike in ZooKeeper 3.10, and its command monitor shows metrics"
                            + " without this protection; set admin.enableServer=false, or true to keep it");
        }
        int port = ports.isEmpty()
                ? METRICS_PORT.defaultValue()
                : ports.get(0).address().port();
        builder.metrics(new MetricsSettings(isPrometheus, host, port, settings.get(JVM_METRICS)), ports);
    }

    private static List<MetricsPort> ports(Settings settings, String host) {
        int secure = settings.get(HTTPS_PORT);
        if (secure == NO_PORT) {
            checkUnusedTls(settings);
            return List.of(new MetricsPort(address(settings, METRICS_PORT, host, settings.get(METRICS_PORT)), null));
        }

        List<MetricsPort> ports = new ArrayList<>();
        int plaintext = settings.get(METRICS_PORT, NO_PORT);
        if (plaintext != NO_PORT && plaintext != secure) {
            ports.add(new MetricsPort(address(settings, METRICS_PORT, host, plaintext), null));
        }

        HostPort address = address(settings, HTTPS_PORT, host, secure);
        QuorumTls tls =
                settings.withErrorsOf(Kind.SECURITY_SETUP, () -> MetricsTlsKeys.tls(settings, plaintext == secure));
        if (tls != null) {
            ports.add(new MetricsPort(address, tls));
        }
        return ports;
    }

    private static HostPort address(Settings settings, Key<Integer> key, String host, int port) {
        String error = key.rangeError(port);
        if (error != null) {
            settings.add(key, error);
        }
        return new HostPort(host, port);
    }

    /** ZooKeeper 3.10 has no default port, so it serves plaintext next to TLS settings only if httpPort asks for that. */
    private static void checkUnusedTls(Settings settings) {
        Key<?> unused = MetricsTlsKeys.anyGiven(settings);
        boolean isPortInvalid = settings.isGiven(HTTPS_PORT)
                && !settings.textOr(HTTPS_PORT.name(), "").strip().equals("" + NO_PORT);
        if (unused == null || isPortInvalid) {
            return;
        }
        if (settings.isGiven(METRICS_PORT)) {
            settings.warn(unused, "has no effect without " + HTTPS_PORT + "; metrics are served in plaintext");
        } else {
            settings.refuse(
                    Kind.IGNORED_SECURITY,
                    unused,
                    "would be ignored, and port " + METRICS_PORT.defaultValue()
                            + " would serve metrics in plaintext; set " + HTTPS_PORT + ", or " + METRICS_PORT
                            + " to accept plaintext");
        }
    }

    private enum Effect implements Explanation {
        PORT;

        @Override
        public String of(ServerConfig config, String name) {
            return config.metricsPorts().isEmpty()
                    ? "there is no dedicated Prometheus port"
                    : config.metricsPorts().stream()
                            .map(port -> port.address() + "/metrics"
                                    + (port.tls() == null ? "" : " over " + port.protocols()))
                            .collect(Collectors.joining(" and ", "Prometheus can scrape ", ""));
        }
    }
}
