package io.matriarch.server.metrics;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.QuotaTotals;
import io.matriarch.server.config.MetricsKeys;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.link.OpenFiles;
import io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Owns the metrics registry of one server. Declares the metrics of the process, and those that are derived from a single kind of trace
 * event. Components with many metrics have their own class, such as {@link ClientMetrics} and {@link DiskMetrics}.
 */
public final class ServerMetrics {
    /** Compat: the interval of ZooKeeper's JVM pause monitor. */
    private static final int PAUSE_PROBE_MILLIS = 500;

    /** Compat: the default of {@code jvm.pause.info-threshold.ms}. */
    private static final int LOGGED_PAUSE_MILLIS = 1000;

    private final Metrics registry = new Metrics();
    private final Latency pauses = registry.latency(
            "jvm_pause_time_ms", Detail.TAIL, "duration of process pauses, such as garbage collection, in ms");
    private final Latency snapshots =
            registry.latency("snapshottime", Detail.MEDIAN, "time to write a snapshot, in ms");
    private final Counter ensembleNameMatches =
            registry.counter("ensemble_auth_success", "clients that requested one of the names in ensembleAuthName");
    private final Counter ensembleNameSkips = registry.counter(
            "ensemble_auth_skip", "ensemble name checks skipped because the client or the server has no name");
    private final Counter ensembleNameMismatches =
            registry.counter("ensemble_auth_fail", "clients disconnected because they requested another ensemble");
    private final Keyed<Counter> quotaRejections = registry.counters(
            "quota_exceeded_error_per_namespace",
            "writes that this server rejected as leader because of a hard quota, by top-level znode");

    private final DiskMetrics disk;
    private final @Nullable ElectionMetrics elections;
    private final @Nullable ReplicationMetrics replication;
    private long snapshotStartNanos;

    /** Registers the metrics. Periodic measurements run for as long as {@code loop} does. */
    @SuppressWarnings("FutureReturnValueIgnored") // ends with the event loop
    public ServerMetrics(ServerConfig config, EventLoop loop, Consumer<TraceEvent> log) {
        if (config.isStandalone()) {
            long startNanos = System.nanoTime();
            registry.gauge(
                    "uptime",
                    "time since this server started, in ms",
                    () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
            elections = null;
            replication = null;
            disk = new DiskMetrics(registry, () -> true);
        } else {
            elections = new ElectionMetrics(config.self(), registry, System::nanoTime);
            replication = new ReplicationMetrics(registry);
            disk = new DiskMetrics(registry, elections::isLeading);
        }
        OpenFiles files = OpenFiles.ofThisProcess();
        if (files != null) {
            registry.gauge(
                    "open_file_descriptor_count", "open file descriptors, including sockets", files.open()::getAsLong);
            registry.gauge(
                    "max_file_descriptor_count", "limit on open file descriptors (ulimit -n)", files.most()::getAsLong);
        }
        int periodSeconds = config.get(MetricsKeys.QUANTILE_PERIOD);
        loop.scheduleWithFixedDelay(registry::nextPeriod, periodSeconds, periodSeconds, TimeUnit.SECONDS);
        Thread probe = new Thread(() -> measurePauses(log), "matriarch-pause-probe");
        probe.setDaemon(true);
        probe.start();
        loop.terminationFuture().addListener(stopped -> probe.interrupt());
    }

    /** Returns the registry in which components declare their metrics. */
    public Metrics registry() {
        return registry;
    }

    public DiskMetrics disk() {
        return disk;
    }

    /** Returns null on a standalone server. */
    public @Nullable ReplicationMetrics replication() {
        return replication;
    }

    /** Receives every trace event, on the event loop. */
    public void traced(TraceEvent event) {
        if (event instanceof TraceEvent.SnapshotTaken snapshot) {
            if (snapshot.isFinished()) {
                snapshots.addNanos(System.nanoTime() - snapshotStartNanos);
            } else {
                snapshotStartNanos = System.nanoTime();
            }
        } else if (event instanceof TraceEvent.EnsembleNameChecked check) {
            Counter counter = switch (check.result()) {
                case MATCHED -> ensembleNameMatches;
                case SKIPPED -> ensembleNameSkips;
                case MISMATCHED -> ensembleNameMismatches;
            };
            counter.increment();
        } else if (event instanceof TraceEvent.QuotaRejected rejected) {
            quotaRejections.of(QuotaTotals.namespaceOf(rejected.path())).increment();
        }
        if (elections != null && replication != null) {
            elections.traced(event);
            replication.traced(event);
            if (event instanceof TraceEvent.LeaderEstablished) {
                disk.proposals().reset(); // so far it has measured the proposals of other leaders
            }
        }
    }

    /** Removes the metrics of servers and top-level znodes that no longer exist. Call it once per second, on the event loop. */
    public void removeObsolete(@Nullable PeerStatus status, @Nullable PeerInspection core, LinkTable links) {
        if (status == null || core == null) {
            return;
        }
        if (replication != null) {
            replication.removeObsolete(
                    link -> links.get(link) != null,
                    sid -> status.configuration().member(sid) != null
                            || status.lastSeenConfiguration().member(sid) != null);
        }
        // The tree of a server that does not serve can be incomplete.
        if (status.isServing()) {
            registry.removeObsoleteNamespaces(name -> core.tree().find("/" + name) != null);
        }
    }

    /** Measures pauses from garbage collection or CPU starvation by how late a sleep ends. Returns when it is interrupted. */
    private void measurePauses(Consumer<TraceEvent> log) {
        while (true) {
            long dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PAUSE_PROBE_MILLIS);
            try {
                Thread.sleep(PAUSE_PROBE_MILLIS);
            } catch (InterruptedException stopped) {
                return;
            }
            long lateNanos = Math.max(0, System.nanoTime() - dueNanos);
            pauses.addNanos(lateNanos);
            long millis = TimeUnit.NANOSECONDS.toMillis(lateNanos);
            if (millis >= LOGGED_PAUSE_MILLIS) {
                log.accept(new TraceEvent.Notice(
                        TraceEvent.Topic.ZAB,
                        "this process did not run for at least " + millis
                                + " ms [Detected pause in JVM or host machine]"));
            }
        }
    }
}
