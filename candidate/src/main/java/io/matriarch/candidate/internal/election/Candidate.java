package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.EndReason;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Member;
import io.matriarch.candidate.Problem;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.session.DedicatedSession;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/** Hosts a {@link Campaign} on a session: passes it events and performs its effects. Most recipes are built on it. Thread-safe. */
public final class Candidate implements AutoCloseable {
    private static final String CLOSED = "the candidacy is closed";
    private static final long FOREVER_NANOS = Deadline.nanos(ChronoUnit.FOREVER.getDuration());

    private final Session session;
    /** The same session if it ends with this candidate, otherwise null. */
    private final @Nullable DedicatedSession dedicated;

    private final ListenerCalls listener;
    private final StoppingWork work;
    private final LeaderRecorder recorder;
    private final String path;
    private final ContentPublisher publisher;
    private final Campaign campaign;
    private final CampaignClient client;
    private final Rivals rivals;
    private final boolean isPathPrivate;
    private final CompletableFuture<Void> inUse;

    /** Null if operators cannot move this leadership. */
    private final CandidacyBuilder.@Nullable Task drain;

    private final CampaignGoal goal;
    private final Problems.Slot problem;

    /** Completes on the session's thread when the candidacy has ended. Never leaves this class. */
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    /** Follows {@link #finished} on a user thread. Null until a caller needs it. Guarded by {@code this}. */
    private @Nullable CompletableFuture<Void> closed;

    private final CompletableFuture<String> refused = new CompletableFuture<>();
    /** Completes when the candidate first finds another one ahead of it. */
    private final CompletableFuture<Void> queued = new CompletableFuture<>();

    /** Completes when the first leadership ends, which may be long before the znode can be deleted. */
    private final CompletableFuture<Void> steppedDown = new CompletableFuture<>();

    /** Completes when the owner closes this candidate. */
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    private final SessionListener sessionEvents = new SessionEvents();
    private final CampaignEffect.Handler effects = new Effects();

    /** The callers that wait for the next leadership. Used on the session's thread. */
    private final LeadershipWaiters waiting = new LeadershipWaiters();

    /** Whether the session is being closed, which also ends this candidacy. */
    private boolean isSessionClosing;

    /** Whether the candidacy has ended. It can end with its session before it has joined the election. */
    private boolean hasEnded;

    private boolean isHealthy = true;

    /** False while the candidate stays out of the election, because it is unhealthy or its work has been abandoned. */
    private boolean isFit = true;

    /** The calls of {@link #resign} that the campaign has not seen yet. */
    private final AtomicInteger resignations = new AtomicInteger();

    private volatile @Nullable Lease held;
    private @Nullable ScheduledFuture<?> timer;

    /** Null unless the candidate leads, like {@link #handover}, and during its first moments. */
    private @Nullable LeaderWatch watch;

    private @Nullable Handover handover;

    /** The timer that sets a leader's watches. A short leadership cancels it, so that it does not wake the session's thread. */
    private volatile @Nullable ScheduledFuture<?> watchTimer;

    Candidate(CandidateOptions options, Session session, @Nullable DedicatedSession dedicated) {
        this.session = session;
        this.dedicated = dedicated;
        boolean isSessionOwn = dedicated != null;
        path = options.path();
        listener = new ListenerCalls(this, session, options);
        work = new StoppingWork(this, session, listener, options, isSessionOwn);
        recorder = new LeaderRecorder(session);
        publisher = new ContentPublisher(session, options.content());
        CampaignSettings settings = options.settings(session, isSessionOwn);
        goal = settings.goal();
        drain = options.drain();
        problem = session.problems().newSlot();
        rivals = options.rivals(session, settings);
        isPathPrivate = options.isPathPrivate();
        inUse = options.inUse();
        campaign = new Campaign(settings, options.ids(), SuspendAwareClock::now);
        client = options.client(session, settings, publisher, this::handle, this::recheck);
    }

    /** Returns the current leadership, or empty if this candidate does not lead or its lease has expired. */
    public Optional<Leadership> leadership() {
        Lease current = held;
        return current != null && current.isCurrent() ? Optional.of(current) : Optional.empty();
    }

    /** Runs {@code action} if this candidate leads at the time of the call. */
    public boolean ifLeading(Runnable action) {
        Lease current = held;
        return current != null && current.ifLeading(action);
    }

    /** Returns a future that completes when this candidate leads, immediately if it already does. */
    public CompletableFuture<Leadership> nextLeadership() {
        return LeadershipWaiters.relayed(nextLeadershipOnSession(), session.userThreads());
    }

    /** As {@link #nextLeadership}, but the session's thread completes the future. Its dependent actions must not block. */
    public CompletableFuture<Leadership> nextLeadershipOnSession() {
        CompletableFuture<Leadership> next = new CompletableFuture<>();
        boolean isOpen = session.execute(() -> {
            Lease current = held;
            if (current != null && current.isCurrent()) {
                next.complete(current);
            } else if (campaign.isFinished() || hasEnded) {
                LeadershipWaiters.fail(next, CLOSED);
            } else {
                waiting.add(next);
            }
        });
        if (!isOpen) {
            LeadershipWaiters.fail(next, CLOSED);
        }
        return next;
    }

    /** Fails the waiting callers, because the servers have rejected this client. */
    private void denied(String why) {
        refused.complete(why);
        waiting.fail(why);
    }

    /** Completes with the reason for the first error that a retry alone cannot fix. */
    public CompletableFuture<String> whenRefused() {
        return refused;
    }

    /** Waits until this candidate leads. */
    public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
        return LeadershipWaiters.await(nextLeadershipOnSession(), timeout);
    }

    public CompletableFuture<Void> whenSteppedDown() {
        return steppedDown;
    }

    public boolean isInsideUserCode() {
        return listener.isCurrent();
    }

    public CompletableFuture<Void> whenQueued() {
        return queued;
    }

    /** Sets the content of the candidate's znode, and of any znode that replaces it. */
    public void publish(byte[] content) {
        byte[] own = Limits.content(content, Limits.bytes(path));
        session.execute(() -> publisher.change(own));
    }

    /** Returns the path of the election. */
    public String path() {
        return path;
    }

    /** Reads the first {@code limit} candidates from the servers. */
    public List<Member> participants(int limit) throws InterruptedException {
        return Participants.read(session, path, limit);
    }

    /** Returns the reasons why this candidate cannot take part at the moment. */
    public List<Problem> problems() {
        return finished.isDone() || session.isClosed()
                ? List.of()
                : session.problems().affecting(List.of(problem, work.problem()));
    }

    /** Steps down or gives up the place in the queue, and rejoins at its end after {@code rest}. */
    public void resign(Duration rest) {
        long restNanos = Deadline.nanos(Objects.requireNonNull(rest, "rest"));
        resignations.incrementAndGet();
        revoke(Lease.End.RESIGNED);
        session.execute(() -> {
            resignations.decrementAndGet();
            if (isFit) { // else it is out of the election already, and must stay out
                resignNow(restNanos);
            }
        });
    }

    private void revoke(Lease.End cause) {
        Lease current = held;
        if (current != null) {
            current.revoke(cause);
        }
    }

    /** Resigns because the task has returned by itself. A task that was drained leaves that to the handover. */
    void taskReturned(Leadership leadership, Duration rest) {
        session.execute(() -> {
            if (leadership.isCurrent() && (handover == null || !handover.isAccepted())) {
                handle(new CampaignEvent.ResignRequested(Deadline.nanos(rest)));
            }
        });
    }

    /** Leaves the election until further notice, or joins it again. Runs on the session's thread. */
    void healthChanged(boolean isHealthyNow) {
        isHealthy = isHealthyNow;
        updateFitness();
    }

    /** Called on the session's thread when work has become stuck, has been abandoned, or has then stopped. */
    void workChanged() {
        recorder.setStuck(work.isStuck());
        updateFitness();
    }

    private void updateFitness() {
        if (isFit != (isHealthy && !work.isAbandoned())) {
            isFit = !isFit;
            if (handover == null || !handover.isAccepted()) { // else the operator's request is the reason
                String why = isHealthy ? "its earlier work is stuck" : "its health check failed";
                revoke(new Lease.End(EndReason.UNHEALTHY, "it resigned, because " + why));
            }
            resignNow(isFit ? 0 : FOREVER_NANOS);
        }
    }

    private void resignNow(long restNanos) {
        if (handover != null) {
            handover.finish(); // first, because only a leader can choose its successor
        }
        handle(new CampaignEvent.ResignRequested(restNanos));
    }

    private void handOver(CampaignEvent request) {
        handle(request);
        if (!isFit) { // the operator's pause may end before the candidate recovers
            handle(new CampaignEvent.ResignRequested(FOREVER_NANOS));
        }
    }

    /** Reports a problem to the listener. Runs on the session's thread. */
    void warn(String what) {
        deliver(CandidacyEvent.Warning.of(what));
    }

    /** Steps down so that {@code candidate} leads next. */
    public void stepAsideFor(String candidate) {
        submit(new CampaignEvent.StepAsideRequested(Objects.requireNonNull(candidate, "candidate")));
    }

    /** Leaves the election: steps down, lets the listener finish, then takes the znode back. */
    @Override
    public void close() {
        leave();
        if (listener.isCurrent() || session.isThread() || Thread.currentThread().isInterrupted()) {
            return;
        }
        try {
            lastToComplete().get(session.requestedTimeoutMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            // Closing continues in the background. At the latest, the session expires.
        }
    }

    /** Leaves the election without waiting. */
    public void leave() {
        revoke(Lease.End.CLOSED);
        released.complete(null);
        if (!submit(new CampaignEvent.CloseRequested())) {
            // The session is already closed.
            finished.complete(null);
            lastToComplete().complete(null);
        }
    }

    /** As {@link #leave}. The result completes when the candidacy has ended. */
    public CompletableFuture<Void> closeAsync() {
        leave();
        return closed();
    }

    private synchronized CompletableFuture<Void> closed() {
        if (closed == null) {
            closed = finished.isDone() ? finished.copy() : finished.thenRunAsync(() -> {}, session.userThreads());
        }
        return closed;
    }

    private synchronized CompletableFuture<Void> lastToComplete() {
        return closed == null ? finished : closed;
    }

    /** Returns a future that completes when the candidacy has ended for any reason. */
    public CompletableFuture<Void> whenClosed() {
        return closed().copy();
    }

    void start() {
        session.follow(sessionEvents);
    }

    /** Submits an event from any thread. Returns false if the session is closed. */
    private boolean submit(CampaignEvent event) {
        return session.execute(() -> handle(event));
    }

    private void handle(CampaignEvent event) {
        try {
            List<CampaignEffect> pending = List.copyOf(campaign.step(SuspendAwareClock.now(), event));
            // Before the effects, so that a new leader no longer reports why it could not lead.
            Problem current = campaign.problem();
            if (current == null) {
                problem.clear();
            } else {
                problem.set(current);
            }
            for (CampaignEffect effect : pending) {
                effect.performOn(effects);
            }
        } finally {
            setTimer();
        }
    }

    private void recheck() {
        String awaited = campaign.awaitedPath();
        if (awaited != null) {
            client.reportIfDeleted(awaited);
        }
    }

    private void setTimer() {
        ScheduledFuture<?> previous = timer;
        if (previous != null) {
            previous.cancel(false);
        }
        long deadline = campaign.deadlineNanos();
        long nanos = deadline - SuspendAwareClock.now();
        Runnable timePassed = () -> handle(new CampaignEvent.TimePassed());
        if (deadline == Deadline.NEVER) {
            timer = null;
        } else if (campaign.lease() == null) {
            timer = session.after(nanos, timePassed);
        } else {
            timer = session.keeper().urgentlyAfter(nanos, timePassed);
        }
    }

    private void withdraw(CampaignEffect.Withdraw effect) {
        if (effect.isLast() && dedicated != null) {
            dedicated.closeClient(() -> handle(new CampaignEvent.Withdrawn(effect.generation(), Code.OK)));
        } else if (session.keeper().hasClient()) {
            client.withdraw(effect);
        }
    }

    private void end() {
        hasEnded = true;
        client.close();
        session.keeper().leave(sessionEvents);
        waiting.fail(CLOSED);
        if (dedicated != null) {
            // A candidate that had no znode has not closed the client yet.
            dedicated.closeClient(() -> {
                dedicated.shutdown();
                finished.complete(null);
            });
        } else {
            finished.complete(null);
        }
    }

    private void deliver(CandidacyEvent event) {
        if (event instanceof CandidacyEvent.Leading leading) {
            Lease granted = (Lease) leading.leadership();
            granted.attach(session.keeper(), session.chroot());
            held = granted;
            client.granted(granted);
            if (resignations.get() > 0) {
                granted.revoke(Lease.End.RESIGNED);
            } else {
                waiting.grant(granted);
            }
            listener.deliver(event);
            startWatching(granted); // after the notifications, which are the critical path of a failover
            return;
        } else if (event instanceof CandidacyEvent.SteppedDown down) {
            held = null;
            steppedDown.complete(null);
            Lease ended = (Lease) down.leadership();
            CompletableFuture<Void> returned = listener.deliverEnd(ended, event);
            // Nothing interrupts the holder of a lock, and its znode still excludes the clients that wait for it.
            work.add(ended, goal == CampaignGoal.LEAD_ONCE && ended.hasYielded() ? released : returned);
            stopWatching();
            return;
        } else if (event instanceof CandidacyEvent.Entered entered) {
            publisher.enteredAt(entered.path());
        } else if (event instanceof CandidacyEvent.Waiting) {
            queued.complete(null);
        }
        listener.deliver(event);
    }

    private void startWatching(Lease lease) {
        if (drain != null) {
            recorder.start(lease);
            handover = new Handover(session, lease, drain, this::handOver);
        }
        CompletableFuture<Void> _ =
                inUse.thenRun(() -> watchTimer = session.after(LeaderWatch.PAUSE_NANOS, () -> setWatches(lease)));
    }

    private void setWatches(Lease lease) {
        if (lease.equals(held)) {
            handle(new CampaignEvent.WatchRequested()); // may find that the lease has expired
        }
        if (lease.equals(held) && (!isPathPrivate || handover != null)) {
            watch = new LeaderWatch(session, rivals, names -> inspect(lease, names));
        }
    }

    private void inspect(Lease lease, List<String> names) {
        rivals.mismatch(ZnodePaths.nameOf(lease.path()), names)
                .ifPresent(mismatch -> handle(new CampaignEvent.RivalFound(mismatch)));
        if (handover != null) {
            handover.inspect(names);
        }
    }

    private void stopWatching() {
        ScheduledFuture<?> pending = watchTimer;
        if (pending != null) {
            pending.cancel(false);
        }
        recorder.stop();
        if (watch != null) {
            watch.close();
            watch = null;
        }
        if (handover != null) {
            handover.close();
            handover = null;
        }
    }

    private final class Effects implements CampaignEffect.Handler {
        @Override
        public void on(CampaignEffect.CreateParent effect) {
            client.createParent(effect);
        }

        @Override
        public void on(CampaignEffect.CreateNode effect) {
            client.createNode(effect);
        }

        @Override
        public void on(CampaignEffect.CreateAndList effect) {
            client.createAndList(effect);
        }

        @Override
        public void on(CampaignEffect.FindOwn effect) {
            client.findOwn(effect);
        }

        @Override
        public void on(CampaignEffect.RenewSession effect) {
            session.keeper().renew();
        }

        @Override
        public void on(CampaignEffect.ListCandidates effect) {
            client.list(effect, campaign.mayHaveZnode());
        }

        @Override
        public void on(CampaignEffect.ReadOwnNode effect) {
            client.readOwnNode(effect);
        }

        @Override
        public void on(CampaignEffect.ReadPredecessor effect) {
            client.readPredecessor(effect);
        }

        @Override
        public void on(CampaignEffect.Confirm effect) {
            client.confirm(effect, () -> held != null);
        }

        @Override
        public void on(CampaignEffect.Withdraw effect) {
            work.afterwards(() -> withdraw(effect));
        }

        @Override
        public void on(CampaignEffect.Yield effect) {
            work.afterwards(() -> {
                if (session.keeper().hasClient()) {
                    client.handOver(effect);
                }
            });
        }

        @Override
        public void on(CampaignEffect.RemoveFormer effect) {
            if (!isSessionClosing) {
                work.afterwards(() -> session.services().formerZnodes().remove(effect.znode()));
            }
        }

        @Override
        public void on(CampaignEffect.Notify effect) {
            deliver(effect.event());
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
                work.afterwards(Candidate.this::end);
            }
        }
    }

    private final class SessionEvents implements SessionListener {
        @Override
        public void connected(long sessionId, int millis) {
            publisher.connected(sessionId, millis);
            String refusal = goal != CampaignGoal.MEMBERSHIP
                    ? session.services().dataLoss().refusal()
                    : null;
            if (refusal == null) {
                handle(new CampaignEvent.Connected(sessionId, millis));
            } else {
                // The campaign stays without a session until a later connection finds the data restored.
                deliver(new CandidacyEvent.Connected(sessionId));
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
            publisher.expired();
            handle(new CampaignEvent.SessionExpired());
        }

        @Override
        public CompletableFuture<?> closing() {
            isSessionClosing = true;
            Lease leading = held;
            CompletableFuture<Void> hasStopped = new CompletableFuture<>();
            revoke(new Lease.End(EndReason.CLOSED, "the session was closed"));
            handle(new CampaignEvent.SessionExpired());
            handle(new CampaignEvent.CloseRequested());
            if (leading == null) {
                hasStopped.complete(null);
            } else {
                work.afterwards(() -> hasStopped.complete(null));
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
            deliver(CandidacyEvent.Warning.of(what));
        }

        @Override
        public void warning(String what) {
            warn(what);
        }

        @Override
        public void denied(String why) {
            deliver(CandidacyEvent.Warning.of(why + "; retrying"));
            Candidate.this.denied(why);
        }
    }
}
