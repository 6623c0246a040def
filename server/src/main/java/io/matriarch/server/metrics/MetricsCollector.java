package io.matriarch.server.metrics;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.server.config.MetricsSettings;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.internal.BuildInfo;
import io.matriarch.wire.Acl;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects all metrics of one server: a status snapshot on the event loop, and then the registry and the JVM on another thread. */
public final class MetricsCollector implements MeasuredServer {
    /** The time that a scrape waits for a busy event loop. */
    private static final int TIMEOUT_MILLIS = 800;

    private final MetricsSettings settings;
    private final Metrics registry;
    private final Executor eventLoop;
    private final Supplier<StatusSnapshot> status;
    private final Supplier<@Nullable PeerInspection> inspection;

    /** The collection in progress. Concurrent callers share it, so many scrapes cost no more than one. */
    private @Nullable CompletableFuture<Readings> latest;

    private volatile @Nullable List<Acl> rootAcl;

    /**
     * Creates the collector. Both suppliers are called on the event loop.
     *
     * @param eventLoop runs a task on the event loop, or drops it if the loop has stopped
     */
    public MetricsCollector(
            MetricsSettings settings,
            Metrics registry,
            Executor eventLoop,
            Supplier<StatusSnapshot> status,
            Supplier<@Nullable PeerInspection> inspection) {
        this.settings = settings;
        this.registry = registry;
        this.eventLoop = eventLoop;
        this.status = status;
        this.inspection = inspection;
    }

    /** The part of a scrape that is read on the event loop. */
    private record CoreSample(Map<String, Object> infoFields, List<Family> families) {
        static final CoreSample UNAVAILABLE = new CoreSample(Map.of("version", ProcessInfo.version()), List.of());
    }

    /** Returns the metrics of a snapshot and of the registry, without the JVM's. Some gauges are slow, so do not call it on the event loop. */
    public static Readings readingsOf(@Nullable StatusSnapshot status, Metrics registry) {
        List<Family> families = new ArrayList<>(status == null ? List.of() : CoreMetrics.families(status, null));
        families.addAll(registry.families());
        return new Readings(Map.of(), families, List.of(), false);
    }

    @Override
    public Metrics metrics() {
        return registry;
    }

    @Override
    public synchronized CompletableFuture<Readings> readings() {
        CompletableFuture<Readings> current = latest;
        if (current == null || current.isDone()) {
            current = CompletableFuture.supplyAsync(this::sampleCore, eventLoop)
                    .completeOnTimeout(CoreSample.UNAVAILABLE, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .thenApplyAsync(this::complete, BlockingWork.WRITER);
            latest = current;
        }
        return current.copy();
    }

    @Override
    public @Nullable List<Acl> rootAcl() {
        return rootAcl;
    }

    private CoreSample sampleCore() {
        PeerInspection core = inspection.get();
        rootAcl = core == null
                ? null
                : Objects.requireNonNull(core.tree().find("/")).acl();
        StatusSnapshot snapshot = status.get();
        return new CoreSample(CoreMetrics.infoFields(snapshot), CoreMetrics.families(snapshot, core));
    }

    private Readings complete(CoreSample core) {
        List<Family> families = new ArrayList<>(core.families);
        families.addAll(registry.families());
        families.add(BuildMetrics.info(BuildInfo.CURRENT));
        List<Family> jvm = settings.exportsJvm() ? JvmFigures.read() : List.of();
        return new Readings(core.infoFields, families, jvm, settings.isPrometheus());
    }
}
