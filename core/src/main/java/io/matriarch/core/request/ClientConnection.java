package io.matriarch.core.request;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.watch.WatchRestore;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.OpCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of one client connection. */
final class ClientConnection {
    enum Phase {
        /** No connect request has been answered or forwarded yet. */
        CONNECTING,
        /** A new session was requested, and the leases from before a restore have yet to run out. */
        WAITING_FOR_LEASES,
        /** The session is being created. */
        CREATING,
        /** Waiting for the leader to confirm that the session may resume here. */
        REVALIDATING,
        /** Requests are accepted. */
        ESTABLISHED,
        /** closeSession was received. Later requests are ignored. */
        CLOSING,
        CLOSED
    }

    /** A frame that has not been decoded yet. */
    record HeldFrame(Bytes frame, long receivedNanos) {}

    /** A setWatches request and its progress. */
    record Restoring(QueuedRequest request, WatchRestore watches) {}

    // Shared empty queues. A server may have many connections, and most never queue anything.
    private static final ArrayDeque<HeldFrame> NO_FRAMES = new ArrayDeque<>(0);
    private static final ArrayDeque<Unsent> NOTHING = new ArrayDeque<>(0);
    private static final ArrayDeque<QueuedRequest> NO_REQUESTS = new ArrayDeque<>(0);

    final LinkId id;
    final String address;
    final long upNanos;
    final LatencyMeter latency = new LatencyMeter();

    Phase phase = Phase.CONNECTING;

    /** Never modified in place, because each request keeps the list that was current when it arrived. */
    List<Id> identities;

    /** The identities in the last report of {@link WriterReports}, and the time of that report. */
    @Nullable
    List<Id> reportedIdentities;

    long reportedNanos;

    long sessionId;
    int timeoutMillis;
    boolean hasReadOnly;

    /** Whether the connection was accepted in read-only mode. It is closed when the quorum returns. */
    boolean isReadOnly;

    /** Frames that wait for the session or for this server to start serving. Add to it with {@link #hold}. */
    ArrayDeque<HeldFrame> inbox = NO_FRAMES;

    /**
     * Requests that have not been answered, oldest first. Add to it with {@link #enqueue}. Invariant: either the first request has no
     * outcome yet, or all requests are reads that wait for the {@link SendWindow}.
     */
    ArrayDeque<QueuedRequest> queue = NO_REQUESTS;

    /** The number of reads in {@link #queue}. */
    int queuedReads;

    /** The number of reads that have taken effect. It may overflow. */
    int startedReads;

    /** The estimated heap use of the responses to the queued reads. */
    long dueBytes;

    long heldBytes;
    int unresolved;

    /** The number of unresolved requests that are syncs. */
    int unresolvedSyncs;

    boolean isPaused;

    /** Whether reads on this connection are linearizable. */
    boolean hasLinearizableReads;

    /** Whether the client received Keeper's feature flags or API version from getData. */
    boolean hasReadKeeperFlags;

    /** Whether the client tested for those paths with exists, which ClickHouse never does. */
    boolean hasProbedKeeperFlags;

    /** The most recent internal sync for a linearizable read. */
    @Nullable
    QueuedRequest lastSilentSync;

    /** The number of SASL requests received although SASL is not enabled. */
    int unsupportedSaslRequests;

    /** The authentication request that the host is verifying. Later requests wait for the result. */
    @Nullable
    QueuedRequest pendingAuth;

    /** The setWatches request that is being executed in slices. Later requests wait for its reply. */
    @Nullable
    Restoring restoring;

    /** Whether the next request is a write that is throttled because too many writes are in flight. */
    boolean isWaitingForTurn;

    /** Whether the connection may forward one write ahead of other throttled connections. */
    boolean hasTurn;

    /** Replies and events, in order, that wait for the client to read earlier data. Add to it with {@link #postpone}. */
    ArrayDeque<Unsent> unsent = NOTHING;

    /** The size of the watch events in {@link #unsent}. */
    long unsentEventBytes;

    /** The heap that only this connection's output uses, as far as {@link OutputMemory} counts it. */
    long responseBytes;

    /** Its place in the {@link OutputQueue}, or null if it does not wait for other clients. */
    OutputQueue.@Nullable Waiter waiter;

    /** Whether the client took long to read its last window. */
    boolean isSlowReader;

    /** Whether its output was discarded. It gets nothing more, and is closed at the end of the step. */
    boolean isEvicted;

    /** The most heap that its watches and identities used while there was room for more. */
    long acceptedStateBytes;

    /** The most that {@link WatchClaims} has recorded for this connection. */
    long claimedBytes;

    /** Whether the session has written through another connection. Only the current leader knows which of the two is valid. */
    boolean mayHaveMoved;

    /** The highest zxid in a response. Events do not count, because clients do not remember their zxids. */
    long answeredZxid;

    /** The estimated heap use of the identities that it gained by authentication. */
    long identityBytes;

    /** The work since the connection's last turn, in the units of {@link WorkBudget}. */
    long spentUnits;

    /** Bytes sent since the last request to the host for a writability notification. */
    long sentBytes;

    long sentHeapBytes;
    List<SharedBuffers.Pin> sentPins = List.of();

    /** Bytes sent before that request and not yet known to be read. */
    long awaitedBytes;

    long awaitedHeapBytes;
    List<SharedBuffers.Pin> awaitedPins = List.of();

    /** When a scan first saw that request pending, or null if none has. */
    @Nullable
    Now awaitedSince;

    /** When the host last reported that the client reads nothing of those bytes, or null if it has not. */
    @Nullable
    Now stalledAt;

    /** The time at which this connection began to wait for the server to serve. */
    long heldSinceNanos;

    long lastHeardNanos;
    long received;
    long sent;
    /** The wall-clock time of the connect, for display. */
    final long upWallMillis;

    // Statistics of the last request; -1 before the first one.
    int lastXid = -1;
    long lastZxid = -1;
    int lastOpcode;
    long lastAnswerNanos;
    long lastLatencyNanos;

    ClientConnection(Event.ClientLinkUp client, Now now) {
        this.id = client.link();
        this.address = client.address();
        this.upNanos = now.nanos();
        this.upWallMillis = now.wallMillis();
        this.lastHeardNanos = now.nanos();
        this.identities = List.of(new Id(AccessControl.IP, address));
        addIdentities(client.identities());
    }

    void hold(HeldFrame frame) {
        if (inbox == NO_FRAMES) {
            inbox = new ArrayDeque<>(2);
        }
        inbox.add(frame);
    }

    void enqueue(QueuedRequest last) {
        if (queue == NO_REQUESTS) {
            queue = new ArrayDeque<>(2);
        }
        queue.add(last);
    }

    /** Releases the memory of empty queues. */
    void trim() {
        if (queue.isEmpty()) {
            queue = NO_REQUESTS;
        }
        if (inbox.isEmpty()) {
            inbox = NO_FRAMES;
        }
        if (unsent.isEmpty()) {
            unsent = NOTHING;
        }
    }

    void postpone(Unsent last) {
        if (unsent == NOTHING) {
            unsent = new ArrayDeque<>(2);
        }
        unsent.add(last);
    }

    /** Records that a writability notification is requested for everything sent so far. */
    void awaitSent() {
        awaitedBytes = sentBytes;
        awaitedHeapBytes = sentHeapBytes;
        awaitedPins = sentPins;
        sentBytes = 0;
        sentHeapBytes = 0;
        sentPins = List.of();
    }

    /** Whether output or reads wait for the {@link SendWindow}, so that further requests must be held. */
    boolean isOutputBlocked() {
        return !unsent.isEmpty() || (queuedReads > 0 && queuedReads == queue.size()) || waiter != null || isEvicted;
    }

    /** Whether the current or last request is a setWatches. */
    boolean isRestoringWatches() {
        return restoring != null || lastOpcode == OpCode.SET_WATCHES || lastOpcode == OpCode.SET_WATCHES2;
    }

    /** Returns the number of held frames and queued requests. */
    int load() {
        return inbox.size() + queue.size();
    }

    /** Whether the client is treated as ClickHouse, which expects Keeper's form of a multi-read (KEEPER-5). */
    boolean isOfKeeperClient() {
        return hasReadKeeperFlags && !hasProbedKeeperFlags;
    }

    boolean isOpen() {
        return phase != Phase.CLOSED;
    }

    /** Whether a forwarded request other than a sync has no outcome yet. */
    boolean hasWriteInFlight() {
        return unresolved > unresolvedSyncs;
    }

    boolean hasSession() {
        return phase == Phase.ESTABLISHED || phase == Phase.CLOSING;
    }

    void addIdentities(List<Id> gained) {
        if (gained.isEmpty()) {
            return;
        }
        List<Id> all = new ArrayList<>(identities);
        for (Id id : gained) {
            if (!all.contains(id)) {
                all.add(id);
            }
        }
        identities = List.copyOf(all);
    }

    /** Returns the oldest write without an outcome, or null if there is none. */
    @Nullable
    QueuedRequest oldestUnresolvedWrite() {
        for (QueuedRequest request : queue) {
            if (request.isUnresolved() && !request.isSync()) {
                return request;
            }
        }
        return null;
    }

    void resetStats() {
        received = 0;
        sent = 0;
        lastXid = -1;
        lastZxid = -1;
        lastOpcode = 0;
        lastLatencyNanos = 0;
        latency.reset();
    }

    ClientStats.Link stats() {
        return new ClientStats.Link(
                id,
                address,
                hasSession() ? sessionId : 0,
                hasSession() ? timeoutMillis : 0,
                load(),
                received,
                sent,
                upWallMillis,
                lastHeardNanos,
                lastOpcode,
                lastXid,
                lastZxid,
                Now.millis(lastAnswerNanos),
                Now.millis(lastLatencyNanos),
                latency.minMillis(),
                latency.avgMillis(),
                latency.maxMillis());
    }
}
