package io.matriarch.core.request;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Request;

/**
 * Counts outstanding requests per connection and in total, and applies backpressure. The server stops reading from a connection that
 * exceeds a limit until its backlog is down to half. A connection without outstanding requests is never paused.
 */
final class RequestBacklog {
    /** One operation of a multi while it is in flight, decoded here and prepared at the leader. */
    private static final int OPERATION_BYTES = 512;

    private final ClientQueueLimits bounds;
    private final RequestThrottle throttle;
    private final EffectSink out;
    private int outstanding;
    private long outstandingBytes;
    private long dueBytes;

    RequestBacklog(ClientQueueLimits bounds, EffectSink out) {
        this.bounds = bounds;
        this.throttle = new RequestThrottle(bounds.throttle());
        this.out = out;
    }

    RequestThrottle throttle() {
        return throttle;
    }

    int outstanding() {
        return outstanding;
    }

    /** Holds a frame without decoding it. */
    void hold(ClientConnection link, Bytes frame, Now now) {
        link.hold(new ClientConnection.HeldFrame(frame, now.nanos()));
        link.heldBytes += frame.length();
        throttle.kept(frame.length());
        outstandingBytes += frame.length();
        outstanding++;
    }

    /** Removes and returns the oldest held frame, which must exist. */
    ClientConnection.HeldFrame release(ClientConnection link) {
        ClientConnection.HeldFrame held = link.inbox.poll();
        link.heldBytes -= held.frame().length();
        throttle.released(held.frame().length());
        outstandingBytes -= held.frame().length();
        outstanding--;
        return held;
    }

    /** Appends a request to the queue of its connection. */
    void queue(QueuedRequest request) {
        request.link.enqueue(request);
        request.link.heldBytes += heapBytesOf(request);
        if (request.isRead()) {
            request.link.queuedReads++;
            addDue(request.link, request.cost.totalBytes());
        }
        throttle.kept(request.sizeBytes);
        outstandingBytes += heapBytesOf(request);
        outstanding++;
    }

    /** Removes and returns the oldest queued request, which must exist. */
    QueuedRequest dequeue(ClientConnection link) {
        QueuedRequest request = link.queue.poll();
        link.heldBytes -= heapBytesOf(request);
        if (request.isRead()) {
            link.queuedReads--;
            addDue(link, -request.cost.totalBytes());
        }
        throttle.released(request.sizeBytes);
        outstandingBytes -= heapBytesOf(request);
        outstanding--;
        return request;
    }

    private static long heapBytesOf(QueuedRequest request) {
        return request.sizeBytes
                + (request.request instanceof Request.Multi multi
                        ? (long) multi.ops().size() * OPERATION_BYTES
                        : 0);
    }

    private void addDue(ClientConnection link, long bytes) {
        link.dueBytes += bytes;
        dueBytes += bytes;
    }

    /** Whether the connection's queued reads need too much memory or work to be done without waiting. */
    boolean hasMuchDue(ClientConnection link, OutputMemory memory) {
        return link.queuedReads > 0
                && (link.dueBytes >= bounds.unreadBytes()
                        || (link.dueBytes > memory.allowanceBytes() && dueBytes > memory.limitBytes() / 16)
                        || link.queue.getLast().request instanceof Request.SetWatches);
    }

    /** Discards the held frames. */
    void dropHeld(ClientConnection link) {
        while (!link.inbox.isEmpty()) {
            release(link);
        }
    }

    /** Discards the backlog of a closed connection. */
    void drop(ClientConnection link) {
        throttle.drop(link);
        outstanding -= link.load();
        outstandingBytes -= link.heldBytes;
        link.inbox.clear();
        link.queue.clear();
        link.heldBytes = 0;
        link.queuedReads = 0;
        addDue(link, -link.dueBytes);
    }

    private boolean isFull() {
        return outstanding >= bounds.queuedRequestsInAll() || outstandingBytes >= bounds.queuedBytesInAll();
    }

    void pauseIfFull(ClientConnection link) {
        boolean isAlone = link.load() >= bounds.queuedRequests() || link.heldBytes >= bounds.queuedBytes();
        boolean isOneOfMany = !isAlone && link.load() > 0 && isFull();
        if ((isAlone || isOneOfMany) && !link.isPaused && link.isOpen()) {
            link.isPaused = true;
            if (isOneOfMany) {
                throttle.paused();
            }
            out.emit(new Effect.PauseReads(link.id));
        }
    }

    void resumeIfDrained(ClientConnection link) {
        if (!link.isPaused || !link.isOpen()) {
            return;
        }
        boolean hasRoom =
                link.load() <= bounds.queuedRequests() / 2 && link.heldBytes <= bounds.queuedBytes() / 2 && !isFull();
        if (hasRoom || link.load() == 0) {
            link.isPaused = false;
            out.emit(new Effect.ResumeReads(link.id));
        }
    }
}
