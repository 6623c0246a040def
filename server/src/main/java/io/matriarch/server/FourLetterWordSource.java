package io.matriarch.server;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.server.client.ClientPort;
import io.matriarch.server.client.ServerFigures;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.journal.ElectionJournal;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.wire.ServerId;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Supplies the server state that four-letter words report. Event loop only. */
final class FourLetterWordSource implements ClientPort.Answers {
    private final CoreLoop core;
    private final FsyncLatencies forceTimes;
    private final PendingTransfers transfers;
    private final @Nullable ElectionJournal journal;
    private final PeerCommand standing;
    private final MetricsCollector measured;
    private final HostMeters meters;

    /**
     * Creates the adapter.
     *
     * @param journal null on a standalone server
     * @param eventLoop runs a task on the event loop, or drops it if the loop has stopped
     */
    FourLetterWordSource(
            ServerConfig config,
            CoreLoop core,
            FsyncLatencies forceTimes,
            PendingTransfers requests,
            @Nullable ElectionJournal journal,
            HostMeters meters,
            Consumer<Runnable> eventLoop) {
        this.core = core;
        this.forceTimes = forceTimes;
        this.transfers = requests;
        this.journal = journal;
        this.meters = meters;
        this.standing = new PeerCommand(config, forceTimes, meters.warnings());
        this.measured = new MetricsCollector(meters, eventLoop, this::figures, core::status, core::inspection);
        meters.warnings().register(() -> TreeMemoryMetrics.warnings(core.inspection()));
    }

    @Override
    public CompletableFuture<String> journal() {
        return journal == null
                ? CompletableFuture.completedFuture("A standalone server has no elections.\n")
                : journal.recent();
    }

    @Override
    public String standing(int clients) {
        return standing.of(core.status(), clients);
    }

    @Override
    public CompletableFuture<String> lead(ServerId server) {
        return transfers.request(server);
    }

    HostMeters meters() {
        return meters;
    }

    @Nullable
    PeerStatus status() {
        return core.status();
    }

    @Override
    public @Nullable PeerInspection inspection() {
        return core.inspection();
    }

    @Override
    public ServerFigures figures() {
        return CoreStatistics.of(
                core.status(), forceTimes.latency().slow(), meters.disk().proposals());
    }

    @Override
    public MeasuredServer measured() {
        return measured;
    }
}
