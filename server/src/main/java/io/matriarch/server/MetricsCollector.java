package io.matriarch.server;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.server.client.ServerFigures;
import io.matriarch.server.client.ServerVersion;
import io.matriarch.server.config.MetricsSettings;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.metrics.Family;
import io.matriarch.server.metrics.JvmFigures;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.metrics.Readings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects all metrics of one server from the registry and from the core, which may be read only on the event loop. */
final class MetricsCollector implements MeasuredServer {
    /** How long a scrape or a health check waits for a busy event loop. */
    private static final int TIMEOUT_MILLIS = 800;

    private final HostMeters meters;
    private final Consumer<Runnable> eventLoop;
    private final Supplier<ServerFigures> core;
    private final Supplier<@Nullable PeerStatus> status;
    private final Supplier<@Nullable PeerInspection> inspection;
    /** The collection in progress. Concurrent callers share it, so many scrapes cost no more than one. */
    private @Nullable CompletableFuture<Readings> latest;

    /**
     * Creates the collector.
     *
     * @param meters all meters except those of the ports, which register their own
     * @param eventLoop runs a task on the event loop, or drops it if the loop has stopped
     * @param core called on the event loop
     * @param status called on the event loop
     * @param inspection called on the event loop
     */
    MetricsCollector(
            HostMeters meters,
            Consumer<Runnable> eventLoop,
            Supplier<ServerFigures> core,
            Supplier<@Nullable PeerStatus> status,
            Supplier<@Nullable PeerInspection> inspection) {
        this.meters = meters;
        this.eventLoop = eventLoop;
        this.core = core;
        this.status = status;
        this.inspection = inspection;
    }

    /** A snapshot of the core's metrics. */
    private record CoreSample(Map<String, Object> facts, List<Family> families) {
        static final CoreSample NOTHING = new CoreSample(Map.of("version", ServerVersion.text()), List.of());
    }

    @Override
    public Metrics metrics() {
        return meters.metrics();
    }

    @Override
    public synchronized CompletableFuture<Readings> readings() {
        CompletableFuture<Readings> now = latest;
        if (now == null || now.isDone()) {
            now = gather();
            latest = now;
        }
        return now.copy();
    }

    private CompletableFuture<Readings> gather() {
        CompletableFuture<CoreSample> told = new CompletableFuture<>();
        eventLoop.accept(() -> told.complete(ask()));
        return told.completeOnTimeout(CoreSample.NOTHING, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .thenApplyAsync(this::readings, BlockingWork.WRITER);
    }

    private CoreSample ask() {
        ServerFigures current = core.get();
        PeerStatus now = status.get();
        if (now == null || !(current.isServing() || current.isReadOnly())) {
            return new CoreSample(CoreGauges.facts(current), List.of());
        }
        List<Family> families = CoreGauges.of(current);
        PeerInspection details = inspection.get();
        families.addAll(TreeMemoryMetrics.families(details));
        if (details != null) {
            families.addAll(QuotaMetrics.families(details.tree().quotas()));
            families.addAll(SequenceMonitor.families(details.tree().sequences()));
        }
        if (!now.isStandalone()) {
            int voters = now.configuration().participants().size();
            families.add(Family.gauge("quorum_size", "number of voters in the ensemble", voters));
        }
        if (current.leader() != null) {
            families.addAll(CoreGauges.of(meters.disk().proposals()));
        }
        return new CoreSample(CoreGauges.facts(current), families);
    }

    private Readings readings(@Nullable CoreSample told) {
        CoreSample known = told == null ? CoreSample.NOTHING : told;
        List<Family> families = new ArrayList<>(known.families);
        families.addAll(meters.metrics().families());
        MetricsSettings settings = meters.settings();
        List<Family> ofJvm = settings.exportsJvm() ? JvmFigures.read() : List.of();
        return new Readings(known.facts, families, ofJvm, settings.isPrometheus());
    }
}
