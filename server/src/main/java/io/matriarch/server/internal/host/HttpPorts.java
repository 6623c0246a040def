package io.matriarch.server.internal.host;

import io.matriarch.server.admin.AdminPort;
import io.matriarch.server.admin.AskedServer;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.HttpAddresses;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.MetricsPort;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpHandler;
import io.matriarch.server.http.HttpPort;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.http.HttpServer;
import io.matriarch.server.internal.inspection.ReportLimit;
import io.matriarch.server.link.Gate;
import io.matriarch.server.metrics.Family;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.tls.CallerCertificates;
import io.matriarch.server.tls.MemberCertificates;
import io.matriarch.server.tls.OperatorTls;
import io.matriarch.server.tls.TlsContext;
import io.matriarch.wire.election.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP admin and metrics ports, which run on their own thread. They open before the database is loaded, so that probes get a response
 * during a long startup. A failure to open them does not stop the server.
 */
public final class HttpPorts {
    private static final Logger LOG = LoggerFactory.getLogger(HttpPorts.class);
    private static final int BIND_SECONDS = 5;

    private final ServerConfig config;
    private final @Nullable HttpServer http;
    private final AdminPort admin;
    private final CompletableFuture<Integer> adminPort;

    private final AtomicLong inClearText = new AtomicLong();

    private HttpPorts(ServerConfig config, @Nullable HttpServer http, TlsKeys keys) {
        CallerCertificates callers = CallerCertificates.of(config, keys.clients());
        this.config = config;
        this.http = http;
        this.admin = new AdminPort(config.admin(), callers, MemberCertificates.of(config, keys.servers()));
        this.adminPort = http == null || !config.admin().isEnabled()
                ? CompletableFuture.completedFuture(-1)
                : openAdminPort(http, keys.admin(), callers);
        if (http != null) {
            for (MetricsPort port : config.metricsPorts()) {
                openMetricsPort(http, port, keys);
            }
        }
    }

    /** Opens the ports that {@code config} enables. */
    public static HttpPorts open(ServerConfig config, TlsKeys keys) {
        boolean isNeeded = config.admin().isEnabled() || config.metrics().isPrometheus();
        return new HttpPorts(config, isNeeded ? new HttpServer("matriarch-" + config.self() + "-http") : null, keys);
    }

    private CompletableFuture<Integer> openAdminPort(
            HttpServer opening, @Nullable TlsContext keys, @Nullable CallerCertificates callers) {
        AdminSettings settings = config.admin();
        if (settings.tls() != null && keys == null) {
            // The port must not fall back to plaintext. TlsMonitor reports the cause.
            return CompletableFuture.completedFuture(-1);
        }
        Gate gate = keys == null ? Gate.OPEN : new OperatorTls(keys, inClearText::incrementAndGet, callers);
        HttpPort port = new HttpPort("admin port", settings.host(), settings.port(), settings.idleMillis(), gate);
        return listen(opening, port, admin, HttpAddresses.isAdminInherited(config))
                .handle((bound, failure) -> {
                    if (failure != null) {
                        logBindFailure(settings, String.valueOf(failure.getMessage()));
                        return -1;
                    }
                    LOG.info(
                            "server {} serves the admin API at {}://{}{}",
                            config.self(),
                            settings.tls() == null ? "http" : "https",
                            new HostPort(settings.host(), bound.getPort()),
                            settings.commandUrl());
                    return bound.getPort();
                });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the handler logs the result
    private void openMetricsPort(HttpServer opening, MetricsPort settings, TlsKeys keys) {
        boolean isTls = settings.tls() != null;
        Gate gate = isTls ? new OperatorTls(Objects.requireNonNull(keys.metrics()), () -> {}) : Gate.OPEN;
        HostPort address = settings.address();
        HttpPort port =
                new HttpPort("metrics port", address.host(), address.port(), HttpPort.DEFAULT_IDLE_MILLIS, gate);
        listen(opening, port, this::serveMetrics, HttpAddresses.isMetricsInherited(config))
                .handle((bound, failure) -> {
                    if (failure == null) {
                        LOG.info(
                                "server {} serves Prometheus metrics at {}://{}/metrics",
                                config.self(),
                                isTls ? "https" : "http",
                                new HostPort(address.host(), bound.getPort()));
                    } else {
                        LOG.warn(
                                "server {} {}; clients are not affected. Set a different metricsProvider.{} for"
                                        + " each server on this host",
                                config.self(),
                                failure.getMessage(),
                                isTls ? "httpsPort" : "httpPort");
                    }
                    return bound;
                });
    }

    /**
     * Opens a port. One that has its address from the client port also listens on 127.0.0.1, where probes, the stop hook and local backups
     * connect.
     */
    private CompletableFuture<InetSocketAddress> listen(
            HttpServer opening, HttpPort port, HttpHandler handler, boolean isInherited) {
        return opening.listen(port, handler).thenCompose(bound -> {
            InetAddress address = bound.getAddress();
            if (!isInherited
                    || address.isAnyLocalAddress()
                    || address.getHostAddress().equals(HttpAddresses.LOOPBACK)
                    || isLocalhostOfAnotherMember()) {
                return CompletableFuture.completedFuture(bound);
            }
            HttpPort local =
                    new HttpPort(port.what(), HttpAddresses.LOOPBACK, bound.getPort(), port.idleMillis(), port.gate());
            return opening.listen(local, handler).handle((_, failure) -> {
                if (failure != null && address.isLoopbackAddress()) {
                    // Servers on different loopback addresses share this host by design, and only one can have
                    // 127.0.0.1.
                    LOG.info(
                            "server {} has its {} only on {}: {}",
                            config.self(),
                            port.what(),
                            port.host(),
                            failure.getMessage());
                } else if (failure != null) {
                    LOG.warn(
                            "server {} {}; it listens only on {}. Choose a free port to serve local callers too",
                            config.self(),
                            failure.getMessage(),
                            port.host());
                }
                return bound;
            });
        });
    }

    /** Whether another member is at 127.0.0.1. It would lose its only listener to a member that starts earlier. */
    private boolean isLocalhostOfAnotherMember() {
        return config.members().stream()
                .filter(member -> !member.sid().equals(config.self()))
                .map(MemberConfig::host)
                .anyMatch(host -> host.equals(HttpAddresses.LOOPBACK) || host.equals("localhost"));
    }

    /** Logs a bind failure. It is only INFO if several members share a host and the default port, which only one of them can bind. */
    private void logBindFailure(AdminSettings settings, String why) {
        String text = why + "; clients are not affected. Set a different admin.serverPort for each server on this"
                + " host, or set admin.enableServer=false";
        if (!settings.isChosen() && sharesMachine()) {
            LOG.info("server {} {}", config.self(), text);
        } else {
            LOG.warn("server {} {}", config.self(), text);
        }
    }

    private boolean sharesMachine() {
        String own = config.ownEntry().map(MemberConfig::host).orElse("");
        return config.members().stream()
                .anyMatch(member ->
                        !member.sid().equals(config.self()) && member.host().equals(own));
    }

    /** Attaches the running server to the ports. */
    public void attach(AskedServer server) {
        // Registers the admin metrics even if the port is disabled, because mntr reports them too.
        admin.tellOf(server);
        registerPlaintextMetric(server.measured().metrics());

        if (http != null) {
            http.followMemory(
                    () -> server.query(view -> ReportLimit.of(view.inspection()).bytes()));
        }
    }

    /** Compat: like ZooKeeper's metrics provider, the metrics port serves only {@code /metrics}. */
    private CompletableFuture<HttpAnswer> serveMetrics(HttpRequest request) {
        return request.path().equals("/metrics")
                ? admin.answerOnMetricsPort(request)
                : CompletableFuture.completedFuture(
                        HttpAnswer.text(404, "not found; this port serves only /metrics\n"));
    }

    /** Counts plaintext connections, but only if the port accepts both TLS and plaintext. */
    private void registerPlaintextMetric(Metrics registry) {
        QuorumTls tls = config.admin().tls();
        if (tls != null && tls.isUnified()) {
            registry.family(
                    "insecure_admin_count",
                    Family.Type.COUNTER,
                    "plaintext connections to an admin port that also accepts TLS",
                    () -> List.of(new Family.Sample(Map.of(), new Family.Amount(inClearText.get()))));
        }
    }

    /** Returns the bound admin port, or -1 if there is none. */
    public int adminPort() {
        return adminPort
                .copy()
                .completeOnTimeout(-1, BIND_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Closes the ports and waits for their thread to stop. */
    public void close() {
        admin.close();
        if (http != null) {
            http.close();
            http.awaitEnd();
        }
    }
}
