package io.matriarch.core.request.flow;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.ClientQueueLimits;

/**
 * Counts outstanding requests per connection and in total, and applies backpressure. The server stops reading from a connection that
 * exceeds a limit until its backlog is down to half. A connection without outstanding requests is never paused.
 */
public final class RequestBacklog {

    private final ClientQueueLimits bounds;
    private final RequestThrottle throttle;
    private final EffectSink out;
    private int outstanding;
    private long outstandingBytes;
    private long dueBytes;

    /** One connection's part of the backlog. It is a base class to save objects for each connection. */
    public abstract static class Account extends RequestThrottle.Turn {
        private int requests;
        private long heapBytes;
        private long dueBytes;
        private boolean isPaused;

        protected Account(LinkId link) {
            super(link);
        }

        /** The number of held frames and unanswered requests. */
        public int outstanding() {
            return requests;
        }

        public long heapBytes() {
            return heapBytes;
        }

        /** Whether the host has stopped reading from the connection. */
        public boolean isPaused() {
            return isPaused;
        }
    }

    public RequestBacklog(ClientQueueLimits bounds, EffectSink out) {
        this.bounds = bounds;
        this.throttle = new RequestThrottle(bounds.throttle());
        this.out = out;
    }

    public RequestThrottle throttle() {
        return throttle;
    }

    public int outstanding() {
        return outstanding;
    }

    /** The heap use of the requests of all connections. */
    public long heapBytes() {
        return outstandingBytes;
    }

    /** Counts a held frame or a queued request. */
    public void add(Account account, int frameBytes, long heapBytes) {
        account.requests++;
        account.heapBytes += heapBytes;
        throttle.kept(frameBytes);
        outstandingBytes += heapBytes;
        outstanding++;
    }

    /** Reverses an {@link #add} with the same sizes. */
    public void remove(Account account, int frameBytes, long heapBytes) {
        account.requests--;
        account.heapBytes -= heapBytes;
        throttle.released(frameBytes);
        outstandingBytes -= heapBytes;
        outstanding--;
        if (account.requests == 0 ? account.heapBytes != 0 : account.requests < 0) {
            throw new IllegalStateException(
                    account.requests + " requests of " + account.link() + " use " + account.heapBytes + " bytes");
        }
    }

    /** Changes the estimated heap use of the responses to queued reads. */
    public void addDue(Account account, long bytes) {
        account.dueBytes += bytes;
        dueBytes += bytes;
    }

    /** Whether the responses to the connection's queued reads need too much memory to be built without waiting. */
    public boolean hasMuchDue(Account account, OutputMemory memory) {
        return account.dueBytes >= bounds.unreadBytes()
                || (account.dueBytes > memory.allowanceBytes() && dueBytes > memory.limitBytes() / 16);
    }

    private boolean isFull() {
        return outstanding >= bounds.queuedRequestsInAll() || outstandingBytes >= bounds.queuedBytesInAll();
    }

    public void pauseIfFull(Account account) {
        boolean isAlone = account.requests >= bounds.queuedRequests() || account.heapBytes >= bounds.queuedBytes();
        boolean isOneOfMany = !isAlone && account.requests > 0 && isFull();
        if ((isAlone || isOneOfMany) && !account.isPaused) {
            account.isPaused = true;
            if (isOneOfMany) {
                throttle.paused();
            }
            out.emit(new Effect.PauseReads(account.link()));
        }
    }

    public void resumeIfDrained(Account account) {
        if (!account.isPaused) {
            return;
        }
        boolean hasRoom = account.requests <= bounds.queuedRequests() / 2
                && account.heapBytes <= bounds.queuedBytes() / 2
                && !isFull();
        if (hasRoom || account.requests == 0) {
            account.isPaused = false;
            out.emit(new Effect.ResumeReads(account.link()));
        }
    }
}
