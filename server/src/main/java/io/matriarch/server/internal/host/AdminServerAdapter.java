package io.matriarch.server.internal.host;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.StoredZnodes;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.role.ObserverLink;
import io.matriarch.keys.internal.FileLimit;
import io.matriarch.server.admin.AskedServer;
import io.matriarch.server.admin.ObserverLine;
import io.matriarch.server.client.ClientPort;
import io.matriarch.server.client.ConsoleTickets;
import io.matriarch.server.config.Secrets;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.history.RecentSessionEvents;
import io.matriarch.server.history.SessionEvent;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.internal.operator.PendingRestore;
import io.matriarch.server.internal.operator.PendingSnapshots;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.server.quorum.LearnerTraffic;
import io.matriarch.server.quorum.QuorumLink;
import io.matriarch.server.waiting.WaitWatch;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the admin port access to a running server. */
final class AdminServerAdapter implements AskedServer, AskedServer.Now {
    private static final Logger LOG = LoggerFactory.getLogger(AdminServerAdapter.class);

    private final ServerConfig config;
    private final CoreLoop core;
    private final FourLetterWordSource source;
    private final PendingSnapshots snapshots;
    private final PendingRestore restore;
    private final RecentSessionEvents sessionEvents;
    private final ClientPort clients;
    private final LinkTable links;
    private final NameLookup names;
    private final @Nullable WaitWatch waiting;
    private final Consumer<Runnable> eventLoop;
    private final @Nullable String initialConfiguration;

    /**
     * Creates the adapter.
     *
     * @param waiting explains why the server is not serving; null on a standalone server
     * @param eventLoop runs a task on the event loop, or drops it if the loop has stopped
     */
    AdminServerAdapter(
            ServerConfig config,
            CoreLoop core,
            FourLetterWordSource source,
            ClientPort clients,
            LinkTable links,
            NameLookup names,
            @Nullable WaitWatch waiting,
            Consumer<Runnable> eventLoop) {
        this.config = config;
        this.core = core;
        this.source = source;
        this.snapshots = new PendingSnapshots(core);
        this.restore = new PendingRestore(core);
        this.sessionEvents = new RecentSessionEvents(config.self().value());
        this.clients = clients;
        this.links = links;
        this.names = names;
        this.waiting = waiting;
        this.eventLoop = eventLoop;
        this.initialConfiguration =
                config.configFile().map(AdminServerAdapter::textOf).orElse(null);
    }

    /** Reads the file at startup, because a reconfiguration may rewrite it later. */
    private static @Nullable String textOf(Path configFile) {
        try {
            return Secrets.shownFile(new String(FileLimit.SETTINGS.read(configFile), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return null;
        }
    }

    @Override
    public void ask(Asking task) {
        eventLoop.accept(() -> source.step("a query of the admin port or the console", () -> task.to(this)));
    }

    /** Receives every trace event. */
    void traced(TraceEvent event) {
        snapshots.traced(event);
        restore.traced(event);
        sessionEvents.traced(event);
    }

    @Override
    public MeasuredServer measured() {
        return source.measured();
    }

    @Override
    public @Nullable IsolationPolicy isolationPolicy() {
        return source.isolationPolicy();
    }

    @Override
    public void audit(CallerAccess caller, String operation, boolean isDone) {
        eventLoop.accept(() -> source.audit(caller, operation, isDone));
    }

    @Override
    public @Nullable String initialConfiguration() {
        return initialConfiguration;
    }

    @Override
    public ServerConfig config() {
        return config;
    }

    // --- on the event loop -------------------------------------------------------------------------------------------

    @Override
    public @Nullable PeerStatus status() {
        return core.status();
    }

    @Override
    public List<SessionEvent> sessionEvents(long sessionId) {
        return sessionEvents.of(sessionId);
    }

    @Override
    public StatusSnapshot statusSnapshot() {
        return source.statusSnapshot();
    }

    @Override
    public PeerInspection inspection() {
        return Objects.requireNonNull(source.inspection(), "the core has not started yet");
    }

    @Override
    public List<ConnectionStatus> clientConnections() {
        return clients.clientConnections(null);
    }

    @Override
    public List<ObserverLine> observers() {

        List<ObserverLine> lines = new ArrayList<>();
        for (ObserverLink observer : inspection().observers()) {
            if (links.get(observer.link()) instanceof QuorumLink link) {
                LearnerTraffic traffic = link.traffic();
                lines.add(new ObserverLine(
                        observer.sid(),
                        link.address(),
                        traffic.establishedMillis(),
                        link.waitingBytes(),
                        traffic.received(),
                        traffic.sent(),
                        traffic.requests(),
                        traffic.lastZxid()));
            }
        }
        return lines;
    }

    @Override
    public void resetObservers() {

        for (ObserverLink observer : inspection().observers()) {
            if (links.get(observer.link()) instanceof QuorumLink link) {
                link.traffic().reset();
            }
        }
    }

    @Override
    public @Nullable HostPort clientAddress() {
        return config.clientAddress()
                .map(address -> new HostPort(address.host(), clients.boundPort()))
                .orElse(null);
    }

    @Override
    public int secureClientPort() {
        return clients.secureBoundPort();
    }

    @Override
    public CompletableFuture<Integer> openConsolePort(ConsoleTickets tickets) {
        return clients.openForConsole(names, tickets);
    }

    @Override
    public CompletableFuture<String> answerWord(String word) {
        return clients.answerWord(word);
    }

    @Override
    public CompletableFuture<Integer> shedConnections(int percentage) {
        return clients.shed(percentage);
    }

    @Override
    public String obstacle() {
        String reason = waiting == null ? null : waiting.reason();
        return reason == null ? "is starting" : "is not serving: " + reason;
    }

    @Override
    public CompletableFuture<Zxid> snapshot() {
        PeerStatus status = Objects.requireNonNull(core.status(), "the core has not started yet");
        if (status.role() == PeerState.OBSERVING && !config.observers().core().isLogging()) {
            return CompletableFuture.failedFuture(new IllegalStateException(
                    "this observer does not store the database on disk (syncEnabled=false); use another server"));
        }
        return snapshots.request(status);
    }

    @Override
    public CompletableFuture<String> transferLeadership(ServerId successor) {
        return core.status() == null
                ? CompletableFuture.completedFuture("refused: this server is starting\n")
                : source.lead(successor);
    }

    @Override
    public CompletableFuture<Zxid> restore(DataTree tree) {
        return restore.request(tree, true);
    }

    @Override
    public CompletableFuture<Zxid> restoreWithoutWait(DataTree tree) {
        return restore.request(tree, false);
    }

    @Override
    public CompletableFuture<Zxid> restoreFromDisk(DataTree reserved, StoredZnodes rest, boolean waitsForLeases) {
        return restore.request(new Event.RestoreRequested(reserved, waitsForLeases, rest));
    }

    @Override
    public void endSession(long sessionId) {
        LOG.info("server {}: an operator closes session 0x{}", config.self(), Long.toHexString(sessionId));
        core.add(new Event.SessionEndRequested(sessionId));
    }

    @Override
    public long traceMask() {
        return clients.traceMask();
    }

    @Override
    public void traceMask(long mask) {
        clients.keepTraceMask(mask);
    }
}
