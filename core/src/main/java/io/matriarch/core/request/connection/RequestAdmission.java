package io.matriarch.core.request.connection;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.Overload;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.RequestSize;
import io.matriarch.core.request.flow.FairQueue;
import io.matriarch.core.request.flow.RequestBacklog;
import io.matriarch.wire.client.OpCode;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the host may read a request, which then counts until its response (ADR 14). A request that waits stays in the kernel.
 *
 * <p>A connection's first request waits in the {@link FairQueue} until the <i>pool</i> has room. One small, one medium and one large
 * request may also use an <i>overdraft</i>, so that every size makes progress. A connection may pipeline more only while it holds less than
 * is free. A request that arrives slowly moves to memory that output does not use.
 *
 * <p>A sender is stalled after 0.4 s without a further sixteenth of its request, which is recognized only after admission. With a full
 * tree, a request above 160 KB can therefore wait 0.1 to 0.4 s for each stalled one before it.
 */
public final class RequestAdmission {
    /** A first request with this heap use never waits. It covers pings, handshakes, most reads, and the writes of locks and elections. */
    private static final int TINY_BYTES = 700;
    /** The largest frame of each overdraft. The setWatches requests of the Java client are slightly above 128 KB. */
    private static final int[] OVERDRAFT_FRAME_BYTES = {8 << 10, 160 << 10, Integer.MAX_VALUE};
    /** A sender makes progress each time that it has sent its request's size divided by this number. */
    private static final int PROGRESS_STEPS = 16;
    /** A sender is stalled after this many scans without progress. Counting scans does not blame it for a pause of the server. */
    private static final int STALL_SCANS = 4;

    private enum Stage {
        /** Waits for the connection's own requests or output. */
        BEHIND_OWN,
        QUEUED,
        ADMITTED,
        /** Admitted, and counted as spare output memory. */
        BORROWING
    }

    /** A request between its header and its last byte. */
    private static final class Arrival {
        final ClientConnection link;
        final RequestSize size;
        Stage stage = Stage.BEHIND_OWN;
        int progressBytes;
        long progressNanos;
        int slowScans;

        Arrival(ClientConnection link, RequestSize size) {
            this.link = link;
            this.size = size;
        }

        boolean isWaiting() {
            return stage == Stage.BEHIND_OWN || stage == Stage.QUEUED;
        }

        int overdraft() {
            int index = 0;
            while (size.frameBytes() > OVERDRAFT_FRAME_BYTES[index]) {
                index++;
            }
            return index;
        }
    }

    private final HeapLedger ledger;
    private final RequestBacklog backlog;
    private final EffectSink out;
    /** Oldest first. */
    private final Map<ClientConnection, Arrival> arrivals = new LinkedHashMap<>();

    private final FairQueue<Arrival> queue = new FairQueue<>();
    private final @Nullable ClientConnection[] overdrawn = new ClientConnection[OVERDRAFT_FRAME_BYTES.length];
    private long admittedBytes;
    private long borrowedBytes;

    public RequestAdmission(HeapLedger ledger, RequestBacklog backlog, EffectSink out) {
        this.ledger = ledger;
        this.backlog = backlog;
        this.out = out;
    }

    RequestBacklog backlog() {
        return backlog;
    }

    /** The size of the pool. The rest is for the overdrafts and the host's buffers. */
    long limitBytes() {
        return ledger.limitBytes(HeapLedger.Buffer.REQUESTS) / 2;
    }

    /** The heap use of all requests. */
    public long usedBytes() {
        return backlog.heapBytes() + admittedBytes + borrowedBytes;
    }

    /** The heap use of the complete requests that the host may deliver without asking, because all of them would be admitted. */
    public long creditBytes() {
        return queue.isEmpty() ? limitBytes() / 2 - backlog.heapBytes() - admittedBytes : 0;
    }

    /** Whether the host does not read the connection. */
    boolean isWaiting(ClientConnection link) {
        Arrival arrival = arrivalOf(link);
        return arrival != null && arrival.isWaiting();
    }

    /** Whether the connection has a request that is not answered, and of which at least the header has arrived. */
    public boolean hasRequest(ClientConnection link) {
        return link.requests().outstanding() > 0 || arrivalOf(link) != null;
    }

    private @Nullable Arrival arrivalOf(ClientConnection link) {
        return arrivals.isEmpty() ? null : arrivals.get(link);
    }

    // --- the life of a request -----------------------------------------------------------------------------------

    /** Handles the header of a request, or a further part of it. */
    public void arriving(Now now, ClientConnection link, Event.RequestArriving event) {
        Arrival arrival = arrivals.get(link);
        if (arrival == null) {
            arrivals.put(link, new Arrival(link, event.size()));
            retry(now, link);
        } else if (event.receivedBytes() - arrival.progressBytes >= arrival.size.frameBytes() / PROGRESS_STEPS) {
            arrival.progressBytes = event.receivedBytes();
            arrival.progressNanos = now.nanos();
            arrival.slowScans = 0;
        }
    }

    /** Admits or queues the next request of a connection whose own requests or output have advanced. */
    public void retry(Now now, ClientConnection link) {
        Arrival arrival = arrivalOf(link);
        if (arrival == null || arrival.stage != Stage.BEHIND_OWN) {
            return;
        }
        long bytes = arrival.size.heapBytes();
        boolean overtakes = arrival.size.opcode() == OpCode.PING && bytes <= TINY_BYTES && link.isHeldBack();
        if (link.requests().outstanding() > 0 && !overtakes) {
            boolean mayPipeline =
                    !link.isOutputBlocked() && !Arrays.asList(overdrawn).contains(link);
            if (mayPipeline && link.requests().heapBytes() + 2 * bytes <= freeBytes()) {
                admit(now, arrival);
            }
        } else if (bytes <= TINY_BYTES) {
            admit(now, arrival);
        } else if (!link.isOutputBlocked()) {
            admitQueued(now);
            arrival.stage = Stage.QUEUED;
            if (queue.admit(arrival, bytes, this::fits)) {
                admit(now, arrival);
            } else {
                ledger.overload().add(Overload.REQUEST_DELAYED);
            }
        }
    }

    /** Admits the queued requests for which there is room. */
    void admitQueued(Now now) {
        endOverdrafts();
        while (!queue.isEmpty()) {
            Arrival next = queue.poll(this::fits);
            if (next == null) {
                return;
            }
            admit(now, next);
        }
    }

    /** Gives the room of a stalled client to the newest request that fits, because the oldest ones may be stalled too. */
    void admitNewest(Now now) {
        endOverdrafts();
        Arrival newest = null;
        for (Arrival arrival : arrivals.values()) {
            newest = arrival.stage == Stage.QUEUED && fits(arrival) ? arrival : newest;
        }
        if (newest != null) {
            queue.remove(newest);
            admit(now, newest);
        }
    }

    private void endOverdrafts() {
        for (int i = 0; i < overdrawn.length; i++) {
            ClientConnection link = overdrawn[i];
            if (link != null && (heldBytes(link) == 0 || backlog.heapBytes() + admittedBytes <= limitBytes())) {
                overdrawn[i] = null;
            }
        }
    }

    private boolean fits(Arrival arrival) {
        return overdrawn[arrival.overdraft()] == null || arrival.size.heapBytes() <= freeBytes();
    }

    private long freeBytes() {
        long bytes = limitBytes() - backlog.heapBytes() - admittedBytes;
        for (ClientConnection link : overdrawn) {
            bytes += link == null ? 0 : heldBytes(link);
        }
        return bytes;
    }

    private long heldBytes(ClientConnection link) {
        Arrival arrival = arrivalOf(link);
        return link.requests().heapBytes()
                + (arrival != null && arrival.stage == Stage.ADMITTED ? arrival.size.heapBytes() : 0);
    }

    private void admit(Now now, Arrival arrival) {
        if (arrival.stage == Stage.QUEUED && arrival.size.heapBytes() > freeBytes()) {
            overdrawn[arrival.overdraft()] = arrival.link;
        }
        arrival.stage = Stage.ADMITTED;
        arrival.progressNanos = now.nanos();
        admittedBytes += arrival.size.heapBytes();
        out.emit(new Effect.AdmitRequest(arrival.link.id()));
    }

    /** Handles a complete frame, which the {@link RequestBacklog} counts from now on. */
    public void received(ClientConnection link) {
        if (isWaiting(link)) {
            throw new IllegalStateException("the host delivered a request of " + link.id() + " that was not admitted");
        }
        closed(link);
    }

    void closed(ClientConnection link) {
        Arrival arrival = arrivals.isEmpty() ? null : arrivals.remove(link);
        if (arrival != null) {
            queue.remove(arrival);
            admittedBytes -= arrival.stage == Stage.ADMITTED ? arrival.size.heapBytes() : 0;
            borrowedBytes -= arrival.stage == Stage.BORROWING ? arrival.size.heapBytes() : 0;
        }
    }

    // --- slow clients --------------------------------------------------------------------------------------------

    boolean needsScans() {
        return !queue.isEmpty() || borrowedBytes > 0;
    }

    /** Finds the senders that have made no progress within {@code millis}. */
    void scan(Now now, int millis) {
        for (Arrival arrival : arrivals.values()) {
            boolean isSlow = !arrival.isWaiting()
                    && !arrival.link.requests().isPaused()
                    && now.millisSince(arrival.progressNanos) >= millis;
            arrival.slowScans = isSlow ? arrival.slowScans + 1 : 0;
            retry(now, arrival.link);
        }
    }

    /** Moves slow requests out of the pool. Returns the slow client that must be disconnected to make more room, or null. */
    @Nullable
    ClientConnection reclaim(Now now, Collection<ClientConnection> links) {
        ClientConnection sender = reclaimFromSenders();
        if (sender != null || queue.isEmpty()) {
            return sender;
        }
        Arrival blocked = queue.peek(next -> isSlowReader(overdrawn[next.overdraft()]));
        if (blocked != null) {
            return overdrawn[blocked.overdraft()];
        }
        List<ClientConnection> stalled = links.stream()
                .filter(link -> isSlowReader(link) && link.output().unread().isStalled(now))
                .toList();
        return stalled.stream().mapToLong(this::heldBytes).sum() > limitBytes() / 2
                ? Collections.max(stalled, Comparator.comparingLong(this::heldBytes))
                : null;
    }

    private @Nullable ClientConnection reclaimFromSenders() {
        // Borrowers that have completed still hold their memory.
        long excessBytes = Math.max(0, backlog.heapBytes() - limitBytes());
        long spareBytes = ledger.spareBytes(ledger.openOutputBytes() + ledger.hostOutputBytes() + excessBytes);
        boolean isShort = borrowedBytes > spareBytes;
        // The oldest borrower may finish, so that slow senders that retry do not displace each other forever.
        boolean sparesOldest = !isShort;
        Arrival largest = null;
        for (Arrival arrival : arrivals.values()) {
            long bytes = arrival.size.heapBytes();
            if (arrival.stage == Stage.ADMITTED && arrival.slowScans > 0 && bytes > TINY_BYTES) {
                if (borrowedBytes + bytes <= spareBytes) {
                    arrival.stage = Stage.BORROWING;
                    admittedBytes -= bytes;
                    borrowedBytes += bytes;
                } else {
                    isShort |= !queue.isEmpty();
                }
            }
            if (arrival.stage == Stage.BORROWING && sparesOldest) {
                sparesOldest = false;
            } else if (arrival.slowScans >= STALL_SCANS
                    && bytes > (largest == null ? TINY_BYTES : largest.size.heapBytes())) {
                largest = arrival;
            }
        }
        return isShort && largest != null ? largest.link : null;
    }

    private static boolean isSlowReader(@Nullable ClientConnection link) {
        return link != null && link.output().unread().isSlowReader() && link.isOutputBlocked();
    }

    /** Says why the result of {@link #reclaim} is disconnected. */
    String describe(ClientConnection link) {
        Arrival arrival = arrivalOf(link);
        return (arrival != null && arrival.slowScans > 0
                        ? "its request of " + arrival.size.frameBytes() + " bytes is incomplete and arrives slowly"
                        : "it has not read its responses")
                + ", and other clients need its part of the limit of " + limitBytes() + " bytes for requests";
    }
}
