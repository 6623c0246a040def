package io.matriarch.server;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.config.MetricsSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.metrics.Metrics;
import io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The meters of one server, except those of its ports.
 *
 * @param settings which metrics are exported, and in which format
 * @param warnings the warnings that {@code ensemble status} and the console show for this server
 * @param replication null on a standalone server
 */
record HostMeters(
        MetricsSettings settings,
        Metrics metrics,
        DiskMeter disk,
        DiskSpaceMonitor room,
        ServerWarnings warnings,
        @Nullable ReplicationMeter replication) {

    /** Quantiles cover the last two periods. */
    private static final int PERIOD_MINUTES = 5;

    /** Creates the meters and subscribes them to {@code traces}. */
    @SuppressWarnings("FutureReturnValueIgnored") // ends with the event loop
    static HostMeters of(ServerConfig config, TraceLog traces, EventLoop loop) {
        Metrics metrics = new Metrics();
        loop.scheduleWithFixedDelay(metrics::nextPeriod, PERIOD_MINUTES, PERIOD_MINUTES, TimeUnit.MINUTES);
        ProcessGauges.measure(metrics);
        PauseMeter.measure(metrics, loop);
        DiskSpaceMonitor room = DiskSpaceMonitor.monitor(config, metrics, loop);
        ServerWarnings warnings = new ServerWarnings();
        warnings.register(room::warnings);
        JaasMonitor.monitor(config, warnings, loop);
        traces.addListener(new SnapshotMeter(metrics));
        traces.addListener(new EnsembleAuthMeter(metrics));
        traces.addListener(new QuotaMetrics(metrics));
        if (config.isStandalone()) {
            long begunNanos = System.nanoTime();
            metrics.gauge(
                    "uptime",
                    "time since this server started, in ms",
                    () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos));
            return new HostMeters(config.metrics(), metrics, new DiskMeter(metrics, () -> true), room, warnings, null);
        }
        ElectionMeter elections = new ElectionMeter(config.self(), metrics, System::nanoTime);
        ReplicationMeter replication = new ReplicationMeter(metrics);
        traces.addListener(elections);
        traces.addListener(replication);
        DiskMeter disk = new DiskMeter(metrics, elections::isLeading);
        traces.addListener(event -> {
            if (event instanceof TraceEvent.LeaderEstablished) {
                disk.proposals().reset(); // so far it has measured the proposals of other leaders
            }
        });
        return new HostMeters(config.metrics(), metrics, disk, room, warnings, replication);
    }
}
