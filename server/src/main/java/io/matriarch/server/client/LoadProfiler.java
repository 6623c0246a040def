package io.matriarch.server.client;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.inspection.VisibleEntries;
import io.matriarch.server.internal.load.ConnectionLoad;
import io.matriarch.server.internal.load.LoadMeasurement;
import io.matriarch.server.internal.load.LoadReport;
import io.matriarch.server.internal.load.Usage;
import io.matriarch.server.json.JsonLine;
import io.matriarch.server.link.RemoteAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the measurements for the four-letter word {@code busy}. Nothing is counted unless a caller is waiting, and concurrent callers share
 * one measurement. Core thread only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a caller that gets no response times out
final class LoadProfiler {
    private static final long DURATION_MILLIS = 1000;

    /** The approximate number of watches that are attributed to their paths. */
    private static final int WATCH_SAMPLES = 5000;

    private final ConnectedClients connections;
    private final Supplier<@Nullable PeerInspection> core;
    private final ScheduledExecutorService loop;
    private @Nullable Run run;

    private record Run(LoadMeasurement measurement, long startNanos, CompletableFuture<LoadReport> response) {}

    LoadProfiler(ConnectedClients connections, Supplier<@Nullable PeerInspection> core, ScheduledExecutorService loop) {
        this.connections = connections;
        this.core = core;
        this.loop = loop;
    }

    /** Returns the result of the running measurement, or of a new one, as a line of JSON. The future completes on another thread. */
    CompletableFuture<String> measure(Supplier<CallerAccess> caller) {
        if (run == null) {
            LoadMeasurement measurement =
                    new LoadMeasurement(ThreadLocalRandom.current().nextLong());
            Run started = new Run(measurement, System.nanoTime(), new CompletableFuture<>());
            run = started;
            connections.copy().forEach(this::opened);
            loop.schedule(() -> finish(started), DURATION_MILLIS, TimeUnit.MILLISECONDS);
        }
        return run.response().thenCompose(report -> line(report, caller.get()));
    }

    private static CompletableFuture<String> encode(LoadReport report, Map<String, ?> extraFields) {
        long atMicros = System.currentTimeMillis() * 1000;
        return CompletableFuture.supplyAsync(
                () -> JsonLine.of(atMicros, report, extraFields) + "\n", BlockingWork.JSON);
    }

    private CompletableFuture<String> line(LoadReport report, CallerAccess caller) {
        if (caller.mayAdminister()) {
            return encode(report, Map.of());
        }
        VisibleEntries visible = caller.entries(core.get());
        Predicate<LoadReport.Row> isOfPath = row -> visible.paths().test(row.name());
        Predicate<LoadReport.Row> isOfSession = row -> visible.sessions()
                .test(
                        row.session().isEmpty()
                                ? 0
                                : Long.parseUnsignedLong(row.session().substring(2), 16));
        LoadReport shown = new LoadReport(
                report.durationMicros(),
                report.total(),
                report.clients().stream().filter(isOfSession).toList(),
                caller.mayMonitor() ? report.hosts() : List.of(),
                report.paths().stream().filter(isOfPath).toList(),
                report.subtrees().stream().filter(isOfPath).toList());
        return encode(shown, Map.of("restricted", true));
    }

    void opened(ClientLink link) {
        link.load = run == null ? null : run.measurement().newConnection();
    }

    void closed(ClientLink link) {
        if (run != null) {
            collect(run.measurement(), link, 0);
        }
    }

    private void finish(Run finished) {
        run = null;
        LoadMeasurement measurement = finished.measurement();
        long durationMicros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - finished.startNanos());
        PeerInspection inspection = core.get();
        ClientServiceMetrics clients = inspection == null ? null : inspection.clients();
        int stride = clients == null ? 1 : 1 + clients.watchCount() / WATCH_SAMPLES;
        Usage sample = new Usage(0, 0, 0, stride);
        for (ClientLink link : connections.copy()) {
            LinkId id = link.id();
            int watches = clients == null || id == null
                    ? 0
                    : clients.sampleWatches(
                            id,
                            ThreadLocalRandom.current().nextInt(stride),
                            stride,
                            path -> measurement.addPath(path, sample, stride == 1));
            collect(measurement, link, watches);
        }
        finished.response().complete(measurement.finish(durationMicros));
    }

    private static void collect(LoadMeasurement measurement, ClientLink link, int watches) {
        ConnectionLoad load = link.load;
        link.load = null;
        Usage usage = load == null ? Usage.NONE : load.usage(watches);
        if (usage.bytes() > 0 || watches > 0) {
            measurement.addClient(link.ip, RemoteAddress.of(link.conduit.remoteAddress()), link.sessionId(), usage);
        }
    }
}
