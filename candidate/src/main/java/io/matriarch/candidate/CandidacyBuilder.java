package io.matriarch.candidate;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** Settings of a {@link Candidacy}. */
public final class CandidacyBuilder {
    private final ElectionSession.@Nullable Builder ownSession;
    private final @Nullable ElectionSession sharedSession;
    private final String path;
    private Layout layout = Layout.MATRIARCH;
    private int priority;
    private boolean isPreemptible;
    private Aim aim = Aim.LEAD;
    private Predicate<String> blocks = Settings.ALL;
    private byte[] content = new byte[0];
    private @Nullable List<ACL> acl;
    private @Nullable Consumer<CandidacyEvent> listener;
    private Consumer<Leadership> overrun = leadership -> {};
    private @Nullable Executor executor;
    private @Nullable Task task;
    private @Nullable BooleanSupplier health;
    private Duration healthInterval = Duration.ZERO;
    /** Null for the default. */
    private @Nullable Duration healthTimeout;

    /** What a leader does, see {@link #whileLeading}. */
    @FunctionalInterface
    public interface Task {
        /** Leads until it is interrupted. */
        void lead(Leadership leadership) throws Exception;
    }

    CandidacyBuilder(
            ElectionSession.@Nullable Builder ownSession, @Nullable ElectionSession sharedSession, String path) {
        this.ownSession = ownSession;
        this.sharedSession = sharedSession;
        this.path = ElectionSession.checked(path);
    }

    /** Default 10 seconds; the servers may grant another. Only for a candidacy with a session of its own. */
    public CandidacyBuilder sessionTimeout(Duration timeout) {
        own("sessionTimeout").sessionTimeout(timeout);
        return this;
    }

    /**
     * Decides to which server the client connects, instead of a random order of the connect string. Asked once for
     * each new session. Only for a candidacy with a session of its own.
     */
    public CandidacyBuilder hosts(Supplier<HostProvider> hosts) {
        own("hosts").hosts(hosts);
        return this;
    }

    /** Settings of the Apache client; see {@link ElectionSession.Builder#clientConfig}. Only for a session of its own. */
    public CandidacyBuilder clientConfig(ZKClientConfig settings) {
        own("clientConfig").clientConfig(settings);
        return this;
    }

    /** See {@link ElectionSession.Builder#ownWitness}. Only for a candidacy with a session of its own. */
    public CandidacyBuilder ownWitness() {
        own("ownWitness").ownWitness();
        return this;
    }

    /** Makes the clients; see {@link ElectionSession.Builder#clientFactory}. Only for a session of its own. */
    public CandidacyBuilder clientFactory(ClientFactory factory) {
        own("clientFactory").clientFactory(factory);
        return this;
    }

    /** Presents credentials; see {@link ElectionSession.Builder#addAuth(String, String)}. Only for a session of its own. */
    public CandidacyBuilder addAuth(String scheme, String credentials) {
        own("addAuth").addAuth(scheme, credentials);
        return this;
    }

    /** As {@link #addAuth(String, String)}, for credentials that are no text. */
    public CandidacyBuilder addAuth(String scheme, byte[] credentials) {
        own("addAuth").addAuth(scheme, credentials);
        return this;
    }

    private ElectionSession.Builder own(String setting) {
        ElectionSession.Builder builder = ownSession;
        if (builder == null) {
            throw new IllegalStateException(setting + " is a setting of the ElectionSession that is shared");
        }
        return builder;
    }

    /** What the candidate's znode holds, often {@code host:port}; default nothing. */
    public CandidacyBuilder content(String text) {
        return content(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * What the candidate's znode holds; default nothing.
     *
     * @throws IllegalArgumentException if it does not fit into a request, by the {@code jute.maxbuffer} of this JVM (1 MB)
     */
    public CandidacyBuilder content(byte[] bytes) {
        content = Limits.content(bytes, Limits.bytes(path));
        return this;
    }

    /**
     * Who may do what with the znodes that are made; default what the session says, which is everybody everything unless
     * {@link ElectionSession.Builder#acl} was called. The candidate itself must be allowed to read its own, and those behind it, too.
     *
     * @throws IllegalArgumentException if there are no entries
     */
    public CandidacyBuilder acl(List<ACL> entries) {
        acl = ClientTerms.checked(entries);
        return this;
    }

    /** How the candidates under the path are named; default {@link Layout#MATRIARCH}. */
    public CandidacyBuilder layout(Layout names) {
        layout = Objects.requireNonNull(names, "names");
        return this;
    }

    /**
     * 0 to 9999, default 0. A candidate whose turn it is, and who sees one of higher priority in the line, goes behind it.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public CandidacyBuilder priority(int value) {
        if (value < 0 || value > Layout.MAX_PRIORITY) {
            throw new IllegalArgumentException("a priority is 0 to " + Layout.MAX_PRIORITY + ", not " + value);
        }
        priority = value;
        return this;
    }

    /** Lets a leader step down when a candidate of higher priority comes; default it leads on. */
    public CandidacyBuilder preemptible(boolean value) {
        isPreemptible = value;
        return this;
    }

    CandidacyBuilder aim(Aim value, Predicate<String> whoBlocks) {
        aim = value;
        blocks = whoBlocks;
        return this;
    }

    /**
     * Told of every event, one at a time. It may block; until it returns, nothing more is told. What it throws is told to its thread's
     * handler of uncaught exceptions and as {@link CandidacyEvent.Troubled}; one that throws when told that it leads resigns.
     */
    public CandidacyBuilder listener(Consumer<CandidacyEvent> listener) {

        this.listener = Objects.requireNonNull(listener, "listener");
        return this;
    }

    /**
     * Runs {@code work} on its own thread while this candidate leads. It starts after the listener has returned from
     * {@link CandidacyEvent.Leading}, and is interrupted as soon as the leadership ends, whatever the listener does. When it returns or
     * throws by itself, the candidate resigns.
     *
     * <p>The candidate keeps its znode until {@code work} has returned. A task that ignores the interrupt therefore blocks the election
     * for as long as the session lives. That is logged, and {@link #overrun} is called.
     */
    public CandidacyBuilder whileLeading(Task work) {
        task = Objects.requireNonNull(work, "work");
        return this;
    }

    /**
     * As {@link #healthy(BooleanSupplier, Duration, Duration)}. The timeout is the interval or the session timeout, whichever is longer.
     *
     * @throws IllegalArgumentException if the interval is not positive
     */
    public CandidacyBuilder healthy(BooleanSupplier check, Duration interval) {
        healthInterval = positive(interval, "interval");
        health = Objects.requireNonNull(check, "check");
        healthTimeout = null;
        return this;
    }

    /**
     * Takes part in the election only while {@code check} returns true. An unhealthy leader steps down. A check that throws has failed.
     *
     * @param interval the pause between two checks
     * @param timeout a check that takes longer is interrupted and has failed; no other check starts until it returns
     * @throws IllegalArgumentException if the interval or the timeout is not positive
     */
    public CandidacyBuilder healthy(BooleanSupplier check, Duration interval, Duration timeout) {
        healthy(check, interval);
        healthTimeout = positive(timeout, "timeout");
        return this;
    }

    private static Duration positive(Duration time, String name) {
        if (Objects.requireNonNull(time, name).isNegative() || time.isZero()) {
            throw new IllegalArgumentException("the " + name + " of a health check must be positive, not " + time);
        }
        return time;
    }

    /**
     * Called when the task, or the listener with {@link CandidacyEvent.SteppedDown}, has not returned although another candidate may
     * lead from now on: a quarter of the session timeout after the leadership ended. The last means, such as halting the
     * process. Runs on a thread of its own.
     */
    public CandidacyBuilder overrun(Consumer<Leadership> lastMeans) {
        this.overrun = Objects.requireNonNull(lastMeans, "lastMeans");
        return this;
    }

    /**
     * Where the listener runs; by default on threads that are made when there is something to tell. What the executor refuses, or took
     * and did not begin within a quarter of the session timeout, runs there, too.
     */
    public CandidacyBuilder executor(Executor executor) {
        this.executor = executor;
        return this;
    }

    @Nullable
    Consumer<CandidacyEvent> listener() {
        return listener;
    }

    @Nullable
    Task task() {
        return task;
    }

    Consumer<Leadership> overrun() {
        return overrun;
    }

    @Nullable
    Executor executor() {
        return executor;
    }

    String path() {
        return path;
    }

    byte[] content() {
        return content;
    }

    /** Where a campaign's questions go; what they find out is told to {@code events}. */
    ClientPort port(ElectionSession session, Publication publication, Consumer<CampaignEvent> events) {
        List<ACL> own = acl;
        return new ClientPort(session, path, publication, own == null ? session.acl() : own, events);
    }

    Settings settings(ElectionSession session, boolean isSessionOwn) {
        return new Settings(path, layout, priority, isPreemptible, aim, isSessionOwn, blocks, session.chroot());
    }

    /**
     * Starts the candidacy. Servers need not be there yet.
     *
     * @throws IllegalArgumentException if the settings do not go together
     * @throws IllegalStateException if the session that it shares is closed
     */
    public Candidacy start() {
        if (priority != 0 && !layout.isProtected()) {
            throw new IllegalArgumentException("names of layout " + layout + " have no place for a priority");
        }
        ElectionSession shared = sharedSession;
        boolean isSessionOwn = shared == null;
        if (isSessionOwn && listener != null) {
            own("session").troubled(what -> {}); // the listener is told
        }
        ElectionSession session = shared == null ? own("session").start() : shared;
        Candidacy candidacy = new Candidacy(this, session, isSessionOwn);

        BooleanSupplier check = health;
        if (check != null) {
            Duration usual =
                    Collections.max(List.of(healthInterval, Duration.ofMillis(session.requestedTimeoutMillis())));
            new HealthWatch(session, candidacy, check, healthInterval, healthTimeout == null ? usual : healthTimeout)
                    .start();
        }
        candidacy.start();
        Rehearsal.begin(session);
        return candidacy;
    }
}
