package io.matriarch.server.internal.host;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.server.admin.AdminPort;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.disk.FsyncLatencies;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.log.AuditLog;
import io.matriarch.server.internal.operator.PendingTransfers;
import io.matriarch.server.internal.words.WordCaller;
import io.matriarch.server.internal.words.WordSource;
import io.matriarch.server.journal.ElectionJournal;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.server.metrics.MetricsCollector;
import io.matriarch.server.metrics.ServerMetrics;
import io.matriarch.server.metrics.ServerWarnings;
import io.matriarch.server.metrics.Sizes;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.server.metrics.VisibleNames;
import io.matriarch.wire.ServerId;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Takes the server's status snapshots and supplies the other state that four-letter words report. Event loop only. */
final class FourLetterWordSource implements WordSource {
    private final CoreLoop core;
    private final FsyncLatencies fsyncs;
    private final Sizes proposalSizes;
    private final PendingTransfers transfers;
    private final @Nullable ElectionJournal journal;
    private final ServerConfig config;
    private final PeerCommand peerCommand;
    private final MetricsCollector collector;
    private final RuokDelay ruokDelay;
    private final AuditLog audit;

    /**
     * Creates the adapter.
     *
     * @param journal null on a standalone server
     * @param eventLoop runs a task on the event loop, or drops it if the loop has stopped
     */
    FourLetterWordSource(
            ServerConfig config,
            CoreLoop core,
            FsyncLatencies fsyncs,
            PendingTransfers transfers,
            @Nullable ElectionJournal journal,
            ServerMetrics metrics,
            ServerWarnings warnings,
            TlsKeys keys,
            RuokDelay ruokDelay,
            AuditLog audit,
            Executor eventLoop) {
        this.audit = audit;
        this.ruokDelay = ruokDelay;
        this.core = core;
        this.fsyncs = fsyncs;
        this.proposalSizes = metrics.disk().proposals();
        this.transfers = transfers;
        this.journal = journal;
        this.config = config;
        this.peerCommand = new PeerCommand(config, fsyncs, warnings, keys);
        this.collector = new MetricsCollector(
                config.metrics(), metrics.registry(), eventLoop, this::statusSnapshot, core::inspection);
    }

    @Override
    public void step(String cause, Runnable work) {
        core.steps().measure(cause, work);
    }

    @Override
    public @Nullable IsolationPolicy isolationPolicy() {
        return core.isolationPolicy();
    }

    @Override
    public void audit(CallerAccess caller, String operation, boolean isDone) {
        // Compat: ZooKeeper audits only the client protocol.
        if (caller.isIsolated()) {
            audit.operated(caller.identities(), caller.address(), operation, isDone);
        }
    }

    @Override
    public CompletableFuture<Void> whenStarted() {
        return ruokDelay.whenOver();
    }

    @Override
    public StatusSnapshot statusSnapshot() {
        return StatusSnapshot.of(core.status(), fsyncs.slowCount(), proposalSizes);
    }

    @Override
    public @Nullable PeerInspection inspection() {
        return core.inspection();
    }

    @Override
    public CompletableFuture<String> journal() {
        return journal == null
                ? CompletableFuture.completedFuture("A standalone server has no elections.\n")
                : journal.recent();
    }

    @Override
    public CompletableFuture<String> standing(int clients, WordCaller caller) {
        PeerInspection inspection = core.inspection();
        if (inspection == null || !(caller.remoteAddress() instanceof InetSocketAddress remote)) {
            return peerCommand.of(
                    core.status(), inspection, clients, path -> false, !CallerAccess.isolates(config), List.of());
        }
        // Anyone may send peer by default. The test is built only if a warning has a path.
        CallerAccess access = caller.access();
        Predicate<String> mayName = path -> (access.isIsolated()
                        ? access.entries(inspection).paths()
                        : AdminPort.visiblePaths(config, inspection.tree(), remote.getAddress(), caller.identities()))
                .test(path);
        return peerCommand.of(
                core.status(), inspection, clients, mayName, access.mayAdminister(), caller.clientWarnings());
    }

    @Override
    public VisibleNames visibleNames(WordCaller caller) {
        PeerInspection inspection = core.inspection();
        if (CallerAccess.isolates(config)) {
            return VisibleNames.allIf(caller.access().mayMonitor());
        }
        return inspection != null && caller.remoteAddress() instanceof InetSocketAddress remote
                ? AdminPort.visibleNames(config, inspection.tree(), remote.getAddress(), caller.identities())
                : VisibleNames.allIf(false);
    }

    @Override
    public CompletableFuture<String> lead(ServerId server) {
        return transfers.request(server);
    }

    @Override
    public MeasuredServer measured() {
        return collector;
    }
}
