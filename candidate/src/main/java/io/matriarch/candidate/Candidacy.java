package io.matriarch.candidate;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/**
 * A candidate in a leader election among clients. It stays in the election through lost connections and expired sessions until it is
 * closed. Thread-safe.
 *
 * <pre>{@code
 * try (Candidacy candidacy = Candidacy.builder("127.0.0.1:2181", "/candidates")
 *         .listener(event -> {
 *             if (event instanceof CandidacyEvent.Leading leading) {
 *                 work.start(leading.leadership().fencingToken());
 *             } else if (event instanceof CandidacyEvent.SteppedDown) {
 *                 work.stop();
 *             }
 *         })
 *         .start()) {
 *     ...
 * }
 * }</pre>
 *
 * <p>A {@link Leadership} expires before another candidate can lead. The listener receives events in order, one at a time. To poll or wait
 * instead, use {@link #ifLeading}, {@link #nextLeadership} or {@link #awaitLeadership}.
 */
public final class Candidacy implements AutoCloseable {
    private static final String CLOSED = "the candidacy is closed";

    private final ElectionSession session;
    private final boolean isSessionOwn;
    private final ListenerCalls listener;
    private final String path;
    private final ContentPublisher publication;
    private final Campaign campaign;
    private final CampaignClient port;
    private final @Nullable ForeignZnodes foreign;
    private final boolean hasTokens;
    private final Problems.Slot problem;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final CompletableFuture<String> refused = new CompletableFuture<>();
    /** Completes when the candidate first finds another one ahead of it. */
    private final CompletableFuture<Void> queued = new CompletableFuture<>();

    /** Completes when the first leadership ends, which may be long before the znode can be deleted. */
    private final CompletableFuture<Void> steppedDown = new CompletableFuture<>();

    private final SessionListener follower = new SessionEvents();
    private final CampaignEffect.Handler effects = new Effects();

    /** The callers that wait for the next leadership. Used on the session's thread. */
    private final LeadershipWaiters waiting;

    /** Whether the session is being closed, which also ends this candidacy. */
    private boolean isSessionClosing;

    /** Whether the candidacy has ended. It can end with its session before it has joined the election. */
    private boolean hasEnded;

    private boolean isHealthy = true;

    private volatile @Nullable Lease held;
    private @Nullable ScheduledFuture<?> timer;

    Candidacy(CandidacyBuilder builder, ElectionSession session, boolean isSessionOwn) {
        this.session = session;
        this.isSessionOwn = isSessionOwn;
        path = builder.path();
        listener = new ListenerCalls(this, session, builder, isSessionOwn);
        publication = new ContentPublisher(session, builder.content());
        waiting = new LeadershipWaiters(session.userThreads());
        CampaignSettings settings = builder.settings(session, isSessionOwn);
        hasTokens = settings.aim() != CampaignGoal.BE_THERE;
        problem = session.newProblemSlot();
        foreign = builder.isPathPrivate() ? null : new ForeignZnodes(session, path, settings.naming(), this::warn);
        campaign = new Campaign(settings, UUID::randomUUID, SuspendAwareClock::now);
        port = builder.port(session, publication, this::handle, this::recheck);
    }

    /**
     * Returns a builder for a candidacy with its own session.
     *
     * @param connectString the servers, in the format of ZooKeeper's client: {@code host:port,host:port}
     * @param path the parent of the candidates' znodes; created as a container if it is missing
     */
    public static CandidacyBuilder builder(String connectString, String path) {
        return new CandidacyBuilder(ElectionSession.builder(connectString), null, path);
    }

    static CandidacyBuilder on(ElectionSession session, String path) {
        return new CandidacyBuilder(null, session, path);
    }

    /** Returns the current leadership, or empty if this candidate does not lead or its lease has expired. */
    public Optional<Leadership> leadership() {
        Lease current = held;
        return current != null && current.isCurrent() ? Optional.of(current) : Optional.empty();
    }

    /** Runs {@code action} if this candidate leads at the time of the call. Returns whether it ran. */
    public boolean ifLeading(Runnable action) {
        Lease current = held;
        return current != null && current.ifLeading(action);
    }

    /**
     * Returns a future that completes when this candidate leads, immediately if it already does. The future fails with
     * IllegalStateException if the candidacy is closed first, or if the servers reject the client's credentials or permissions. After a
     * rejection, the candidacy keeps retrying.
     */
    public CompletableFuture<Leadership> nextLeadership() {
        CompletableFuture<Leadership> next = new CompletableFuture<>();
        boolean isOpen = session.execute(() -> {
            Lease current = held;
            if (current != null && current.isCurrent()) {
                waiting.grant(next, current);
            } else if (campaign.isFinished() || hasEnded) {
                waiting.fail(next, CLOSED);
            } else {
                waiting.add(next);
            }
        });
        if (!isOpen) {
            waiting.fail(next, CLOSED);
        }
        return next;
    }

    /** Fails the waiting callers, because the servers have rejected this client. */
    private void denied(String why) {
        refused.complete(why);
        waiting.fail(why);
    }

    /** Completes with the reason for the first error that a retry alone cannot fix. */
    CompletableFuture<String> whenRefused() {
        return refused;
    }

    /**
     * Waits until this candidate leads. Returns empty after the timeout.
     *
     * @throws IllegalStateException if the candidacy is closed, or the servers reject the client's credentials or permissions
     */
    public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
        return LeadershipWaiters.await(nextLeadership(), timeout);
    }

    CompletableFuture<Void> whenSteppedDown() {
        return steppedDown;
    }

    boolean isInsideUserCode() {
        return listener.isCurrent();
    }

    CompletableFuture<Void> whenQueued() {
        return queued;
    }

    /** Sets the content of the candidate's znode, and of any znode that replaces it. Does not wait. */
    public void publish(byte[] content) {
        byte[] own = Limits.content(content, Limits.bytes(path));
        session.execute(() -> publication.change(own));
    }

    /** Returns the path of the election. */
    public String path() {
        return path;
    }

    /** Returns whether a {@link Witness} will close the session immediately if this process dies. */
    public boolean hasLastWill() {
        return session.hasLastWill();
    }

    /** Returns the reasons why this candidate cannot take part at the moment; see {@link ElectionSession#problems()}. Does not block. */
    public List<Problem> problems() {
        return closed.isDone() ? List.of() : session.problems(List.of(problem, listener.problem()));
    }

    /** Steps down or gives up the place in the queue, and rejoins at its end. Does not wait. */
    public void resign() {
        resign(Duration.ZERO);
    }

    /** As {@link #resign()}, but rejoins only after {@code rest}. Use it when the leader cannot do its work. */
    public void resign(Duration rest) {
        long restNanos = Deadline.nanos(Objects.requireNonNull(rest, "rest"));
        session.execute(() -> {
            if (isHealthy) { // else it is out of the election already, and must stay out
                handle(new CampaignEvent.ResignRequested(restNanos));
            }
        });
    }

    /** Leaves the election until further notice, or joins it again. Runs on the session's thread. */
    void healthChanged(boolean isHealthyNow) {
        if (isHealthy != isHealthyNow) {
            isHealthy = isHealthyNow;
            handle(new CampaignEvent.ResignRequested(
                    isHealthyNow ? 0 : Deadline.nanos(ChronoUnit.FOREVER.getDuration())));
        }
    }

    /** Reports a problem to the listener. Runs on the session's thread. */
    void warn(String what) {
        tell(CandidacyEvent.Warning.of(what));
    }

    /**
     * Steps down so that {@code candidate} leads next. The candidates between the two rejoin behind it, in any order.
     *
     * @param candidate the name or path of a waiting candidate's znode; if there is none, the listener receives {@link
     *     CandidacyEvent.Warning} and this candidate continues to lead
     */
    public void stepAsideFor(String candidate) {
        submit(new CampaignEvent.StepAsideRequested(Objects.requireNonNull(candidate, "candidate")));
    }

    /**
     * Leaves the election: steps down, lets the listener finish, then takes the znode back. Waits for that at most the
     * session timeout, and not at all inside the listener or the task.
     */
    @Override
    public void close() {
        CompletableFuture<Void> ended = closeAsync();
        if (listener.isCurrent() || session.isThread() || Thread.currentThread().isInterrupted()) {
            return;
        }
        try {
            ended.get(session.requestedTimeoutMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            // Closing continues in the background. At the latest, the session expires.
        }
    }

    /** Leaves the election without waiting. The future completes when the znode has been deleted or its session has ended. */
    public CompletableFuture<Void> closeAsync() {
        if (!submit(new CampaignEvent.CloseRequested())) {
            closed.complete(null); // the session is already closed
        }
        return closed;
    }

    /** Returns a future that completes when the candidacy has ended for any reason. */
    public CompletableFuture<Void> whenClosed() {
        return closed.copy();
    }

    void start() {
        session.follow(publication);
        session.follow(follower);
    }

    /** Submits an event from any thread. Returns false if the session is closed. */
    private boolean submit(CampaignEvent event) {
        return session.execute(() -> handle(event));
    }

    private void handle(CampaignEvent event) {
        try {
            for (CampaignEffect effect : List.copyOf(campaign.step(SuspendAwareClock.now(), event))) {
                effect.performOn(effects);
            }
            if (foreign != null
                    && event instanceof CampaignEvent.Listed listed
                    && listed.code() == Code.OK
                    && !campaign.isFinished()) {
                foreign.inspect(listed.names());
            }
        } finally {
            setTimer();
            Problem current = campaign.problem();
            if (current == null) {
                problem.clear();
            } else {
                problem.set(current);
            }
        }
    }

    private void recheck() {
        String awaited = campaign.awaitedPath();
        if (awaited != null) {
            port.reportIfDeleted(awaited);
        }
    }

    private void setTimer() {
        ScheduledFuture<?> previous = timer;
        if (previous != null) {
            previous.cancel(false);
        }
        long deadline = campaign.deadlineNanos();
        timer = deadline == Deadline.NEVER
                ? null
                : session.after(deadline - SuspendAwareClock.now(), () -> handle(new CampaignEvent.TimePassed()));
    }

    private void withdraw(CampaignEffect.Withdraw effect) {
        if (effect.isLast() && isSessionOwn) {
            session.keeper().close(() -> handle(new CampaignEvent.Withdrawn(effect.generation(), Code.OK)));
        } else if (session.keeper().hasClient()) {
            port.withdraw(effect);
        }
    }

    private void end() {
        hasEnded = true;
        port.close();
        session.keeper().leave(follower);
        session.keeper().leave(publication);
        waiting.fail(CLOSED);
        if (isSessionOwn) {
            // A candidate that had no znode has not closed the client yet.
            session.keeper().close(() -> {
                session.shutdown();
                reportClosed();
            });
        } else {
            reportClosed();
        }
    }

    private void reportClosed() {
        session.userThreads().execute(() -> closed.complete(null));
    }

    private void tell(CandidacyEvent event) {
        if (event instanceof CandidacyEvent.Leading leading) {
            Lease granted = (Lease) leading.leadership();
            held = granted;
            waiting.grant(granted);
            listener.tell(event);
            if (foreign != null) {
                foreign.startWatching(); // after the notifications, which are the critical path of a failover
            }
            return;
        } else if (event instanceof CandidacyEvent.SteppedDown down) {
            held = null;
            steppedDown.complete(null);
            listener.tellEnd((Lease) down.leadership(), event);
            if (foreign != null) {
                foreign.stopWatching();
            }
            return;
        } else if (event instanceof CandidacyEvent.Entered entered) {
            publication.enteredAt(entered.path());
        } else if (event instanceof CandidacyEvent.Waiting) {
            queued.complete(null);
        }
        listener.tell(event);
    }

    private final class Effects implements CampaignEffect.Handler {
        @Override
        public void on(CampaignEffect.CreateParent effect) {
            port.createParent(effect);
        }

        @Override
        public void on(CampaignEffect.CreateNode effect) {
            port.createNode(effect);
        }

        @Override
        public void on(CampaignEffect.FindOwn effect) {
            port.findOwn(effect);
        }

        @Override
        public void on(CampaignEffect.RenewSession effect) {
            session.keeper().renew();
        }

        @Override
        public void on(CampaignEffect.ListCandidates effect) {
            port.list(effect);
        }

        @Override
        public void on(CampaignEffect.ReadOwnNode effect) {
            port.readOwnNode(effect);
        }

        @Override
        public void on(CampaignEffect.ReadPredecessor effect) {
            port.readPredecessor(effect);
        }

        @Override
        public void on(CampaignEffect.Confirm effect) {
            port.confirm(effect);
        }

        @Override
        public void on(CampaignEffect.Withdraw effect) {
            listener.afterwardsOnSession(() -> withdraw(effect));
        }

        @Override
        public void on(CampaignEffect.Yield effect) {
            listener.afterwardsOnSession(() -> {
                if (session.keeper().hasClient()) {
                    port.handOver(effect);
                }
            });
        }

        @Override
        public void on(CampaignEffect.RemoveFormer effect) {
            if (!isSessionClosing) {
                listener.afterwardsOnSession(
                        () -> session.services().formerZnodes().remove(effect.znode()));
            }
        }

        @Override
        public void on(CampaignEffect.Notify effect) {
            tell(effect.event());
        }

        @Override
        public void on(CampaignEffect.Refused effect) {
            refused.complete(effect.why());
            if (effect.isDenial()) {
                denied(effect.why());
                session.warnings().denial(effect.why());
            }
        }

        @Override
        public void on(CampaignEffect.Finish effect) {
            if (!isSessionClosing) {
                listener.afterwardsOnSession(Candidacy.this::end);
            }
        }
    }

    private final class SessionEvents implements SessionListener {
        @Override
        public void connected(long sessionId, int millis) {
            String refusal = hasTokens ? session.dataLoss().refusal() : null;
            if (refusal == null) {
                handle(new CampaignEvent.Connected(sessionId, millis));
            } else {
                // The campaign stays without a session until a later connection finds the data restored.
                tell(new CandidacyEvent.Connected(sessionId));
                warn(refusal);
                refused.complete(refusal);
            }
        }

        @Override
        public void disconnected() {
            handle(new CampaignEvent.Disconnected());
        }

        @Override
        public void expired() {
            handle(new CampaignEvent.SessionExpired());
        }

        @Override
        public CompletableFuture<?> closing() {
            isSessionClosing = true;
            Lease leading = held;
            CompletableFuture<Void> hasStopped = new CompletableFuture<>();
            handle(new CampaignEvent.SessionExpired());
            handle(new CampaignEvent.CloseRequested());
            if (leading == null) {
                hasStopped.complete(null);
            } else {
                listener.afterwards(() -> hasStopped.complete(null));
                // One nanosecond later, so that the overrun callback is started first.
                session.later(leading.timeToStop().toNanos() + 1, () -> hasStopped.complete(null));
            }
            return hasStopped;
        }

        @Override
        public void closed() {
            end();
        }

        @Override
        public void openFailed(String what) {
            tell(CandidacyEvent.Warning.of(what));
        }

        @Override
        public void warning(String what) {
            warn(what);
        }

        @Override
        public void denied(String why) {
            tell(CandidacyEvent.Warning.of(why + "; retrying"));
            Candidacy.this.denied(why);
        }
    }
}
