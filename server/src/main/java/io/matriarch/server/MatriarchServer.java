package io.matriarch.server;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.port.RecoverySink;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.server.config.Excerpt;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.BuildInfo;
import io.matriarch.server.internal.disk.FileLossHandler;
import io.matriarch.server.internal.disk.NoFsyncFileSystem;
import io.matriarch.server.internal.disk.OversizedZnodes;
import io.matriarch.server.internal.disk.ParallelLoader;
import io.matriarch.server.internal.disk.SlowFsyncReporter;
import io.matriarch.server.internal.disk.StorageSetup;
import io.matriarch.server.internal.host.ClientPorts;
import io.matriarch.server.internal.host.CoreSetup;
import io.matriarch.server.internal.host.EventLoopPauser;
import io.matriarch.server.internal.host.HttpPorts;
import io.matriarch.server.internal.host.MisplacedData;
import io.matriarch.server.internal.host.ServerHost;
import io.matriarch.server.internal.host.SessionFaults;
import io.matriarch.server.internal.host.StartupException;
import io.matriarch.server.internal.host.StopReason;
import io.matriarch.server.internal.host.TlsKeys;
import io.matriarch.server.internal.host.TlsMonitor;
import io.matriarch.server.internal.log.AuditLog;
import io.matriarch.server.internal.log.TraceLog;
import io.matriarch.server.internal.log.ZooKeeperPhrases;
import io.matriarch.server.link.Route;
import io.matriarch.server.metrics.ProcessInfo;
import io.matriarch.server.metrics.StartupMetrics;
import io.matriarch.storage.ConfigurationFiles;
import io.matriarch.storage.DataPermissions;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.InheritedOwner;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.storage.StorageLane;
import io.matriarch.storage.TolerantFileSystem;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Matriarch server embedded in the current JVM.
 *
 * <pre>{@code
 * ServerConfig config = ServerConfig.builder().dataDir(dir).clientAddress("127.0.0.1", 0).build();
 * try (MatriarchServer server = MatriarchServer.start(config)) {
 *     server.awaitServing(Duration.ofSeconds(10));
 *     connect("127.0.0.1:" + server.clientPort());
 * }
 * }</pre>
 *
 * Methods may be called from any thread except the server's own threads. In particular, do not call a blocking method from a {@link
 * TraceListener}.
 */
public final class MatriarchServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MatriarchServer.class);
    private static final int STOP_SECONDS = 25;
    /** Generous, so that a busy or briefly suspended machine does not fail the start. */
    private static final int START_SECONDS = 60;

    private final ServerConfig config;
    private final TraceLog traces;
    private final ServerHost host;
    private final EventLoopPauser pauser;
    private final HttpPorts ports;
    /** Completes when the server has stopped completely. */
    private final CompletableFuture<HaltReason> halted;

    private ClientPorts clientPorts = ClientPorts.NONE;

    private MatriarchServer(ServerConfig config, ServerHost host, TraceLog traces, HttpPorts ports) {
        this.config = config;
        this.host = host;
        this.traces = traces;
        this.pauser = new EventLoopPauser(host);
        this.ports = ports;
        this.halted = host.halted().thenApply(reason -> {
            ports.close();
            return new HaltReason(reason.text(), reason.isClean(), reason.exitCode());
        });
    }

    /**
     * Starts a server: loads the database, opens the ports and joins the ensemble. Returns without waiting for a leader; use {@link
     * #awaitServing} for that.
     *
     * @param config the server's configuration
     * @param listeners receive every trace event, starting with the first
     * @return the running server, which the caller must close
     * @throws ServerStartException if the data or the TLS files cannot be loaded, a data directory is in use, or a client port cannot be
     *     bound
     */
    public static MatriarchServer start(ServerConfig config, TraceListener... listeners) {
        return startThrough(null, config, listeners);
    }

    /**
     * Starts a server like {@link #start(ServerConfig, TraceListener...)}, and redirects its connections to other servers. Tests use this
     * to simulate network faults.
     *
     * @param route maps the address of another server to the address to connect to; null for no redirection
     */
    public static MatriarchServer startThrough(@Nullable Route route, ServerConfig config, TraceListener... listeners) {
        return startOn(InheritedOwner.on(new RealFileSystem()), route, config, listeners);
    }

    /** Starts a server on the given file system, so that tests can simulate disks that fail or hang. */
    static MatriarchServer startOn(
            FileSystem disk, @Nullable Route route, ServerConfig config, TraceListener... listeners) {
        long began = System.nanoTime();
        logBuild();
        Excerpt.ofMessages(config.warnings()).forEach(LOG::warn);
        TlsKeys keys = checkFilesAndReadKeys(config);
        TlsMonitor certificates = new TlsMonitor(config.self(), keys);
        certificates.logStartupWarnings();
        TraceLog traces = new TraceLog(config.self());
        for (TraceListener listener : listeners) {
            traces.addListener(listener::traced);
        }
        FileSystem volume = new TolerantFileSystem(disk, warning -> LOG.warn("server {}: {}", config.self(), warning));
        DirectoryLocks locks = DirectoryLocks.takeOn(volume, config.dataDir(), config.dataLogDir());
        for (Path directory : new TreeSet<>(List.of(config.dataDir(), config.dataLogDir()))) {
            DataPermissions.restrictExisting(directory, warning -> LOG.warn("server {}: {}", config.self(), warning));
        }
        AuditLog audit = new AuditLog(config.isAudited(), traces);
        HttpPorts ports = HttpPorts.open(config, keys);
        try {
            DatabaseLoader loader = new DatabaseLoader(config.replication().isDigesting());
            SlowFsyncReporter files = new SlowFsyncReporter(
                    config.fsyncsLog() ? volume : new NoFsyncFileSystem(volume), System::nanoTime);
            StartupMetrics times = new StartupMetrics(loader);
            OversizedZnodes oversized = new OversizedZnodes(times, config.juteMaxBuffer());
            StorageLane lane;
            try (ParallelLoader beside = new ParallelLoader(oversized)) {
                lane = openLane(config, files, beside, locks);
            }
            lane.notices().forEach(notice -> LOG.warn("server {}: {}", config.self(), notice));
            oversized
                    .warning(loader.recovered().tree())
                    .ifPresent(text -> LOG.warn("server {}: {}", config.self(), text));
            Members members = keepConfiguration(config, files, lane, locks);
            ServerHost host = new ServerHost(config, members.next(), lane, locks::close, traces, keys, route);
            files.reportTo(host::diskProgressed);
            times.publish(host.metrics().registry());
            certificates.begin(host);
            MatriarchServer server = new MatriarchServer(config, host, traces, ports);
            server.guardFiles(lane, files, locks);
            server.begin(loader.recovered(), members);
            server.printBanner(
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began),
                    lane.lastLogged().toString());
            audit.started(true);
            return server;
        } catch (RuntimeException e) {
            audit.started(false);
            ports.close();
            throw e;
        }
    }

    private void guardFiles(StorageLane lane, FileSystem files, DirectoryLocks locks) {
        Runnable renewLocks = () -> locks.renew(config.dataDir(), config.dataLogDir());
        try {
            lane.guardFiles(new FileLossHandler(
                    files, config, renewLocks, host.metrics().disk()));
        } catch (StorageException e) {
            lane.close();
            abortStart();
            throw new ServerStartException(String.valueOf(e.getMessage()), StopReason.EXIT_STORAGE, e);
        }
    }

    private void begin(Recovered recovered, Members members) {
        CompletableFuture<ClientPorts> bound = new CompletableFuture<>();
        host.post(() -> {
            try {
                host.begin(recovered, members.agreed, members.next, bound);
            } catch (RuntimeException e) {
                bound.completeExceptionally(e);
            }
        });
        ports.attach(host.admin());
        clientPorts = await(bound);
        host.startBackgroundTasks();
    }

    private static TlsKeys checkFilesAndReadKeys(ServerConfig config) {
        try {
            MisplacedData.check(config);
            return TlsKeys.read(config);
        } catch (StartupException e) {
            throw new ServerStartException(e);
        }
    }

    private static StorageLane openLane(
            ServerConfig config, FileSystem files, RecoverySink loader, DirectoryLocks locks) {
        try {
            StorageLane lane = StorageLane.open(
                    files,
                    StorageSetup.options(config)
                            .withRepairFromPeers(config.members().size() > 1),
                    loader);
            refuseLoneServerWithoutDatabase(config, lane);
            return lane;
        } catch (RuntimeException e) {
            locks.close();
            if (!(e instanceof StorageException)) {
                throw e;
            }
            throw new ServerStartException(String.valueOf(e.getMessage()), StopReason.EXIT_STORAGE, e);
        }
    }

    static void refuseLoneServerWithoutDatabase(ServerConfig config, StorageLane lane) {
        if (config.isStandalone() && lane.lastLogged().equals(Zxid.NONE)) {
            lane.close();
            String cause = config.storage().createsDatabase()
                    ? ", only damaged files that were set aside"
                    : ", and db.autocreate=false";
            throw new ServerStartException(
                    "there is no database in " + config.dataDir() + cause + "; restore a backup, or"
                            + " create a file named initialize there if this server is new",
                    StopReason.EXIT_DATA_DIRECTORY);
        }
    }

    /**
     * The membership that a server knows at startup.
     *
     * @param agreed the committed membership, which does not include this server if it has yet to join
     * @param next a proposed membership that is not known to be committed, or null
     */
    private record Members(Configuration agreed, @Nullable Configuration next) {}

    /** Loads the membership. If reconfiguration is enabled, also arranges for changes to be stored next to zoo.cfg. */
    private static Members keepConfiguration(
            ServerConfig config, FileSystem files, StorageLane lane, DirectoryLocks locks) {
        Configuration named = CoreSetup.configuration(config);
        if (!config.isReconfigEnabled() || config.isStandalone()) {
            return new Members(named, null);
        }
        String zooCfg = config.configFile().map(Path::toString).orElseThrow();
        ConfigurationFiles kept = new ConfigurationFiles(files, zooCfg, config.self());
        lane.keepConfigurationIn(kept);
        kept.ignoredVotersWarning(named).ifPresent(warning -> LOG.warn("server {}: {}", config.self(), warning));
        try {
            Configuration agreed = kept.readAgreed();
            Configuration committed = agreed != null && agreed.member(config.self()) == null ? agreed : named;
            Configuration next = kept.readNext();
            return new Members(committed, next != null && next.version() > committed.version() ? next : null);
        } catch (StorageException e) {
            lane.close();
            locks.close();
            throw new ServerStartException(String.valueOf(e.getMessage()), StopReason.EXIT_STORAGE, e);
        }
    }

    private ClientPorts await(CompletableFuture<ClientPorts> bound) {
        try {
            Object first = CompletableFuture.anyOf(bound, host.halted()).get(START_SECONDS, TimeUnit.SECONDS);
            if (first instanceof StopReason halted) {
                throw new ServerStartException(halted.text(), halted.exitCode());
            }
            return bound.join();
        } catch (ExecutionException e) {
            abortStart();
            if (e.getCause() instanceof StartupException failure) {
                throw new ServerStartException(failure);
            }
            throw new ServerStartException(
                    "the server failed during startup: " + e.getCause(), StopReason.EXIT_UNEXPECTED, e.getCause());
        } catch (TimeoutException e) {
            abortStart();
            throw new ServerStartException(
                    "the client port could not be bound within " + START_SECONDS + " s", StopReason.EXIT_UNEXPECTED, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            abortStart();
            throw new ServerStartException("interrupted while starting", StopReason.EXIT_UNEXPECTED, e);
        }
    }

    private void abortStart() {
        host.post(() -> host.halt(StopReason.stopped("startup failed")));
        host.halted().join();
    }

    private void printBanner(long millis, String lastZxid) {
        StringBuilder text =
                new StringBuilder("Matriarch ").append(ProcessInfo.version()).append("; ");
        MemberConfig own = config.ownEntry().orElse(null);
        if (own == null) {
            text.append("standalone");
        } else {
            text.append("one of ").append(config.members().size()).append(" servers");
            text.append(own.isParticipant() ? "" : ", an observer");
            text.append("; quorum port ").append(new HostPort(own.host(), own.quorumPort()));
            text.append(", election port ").append(new HostPort(own.host(), own.electionPort()));
        }
        text.append(config.clientAddress()
                .map(address -> "; client port " + new HostPort(address.host(), clientPort()))
                .orElse(clientPorts.secure() < 0 ? "; no client port" : ""));
        if (clientPorts.secure() >= 0) {
            text.append("; TLS client port ").append(clientPorts.secure());
        }
        text.append("; data in ")
                .append(config.dataDir())
                .append(", last zxid ")
                .append(lastZxid);
        LOG.info(
                "server {} runs on Java {} with a heap of {} MB and {} CPUs; tickTime {} ms; session timeouts from {} to {} ms{}",
                config.self(),
                Runtime.version(),
                Runtime.getRuntime().maxMemory() >> 20,
                Runtime.getRuntime().availableProcessors(),
                config.tickMillis(),
                config.minSessionTimeoutMillis(),
                config.maxSessionTimeoutMillis(),
                config.configFile().map(file -> "; settings in " + file).orElse(""));
        LOG.info(
                "server {} has opened its ports {}",
                config.self(),
                ZooKeeperPhrases.ofStartup(config, clientPort(), clientPorts.secure(), adminPort()));
        LOG.info("server {} has started in {} ms: {}", config.self(), millis, text);
    }

    /** Logs the first line of every start, including one that fails. */
    static void logBuild() {
        LOG.info("starting Matriarch {}", BuildInfo.CURRENT.text());
    }

    /** Returns the bound plaintext client port, or -1 if there is none. Useful when the configured port is 0. */
    public int clientPort() {
        return clientPorts.clear();
    }

    /** Returns the bound TLS client port, or -1 if there is none. */
    public int secureClientPort() {
        return clientPorts.secure();
    }

    /** Returns the bound HTTP admin port, or -1 if it is disabled or could not be opened. */
    public int adminPort() {
        return ports.adminPort();
    }

    /** Returns the configuration that the server was started with. */
    public ServerConfig config() {
        return config;
    }

    /**
     * Waits until the server is serving clients.
     *
     * @param limit the maximum time to wait
     * @return true if the server is serving; false if the time elapsed or the server stopped
     * @throws InterruptedException if the calling thread is interrupted while waiting
     */
    public boolean awaitServing(Duration limit) throws InterruptedException {
        CompletableFuture<Void> serving = new CompletableFuture<>();
        host.post(() -> host.awaitService(serving));
        CompletableFuture<Object> either = CompletableFuture.anyOf(serving, host.halted());
        try {
            either.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return false;
        }
        return serving.isDone() && !serving.isCompletedExceptionally();
    }

    /**
     * Returns a snapshot of the server's state, including its role, epoch and last zxid. Blocks while the server is paused.
     *
     * @throws IllegalStateException if the server has stopped
     */
    public PeerStatus status() {
        CompletableFuture<@Nullable PeerStatus> answer = new CompletableFuture<>();
        host.post(() -> answer.complete(host.status()));
        Object status = CompletableFuture.anyOf(answer, host.halted()).join();
        if (status instanceof PeerStatus known) {
            return known;
        }
        throw new IllegalStateException("server " + config.self() + " has stopped");
    }

    /** For the test kit only. This method is not part of the API. */
    public SessionFaults sessionFaults() {
        return host.sessionFaults();
    }

    /** Returns the current digest of the tree (DISK-9). */
    long treeDigest() {
        return queryEventLoop(host::treeDigest);
    }

    /** Returns the largest send backlog, in bytes, of any connected peer since the previous call. */
    long mostWaitingForPeer() {
        return queryEventLoop(host::mostWaitingForPeer);
    }

    private long queryEventLoop(LongSupplier question) {
        CompletableFuture<Long> answer = new CompletableFuture<>();
        host.post(() -> answer.complete(question.getAsLong()));
        return answer.join();
    }

    /** Adds a listener that receives all later trace events. */
    public void addTraceListener(TraceListener listener) {
        traces.addListener(listener::traced);
    }

    /**
     * Adds a listener that is called once, with the reason, after the server has stopped completely. If it has already stopped, the
     * listener is called immediately.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // an exception from the listener affects nothing else
    public void onHalt(Consumer<HaltReason> listener) {
        halted.thenAccept(listener);
    }

    /** Waits until the server has stopped, and returns the reason. */
    public HaltReason awaitHalt() {
        return halted.join();
    }

    /**
     * Suspends the server until {@link #resume}, like SIGSTOP. The server does not read, respond or close connections, but its clocks keep
     * running and writes already submitted to the disk complete. Returns once the server is suspended. Calls such as {@link #status} block
     * until it resumes.
     */
    public void pause() {
        pauser.begin();
    }

    /** Resumes the server after {@link #pause}. Does nothing if it is not paused. */
    public void resume() {
        pauser.end(() -> {});
    }

    /**
     * Shuts the server down cleanly and waits until it has stopped. Pending writes are completed, and all ports and files are closed. If
     * the calling thread is interrupted, the server is {@linkplain #kill killed} instead.
     */
    @Override
    public void close() {
        resume();
        host.post(host::requestStop);
        try {
            halted.get(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            host.post(() -> host.halt(StopReason.stopped("the core did not stop in time")));
            halted.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            kill();
        }
    }

    /**
     * Stops the server abruptly, like SIGKILL, and waits until it has stopped. Connections are dropped, and nothing more is written or
     * fsynced.
     */
    public void kill() {
        // Input that arrived during a pause is never processed.
        pauser.end(host::kill);
        host.post(host::kill);
        halted.join();
    }
}
