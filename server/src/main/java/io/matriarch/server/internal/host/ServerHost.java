package io.matriarch.server.internal.host;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.peer.Peer;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.server.admin.AskedServer;
import io.matriarch.server.client.ClientPort;
import io.matriarch.server.config.AddressReview;
import io.matriarch.server.config.AuditKeys;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.election.DatagramPort;
import io.matriarch.server.election.ElectionPort;
import io.matriarch.server.election.ElectionTransport;
import io.matriarch.server.history.SessionRecorder;
import io.matriarch.server.internal.disk.AutoPurge;
import io.matriarch.server.internal.disk.DiskSpaceMonitor;
import io.matriarch.server.internal.disk.FsyncWatchdog;
import io.matriarch.server.internal.disk.Scrubber;
import io.matriarch.server.internal.disk.StorageThread;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.log.AuditLog;
import io.matriarch.server.internal.log.LogText;
import io.matriarch.server.internal.log.MembershipLog;
import io.matriarch.server.internal.log.TraceLog;
import io.matriarch.server.internal.operator.PendingTransfers;
import io.matriarch.server.jmx.JmxBeans;
import io.matriarch.server.journal.ElectionJournal;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.AddressMonitor;
import io.matriarch.server.link.Dialler;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.Link;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.PeerGates;
import io.matriarch.server.link.Periodic;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.server.link.Route;
import io.matriarch.server.link.Transport;
import io.matriarch.server.metrics.HeapMonitor;
import io.matriarch.server.metrics.IntegrityMonitor;
import io.matriarch.server.metrics.ProcessInfo;
import io.matriarch.server.metrics.ServerMetrics;
import io.matriarch.server.metrics.ServerWarnings;
import io.matriarch.server.metrics.StepMonitor;
import io.matriarch.server.metrics.TreeMonitor;
import io.matriarch.server.quorum.QuorumLink;
import io.matriarch.server.quorum.QuorumPort;
import io.matriarch.server.sasl.PeerSasl;
import io.matriarch.server.tls.PeerAuthorization;
import io.matriarch.server.tls.PeerTls;
import io.matriarch.server.waiting.WaitWatch;
import io.matriarch.storage.StorageLane;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hosts one core: wires it to the event loop, the ports and the storage thread. Except for the constructor and {@link #post}, methods run
 * on the event loop unless they say otherwise.
 */
public final class ServerHost implements CoreLoop.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(ServerHost.class);

    /** The timeout of a connection attempt that only checks, for a warning, whether a port is open. */
    private static final int PROBE_TIMEOUT_MILLIS = 1_000;

    private static final int LOG_TICK_SECONDS = 5;

    private final ServerConfig config;
    private final Transport transport;
    private final NameLookup names;
    private final CoreLoop coreLoop;
    private final StorageThread storage;
    private final Runnable unlockDirectories;
    private final TraceLog traces;
    private final PendingTransfers transfers;
    private final AuditLog audit;
    private final SessionRecorder sessionRecord;
    private final ServerMetrics metrics;
    private final ServerWarnings warnings = new ServerWarnings();
    private final DiskSpaceMonitor diskSpace;
    private final HeapMonitor heap;
    private final LinkTable links = new LinkTable();
    private final RuokDelay ruokDelay;
    private final ClientPort clientPort;
    private final ClientAddresses clientAddresses;
    private final AdminServerAdapter admin;
    private final AddressBook book;
    private final @Nullable PeerTls peerTls;
    private final PeerGates gates;
    private final @Nullable QuorumPort quorumPort;
    private final @Nullable ElectionTransport election;
    private final @Nullable OracleFile oracle;
    private final @Nullable ElectionJournal journal;
    private final @Nullable WaitWatch waiting;
    private final CompletableFuture<StopReason> halted = new CompletableFuture<>();
    private boolean isHalting;
    private boolean hasStorageFailed;

    /**
     * Wires the components without starting them.
     *
     * @param pending a proposed membership that is not known to be committed, or null
     * @param unlockDirectories releases the data directories once the host has stopped
     * @param keys the TLS keys and certificates
     * @param route redirects connections to other servers; null for no redirection
     */
    public ServerHost(
            ServerConfig config,
            @Nullable Configuration pending,
            StorageLane lane,
            Runnable unlockDirectories,
            TraceLog traces,
            TlsKeys keys,
            @Nullable Route route) {
        this.unlockDirectories = unlockDirectories;
        this.config = config;
        this.traces = traces;
        this.transport = new Transport("matriarch-" + config.self(), route);
        this.names = new NameLookup(transport.loop());
        this.metrics = new ServerMetrics(
                config, transport.loop(), pause -> post(() -> traces.traceLimited(ServerMetrics.class, pause, pause)));
        this.coreLoop = new CoreLoop(
                transport.loop(),
                traces,
                StepMonitor.start(metrics.registry(), step -> traces.traceLimited(StepMonitor.class, step, step)),
                CallerAccess.isolates(config));
        this.transfers = new PendingTransfers(coreLoop);
        this.audit = new AuditLog(config.isAudited(), traces);
        this.sessionRecord =
                SessionRecorder.in(config.self(), config.dataDir(), config.get(AuditKeys.SESSION_RECORD_SIZE) * 1024L);
        traces.addListener(metrics::traced);
        this.diskSpace = DiskSpaceMonitor.monitor(config, metrics.registry(), transport.loop());
        this.storage = new StorageThread(
                lane,
                config.self(),
                config.storage().slowForceMillis(),
                metrics.disk(),
                event -> post(() -> stored(event)));
        this.journal = config.isStandalone() ? null : electionJournal(traces);
        this.ruokDelay = new RuokDelay(transport.loop(), traces::trace);
        FourLetterWordSource answers = new FourLetterWordSource(
                config,
                coreLoop,
                storage.fsyncLatencies(),
                transfers,
                journal,
                metrics,
                warnings,
                keys,
                ruokDelay,
                audit,
                this::post);
        this.clientPort = new ClientPort(transport, coreLoop, links, coreLoop::touch, config, keys.clients(), answers);
        this.clientAddresses = new ClientAddresses(config, clientPort, names);
        this.book = new AddressBook(config.self(), config.members());
        if (pending != null) {
            book.replace(config.members(), membersOf(pending));
        }
        RepeatedWarnings peerWarnings = new RepeatedWarnings(coreLoop);
        this.peerTls = keys.servers() == null || config.isStandalone()
                ? null
                : new PeerTls(
                        keys.servers(), transport.loop(), book, names, peerWarnings, config.openingTimeoutMillis());
        this.gates = peerGates(keys, peerWarnings);
        this.quorumPort = config.isStandalone() ? null : quorumPort();
        this.election = config.isStandalone() ? null : election();
        this.oracle = config.oracleFile()
                .map(file -> new OracleFile(config.self(), file, transport.loop()))
                .orElse(null);

        this.waiting = quorumPort == null || election == null ? null : waitWatch(quorumPort, election);
        this.admin = new AdminServerAdapter(config, coreLoop, answers, clientPort, links, names, waiting, this::post);
        traces.addListener(admin::traced);
        this.heap = new HeapMonitor(transport.loop(), metrics.registry(), warnings, coreLoop::trace);
        startMonitors(transport.loop());
        traces.begin();
        PeerAuthorization.advisories(config)
                .forEach(text -> traces.trace(new TraceEvent.Notice(TraceEvent.Topic.ZAB, text)));
    }

    /** Starts the periodic checks. Their warnings are reported in the order of registration. */
    private void startMonitors(EventLoop loop) {
        Periodic.run(loop, Duration.ofSeconds(LOG_TICK_SECONDS), traces::tick);
        FsyncWatchdog.begin(loop, storage.fsyncLatencies(), config.dataLogDir(), coreLoop::trace);
        warnings.register(this::leaseWaitWarnings);
        warnings.register(diskSpace::warnings);
        JaasMonitor.monitor(config, warnings, loop);
        AddressMonitor addresses =
                new AddressMonitor(book, names, members -> AddressReview.of(config, members), coreLoop);
        addresses.begin(loop);
        if (waiting != null) {
            waiting.mention(addresses::warnings);
        }
        warnings.register(this::treeMemoryWarnings);
        warnings.registerWithPaths(this::policyWarnings);
        TreeMonitor.start(
                loop, coreLoop::inspection, config.juteMaxBuffer(), metrics.registry(), warnings, coreLoop::trace);
        IntegrityMonitor.register(metrics.registry(), warnings, loop, coreLoop::status);
        Periodic.run(
                loop,
                Duration.ofSeconds(1),
                () -> metrics.removeObsolete(coreLoop.status(), coreLoop.inspection(), links));
    }

    /** Without a quorum, the wait is not what keeps clients out, and it cannot be ended. */
    private List<String> leaseWaitWarnings() {
        PeerStatus status = coreLoop.status();
        PeerInspection core = coreLoop.inspection();
        boolean isServing = status != null && status.isServing() && !status.isReadOnly();
        return isServing && core != null && LeaseWait.isInProgress(core.tree())
                ? List.of(LeaseWait.warning(core.tree()))
                : List.of();
    }

    /** A problem quotes the policy, which only administrators may read. */
    private List<String> policyWarnings(Predicate<String> mayName) {
        IsolationPolicy policy = coreLoop.isolationPolicy();
        if (policy == null || policy.problems().isEmpty()) {
            return List.of();
        }
        String details = mayName.test(IsolationPolicy.PATH)
                ? " (the first: " + LogText.escape(policy.problems().get(0)) + ")"
                : "";
        return List.of(IsolationPolicy.PATH + " has lines without effect: "
                + policy.problems().size() + details + "; as an administrator, correct or remove them");
    }

    private List<String> treeMemoryWarnings() {
        PeerInspection core = coreLoop.inspection();
        String warning = core == null ? null : core.memory().warning(core.tree().heapBytes());
        return warning == null ? List.of() : List.of(warning);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the journal is flushed again at shutdown
    private ElectionJournal electionJournal(TraceLog traces) {
        ElectionJournal kept = ElectionJournal.in(
                config.dataDir(),
                config.self(),
                ProcessInfo.version(),
                CoreLoop::now,
                write -> transport.loop().schedule(write, ElectionJournal.DELAY_MILLIS, TimeUnit.MILLISECONDS));
        traces.addListener(kept::traced);
        return kept;
    }

    private PeerGates peerGates(TlsKeys keys, RepeatedWarnings peerWarnings) {
        return new PeerGates(
                peerTls == null
                        ? Gate.OPEN
                        : new PeerAuthorization(peerTls, config, keys.clients(), book, names, peerWarnings),
                config.quorumSasl()
                        .<Gate>map(sasl ->
                                new PeerSasl(sasl, peerWarnings, config.openingTimeoutMillis(), book, transport.loop()))
                        .orElse(Gate.OPEN));
    }

    private QuorumPort quorumPort() {
        QuorumPort.Limits limits = new QuorumPort.Limits(
                config.connectTimeoutMillis(),
                config.juteMaxBuffer(),
                config.listensOnAllAddresses(),
                config.observers().masterPort());
        return new QuorumPort(transport, names, coreLoop, links, coreLoop::touch, book, gates, limits);
    }

    private ElectionTransport election() {
        Consumer<String> gaveUp = why -> halt(StopReason.failed(why, StopReason.EXIT_QUORUM_PORT));
        return config.leadership().algorithm().isOverDatagrams()
                ? new DatagramPort(transport, names, coreLoop, config, gaveUp)
                : new ElectionPort(transport, names, coreLoop, config, book, gates, gaveUp);
    }

    private WaitWatch waitWatch(QuorumPort quorum, ElectionTransport votes) {
        Dialler portProbe = new Dialler(transport, names, PROBE_TIMEOUT_MILLIS);
        WaitWatch.Ways ways = new WaitWatch.Ways(book, votes.contacts(), quorum.contacts(), portProbe);
        WaitWatch watch = new WaitWatch(transport.loop(), coreLoop::status, coreLoop::isTooSmall, coreLoop, ways);
        traces.addListener(watch::traced);
        warnings.register(watch::warnings);
        watch.mention(quorum::recentLimitProblems);
        warnings.register(quorum::recentLimitProblems);
        return watch;
    }

    // --- lifecycle -------------------------------------------------------------------------------------------------

    /** Runs {@code task} on the event loop. Does nothing if the loop has stopped. */
    public void post(Runnable task) {
        try {
            transport.loop().execute(task);
        } catch (RejectedExecutionException e) {
            LOG.trace("the event loop has stopped", e);
        }
    }

    /**
     * Starts the core from the recovered state and opens the ports. Completes {@code bound} with the client ports.
     *
     * @param members the last committed membership that this server knows
     * @param next a proposed membership that is not known to be committed, or null
     */
    public void begin(
            Recovered recovered,
            Configuration members,
            @Nullable Configuration next,
            CompletableFuture<ClientPorts> bound) {
        Now now = new Now(System.nanoTime(), System.currentTimeMillis());
        Peer peer =
                new Peer(CoreSetup.peerConfig(config, members, next), recovered, now.nanos() ^ now.wallMillis(), now);
        heap.start(peer);
        storage.start();
        if (journal != null) {
            journal.started(members, recovered);
        }
        if (election != null) {
            election.open();
            election.looking(true);
        }
        if (isHalting) {
            return;
        }
        EffectHandler.Ensemble ensemble =
                quorumPort == null || election == null || journal == null || metrics.replication() == null
                        ? null
                        : new EffectHandler.Ensemble(quorumPort, election, oracle, journal, metrics.replication());
        EffectHandler.Operators operators = new EffectHandler.Operators(transfers, audit, sessionRecord);
        MembershipLog changes = new MembershipLog(members, traces::trace);
        Consumer<Effect.StoreConfiguration> onMembers = effect -> {
            changes.committed(effect.committed());
            membersChanged(effect);
        };
        EffectHandler handler = new EffectHandler(links, coreLoop, this::onHaltEffect, onMembers, operators, ensemble);
        coreLoop.begin(peer, handler, storage, this);
        ruokDelay.poll(() -> RuokDelay.Progress.of(peer.status(), names.isResolvingNewMember()));
        if (waiting != null) {
            waiting.begin();
        }
        openClientPorts(bound);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the result is reported through bound
    private void openClientPorts(CompletableFuture<ClientPorts> bound) {
        clientPort.open(names).whenComplete((done, failure) -> {
            if (failure == null) {
                bound.complete(new ClientPorts(clientPort.boundPort(), clientPort.secureBoundPort()));
            } else {
                Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                bound.completeExceptionally(
                        new StartupException(String.valueOf(cause.getMessage()), StopReason.EXIT_UNEXPECTED));
            }
        });
    }

    /** Starts the work that has its own threads: autopurge, the scrub and JMX. Call it from the starting thread once the ports are bound. */
    @SuppressWarnings("FutureReturnValueIgnored") // the beans are unregistered when the server stops
    public void startBackgroundTasks() {
        AutoPurge.begin(config, diskSpace, storage::submit, halted);
        Scrubber.begin(config, metrics.registry(), warnings, this::requestSnapshot, halted);
        // A server that is configured in code registers no beans, so that it does not interfere with those of the
        // application.
        if (config.configFile().isPresent()) {
            JmxBeans beans = new JmxBeans(admin);
            traces.addListener(beans::traced);
            beans.refresh();
            halted.thenRun(beans::close);
        }
    }

    /** Requests a clean shutdown. The core responds with a Halt effect. */
    public void requestStop() {
        audit.stopping();
        coreLoop.add(new Event.StopRequested());
    }

    /** Shuts down in this order: the core, the listening ports, the storage thread, the event loop. */
    public void halt(StopReason reason) {
        if (isHalting) {
            return;
        }
        isHalting = true;
        if (!reason.isClean()) {
            LOG.error("server {} stops: {}", config.self(), reason.text());
        }
        coreLoop.stop();
        if (journal != null) {
            journal.stopped(reason.text());
        }
        closePorts();
        // Deferred, because the current batch may still submit writes.
        post(() -> {
            DataTree tree = reason.isClean() ? coreLoop.completeTree() : null;
            if (tree != null) {
                storage.offerFinalTree(tree);
            }
            inBackground(() -> {
                storage.stop();
                end(reason);
            });
        });
    }

    /** Stops abruptly, like a killed process: nothing more is flushed, sent or fsynced. */
    public void kill() {
        if (isHalting) {
            return;
        }
        isHalting = true;
        storage.abandon();
        if (journal != null) {
            journal.abandon();
        }
        coreLoop.stop();
        transport.shutDown();
        inBackground(() -> {
            storage.stop();
            end(StopReason.failed("killed", StopReason.EXIT_UNEXPECTED));
        });
    }

    /** Requests a snapshot, which the core writes once it is serving. May be called from any thread. */
    private void requestSnapshot() {
        post(() -> coreLoop.add(new Event.SnapshotRequested()));
    }

    /** Returns a future that completes when the server has stopped completely. */
    public CompletableFuture<StopReason> halted() {
        return halted;
    }

    private void closePorts() {
        if (waiting != null) {
            waiting.close();
        }
        clientPort.close();
        if (quorumPort != null) {
            quorumPort.stopListening();
            quorumPort.stopListeningForObservers();
        }
        if (election != null) {
            election.close();
        }
    }

    private void end(StopReason reason) {
        if (oracle != null) {
            oracle.close();
        }
        if (journal != null) {
            journal.close();
        }
        names.shutDown();
        if (peerTls != null) {
            peerTls.close();
        }
        transport.shutDown();
        transport.awaitEnd();
        sessionRecord.close();
        traces.close();
        unlockDirectories.run();
        if (reason.isClean()) {
            LOG.info("server {} stopped: {}", config.self(), reason.text());
        }
        halted.complete(reason);
    }

    private void inBackground(Runnable task) {
        Thread thread = new Thread(task, "matriarch-" + config.self() + "-stop");
        thread.setDaemon(true);
        thread.start();
    }

    /** Reports a completed fsync. May be called from any thread. */
    public void diskProgressed() {
        post(() -> stored(new Event.DiskProgressed()));
    }

    private void stored(Event event) {
        hasStorageFailed |= event instanceof Event.StorageFailed;
        coreLoop.add(event);
    }

    /** Applies a change of members or addresses, which may also move this server's client port (SURFACE-2). */
    private void membersChanged(Effect.StoreConfiguration effect) {
        Configuration committed = effect.committed();
        boolean isPending = effect.lastSeen().version() > committed.version();
        if (journal != null) {
            journal.members(committed);
        }
        book.replace(membersOf(committed), isPending ? membersOf(effect.lastSeen()) : List.of());
        Member own = committed.member(config.self());
        if (own != null && !isHalting) {
            clientAddresses.apply(own);
        }
    }

    private static List<MemberConfig> membersOf(Configuration configuration) {
        return configuration.members().values().stream().map(MemberConfig::of).toList();
    }

    private void onHaltEffect(Effect.Halt effect) {
        int exitCode = hasStorageFailed || effect.isOfDamage() ? StopReason.EXIT_STORAGE : StopReason.EXIT_UNEXPECTED;
        halt(effect.isClean() ? StopReason.stopped(effect.reason()) : StopReason.failed(effect.reason(), exitCode));
    }

    // --- callbacks from the core loop ------------------------------------------------------------------------------

    @Override
    public void holdReads(boolean isHolding) {
        for (Link link : links.all()) {
            if (link instanceof QuorumLink peer) {
                peer.hold(isHolding);
            }
        }
    }

    @Override
    public void defect(Throwable failure) {
        LOG.error("server {}: the core failed", config.self(), failure);
        halt(StopReason.failed(
                "internal error: " + failure + "; please report this bug with the log lines above",
                StopReason.EXIT_UNEXPECTED));
    }

    // --- queries ---------------------------------------------------------------------------------------------------

    public void awaitService(CompletableFuture<Void> waiting) {
        coreLoop.awaitService(waiting);
    }

    public SessionFaults sessionFaults() {
        return new SessionFaults(this, coreLoop);
    }

    public long treeDigest() {
        return coreLoop.treeDigest();
    }

    public long mostWaitingForPeer() {
        long most = 0;
        for (Link link : links.all()) {
            most = link instanceof QuorumLink peer ? Math.max(most, peer.takeMostWaitingBytes()) : most;
        }
        return most;
    }

    /** Returns the admin port's view of this server, which any thread may use. */
    public AskedServer admin() {
        return admin;
    }

    /** Returns the server's metrics. May be called from any thread. */
    public ServerMetrics metrics() {
        return metrics;
    }

    /** Returns the server's warnings. May be called from any thread. */
    ServerWarnings warnings() {
        return warnings;
    }

    public @Nullable PeerStatus status() {
        return coreLoop.status();
    }
}
