package io.matriarch.candidate;

import io.matriarch.candidate.internal.cache.ContentCache;
import io.matriarch.candidate.internal.cache.TreeCache;
import io.matriarch.candidate.internal.client.ClientSettings;
import io.matriarch.candidate.internal.counter.SharedCounter;
import io.matriarch.candidate.internal.discovery.ServiceRegistry;
import io.matriarch.candidate.internal.discovery.ZnodeKeeper;
import io.matriarch.candidate.internal.group.BarrierParty;
import io.matriarch.candidate.internal.group.GroupMembership;
import io.matriarch.candidate.internal.job.JobInstance;
import io.matriarch.candidate.internal.job.JobRequests;
import io.matriarch.candidate.internal.lock.LocalLocks;
import io.matriarch.candidate.internal.lock.OrderedLocks;
import io.matriarch.candidate.internal.lock.Permits;
import io.matriarch.candidate.internal.lock.QueuedLock;
import io.matriarch.candidate.internal.queue.PersistentQueue;
import io.matriarch.candidate.internal.session.ManagedSession;
import io.matriarch.candidate.internal.session.WarningLimiter;
import io.matriarch.candidate.internal.will.WillKeeper;
import io.matriarch.candidate.internal.will.WitnessSelector;
import io.matriarch.candidate.internal.znode.Limits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * A ZooKeeper session that elections and recipes share. It is replaced by a new session when it expires. The servers need not be reachable
 * when it starts. Thread-safe.
 *
 * <pre>{@code
 * try (ElectionSession session = ElectionSession.builder("127.0.0.1:2181").start()) {
 *     Candidacy candidacy = session.candidacy("/elections/billing").content("10.0.0.7:8080").start();
 *     DistributedLock lock = session.lock("/locks/ledger");
 *     ...
 * }
 * }</pre>
 *
 * <p>Leaderships, locks and running jobs continue while a minority of the servers fails, if the ensemble replaces a failed leader in time.
 * Within one session timeout after a fault has ended, every election and recipe works again or reports why it cannot. A failure in one
 * recipe does not affect the others.
 *
 * <p>Every method that takes a path throws IllegalArgumentException if it is invalid. Only {@link #watchTree} accepts the root.
 *
 * <p>Calls after {@link #close} throw IllegalStateException. So do blocking calls if a permission or the chroot is missing, or if the
 * credentials are rejected. A blocking call that times out or is interrupted leaves no lock, claim or watch behind. Recipes, and
 * candidacies without a listener, report warnings to {@link Builder#onWarning}.
 *
 * <p>The rules for server failures, outages, errors and large replies are in docs/reference/candidate.md.
 */
public final class ElectionSession implements AutoCloseable {
    private final ManagedSession session;
    private final WillKeeper will;

    /** The settings at the start, which are never changed. */
    private final Builder settings;

    private ElectionSession(Builder builder) {
        settings = new Builder(builder);
        ClientSettings client = builder.client;
        session = new ManagedSession(
                client, builder.acl, builder.onWarning, builder.denied, builder.mayRejoin, builder.recheckInterval);
        will = builder.witness.keeper(session, client, connected -> client.willOf(connected, session.addresses()));
        if (client.connectString().equals(LocalLocks.NO_SERVERS)) {
            LocalLocks.of(session).enable();
        } else {
            session.start(will, will::close);
        }
    }

    /**
     * Returns a builder for a session.
     *
     * @param connectString the servers, in the format of ZooKeeper's client: {@code host:port,host:port}
     */
    public static Builder builder(String connectString) {
        return new Builder(connectString);
    }

    /** Returns a builder for a candidacy in the election under {@code path}. */
    public CandidacyBuilder candidacy(String path) {
        requireServers();
        return new CandidacyBuilder(null, this, path);
    }

    /** Returns an exclusive lock. */
    public DistributedLock lock(String path) {
        return lock(path, LockLayout.MATRIARCH);
    }

    /** Returns an exclusive lock that also excludes the mutex of another library. */
    public DistributedLock lock(String path, LockLayout layout) {
        return new DistributedLock(exclusiveLock(path, layout));
    }

    private QueuedLock exclusiveLock(String path, LockLayout layout) {
        return new QueuedLock(
                session,
                Limits.recipePath(path),
                Objects.requireNonNull(layout, "layout").exclusive(),
                false);
    }

    /** Returns a lock for many readers or one writer. */
    public ReadWriteLock readWriteLock(String path) {
        return readWriteLock(path, LockLayout.MATRIARCH);
    }

    /** Returns a lock for many readers or one writer that is shared with the read-write lock of another library. */
    public ReadWriteLock readWriteLock(String path, LockLayout layout) {
        return new ReadWriteLock(session, Limits.recipePath(path), Objects.requireNonNull(layout, "layout"));
    }

    /** Returns a set of locks that are acquired together or not at all. */
    public MultiLock multiLock(List<String> paths) {
        return multiLock(paths, LockLayout.MATRIARCH);
    }

    /**
     * As {@link #multiLock(List)}, with the layout of another library. That library must acquire the locks in the order of their paths too.
     */
    public MultiLock multiLock(List<String> paths, LockLayout layout) {
        return new MultiLock(new OrderedLocks(
                session,
                paths.stream()
                        .distinct()
                        .map(path -> exclusiveLock(path, layout))
                        .toList()));
    }

    /** Returns a semaphore with a fixed number of permits. */
    public Semaphore semaphore(String path, int permits) {
        return semaphore(path, permits, LockLayout.MATRIARCH);
    }

    /**
     * Returns a semaphore that shares its permits with the semaphore of another library.
     *
     * @throws IllegalArgumentException for {@link LockLayout#KAZOO}
     */
    public Semaphore semaphore(String path, int permits, LockLayout layout) {
        return new Semaphore(
                new Permits(session, Limits.recipePath(path), permits, Objects.requireNonNull(layout, "layout")));
    }

    /** Returns a shared counter. */
    public Counter counter(String path) {
        return new Counter(new SharedCounter(online(), Limits.recipePath(path)));
    }

    /** Returns the group whose members are the children of {@code path}. */
    public Group group(String path) {
        return new Group(this, new GroupMembership(online(), path));
    }

    /**
     * Maintains an ephemeral znode at {@code path}, across session expiries.
     *
     * @throws IllegalArgumentException if the content does not fit into a request
     */
    public KeptZnode keep(String path, byte[] content) {
        return new KeptZnode(ZnodeKeeper.start(online(), Limits.recipePath(path), content));
    }

    /** Returns a work queue. */
    public WorkQueue queue(String path) {
        return new WorkQueue(new PersistentQueue(online(), Limits.recipePath(path)));
    }

    /** Returns a service registry that is compatible with Curator's x-discovery. Requires jackson-databind. */
    public ServiceDirectory services(String path) {
        return new ServiceDirectory(new ServiceRegistry(online(), Limits.recipePath(path)));
    }

    /** Returns one party of a barrier for {@code parties} processes. */
    public Barrier barrier(String path, int parties) {
        return new Barrier(new BarrierParty(online(), Limits.recipePath(path), parties));
    }

    /**
     * Reports the content of a znode, initially and after each change, and empty while it does not exist. Quick changes may be reported as
     * one. Nothing is reported while the servers are unreachable.
     *
     * @param listener runs on its own thread, one call at a time
     */
    public ContentWatch watchContent(String path, Consumer<Optional<byte[]>> listener) {
        return new ContentWatch(
                ContentCache.start(online(), Limits.recipePath(path), Objects.requireNonNull(listener, "listener")));
    }

    /**
     * Caches a subtree and reports each change. The listener runs on its own thread, one call at a time.
     *
     * @throws IllegalStateException if ZooKeeper's client is older than 3.6, or the session is closed
     */
    public TreeWatch watchTree(String path, Consumer<TreeEvent> listener) {
        return new TreeWatch(
                TreeCache.start(online(), Limits.path(path), Objects.requireNonNull(listener, "listener")));
    }

    /**
     * Distributes {@code parts}, such as partitions, evenly across all instances that call this method. Each part runs on at most one
     * instance at a time. All instances should pass the same parts.
     */
    public Shares share(String path, Collection<String> parts, Shares.Work work) {
        return share(path, parts).start(work);
    }

    /** As {@link #share(String, Collection, Shares.Work)}, with options. */
    public Shares.Builder share(String path, Collection<String> parts) {
        return new Shares.Builder(online(), Limits.recipePath(path), parts, hasShutdownHook());
    }

    /** Takes part in a job that runs once for each scheduled time, on one instance. All instances must pass the same schedule. */
    public ScheduledJob job(String path, Schedule schedule, ScheduledJob.Work work) {
        Objects.requireNonNull(work, "work");
        return job(path, schedule).start((due, leadership) -> work.run(due));
    }

    /** As {@link #job(String, Schedule, ScheduledJob.Work)}, with options and with the fencing token for each run. */
    public ScheduledJob.Builder job(String path, Schedule schedule) {
        return new ScheduledJob.Builder(online(), Limits.recipePath(path), Objects.requireNonNull(schedule, "schedule"))
                .shutdownHook(hasShutdownHook());
    }

    /**
     * Returns the last 50 runs of the job at {@code path}, oldest first, without taking part in it. The list is empty if there is no such
     * job. Waits while the servers are unreachable.
     *
     * @throws IllegalStateException if the servers reject the request, the history is invalid or the session is closed
     */
    public List<JobRun> jobRuns(String path) throws InterruptedException {
        return JobInstance.runsOf(online(), Limits.recipePath(path));
    }

    /** As {@link ScheduledJob#runNow}, without taking part in the job. Throws IllegalStateException if there is no job at {@code path}. */
    public boolean runJobNow(String path) throws InterruptedException {
        return JobRequests.ofExisting(online(), Limits.recipePath(path)).runNow();
    }

    /** As {@link ScheduledJob#pause}, without taking part in the job. Throws IllegalStateException if there is no job at {@code path}. */
    public void pauseJob(String path) throws InterruptedException {
        JobRequests.ofExisting(online(), Limits.recipePath(path)).pause();
    }

    /** As {@link ScheduledJob#resume}, without taking part in the job. Throws IllegalStateException if there is no job at {@code path}. */
    public void resumeJob(String path) throws InterruptedException {
        JobRequests.ofExisting(online(), Limits.recipePath(path)).resume();
    }

    /** Returns a builder for a follower of the election under {@code path}. */
    public ElectionFollower.Builder follow(String path) {
        requireServers();
        return new ElectionFollower.Builder(this, path);
    }

    /** Returns whether a {@link Witness} will close the session immediately if this process dies. */
    public boolean hasLastWill() {
        return will.hasWill();
    }

    /**
     * Returns the reasons why elections or recipes on this session cannot work at the moment, for a health check. Each was also reported as
     * a warning. The list is empty while everything works or only waits for its turn, during the first seconds of an outage, and after
     * {@link #close()}. Does not block.
     */
    public List<Problem> problems() {
        return session.isClosed() ? List.of() : session.problems().all();
    }

    /**
     * Closes the session and all its elections and recipes. Leaders step down first, and their work gets the rest of {@link
     * Leadership#timeToStop()} to return. Waits for the server's reply for at most a session timeout. Inside a listener it does not wait.
     */
    @Override
    public void close() {
        session.close();
    }

    /** Returns the session for a recipe that needs servers. */
    private ManagedSession online() {
        requireServers();
        return session;
    }

    private void requireServers() {
        if (LocalLocks.of(session).isEnabled()) {
            throw new IllegalStateException("Cannot use this recipe: without servers, the session has only locks and"
                    + " semaphores. Set matriarch.candidate.servers. A test can start servers with matriarch-testkit.");
        }
    }

    boolean hasShutdownHook() {
        return settings.hasShutdownHook;
    }

    /** Returns a builder for another session with the settings of this one. */
    Builder toBuilder() {
        return new Builder(settings);
    }

    ManagedSession delegate() {
        return session;
    }

    /** A builder for an {@link ElectionSession}. Not thread-safe. */
    public static final class Builder {
        private final ClientSettings client;
        private List<ACL> acl = ZooDefs.Ids.OPEN_ACL_UNSAFE;
        private Consumer<String> onWarning = WarningLimiter.LOGGED;
        private final WitnessSelector witness;
        private @Nullable Consumer<String> denied;
        private boolean mayRejoin;
        private boolean hasShutdownHook = true;
        private Duration recheckInterval = ManagedSession.RECHECK_INTERVAL;

        private Builder(String connectString) {
            client = new ClientSettings(Objects.requireNonNull(connectString, "connectString"));
            witness = new WitnessSelector();
        }

        private Builder(Builder other) {
            client = other.client.copy();
            acl = other.acl;
            onWarning = other.onWarning;
            witness = other.witness.copy();
            denied = other.denied;
            mayRejoin = other.mayRejoin;
            hasShutdownHook = other.hasShutdownHook;
            recheckInterval = other.recheckInterval;
        }

        /**
         * Sets the requested session timeout. The default is 10 seconds, and the servers may grant another value.
         *
         * @throws IllegalArgumentException if it is shorter than 100 ms or longer than 6 days
         */
        public Builder sessionTimeout(Duration timeout) {
            client.timeout(timeout);
            return this;
        }

        /** Sets the provider that chooses the server. The supplier is called once for each new session. */
        public Builder hosts(Supplier<HostProvider> provider) {
            client.hosts(Objects.requireNonNull(provider, "provider"));
            return this;
        }

        /**
         * Configures ZooKeeper's client, for example {@code zookeeper.client.secure} for TLS or {@code zookeeper.sasl.clientconfig} for the
         * JAAS section. By default the system properties apply.
         */
        public Builder clientConfig(ZKClientConfig settings) {
            client.settings(Objects.requireNonNull(settings, "settings"));
            return this;
        }

        /**
         * Has the clients made by {@code factory}, which decides about their class, hosts and settings. It is asked once for each new
         * session, on a thread of its own, and each client is closed with its session. That includes the temporary sessions that
         * try a very long list of children, or check during an outage whether the servers have lost their data.
         *
         * <p>The library cannot move such a client away from a silent server before its leases end. Prefer {@link #clientConfig}.
         */
        public Builder clientFactory(ClientFactory factory) {
            client.factory(Objects.requireNonNull(factory, "factory"));
            return this;
        }

        /**
         * Adds credentials that are sent on each connection, as with {@code ZooKeeper.addAuthInfo}. May be called several times.
         *
         * @param scheme for example {@code digest}
         * @param credentials for {@code digest}, {@code user:password}
         */
        public Builder addAuth(String scheme, String credentials) {
            return addAuth(scheme, credentials.getBytes(StandardCharsets.UTF_8));
        }

        /** As {@link #addAuth(String, String)}, for binary credentials. */
        public Builder addAuth(String scheme, byte[] credentials) {
            client.add(Objects.requireNonNull(scheme, "scheme"), credentials);
            return this;
        }

        /**
         * Sets the ACL of the znodes that this session creates. The default is {@code world:anyone:cdrwa}. With {@code
         * ZooDefs.Ids.CREATOR_ALL_ACL}, only clients with the same credentials can take part.
         *
         * @throws IllegalArgumentException if the list is empty
         */
        public Builder acl(List<ACL> entries) {
            acl = ClientSettings.checked(entries);
            return this;
        }

        /**
         * Sets the listener for warnings, such as unreachable servers or a recipe that lacks a permission. It receives each distinct
         * message at most once a minute. The default logs to the {@link System.Logger} named {@code io.matriarch.candidate}.
         */
        public Builder onWarning(Consumer<String> listener) {
            onWarning = Objects.requireNonNull(listener, "listener");
            return this;
        }

        /**
         * Sets whether this session may use the process's own {@link Witness}. The default is true. That witness is one small shell for all
         * sessions of the process. It closes them when the process dies, so that the next candidate leads at once.
         *
         * <p>A session prefers the host's witness service, whatever this setting is. To leave no last will at all, set the system property
         * {@code matriarch.witness} or the variable {@code MATRIARCH_WITNESS} to {@code none}.
         *
         * <p>Where no witness can work, the process gets one warning, and the session timeout applies. The rules for TLS, containers and
         * child processes are in docs/guide/last-will.md.
         */
        public Builder ownWitness(boolean value) {
            witness.allowOwn(value);
            return this;
        }

        /** Lets this session use the process's own {@link Witness}, which is the default; see {@link #ownWitness(boolean)}. */
        public Builder ownWitness() {
            return ownWitness(true);
        }

        /** Leaves the last will with this witness instead of the default one. The supplier is called again if it fails or is gone. */
        public Builder witness(Supplier<? extends Witness> chosen) {
            witness.choose(Objects.requireNonNull(chosen, "chosen"));
            return this;
        }

        /**
         * Notifies the listener, on its own thread, each time the session gains or loses its last will.
         *
         * <p>An exception goes to the thread's uncaught exception handler. If the listener blocks, later notifications wait. The listener
         * is interrupted one session timeout after the session is closed.
         */
        public Builder onLastWillChange(Consumer<Boolean> listener) {
            witness.onChange(Objects.requireNonNull(listener, "listener"));
            return this;
        }

        /**
         * Sets the listener for rejected credentials and missing permissions. The session keeps retrying, but a program may prefer to exit.
         * By default {@link #onWarning} receives these errors.
         */
        public Builder denied(Consumer<String> listener) {
            denied = Objects.requireNonNull(listener, "listener");
            return this;
        }

        /**
         * Sets whether recipes continue after the servers have lost their data, although fencing tokens then start again at low values.
         * Enable it if nothing checks the tokens. By default, elections, jobs and shares stay out, calls that acquire a lock or take an
         * item throw IllegalStateException, and {@link ElectionSession#problems()} reports {@link Problem.Cause#DATA_LOST}. That lasts
         * until the servers' data is restored or this process is restarted.
         *
         * <p>Fencing tokens are zxids, and servers without their data start again at zero. Systems that check tokens would reject every new
         * leader. The library detects this when a new session sees a lower zxid than an earlier one did. That also happens if the connect
         * string now leads to another ensemble, or if a ZooKeeper server is restored from an old snapshot. A session knows only the zxids
         * of its own replies, so a process that has just started notices nothing, and may lead before the lease of a former leader has
         * ended.
         *
         * <p>After a restore, instances rejoin on the first connection that finds a higher zxid.
         */
        public Builder rejoinAfterDataLoss(boolean value) {
            mayRejoin = value;
            return this;
        }

        /**
         * Sets whether a shutdown hook closes the session's jobs, shares, and candidacies with a task or a listener. The default is true.
         * On SIGTERM, their work is then stopped, and the next instance takes over at once. The hook waits as their {@code close()} does.
         *
         * <p>Set it to false if the application closes them in an order of its own. The hook never closes a shared session, a lock or any
         * other recipe. It does nothing after {@code System.exit}, whose caller decides what to close first.
         */
        public Builder shutdownHook(boolean value) {
            hasShutdownHook = value;
            return this;
        }

        Builder recheckInterval(Duration interval) {
            recheckInterval = interval;
            return this;
        }

        /**
         * Starts the session, which connects in the background.
         *
         * @throws IllegalArgumentException if the connect string or a switch for TLS or SASL is invalid, or if FIPS mode forbids the
         *     client's SASL password
         */
        public ElectionSession start() {
            client.requireUsableLogin();
            return new ElectionSession(this);
        }
    }
}
