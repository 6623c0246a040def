package io.matriarch.core.request.connection;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.RequestSize;
import io.matriarch.core.request.flow.OutputMemory;
import io.matriarch.core.request.flow.RequestBacklog;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.watch.WatchRestore;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.WatchEvent;
import java.util.ArrayDeque;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unanswered requests of one connection, in order of arrival: first the decoded requests, then the frames that are held undecoded. It
 * reports every change to the server's {@link RequestBacklog}.
 */
public final class RequestQueue extends RequestBacklog.Account {
    // Shared and always empty. A server may have many connections, and most never queue anything.
    private static final ArrayDeque<HeldFrame> NO_FRAMES = new ArrayDeque<>(0);
    private static final ArrayDeque<QueuedRequest> NO_REQUESTS = new ArrayDeque<>(0);

    private final RequestBacklog backlog;

    private ArrayDeque<HeldFrame> held = NO_FRAMES;

    /** Invariant: either the first request has no outcome yet, or all requests are reads that wait for the send window. */
    private ArrayDeque<QueuedRequest> queue = NO_REQUESTS;

    private int queuedReads;

    /** The forwarded requests without an outcome, including syncs. */
    private int unresolved;

    private int unresolvedSyncs;
    private @Nullable QueuedRequest lastSilentSync;
    private @Nullable QueuedRequest verifying;
    private @Nullable PendingSetWatches restoring;
    private boolean isClosed;

    /** A frame that has not been decoded yet. */
    public record HeldFrame(Bytes frame, long receivedNanos) {}

    RequestQueue(LinkId link, RequestBacklog backlog) {
        super(link);
        this.backlog = backlog;
    }

    /** Returns the number of held frames and queued requests. */
    int load() {
        return held.size() + queue.size();
    }

    /** Releases the memory of empty queues. */
    void trim() {
        if (queue.isEmpty()) {
            queue = NO_REQUESTS;
        }
        if (held.isEmpty()) {
            held = NO_FRAMES;
        }
    }

    /** Discards all frames and requests. */
    void close() {
        isClosed = true;
        backlog.throttle().drop(this, unresolved, held.size());
        dropHeld();
        endVerification();
        endSetWatches();
        while (!queue.isEmpty()) {
            removeFirst();
        }
    }

    // --- held frames ---------------------------------------------------------------------------------------------

    public void hold(Now now, Bytes frame) {
        if (held == NO_FRAMES) {
            held = new ArrayDeque<>(2);
        }
        held.add(new HeldFrame(frame, now.nanos()));
        backlog.add(this, frame.length(), heapBytesOf(frame));
    }

    private static long heapBytesOf(Bytes frame) {
        return RequestSize.of(frame.length(), frame).heapBytes();
    }

    public boolean hasHeld() {
        return !held.isEmpty();
    }

    /** Returns the oldest held frame, which must exist. */
    public Bytes firstHeld() {
        return held.element().frame();
    }

    /** Removes and returns the oldest held frame, which must exist. */
    public HeldFrame release() {
        HeldFrame first = held.remove();
        backlog.remove(this, first.frame().length(), heapBytesOf(first.frame()));
        return first;
    }

    public void dropHeld() {
        while (hasHeld()) {
            release();
        }
    }

    // --- decoded requests ----------------------------------------------------------------------------------------

    public void add(QueuedRequest request) {
        if (queue == NO_REQUESTS) {
            queue = new ArrayDeque<>(2);
        }
        queue.add(request);
        count(request);
        if (request.isRead()) {
            queuedReads++;
            backlog.addDue(this, request.cost().totalBytes());
        } else if (request.isSilent()) {
            lastSilentSync = request;
        }
    }

    /** Removes and returns the oldest request, which must exist. */
    public QueuedRequest removeFirst() {
        QueuedRequest request = queue.remove();
        uncount(request);
        if (request.isRead()) {
            queuedReads--;
            backlog.addDue(this, -request.cost().totalBytes());
        }
        return request;
    }

    private void count(QueuedRequest request) {
        backlog.add(this, request.sizeBytes(), request.heapBytes());
    }

    private void uncount(QueuedRequest request) {
        backlog.remove(this, request.sizeBytes(), request.heapBytes());
    }

    public boolean hasQueued() {
        return !queue.isEmpty();
    }

    /** Returns the oldest request, which must exist. */
    public QueuedRequest first() {
        return queue.element();
    }

    public @Nullable QueuedRequest last() {
        return queue.peekLast();
    }

    /** Returns the decoded requests, oldest first. */
    public Stream<QueuedRequest> stream() {
        return queue.stream();
    }

    /** Whether only reads are queued. Reads ahead of a write cannot be postponed, because they must not see that write. */
    public boolean hasOnlyReads() {
        return queuedReads == queue.size();
    }

    /** Whether reads are waiting for the send window. */
    boolean hasPostponedReads() {
        return queuedReads > 0 && queuedReads == queue.size();
    }

    /** Whether the queued reads need too much memory or work to be done without waiting. */
    public boolean hasMuchDue(OutputMemory memory) {
        return queuedReads > 0
                && (backlog.hasMuchDue(this, memory) || queue.getLast().request() instanceof Request.SetWatches);
    }

    // --- forwarded requests --------------------------------------------------------------------------------------

    /** Counts a queued request as in flight. */
    public void forwarded(QueuedRequest request) {
        unresolved++;
        unresolvedSyncs += request.isSync() ? 1 : 0;
        backlog.throttle().forwarded();
    }

    /** Gives a request in flight its outcome. */
    public void resolve(QueuedRequest request, Reply reply) {
        request.complete(reply);
        unresolved--;
        unresolvedSyncs -= request.isSync() ? 1 : 0;
        if (!isClosed) {
            backlog.throttle().resolved();
        }
    }

    public boolean hasUnresolved() {
        return unresolved > 0;
    }

    public boolean hasSyncInFlight() {
        return unresolvedSyncs > 0;
    }

    /** Whether a forwarded request other than a sync has no outcome yet. */
    public boolean hasWriteInFlight() {
        return unresolved > unresolvedSyncs;
    }

    /** Returns the oldest write without an outcome, or null if there is none. */
    public @Nullable QueuedRequest oldestUnresolvedWrite() {
        for (QueuedRequest request : queue) {
            if (request.isUnresolved() && !request.isSync()) {
                return request;
            }
        }
        return null;
    }

    /** Whether a linearizable read needs no sync of its own. Reads that arrive at the same instant share one. */
    public boolean canShareSync(Now now) {
        return lastSilentSync != null && lastSilentSync.isUnresolved() && lastSilentSync.receivedNanos() == now.nanos();
    }

    // --- requests that block the connection ----------------------------------------------------------------------

    /** Whether further requests must wait for the verification of credentials or for a setWatches. */
    public boolean isBusy() {
        return verifying != null || restoring != null;
    }

    /** Blocks the connection while the host verifies the credentials in {@code request}. */
    void beginVerification(QueuedRequest request) {
        verifying = request;
        count(request);
    }

    /** Unblocks the connection. Returns the request that was being verified, or null if there is none. */
    @Nullable
    QueuedRequest endVerification() {
        QueuedRequest request = verifying;
        verifying = null;
        if (request != null) {
            uncount(request);
        }
        return request;
    }

    /** Blocks the connection until {@link #continueSetWatches} has restored all watches. */
    public void beginSetWatches(QueuedRequest request, WatchRestore watches) {
        restoring = new PendingSetWatches(request, watches);
        count(request);
    }

    /** Continues the setWatches in progress, if any, and answers it when it is done. */
    public void continueSetWatches(Now now, DataTree tree, ClientOutput output) {
        PendingSetWatches current = restoring;
        if (current != null && current.advance(tree, output.window().turns())) {
            endSetWatches();
            output.answer(now, current.request(), current.reply(tree));
        }
    }

    private void endSetWatches() {
        if (restoring != null) {
            uncount(restoring.request());
            restoring = null;
        }
    }

    public boolean hasSetWatchesInProgress() {
        return restoring != null;
    }

    /** Passes an event that the connection received for a transaction to the setWatches in progress, if any. */
    public void notified(WatchEvent event) {
        if (restoring != null) {
            restoring.watches().notified(event);
        }
    }

    // --- backpressure --------------------------------------------------------------------------------------------

    /** Whether the next write must wait for those of other clients. If so, the connection is queued for a turn. */
    public boolean mustWaitForTurn() {
        return backlog.throttle().mustWait(this);
    }

    public void pauseIfFull() {
        if (!isClosed) {
            backlog.pauseIfFull(this);
        }
    }

    public void resumeIfDrained() {
        if (!isClosed) {
            backlog.resumeIfDrained(this);
        }
    }
}
