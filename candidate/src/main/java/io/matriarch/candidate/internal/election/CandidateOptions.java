package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.client.ClientSettings;
import io.matriarch.candidate.internal.session.DedicatedSession;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** The options of a {@link Candidate}, from which any number can be started. Not thread-safe. */
public final class CandidateOptions {
    private final String path;
    private ZnodeNaming naming = ZnodeNaming.CANDIDATE;
    private boolean isPathPrivate;
    private @Nullable Rivals rivals;
    private @Nullable FollowUp followUp;
    private CompletableFuture<Void> inUse = CompletableFuture.completedFuture(null);
    private boolean isOperable;
    private CandidacyBuilder.Task drain = leadership -> {};
    private @Nullable UUID firstId;
    private int priority;
    private boolean isPreemptible;
    private CampaignGoal goal = CampaignGoal.LEAD;
    private Predicate<String> blocks = CampaignSettings.ALL;
    private byte[] content = new byte[0];
    private @Nullable List<ACL> acl;
    private @Nullable Consumer<CandidacyEvent> listener;
    private Consumer<Leadership> overrun = leadership -> {};
    private @Nullable Duration abandonAfter;
    private @Nullable Executor executor;
    private @Nullable SteppedTask task;
    private @Nullable BooleanSupplier health;
    private Duration healthInterval = Duration.ZERO;
    /** Null for the default. */
    private @Nullable Duration healthTimeout;

    public CandidateOptions(String path) {
        this.path = Limits.recipePath(path);
    }

    /** Sets the content of the candidate's znode as UTF-8 text, often {@code host:port}. */
    public CandidateOptions content(String text) {
        return content(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Sets the content of the candidate's znode. */
    public CandidateOptions content(byte[] bytes) {
        content = Limits.content(bytes, Limits.bytes(path));
        return this;
    }

    /** Sets the ACL of new znodes. */
    public CandidateOptions acl(List<ACL> entries) {
        acl = ClientSettings.checked(entries);
        return this;
    }

    public CandidateOptions naming(ZnodeNaming value) {
        naming = value;
        return this;
    }

    /** Sets the id in the name of the znode, until the session expires. The id must be unique, so only one candidate may start with it. */
    public CandidateOptions firstId(UUID value) {
        firstId = value;
        return this;
    }

    /** The ids for the names of one candidate's znodes. */
    Supplier<UUID> ids() {
        AtomicReference<@Nullable UUID> first = new AtomicReference<>(firstId);
        return () -> Objects.requireNonNullElseGet(first.getAndSet(null), UUID::randomUUID);
    }

    /** Turns off the watch for {@link Rivals}, because the path belongs to a recipe that no other library has. */
    public CandidateOptions privatePath() {
        isPathPrivate = true;
        return this;
    }

    /** Makes a leader watch for these rivals instead of {@link ForeignZnodes}. */
    public CandidateOptions rivals(Rivals value) {
        rivals = value;
        return this;
    }

    /** Sets the requests that follow the create of a lock. All candidates with these options must use one session. */
    public CandidateOptions followUp(@Nullable FollowUp value) {
        followUp = value;
        return this;
    }

    /** Puts off the watches of a leader until {@code value} completes, because nobody relies on the leadership before. */
    public CandidateOptions inUse(CompletableFuture<Void> value) {
        inUse = value;
        return this;
    }

    CompletableFuture<Void> inUse() {
        return inUse;
    }

    Rivals rivals(Session session, CampaignSettings settings) {
        return rivals != null ? rivals : new ForeignZnodes(session.services().childLists(), settings);
    }

    boolean isPathPrivate() {
        return isPathPrivate;
    }

    /** Lets operators see the candidate's process and move its leadership. Not for the candidates inside locks, groups and shares. */
    public CandidateOptions operable() {
        isOperable = true;
        return this;
    }

    /** Sets the work that precedes a handover that an operator has requested. */
    public CandidateOptions drain(CandidacyBuilder.Task work) {
        drain = Objects.requireNonNull(work, "work");
        return this;
    }

    /** Null unless the candidate is {@link #operable}. */
    CandidacyBuilder.@Nullable Task drain() {
        return isOperable ? drain : null;
    }

    /** Sets the priority, from 0 (the default) to 9999. */
    public CandidateOptions priority(int value) {
        if (value < 0 || value > ZnodeNaming.MAX_PRIORITY) {
            throw new IllegalArgumentException(
                    "the priority must be 0 to " + ZnodeNaming.MAX_PRIORITY + ", not " + value);
        }
        priority = value;
        return this;
    }

    /** Sets whether a leader steps down when a candidate with a higher priority joins. */
    public CandidateOptions preemptible(boolean value) {
        isPreemptible = value;
        return this;
    }

    public CandidateOptions goal(CampaignGoal value, Predicate<String> blockingNames) {
        goal = value;
        blocks = blockingNames;
        return this;
    }

    /** Sets the listener, which receives all events one at a time. */
    public CandidateOptions listener(Consumer<CandidacyEvent> listener) {

        this.listener = Objects.requireNonNull(listener, "listener");
        return this;
    }

    /** Runs {@code work} on its own thread while this candidate leads. */
    public CandidateOptions whileLeading(CandidacyBuilder.Task work) {
        Objects.requireNonNull(work, "work");
        return stepsWhileLeading(leadership -> {
            work.lead(leadership);
            return Optional.empty();
        });
    }

    /** As {@link #whileLeading}, for work that needs no thread while it waits. */
    public CandidateOptions stepsWhileLeading(SteppedTask work) {
        task = work;
        return this;
    }

    /** As {@link #healthy(BooleanSupplier, Duration, Duration)}. */
    public CandidateOptions healthy(BooleanSupplier check, Duration interval) {
        healthInterval = positive(interval, "interval");
        health = Objects.requireNonNull(check, "check");
        healthTimeout = null;
        return this;
    }

    /** Takes part in the election only while {@code check} returns true. */
    public CandidateOptions healthy(BooleanSupplier check, Duration interval, Duration timeout) {
        healthy(check, interval);
        healthTimeout = positive(timeout, "timeout");
        return this;
    }

    public @Nullable BooleanSupplier healthCheck() {
        return health;
    }

    private static Duration positive(Duration time, String name) {
        if (Objects.requireNonNull(time, name).isNegative() || time.isZero()) {
            throw new IllegalArgumentException("the " + name + " of a health check must be positive, not " + time);
        }
        return time;
    }

    public CandidateOptions overrun(Consumer<Leadership> callback) {
        this.overrun = Objects.requireNonNull(callback, "callback");
        return this;
    }

    /** Sets the time after the end of a leadership at which the candidate gives up its place, even if its work has not stopped. */
    public CandidateOptions abandonAfter(Duration time) {
        if (Objects.requireNonNull(time, "time").isNegative() || time.isZero()) {
            throw new IllegalArgumentException(
                    "Invalid abandonAfter " + time + " for " + path + ": expected a positive time.");
        }
        abandonAfter = time;
        return this;
    }

    @Nullable
    Duration abandonAfter() {
        return abandonAfter;
    }

    /** Sets the executor for the listener. */
    public CandidateOptions executor(Executor executor) {
        this.executor = executor;
        return this;
    }

    @Nullable
    Consumer<CandidacyEvent> listener() {
        return listener;
    }

    @Nullable
    SteppedTask task() {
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

    /** Creates the client that sends a campaign's requests and passes the replies to {@code events}. */
    CampaignClient client(
            Session session,
            CampaignSettings settings,
            ContentPublisher publisher,
            Consumer<CampaignEvent> events,
            Runnable recheck) {
        List<ACL> own = acl;
        return new CampaignClient(
                session,
                settings,
                publisher,
                own == null ? session.acl() : own,
                events,
                recheck,
                followUp == null ? new FollowUp(_ -> {}) : followUp);
    }

    CampaignSettings settings(Session session, boolean isSessionOwn) {
        return new CampaignSettings(
                path,
                naming,
                priority,
                isPreemptible,
                goal,
                isSessionOwn,
                blocks,
                session.chroot(),
                isOperable ? ProcessIdentity.current() : null,
                goal == CampaignGoal.LEAD_ONCE
                        && naming.isProtected()
                        && Pipelining.of(session).isPossible(path, acl == null ? session.acl() : acl));
    }

    public boolean hasTask() {
        return task != null;
    }

    public boolean hasListener() {
        return listener != null;
    }

    /** Throws IllegalArgumentException if the options conflict. */
    public void validate() {
        if (priority != 0 && !naming.isProtected()) {
            throw new IllegalArgumentException("the layout " + naming + " does not support a priority");
        }
    }

    /** Starts a candidate that closes the session when it ends. */
    public Candidate startDedicated(DedicatedSession session) {
        return start(session, session);
    }

    /** Starts a candidate on a shared session. Throws IllegalStateException if that is closed. */
    public Candidate start(Session session) {
        return start(session, null);
    }

    private Candidate start(Session session, @Nullable DedicatedSession dedicated) {
        Candidate candidate = new Candidate(this, session, dedicated);

        BooleanSupplier check = health;
        if (check != null) {
            Duration defaultTimeout =
                    Collections.max(List.of(healthInterval, Duration.ofMillis(session.requestedTimeoutMillis())));
            new HealthWatch(
                            session,
                            candidate,
                            check,
                            healthInterval,
                            healthTimeout == null ? defaultTimeout : healthTimeout)
                    .start();
        }
        candidate.start();
        FailoverWarmUp.schedule(session);
        return candidate;
    }
}
