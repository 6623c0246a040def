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

/** A builder for a {@link Candidacy}. Not thread-safe. */
public final class CandidacyBuilder {
    private final ElectionSession.@Nullable Builder ownSession;
    private final @Nullable ElectionSession sharedSession;
    private final String path;
    private ZnodeNaming naming = ZnodeNaming.CANDIDATE;
    private boolean isPathPrivate;
    private int priority;
    private boolean isPreemptible;
    private CampaignGoal aim = CampaignGoal.LEAD;
    private Predicate<String> blocks = CampaignSettings.ALL;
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

    /** The work of a leader; see {@link #whileLeading}. */
    @FunctionalInterface
    public interface Task {
        /** Does the leader's work until the thread is interrupted. */
        void lead(Leadership leadership) throws Exception;
    }

    CandidacyBuilder(
            ElectionSession.@Nullable Builder ownSession, @Nullable ElectionSession sharedSession, String path) {
        this.ownSession = ownSession;
        this.sharedSession = sharedSession;
        this.path = Limits.recipePath(path);
    }

    /** Sets the requested session timeout. The default is 10 seconds, and the servers may grant another value. Not for a shared session. */
    public CandidacyBuilder sessionTimeout(Duration timeout) {
        own("sessionTimeout").sessionTimeout(timeout);
        return this;
    }

    /**
     * Sets the provider that chooses the server, instead of a random order of the connect string. The supplier is called once for each new
     * session. Not for a shared session.
     */
    public CandidacyBuilder hosts(Supplier<HostProvider> hosts) {
        own("hosts").hosts(hosts);
        return this;
    }

    /** Configures ZooKeeper's client; see {@link ElectionSession.Builder#clientConfig}. Not for a shared session. */
    public CandidacyBuilder clientConfig(ZKClientConfig settings) {
        own("clientConfig").clientConfig(settings);
        return this;
    }

    /** Enables a last will; see {@link ElectionSession.Builder#ownWitness}. Not for a shared session. */
    public CandidacyBuilder ownWitness() {
        own("ownWitness").ownWitness();
        return this;
    }

    /** See {@link ElectionSession.Builder#rejoinAfterDataLoss}. Not for a shared session. */
    public CandidacyBuilder rejoinAfterDataLoss(boolean value) {
        own("rejoinAfterDataLoss").rejoinAfterDataLoss(value);
        return this;
    }

    /** Sets the factory for clients; see {@link ElectionSession.Builder#clientFactory}. Not for a shared session. */
    public CandidacyBuilder clientFactory(ClientFactory factory) {
        own("clientFactory").clientFactory(factory);
        return this;
    }

    /** Adds credentials; see {@link ElectionSession.Builder#addAuth(String, String)}. Not for a shared session. */
    public CandidacyBuilder addAuth(String scheme, String credentials) {
        own("addAuth").addAuth(scheme, credentials);
        return this;
    }

    /** As {@link #addAuth(String, String)}, for binary credentials. */
    public CandidacyBuilder addAuth(String scheme, byte[] credentials) {
        own("addAuth").addAuth(scheme, credentials);
        return this;
    }

    private ElectionSession.Builder own(String setting) {
        ElectionSession.Builder builder = ownSession;
        if (builder == null) {
            throw new IllegalStateException(setting + " must be set on the shared ElectionSession");
        }
        return builder;
    }

    /** Sets the content of the candidate's znode as UTF-8 text, often {@code host:port}. The default is empty. */
    public CandidacyBuilder content(String text) {
        return content(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Sets the content of the candidate's znode. The default is empty.
     *
     * @throws IllegalArgumentException if the content does not fit into a request of this JVM's {@code jute.maxbuffer} (1 MB by default)
     */
    public CandidacyBuilder content(byte[] bytes) {
        content = Limits.content(bytes, Limits.bytes(path));
        return this;
    }

    /**
     * Sets the ACL of new znodes. The default is the {@linkplain ElectionSession.Builder#acl session's ACL}. It must let this candidate and
     * the candidates behind it read the znode.
     *
     * @throws IllegalArgumentException if the list is empty
     */
    public CandidacyBuilder acl(List<ACL> entries) {
        acl = ClientSettings.checked(entries);
        return this;
    }

    /** Sets the naming scheme of the candidates' znodes. The default is {@link Layout#MATRIARCH}. */
    public CandidacyBuilder layout(Layout names) {
        return naming(Objects.requireNonNull(names, "names").naming());
    }

    CandidacyBuilder naming(ZnodeNaming value) {
        naming = value;
        return this;
    }

    /** Turns off the check for {@link ForeignZnodes}, because the path belongs to a recipe that no other library has. */
    CandidacyBuilder privatePath() {
        isPathPrivate = true;
        return this;
    }

    boolean isPathPrivate() {
        return isPathPrivate;
    }

    /**
     * Sets the priority, from 0 (the default) to 9999. A candidate that is about to lead rejoins the queue if another has a higher
     * priority.
     *
     * @throws IllegalArgumentException if the value is out of range
     */
    public CandidacyBuilder priority(int value) {
        if (value < 0 || value > ZnodeNaming.MAX_PRIORITY) {
            throw new IllegalArgumentException(
                    "the priority must be 0 to " + ZnodeNaming.MAX_PRIORITY + ", not " + value);
        }
        priority = value;
        return this;
    }

    /** Sets whether a leader steps down when a candidate with a higher priority joins. The default is false. */
    public CandidacyBuilder preemptible(boolean value) {
        isPreemptible = value;
        return this;
    }

    CandidacyBuilder aim(CampaignGoal value, Predicate<String> blockingNames) {
        aim = value;
        blocks = blockingNames;
        return this;
    }

    /**
     * Sets the listener, which receives all events one at a time. It may block, which delays later events. An exception goes to the
     * thread's uncaught exception handler and is reported as {@link CandidacyEvent.Warning}. If the listener throws on {@link
     * CandidacyEvent.Leading}, the candidate resigns.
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
    public CandidacyBuilder overrun(Consumer<Leadership> callback) {
        this.overrun = Objects.requireNonNull(callback, "callback");
        return this;
    }

    /**
     * Sets the executor for the listener. By default the library starts threads on demand. It also uses them for tasks that the executor
     * rejects, or does not start within a quarter of the session timeout.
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

    /** Creates the port that sends a campaign's requests and passes the replies to {@code events}. */
    CampaignClient port(
            ElectionSession session, ContentPublisher publication, Consumer<CampaignEvent> events, Runnable recheck) {
        List<ACL> own = acl;
        return new CampaignClient(session, path, publication, own == null ? session.acl() : own, events, recheck);
    }

    CampaignSettings settings(ElectionSession session, boolean isSessionOwn) {
        return new CampaignSettings(path, naming, priority, isPreemptible, aim, isSessionOwn, blocks, session.chroot());
    }

    /**
     * Starts the candidacy. The servers need not be reachable yet.
     *
     * @throws IllegalArgumentException if the settings conflict
     * @throws IllegalStateException if the shared session is closed
     */
    public Candidacy start() {
        if (priority != 0 && !naming.isProtected()) {
            throw new IllegalArgumentException("the layout " + naming + " does not support a priority");
        }
        ElectionSession shared = sharedSession;
        boolean isSessionOwn = shared == null;
        if (isSessionOwn && listener != null) {
            own("session").onWarning(what -> {}); // the listener receives these warnings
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
        FailoverWarmUp.begin(session);
        return candidacy;
    }
}
