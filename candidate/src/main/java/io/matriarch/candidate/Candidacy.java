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
 * One candidate in an election among clients. It enters the election and stays in it, through lost connections and lost
 * sessions, until it is closed:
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
 * <p>A leadership ends by itself before another candidate can lead: see {@link Leadership}. The listener is told in order,
 * one event at a time; those who would rather ask use {@link #ifLeading}, {@link #nextLeadership} or
 * {@link #awaitLeadership}.
 */
public final class Candidacy implements AutoCloseable {
    private static final String CLOSED = "the candidacy is closed";

    private final ElectionSession session;
    private final boolean isSessionOwn;
    private final ListenerCalls listener;
    private final String path;
    private final Publication publication;
    private final Campaign campaign;
    private final ClientPort port;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final CompletableFuture<String> refused = new CompletableFuture<>();
    /** Completes when the candidate first finds another one ahead of it. */
    private final CompletableFuture<Void> queued = new CompletableFuture<>();

    /** Completes when the first leadership ends, which may be long before the znode can be deleted. */
    private final CompletableFuture<Void> steppedDown = new CompletableFuture<>();

    private final SessionKeeper.Follower follower = new SessionEvents();
    private final CampaignEffect.Handler effects = new Effects();

    /** Those who wait for the next leadership; used on the campaign's thread. */
    private final NextLeadership waiting;

    /** The session is being closed, and this ends with it. */
    private boolean isSessionClosing;

    /** With its session, perhaps before it has entered the election. */
    private boolean hasEnded;

    private boolean isHealthy = true;

    private volatile @Nullable Lease held;
    private @Nullable ScheduledFuture<?> timer;

    Candidacy(CandidacyBuilder builder, ElectionSession session, boolean isSessionOwn) {
        this.session = session;
        this.isSessionOwn = isSessionOwn;
        path = builder.path();
        listener = new ListenerCalls(this, session, builder, isSessionOwn);
        publication = new Publication(session, builder.content());
        waiting = new NextLeadership(session.userThreads());
        campaign = new Campaign(builder.settings(session, isSessionOwn), UUID::randomUUID, SleepCountingClock::now);
        port = builder.port(session, publication, this::happened);
    }

    /**
     * Begins the settings of a candidacy with a session of its own.
     *
     * @param connectString servers as the Apache client takes them, {@code host:port,host:port}
     * @param path where the candidates' znodes are; made as a container if it is missing
     */
    public static CandidacyBuilder builder(String connectString, String path) {
        return new CandidacyBuilder(ElectionSession.builder(connectString), null, path);
    }

    static CandidacyBuilder on(ElectionSession session, String path) {
        return new CandidacyBuilder(null, session, path);
    }

    /** The leadership of this candidate, or empty if it does not lead, or no longer for certain. */
    public Optional<Leadership> leadership() {
        Lease current = held;
        return current != null && current.isCurrent() ? Optional.of(current) : Optional.empty();
    }

    /** Runs {@code action} if this candidate leads as it begins; says whether it did. */
    public boolean ifLeading(Runnable action) {
        Lease current = held;
        return current != null && current.ifLeading(action);
    }

    /**
     * Complete as soon as this candidate leads, at once if it does. Fails with IllegalStateException when the candidacy is
     * closed before that, and with the reason when the servers turn it away: for its credentials, or a permission that it lacks. It
     * goes on trying all the same.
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

    /** The servers turn this client away; nobody should wait for what cannot come. */
    private void denied(String why) {
        refused.complete(why);
        waiting.fail(why);
    }

    /** Complete with the reason once the servers refused what cannot succeed until somebody changes something there. */
    CompletableFuture<String> whenRefused() {
        return refused;
    }

    /**
     * Waits until this candidate leads; empty if that took longer than {@code patience}.
     *
     * @throws IllegalStateException if the candidacy was closed, or the servers turn this client away, with the reason
     */
    public Optional<Leadership> awaitLeadership(Duration patience) throws InterruptedException {
        return NextLeadership.await(nextLeadership(), patience);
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

    /** Changes what the candidate's znode holds: now, if it is there, and when it is made anew. */
    public void publish(byte[] content) {
        byte[] own = Limits.content(content, Limits.bytes(path));
        session.execute(() -> publication.change(own));
    }

    /** The path of the election. */
    public String path() {
        return path;
    }

    /** Whether a {@link Witness} closes the session at once if this process dies. */
    public boolean hasLastWill() {
        return session.hasLastWill();
    }

    /** Stops leading, or gives the place in the line up, and stands again at its end. */
    public void resign() {
        resign(Duration.ZERO);
    }

    /** As {@link #resign()}, but stands again only after {@code rest}; for a leader that found that it cannot do its work. */
    public void resign(Duration rest) {
        long restNanos = Deadline.nanos(Objects.requireNonNull(rest, "rest"));
        session.execute(() -> {
            if (isHealthy) { // else it is out of the election already, and must stay out
                happened(new CampaignEvent.ResignRequested(restNanos));
            }
        });
    }

    /** Leaves the election until further notice, or joins it again. Runs on the session's thread. */
    void healthChanged(boolean isHealthyNow) {
        if (isHealthy != isHealthyNow) {
            isHealthy = isHealthyNow;
            happened(new CampaignEvent.ResignRequested(
                    isHealthyNow ? 0 : Deadline.nanos(ChronoUnit.FOREVER.getDuration())));
        }
    }

    /** Reports a problem to the listener. Runs on the session's thread. */
    void warn(String what) {
        tell(new CandidacyEvent.Troubled(what));
    }

    /**
     * Steps down so that {@code candidate} leads next. Those between the two keep their places behind it, in a new order.
     *
     * @param candidate the name or path of a znode that waits under the same path; if it is none, the listener is told
     *     {@link CandidacyEvent.Troubled} and this candidate goes on leading
     */
    public void stepAsideFor(String candidate) {
        happen(new CampaignEvent.StepAsideRequested(Objects.requireNonNull(candidate, "candidate")));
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
            // It goes on in the background; the session ends by its timeout at the latest.
        }
    }

    /** Leaves the election without waiting; complete once the znode is gone, or the session that it goes with. */
    public CompletableFuture<Void> closeAsync() {
        if (!happen(new CampaignEvent.CloseRequested())) {
            closed.complete(null); // with the session
        }
        return closed;
    }

    /** Complete once the candidacy has ended, for whatever reason. */
    public CompletableFuture<Void> whenClosed() {
        return closed.copy();
    }

    void start() {
        session.follow(publication);
        session.follow(follower);
    }

    /** Takes an event on any thread; says false if the session is closed. */
    private boolean happen(CampaignEvent event) {
        return session.execute(() -> happened(event));
    }

    private void happened(CampaignEvent event) {
        try {
            for (CampaignEffect effect : List.copyOf(campaign.step(SleepCountingClock.now(), event))) {
                effect.performOn(effects);
            }
        } finally {
            setTimer();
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
                : session.after(deadline - SleepCountingClock.now(), () -> happened(new CampaignEvent.TimePassed()));
    }

    private void withdraw(CampaignEffect.Withdraw effect) {
        if (effect.isLast() && isSessionOwn) {
            session.keeper().close(() -> happened(new CampaignEvent.Withdrawn(effect.generation(), Code.OK)));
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
            session.shutdown();
        }
        session.userThreads().execute(() -> closed.complete(null));
    }

    private void tell(CandidacyEvent event) {
        if (event instanceof CandidacyEvent.Leading leading) {
            Lease granted = (Lease) leading.leadership();
            held = granted;
            waiting.grant(granted);
        } else if (event instanceof CandidacyEvent.SteppedDown down) {
            held = null;
            steppedDown.complete(null);
            listener.tellEnd((Lease) down.leadership(), event);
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
                    port.makeWay(effect);
                }
            });
        }

        @Override
        public void on(CampaignEffect.Tell effect) {
            tell(effect.event());
        }

        @Override
        public void on(CampaignEffect.Refused effect) {
            refused.complete(effect.why());
            if (effect.isDenial()) {
                denied(effect.why());
                session.complaints().denial(effect.why());
            }
        }

        @Override
        public void on(CampaignEffect.Finish effect) {
            if (!isSessionClosing) {
                listener.afterwardsOnSession(Candidacy.this::end);
            }
        }
    }

    private final class SessionEvents implements SessionKeeper.Follower {
        @Override
        public void connected(long sessionId, int millis) {
            happened(new CampaignEvent.Connected(sessionId, millis));
        }

        @Override
        public void disconnected() {
            happened(new CampaignEvent.Disconnected());
        }

        @Override
        public void expired() {
            happened(new CampaignEvent.SessionExpired());
        }

        @Override
        public CompletableFuture<?> closing() {
            isSessionClosing = true;
            Lease leading = held;
            CompletableFuture<Void> hasStopped = new CompletableFuture<>();
            happened(new CampaignEvent.SessionExpired());
            happened(new CampaignEvent.CloseRequested());
            if (leading == null) {
                hasStopped.complete(null);
            } else {
                listener.afterwards(() -> hasStopped.complete(null));
                // Behind the overrun, which is due at the same time.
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
            tell(new CandidacyEvent.Troubled(what));
        }

        @Override
        public void denied(String why) {
            tell(new CandidacyEvent.Troubled(why + "; trying again"));
            Candidacy.this.denied(why);
        }
    }
}
