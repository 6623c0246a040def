package io.matriarch.server.internal.host;

import io.matriarch.server.metrics.Family;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.tls.TlsContext;
import io.matriarch.wire.ServerId;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads changed key and trust stores, and reports failures and expiring certificates in the log, the metrics and the server's warnings.
 * It has its own thread, because reading a file can block.
 */
public final class TlsMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(TlsMonitor.class);
    private static final int INTERVAL_SECONDS = 2;
    private static final Duration REMINDER = Duration.ofDays(1);

    private final ServerId self;
    private final TlsKeys keys;
    private final Duration notice = TlsContext.expiryNotice();
    private List<String> logged = List.of();
    private Instant remindedAt = Instant.now();

    public TlsMonitor(ServerId self, TlsKeys keys) {
        this.self = self;
        this.keys = keys;
    }

    /** Returns the warnings that a server logs when it starts with these keys. */
    public List<String> startupWarnings() {
        List<String> warnings = new ArrayList<>(warnings(Instant.now()));
        keys.ports().forEach(port -> warnings.addAll(named(port, port.context().notices())));
        return warnings;
    }

    /** Logs the startup warnings. Call it before the database is loaded, which can take long. */
    public void logStartupWarnings() {
        logged = startupWarnings();
        logged.forEach(this::warn);
    }

    /** Monitors the keys until {@code host} stops. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public // the task ends with the executor
    void begin(ServerHost host) {

        host.warnings().register(() -> warnings(Instant.now()));
        if (keys.ports().isEmpty()) {
            return;
        }
        gauge(
                host.metrics().registry(),
                "matriarch_certificate_expiry_timestamp_seconds",
                "when the first certificate that the client, quorum, admin or metrics port uses expires, in Unix time",
                context -> context.expiry().getEpochSecond());
        gauge(
                host.metrics().registry(),
                "matriarch_tls_failing",
                "1 if the keys of the client, quorum, admin or metrics port are unusable or their last reload failed",
                context -> context.failure().or(context::reloadFailure).isPresent() ? 1 : 0);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                new DefaultThreadFactory("matriarch-" + self + "-certificates", true));
        timer.scheduleWithFixedDelay(() -> check(Instant.now()), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        host.halted().whenComplete((reason, failure) -> timer.shutdown());
    }

    private void gauge(Metrics metrics, String name, String help, ToLongFunction<TlsContext> value) {
        metrics.family(
                name,
                Family.Type.GAUGE,
                help,
                () -> keys.ports().stream()
                        .map(port -> new Family.Sample(
                                Map.of("key", port.label()), new Family.Amount(value.applyAsLong(port.context()))))
                        .toList());
    }

    /** Reloads changed stores. Logs each warning when it appears, and again every day. Calls must not overlap. */
    void check(Instant now) {
        for (TlsKeys.Port port : keys.ports()) {
            if (port.context().reloadIfChanged(now)) {
                LOG.info(
                        "server {}: {}: reloaded the key and trust stores; new connections use them, and the first"
                                + " certificate expires at {}",
                        self,
                        port.name(),
                        port.context().expiry());
                named(port, port.context().notices()).forEach(this::warn);
            }
        }
        if (now.isAfter(remindedAt.plus(REMINDER))) {
            remindedAt = now;
            logged = List.of();
        }
        List<String> active = warnings(now);
        active.stream().filter(warning -> !logged.contains(warning)).forEach(this::warn);
        logged = active;
    }

    private List<String> warnings(Instant now) {
        List<String> warnings = new ArrayList<>();
        keys.ports().forEach(port -> warnings.addAll(named(port, port.context().warnings(now, notice))));
        if (keys.adminFailure() != null) {
            warnings.add(keys.adminFailure());
        }
        return warnings;
    }

    private static List<String> named(TlsKeys.Port port, List<String> lines) {
        return lines.stream().map(line -> port.name() + ": " + line).toList();
    }

    private void warn(String warning) {
        LOG.warn("server {}: {}", self, warning);
    }
}
