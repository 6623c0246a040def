package io.matriarch.candidate;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * A session with the ensemble that candidacies, locks, groups and barriers share, and that is opened anew when it has
 * expired. It has one thread of its own; servers need not be there yet when it is started.
 *
 * <pre>{@code
 * try (ElectionSession session = ElectionSession.builder("127.0.0.1:2181").start()) {
 *     Candidacy candidacy = session.candidacy("/services/billing").content("10.0.0.7:8080").start();
 *     DistributedLock lock = session.lock("/locks/ledger");
 *     ...
 * }
 * }</pre>
 */
public final class ElectionSession implements AutoCloseable {
    private final SessionThread thread;
    private final UserThreads userThreads;
    private final SessionKeeper keeper;
    private final int timeoutMillis;
    private final String chroot;
    private final Complaints complaints;
    private final WillKeeper will;
    private final List<ACL> acl;
    private final SessionServices services;

    private ElectionSession(Builder builder) {
        ClientTerms client = builder.client;
        timeoutMillis = client.timeoutMillis();
        thread = new SessionThread("election session " + client.connectString());
        userThreads = new UserThreads("election listener " + client.connectString());
        complaints = new Complaints(builder.troubled, builder.denied, userThreads);
        acl = builder.acl;
        Servers servers = client.servers();
        chroot = servers.chroot();
        keeper = new SessionKeeper(client::newClient, thread, userThreads, client.cause(servers));
        services = SessionServices.of(keeper, thread, userThreads, client);
        will = builder.witness.keeper(this, made -> client.willOf(made, servers.addresses()));
    }

    /**
     * Begins the settings of a session.
     *
     * @param connectString servers as the Apache client takes them, {@code host:port,host:port}
     */
    public static Builder builder(String connectString) {
        return new Builder(connectString);
    }

    /** Begins the settings of a candidacy under {@code path} on this session. */
    public CandidacyBuilder candidacy(String path) {
        return Candidacy.on(this, path);
    }

    /** A lock that one at a time holds. */
    public DistributedLock lock(String path) {
        return new DistributedLock(this, checked(path), Layout.WRITE);
    }

    /** Two locks: many may hold the first together, or one the second alone. */
    public ReadWriteLock readWriteLock(String path) {
        return new ReadWriteLock(this, checked(path));
    }

    /** Several locks, held together or not at all. */
    public MultiLock multiLock(List<String> paths) {
        return new MultiLock(this, paths.stream().distinct().map(this::lock).toList());
    }

    /** A number of permits, each held like a lock. */
    public Semaphore semaphore(String path, int permits) {
        return new Semaphore(this, checked(path), permits);
    }

    /** A number that all may add to. */
    public Counter counter(String path) {
        return new Counter(this, checked(path));
    }

    /** The members that are there under {@code path}. */
    public Group group(String path) {
        return new Group(this, checked(path));
    }

    /**
     * Keeps an ephemeral znode at that path, also through lost sessions.
     *
     * @throws IllegalArgumentException if the content does not fit into a request
     */
    public KeptZnode keep(String path, byte[] content) {
        return KeptZnode.start(this, checked(path), content);
    }

    /** Things to be done, each by one instance at a time. */
    public WorkQueue queue(String path) {
        return new WorkQueue(this, checked(path));
    }

    /** The services that register under {@code path}, as with Curator's x-discovery. Needs Jackson's databind beside this library. */
    public ServiceDirectory services(String path) {
        return new ServiceDirectory(this, checked(path));
    }

    /** A place where {@code parties} wait for one another. */
    public Barrier barrier(String path, int parties) {
        return new Barrier(this, checked(path), parties);
    }

    /**
     * Tells what a znode holds, now and after each change; empty while it does not exist. Changes that follow quickly are told as one.
     * While the servers cannot be asked, nothing is told.
     *
     * @param listener runs on a thread of its own, one call at a time
     */
    public ContentWatch watchContent(String path, Consumer<Optional<byte[]>> listener) {
        return ContentWatch.start(this, checked(path), Objects.requireNonNull(listener, "listener"));
    }

    /** Tells what is in a whole subtree, now and after each change; {@code listener} as in {@link #watchContent}. */
    public TreeWatch watchTree(String path, Consumer<TreeEvent> listener) {
        return TreeWatch.start(this, Limits.path(path), Objects.requireNonNull(listener, "listener"));
    }

    /**
     * Shares {@code parts}, for instance the partitions of a queue, evenly among all instances that call this; each part has at most one
     * instance at a time. All must name the same parts.
     */
    public Shares share(String path, Collection<String> parts, Shares.Work work) {
        return share(path, parts).start(work);
    }

    /** As {@link #share(String, Collection, Shares.Work)}, with options. */
    public Shares.Builder share(String path, Collection<String> parts) {
        return new Shares.Builder(this, checked(path), parts);
    }

    /** Takes part in a job that one instance runs, once for each moment at which it is due. All must name the same schedule. */
    public ScheduledJob job(String path, Schedule schedule, ScheduledJob.Work work) {
        Objects.requireNonNull(work, "work");
        return job(path, schedule).start((due, leadership) -> work.run(due));
    }

    /** As {@link #job(String, Schedule, ScheduledJob.Work)}, with options and with the fencing token for each run. */
    public ScheduledJob.Builder job(String path, Schedule schedule) {
        return new ScheduledJob.Builder(this, checked(path), Objects.requireNonNull(schedule, "schedule"));
    }

    /** Follows the election under {@code path} without taking part. */
    public ElectionFollower.Builder follow(String path) {
        return new ElectionFollower.Builder(this, path);
    }

    /** @throws IllegalArgumentException if the path is none under which an election, a lock or a group can be */
    static String checked(String path) {
        if (Limits.path(path).equals("/")) {
            throw new IllegalArgumentException("an election needs a path of its own, not /");
        }
        return path;
    }

    /** Whether a {@link Witness} closes the session at once if this process dies. */
    public boolean hasLastWill() {
        return will.isLeft();
    }

    SessionKeeper keeper() {
        return keeper;
    }

    SessionServices services() {
        return services;
    }

    /** Throws IllegalStateException if the session is closed. */
    void requireOpen() {
        if (thread.isShutdown()) {
            throw new IllegalStateException("the ElectionSession is closed");
        }
    }

    /** Where users' code runs. */
    UserThreads userThreads() {
        return userThreads;
    }

    /** What is asked for, milliseconds; the servers may have granted another. */
    int requestedTimeoutMillis() {
        return timeoutMillis;
    }

    /** The znode that is the root of this session's paths; empty if it is the servers' own. */
    String chroot() {
        return chroot;
    }

    /** Who may do what with the znodes that are made on this session, where nothing else is said. */
    List<ACL> acl() {
        return acl;
    }

    /** Who hears of what fails. */
    Complaints complaints() {
        return complaints;
    }

    /** Tells what no listener hears of: {@link Builder#troubled}. */
    void tellTrouble(String what) {
        complaints.trouble(what);
    }

    boolean isThread() {
        return thread.isCurrent();
    }

    /** Runs on the session's thread; says false, and never does, once the session is closed. */
    boolean execute(Runnable task) {
        return thread.run(task);
    }

    /** Follows the session; throws IllegalStateException if it is closed. */
    void follow(SessionKeeper.Follower follower) {
        if (!execute(() -> keeper.follow(follower))) {
            requireOpen();
        }
    }

    /** Runs on the session's thread after that time, unless cancelled or the session is closed before. */
    @Nullable
    ScheduledFuture<?> after(long nanos, Runnable task) {
        return thread.after(nanos, task);
    }

    /** As {@link #after}, for a task that nobody cancels. */
    void later(long nanos, Runnable task) {
        thread.later(nanos, task);
    }

    void shutdown() {
        will.close();
        thread.shutdown();
        userThreads.release();
    }

    /**
     * Ends the session, and with it all that was entered on it. Listeners are told before, and those that led have the rest of their
     * {@link Leadership#timeToStop()} to return. Waits until the server was told, or could not be, at most a session timeout; and not
     * at all inside a listener.
     */
    @Override
    public void close() {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        boolean isOpen = execute(() -> keeper.abandon(() -> {
            shutdown();
            closed.complete(null);
        }));
        if (isOpen && !isThread() && !SerialExecutor.isAnyCurrent()) {
            try {
                closed.get(timeoutMillis, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (TimeoutException | ExecutionException e) {
                // It goes on in the background; the session ends by its timeout at the latest.
            }
        }
    }

    private void start() {
        follow(complaints);
        follow(will);
        execute(keeper::open);
    }

    /** Settings of an {@link ElectionSession}. */
    public static final class Builder {
        private final ClientTerms client;
        private List<ACL> acl = ZooDefs.Ids.OPEN_ACL_UNSAFE;
        private Consumer<String> troubled = Troubles.LOGGED;
        private final WitnessChoice witness = new WitnessChoice();
        private @Nullable Consumer<String> denied;

        private Builder(String connectString) {
            client = new ClientTerms(Objects.requireNonNull(connectString, "connectString"));
        }

        /**
         * Default 10 seconds; the servers may grant another.
         *
         * @throws IllegalArgumentException if it is shorter than 100 ms or longer than 6 days
         */
        public Builder sessionTimeout(Duration timeout) {
            client.timeout(timeout);
            return this;
        }

        /** Decides to which server the client connects; asked once for each new session. */
        public Builder hosts(Supplier<HostProvider> provider) {
            client.hosts(Objects.requireNonNull(provider, "provider"));
            return this;
        }

        /**
         * Settings of the Apache client, for instance {@code zookeeper.client.secure} for TLS, or {@code zookeeper.sasl.clientconfig},
         * the section of the JAAS configuration for SASL; default what the system properties say.
         */
        public Builder clientConfig(ZKClientConfig settings) {
            client.settings(Objects.requireNonNull(settings, "settings"));
            return this;
        }

        /**
         * Has the clients made by {@code factory}, which decides about their class, hosts and settings. It is asked once for each new
         * session, on a thread of its own, and each client is closed with its session. That includes the temporary sessions on which
         * a very long list of children is tried.
         */
        public Builder clientFactory(ClientFactory factory) {
            client.factory(Objects.requireNonNull(factory, "factory"));
            return this;
        }

        /**
         * Presents credentials on each connection, as {@code addAuthInfo} of the Apache client. May be called several times.
         *
         * @param scheme often {@code digest}
         * @param credentials of that scheme: {@code user:password}
         */
        public Builder addAuth(String scheme, String credentials) {
            return addAuth(scheme, credentials.getBytes(StandardCharsets.UTF_8));
        }

        /** As {@link #addAuth(String, String)}, for credentials that are no text. */
        public Builder addAuth(String scheme, byte[] credentials) {
            client.add(Objects.requireNonNull(scheme, "scheme"), credentials);
            return this;
        }

        /**
         * Who may do what with the znodes that candidacies, locks, groups and barriers on this session make; default everybody
         * everything. With {@code ZooDefs.Ids.CREATOR_ALL_ACL} only those who have the same credentials can take part.
         *
         * @throws IllegalArgumentException if there are no entries
         */
        public Builder acl(List<ACL> entries) {
            acl = ClientTerms.checked(entries);
            return this;
        }

        /**
         * Told what fails and is tried again where no listener of a candidacy hears of it: servers that cannot be reached, locks,
         * groups, barriers and followers that lack a permission. Default: a warning by the {@link System.Logger}
         * {@code io.matriarch.candidate}, each text once a minute.
         */
        public Builder troubled(Consumer<String> listener) {
            troubled = Objects.requireNonNull(listener, "listener");
            return this;
        }

        /**
         * Starts a {@link Witness} of this process's own if the host's witness service is absent or fails. It is a small shell that closes
         * the session when this process dies, so that the next candidate leads at once. Has no effect if {@code matriarch.witness} or
         * {@code MATRIARCH_WITNESS} is {@code none}. In a container that stops with the JVM, the shell is unreliable, and the session
         * reports that there is no last will; see docs/last-will.md.
         */
        public Builder ownWitness() {
            witness.wantOwn();
            return this;
        }

        /** Leaves the last will with this witness instead of the host's; the supplier is called again if it fails or is gone. */
        public Builder witness(Supplier<? extends Witness> chosen) {
            witness.choose(Objects.requireNonNull(chosen, "chosen"));
            return this;
        }

        /** Notifies the listener, on its own thread, each time the session gains or loses its last will. */
        public Builder lastWill(Consumer<Boolean> listener) {
            witness.tell(Objects.requireNonNull(listener, "listener"));
            return this;
        }

        /**
         * Told that the servers turn this client away: its credentials are wrong, or it lacks a permission. It goes on trying; a program
         * may rather end. Default: {@link #troubled} is told.
         */
        public Builder denied(Consumer<String> listener) {
            denied = Objects.requireNonNull(listener, "listener");
            return this;
        }

        /**
         * Starts to connect.
         *
         * @throws IllegalArgumentException if the connect string is none
         */
        public ElectionSession start() {
            ElectionSession session = new ElectionSession(this);
            session.start();
            return session;
        }
    }
}
