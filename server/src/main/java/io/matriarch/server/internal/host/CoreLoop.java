package io.matriarch.server.internal.host;

import io.matriarch.core.database.ReplicationMemory;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.peer.Peer;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.BlockedSession;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.internal.disk.StorageThread;
import io.matriarch.server.internal.log.TraceLog;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.Outbox;
import io.matriarch.server.metrics.StepMonitor;
import io.matriarch.wire.txn.TxnHeader;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the core in batches. A batch processes the events from one iteration of the event loop and performs their effects in order. At the
 * end of the batch, storage receives one group of writes and each connection with output is flushed once. Batches grow naturally with load,
 * and a single request is never delayed. Runs only on the event loop.
 *
 * <p>A turn is one poll of the sockets and the tasks after it. Netty runs a task that another task submits without polling in between, so
 * work that continues must go through {@link #nextTurn} or a timer.
 */
final class CoreLoop implements EventQueue {
    /** Reads from the leader resume when the storage backlog has fallen to the limit divided by this number. */
    private static final int RESUME_DIVISOR = 4;

    /** The number of clients that are flushed at once. One write can trigger a watch of every client, and each flush is a system call. */
    private static final int MAX_FLUSHES = 128;

    /** No socket is polled during a batch, and the input that 100 connections have read ahead can hold 100,000 requests. */
    private static final int FULL_BATCH_EVENTS = 1024;

    /** Steps within the same 2^17 ns, or 0.13 ms, share one reading of the wall clock. */
    private static final int WALL_CLOCK_SHIFT = 17;

    private static final long MAX_EARLY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final EventLoop loop;
    private final TraceLog traces;
    private final StepMonitor steps;
    private final Queue<Event> events = new ArrayDeque<>();
    private final List<Outbox> touched = new ArrayList<>();
    private final Queue<Outbox> unflushed = new ArrayDeque<>();
    private final Queue<Runnable> forNextTurn = new ArrayDeque<>();
    private final List<CompletableFuture<Void>> awaitingService = new ArrayList<>();
    private @Nullable Peer peer;
    private @Nullable EffectHandler handler;
    private @Nullable Owner owner;
    private @Nullable StorageThread storage;

    private @Nullable ScheduledFuture<?> alarm;
    private long alarmNanos = Long.MAX_VALUE;
    /** The events of the current or next batch, including those that it has processed. */
    private int batchEvents;

    private boolean isBatchDue;
    private boolean isTurnDue;

    /** Whether the current step responds to a connection that has become writable. */
    private boolean isRefilling;

    private boolean isStopped;
    private boolean isHolding;
    private long lastLink;
    /** The credit for requests at the end of the last batch, less what was delivered since. */
    private long requestCreditBytes;

    private long steppedNanos;

    private final boolean isolates;

    /** The policy after the last step, for other threads. */
    private volatile @Nullable IsolationPolicy isolationPolicy;

    /** Callbacks from the loop to the host. Called on the event loop. */
    interface Owner {
        /** Pauses or resumes reads from the leader. */
        void holdReads(boolean isHolding);

        /** Reports that a step threw an exception. The core's state is undefined afterward. */
        void defect(Throwable failure);
    }

    CoreLoop(EventLoop loop, TraceLog traces, StepMonitor steps, boolean isolates) {
        this.isolates = isolates;
        this.steps = steps;
        this.loop = loop;
        this.traces = traces;
    }

    /** Starts the core with an initial TimePassed event. */
    void begin(Peer peer, EffectHandler handler, StorageThread storage, Owner owner) {
        this.peer = peer;
        this.handler = handler;
        this.storage = storage;
        this.owner = owner;

        add(new Event.TimePassed());
    }

    /** Stops processing events. Writes that were already submitted to storage are not canceled. */
    void stop() {
        isStopped = true;
        events.clear();
        while (!unflushed.isEmpty()) {
            unflushed.remove().flush();
        }
        if (alarm != null) {
            alarm.cancel(false);
        }
        awaitingService.forEach(waiting -> waiting.cancel(false));
    }

    /** Completes {@code waiting} when the server is serving clients. */
    void awaitService(CompletableFuture<Void> waiting) {
        awaitingService.add(waiting);
        notifyIfServing();
    }

    @Nullable
    PeerStatus status() {
        return peer == null ? null : peer.status();
    }

    /** Returns a detailed view of the core, or null before the core has started. */
    @Nullable
    PeerInspection inspection() {
        return peer == null ? null : peer.inspection();
    }

    /** Returns the policy that the server enforces; null without isolation, or while the tree is not loaded. Any thread may call it. */
    @Nullable
    IsolationPolicy isolationPolicy() {
        return isolationPolicy;
    }

    boolean isTooSmall() {
        return peer != null && peer.isTooSmall();
    }

    /** See {@link Peer#completeTree}. */
    @Nullable
    DataTree completeTree() {
        return peer == null ? null : peer.completeTree();
    }

    /** Returns the state of a blocked session, or null before the core has started. */
    @Nullable
    BlockedSession blockedSession(long sessionId) {
        return peer == null ? null : peer.blockedSession(sessionId);
    }

    StepMonitor steps() {
        return steps;
    }

    /** Returns the digest of the tree, or 0 before the core has started. */
    long treeDigest() {
        return peer == null ? 0 : peer.tree().digest();
    }

    // --- events in ---------------------------------------------------------------------------------------------------

    @Override
    public void add(Event event) {
        if (isRefilling && event instanceof Event.LinkWritable) {
            // The core responds with more output. A fast reader would otherwise keep one batch going for as long as it
            // has requests.
            nextTurn(() -> enqueue(event));
        } else {
            enqueue(event);
        }
    }

    @Override
    public void nextTurn(Runnable task) {
        forNextTurn.add(task);
        requestTurn();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // takeTurn reports its own failures
    private void requestTurn() {
        if (!isTurnDue) {
            isTurnDue = true;
            loop.schedule(this::takeTurn, 0, TimeUnit.NANOSECONDS);
        }
    }

    private void takeTurn() {
        isTurnDue = false;
        try {
            for (int left = forNextTurn.size(); left > 0; left--) {
                forNextTurn.remove().run();
            }
            for (int left = Math.min(MAX_FLUSHES, unflushed.size()); left > 0; left--) {
                unflushed.remove().flush();
            }
        } catch (RuntimeException | Error e) {
            Objects.requireNonNull(owner).defect(e);
        }
        if (!unflushed.isEmpty()) {
            requestTurn();
        }
    }

    private void enqueue(Event event) {
        if (isStopped) {
            return;
        }
        events.add(event);
        batchEvents++;
        if (!isBatchDue) {
            isBatchDue = true;
            // Runs after the other sockets of this iteration were read, so that their events join the batch.
            loop.execute(this::batch);
        }
    }

    @Override
    public LinkId nextLinkId() {
        return new LinkId(++lastLink);
    }

    @Override
    public long logTailLimitBytes() {
        return peer == null
                ? ReplicationMemory.MAX_BACKLOG_BYTES
                : peer.buffers().tailLimitBytes();
    }

    @Override
    public boolean takeRequestCredit(long heapBytes) {
        if (heapBytes > requestCreditBytes) {
            return false;
        }
        requestCreditBytes -= heapBytes;
        return true;
    }

    @Override
    public boolean isBatchFull() {
        return batchEvents >= FULL_BATCH_EVENTS;
    }

    @Override
    public long steppedNanos() {
        return steppedNanos;
    }

    @Override
    public void trace(TraceEvent event) {
        traces.trace(event);
    }

    @Override
    public void traceLimited(Object kind, Object subject, TraceEvent event) {
        traces.traceLimited(kind, subject, event);
    }

    /** Registers a connection to be flushed at the end of the batch. */
    void touch(Outbox outbox) {
        touched.add(outbox);
        if (!isBatchDue) {
            isBatchDue = true;
            loop.execute(this::batch);
        }
    }

    // --- effects out -------------------------------------------------------------------------------------------------

    private void batch() {
        if (peer != null && handler != null && owner != null && storage != null && !isStopped) {
            try {
                stepAll(peer, handler);
            } catch (RuntimeException | Error e) {
                owner.defect(e);
            }
            endBatch(handler.forStorage(), storage, owner);
        }
        flush();
        isBatchDue = false;
        batchEvents = events.size();
        if (!events.isEmpty() && !isStopped) {
            isBatchDue = true;
            loop.execute(this::batch);
        }
    }

    private void stepAll(Peer stepped, EffectHandler performing) {
        Event event = events.poll();
        Now now = now();
        while (event != null && !isStopped) {
            steppedNanos = now.nanos();
            steps.starting(steppedNanos);
            isRefilling = event instanceof Event.LinkWritable;
            TxnHeader largeBefore = stepped.tree().lastLargeTransaction();
            performing.before(now, event);
            List<Effect> effects = stepped.step(now, event);
            for (int i = 0; i < effects.size(); i++) {
                effects.get(i).performOn(performing);
            }
            isRefilling = false;
            now = after(now);
            if (steps.finished(steppedNanos, now.nanos())) {
                TxnHeader large = stepped.tree().lastLargeTransaction();
                String cause =
                        StepCause.of(event, Objects.equals(large, largeBefore) ? null : large, stepped.inspection());
                steps.report(now.nanos() - steppedNanos, cause);
            }
            event = events.poll();
        }
        requestCreditBytes = stepped.requestCreditBytes();
        if (isolates) {
            DataTree tree = stepped.completeTree();
            isolationPolicy = tree == null ? null : tree.isolation();
        }
        if (!isStopped) {
            arm(stepped.deadlineNanos());
        }
        notifyIfServing();
    }

    /** Submits the writes before the sockets are flushed, so that logging and sending overlap. */
    private void endBatch(List<Effect> forStorage, StorageThread disk, Owner host) {
        if (!forStorage.isEmpty()) {
            disk.submit(forStorage);
            forStorage.clear();
        }
        // A follower whose storage falls behind stops reading from its leader, which bounds the backlog. Reads from
        // clients continue, because the core limits their requests in flight.
        Peer core = Objects.requireNonNull(peer);
        long storageLimitBytes = core.buffers().storageLimitBytes();
        long bound = isHolding ? storageLimitBytes / RESUME_DIVISOR : storageLimitBytes;
        boolean isBehind = disk.pendingBytes() > bound || core.isSaturated();
        if (isBehind != isHolding) {
            isHolding = isBehind;
            host.holdReads(isBehind);
        }
    }

    private void flush() {
        int clients = 0;
        for (int i = 0; i < touched.size(); i++) {
            Outbox outbox = touched.get(i);
            if (outbox.isPaced() && ++clients > MAX_FLUSHES && !isStopped) {
                unflushed.add(outbox);
                requestTurn();
            } else {
                outbox.flush();
            }
        }
        touched.clear();
    }

    private void notifyIfServing() {
        PeerStatus status = awaitingService.isEmpty() ? null : status();
        if (status != null && status.isServing()) {
            awaitingService.forEach(waiting -> waiting.complete(null));
            awaitingService.clear();
        }
    }

    // --- time --------------------------------------------------------------------------------------------------------

    /** Reads the monotonic clock and the wall clock. */
    static Now now() {
        return new Now(System.nanoTime(), System.currentTimeMillis());
    }

    /**
     * Returns the time after a step. A clock read is a noticeable part of a small request, so the wall clock is read only in the first
     * step of a batch and about ten times per millisecond.
     */
    private static Now after(Now before) {
        long nanos = System.nanoTime();
        boolean isRecent = nanos >> WALL_CLOCK_SHIFT == before.nanos() >> WALL_CLOCK_SHIFT;
        return new Now(nanos, isRecent ? before.wallMillis() : System.currentTimeMillis());
    }

    /**
     * Reschedules the timer, unless it would fire only slightly early. Under load, deadlines move a little later in every batch. */
    private void arm(long deadlineNanos) {
        long earlyNanos = deadlineNanos - alarmNanos;
        if (deadlineNanos == Long.MAX_VALUE || (alarm != null && earlyNanos >= 0 && earlyNanos < MAX_EARLY_NANOS)) {
            return;
        }
        if (alarm != null) {
            alarm.cancel(false);
        }
        alarmNanos = deadlineNanos;
        alarm = loop.schedule(this::onTimer, Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
    }

    private void onTimer() {
        alarm = null;
        if (peer == null || isStopped) {
            return;
        }
        long deadline = peer.deadlineNanos();
        if (deadline != Long.MAX_VALUE && System.nanoTime() - deadline >= 0) {
            add(new Event.TimePassed());
        } else {
            arm(deadline);
        }
    }
}
