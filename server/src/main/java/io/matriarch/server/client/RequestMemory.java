package io.matriarch.server.client;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.wire.client.OpCode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Divides the ledger's limit for requests, which count from their header to their response. A connection that gets no memory is not read,
 * so its data stays in the kernel. Core thread only.
 *
 * <ul>
 *   <li>Any request may use the <i>common pool</i>. Once that is half full, each connection gets an equal share at most.
 *   <li>A connection with no request in flight and no blocked output may also use the <i>lane</i> for its size of request. So neither
 *       pipelines nor larger requests can delay it. A lane always admits one request. A tiny request needs no lane.
 *   <li>{@link SlowRequests} <i>parks</i> the requests of slow clients in memory that output does not currently use.
 * </ul>
 */
final class RequestMemory {
    /** The limit is divided into this many parts. The pools leave one for read-ahead and one for spare output buffers. */
    private static final int PARTS = 16;

    private static final int TINY_BYTES = 640;
    private static final int SMALL_FRAME_BYTES = 8 * 1024;

    /** Includes the setWatches requests of the Java client, which are slightly above 128 KB. */
    static final int MEDIUM_FRAME_BYTES = 160 * 1024;

    private static final int MIN_READ_BYTES = 256;
    private static final int MAX_READ_BYTES = 64 * 1024;

    private final Supplier<HeapLedger> ledger;
    private final Pool common = new Pool(8);
    private final Pool small = new Pool(1);
    private final Pool medium = new Pool(2);
    private final Pool large = new Pool(2);

    /** Multi-reads have their own lane, because they may wait in the core for memory for their responses. */
    private final Pool multiReads = new Pool(1);

    private final List<Pool> lanes = List.of(small, medium, multiReads, large);
    private final Pool parked = new Pool(0);
    private long readAheadBytes;
    private int activeAccounts;
    private int queuedAccounts;
    private boolean isWaking;

    /** The connection of an account. */
    interface Owner {
        /** A request that had to wait may proceed. */
        void granted();

        /** Whether the socket currently accepts no output. */
        boolean isOutputBlocked();
    }

    private final class Pool {
        final int parts;
        final TurnQueue<Account> queue = new TurnQueue<>();
        long usedBytes;

        Pool(int parts) {
            this.parts = parts;
        }

        long limitBytes() {
            return partBytes() * parts;
        }

        boolean admits(long bytes) {
            return usedBytes == 0 || usedBytes + bytes <= limitBytes();
        }
    }

    /** The memory of one request. {@code number} counts the requests of its connection. */
    private record Charge(long number, Pool pool, long bytes) {}

    RequestMemory(Supplier<HeapLedger> ledger) {
        this.ledger = ledger;
    }

    long limitBytes() {
        return ledger.get().limitBytes(HeapLedger.Buffer.REQUESTS);
    }

    long partBytes() {
        return limitBytes() / PARTS;
    }

    /** How much a connection may read beyond its admitted requests. It falls as waiting connections keep such bytes. */
    int readLimitBytes() {
        return (int) Math.max(MIN_READ_BYTES, Math.min(MAX_READ_BYTES, (partBytes() - readAheadBytes) / 4));
    }

    void addReadAhead(long bytes) {
        readAheadBytes += bytes;
    }

    /** The room for more parked requests. It is negative if output needs its memory back. */
    long parkingBytes() {
        HeapLedger heap = ledger.get();
        long unusedBytes =
                heap.limitBytes(HeapLedger.Buffer.OUTPUT) / 4 * 3 - heap.openOutputBytes() - heap.hostOutputBytes();
        return Math.max(0, unusedBytes) - parked.usedBytes;
    }

    Account open(Owner owner) {
        return new Account(owner);
    }

    private Pool laneOf(RequestSize size) {
        if (size.frameBytes() > MEDIUM_FRAME_BYTES) {
            return large;
        }
        if (size.opcode() == OpCode.MULTI_READ) {
            return multiReads;
        }
        return size.frameBytes() > SMALL_FRAME_BYTES ? medium : small;
    }

    /** Admits the queued requests for which there is room. */
    void wake() {
        if (isWaking || queuedAccounts == 0) {
            return;
        }
        isWaking = true;
        try {
            for (Pool lane : lanes) {
                while (!lane.queue.isEmpty() && lane.queue.peek().takeTurn(lane)) {
                    lane.queue.nextTurn();
                }
            }
        } finally {
            isWaking = false;
        }
    }

    /** The requests of one connection. */
    final class Account {
        private final Owner owner;

        /** Oldest first. A request that takes only the base size from the common pool has no entry. */
        private final ArrayDeque<Charge> charges = new ArrayDeque<>(1);

        private long admitted;
        private long answered;

        /** Pings are counted apart, because their responses may overtake others. */
        private int pings;

        private long heldBytes;

        /** The parked frame that is incomplete or waits to be decoded. It is not among the admitted requests. */
        private long parkedFrameBytes;

        private long recentBytes;
        private @Nullable RequestSize wanted;
        private TurnQueue.@Nullable Ticket<Account> ticket;

        private Account(Owner owner) {
            this.owner = owner;
        }

        /** Requests memory for the next frame. If the result is false, {@link Owner#granted} follows. */
        boolean admit(RequestSize size) {
            long bytes = size.decodedBytes();
            boolean isFirst = isPing(size) ? pings == 0 : admitted == answered;
            if ((isFirst && bytes <= TINY_BYTES) || fitsCommon(bytes)) {
                charge(size, common);
                return true;
            }
            if (isFirst && !owner.isOutputBlocked()) {
                Pool lane = laneOf(size);
                if (lane.queue.isEmpty() && lane.admits(bytes)) {
                    charge(size, lane);
                    return true;
                }
                ticket = lane.queue.add(this, recentBytes + bytes);
                queuedAccounts++;
            }
            wanted = size;
            return false;
        }

        private static boolean isPing(RequestSize size) {
            return size.opcode() == OpCode.PING && size.decodedBytes() == RequestSize.BASE_BYTES;
        }

        private boolean fitsCommon(long bytes) {
            long limitBytes = common.limitBytes();
            long totalBytes = common.usedBytes + bytes;
            return totalBytes <= limitBytes / 2
                    || (totalBytes <= limitBytes
                            && heldBytes + bytes <= limitBytes / (activeAccounts + 1)
                            && !owner.isOutputBlocked());
        }

        private boolean takeTurn(Pool lane) {
            RequestSize size = Objects.requireNonNull(wanted);
            boolean isCommon = fitsCommon(size.decodedBytes());
            if (!isCommon && !lane.admits(size.decodedBytes())) {
                return false;
            }
            charge(size, isCommon ? common : lane);
            owner.granted();
            return true;
        }

        /** Tries again to admit a request that waits for the connection's own requests or output. */
        void retry() {
            if (wanted != null && ticket == null && admit(wanted)) {
                owner.granted();
            }
        }

        boolean isWaiting() {
            return wanted != null;
        }

        boolean isQueued() {
            return ticket != null;
        }

        /** Moves the queued request to the front of its lane. */
        void promote() {
            laneOf(Objects.requireNonNull(wanted)).queue.promote(Objects.requireNonNull(ticket));
        }

        long heldBytes() {
            return heldBytes + parkedFrameBytes;
        }

        /** Lets earlier requests count less for the order in a lane. */
        void decay() {
            recentBytes /= 2;
        }

        /** Frees the memory of a ping or of the oldest other request. */
        void answered(boolean isPing) {
            if (pings > 0 && (isPing || answered == admitted)) {
                pings--;
                add(common, -RequestSize.BASE_BYTES);
            } else if (answered < admitted) {
                answered++;
                if (!charges.isEmpty() && charges.getFirst().number == answered) {
                    release(charges.removeFirst());
                } else {
                    add(common, -RequestSize.BASE_BYTES);
                }
            }
            wake();
            retry();
        }

        /** Frees everything. */
        void close() {
            stopWaiting();
            charges.forEach(this::release);
            charges.clear();
            add(common, -heldBytes);
            answered = admitted;
            pings = 0;
            wake();
        }

        /** Only the oldest request can be outside the common pool. */
        private Pool oldestPool() {
            return charges.isEmpty() ? common : charges.getFirst().pool;
        }

        boolean isInLane() {
            return oldestPool() != common && oldestPool() != parked;
        }

        /** Whether other connections wait for the lane that this one uses. */
        boolean delaysOthers() {
            return !oldestPool().queue.isEmpty();
        }

        boolean delaysPromotedRequest() {
            return oldestPool().queue.hasPromoted();
        }

        boolean isParked() {
            return hasParkedFrame() || oldestPool() == parked;
        }

        boolean hasParkedFrame() {
            return parkedFrameBytes > 0;
        }

        /** Parks the newest request, which is incomplete, if there is room. It must be admitted again before it is decoded. */
        void parkIncomplete(RequestSize size) {
            // Large frames leave room for smaller ones, which may stay in their lanes only briefly.
            long keptBytes = laneOf(size) == large ? medium.limitBytes() * 2 : 0;
            if (!hasParkedFrame()
                    && size.decodedBytes() > TINY_BYTES
                    && size.encodedBytes() + keptBytes <= parkingBytes()) {
                release(charges.removeLast());
                admitted--;
                parkedFrameBytes = size.encodedBytes();
                parked.usedBytes += parkedFrameBytes;
            }
        }

        /** Parks the complete request that is in a lane, if there is room. */
        void parkOldest() {
            if (isInLane() && charges.getFirst().bytes <= parkingBytes()) {
                Charge oldest = charges.removeFirst();
                release(oldest);
                charges.addFirst(new Charge(oldest.number, parked, oldest.bytes));
                add(parked, oldest.bytes);
            }
        }

        /** Whether at most one request other than pings is admitted. */
        boolean hasSingleRequest() {
            return admitted - answered + (hasParkedFrame() ? 1 : 0) <= 1;
        }

        private void charge(RequestSize size, Pool pool) {
            stopWaiting();
            long bytes = size.decodedBytes();
            if (isPing(size)) {
                pings++;
            } else {
                admitted++;
            }
            if (bytes > RequestSize.BASE_BYTES) {
                charges.add(new Charge(admitted, pool, bytes));
            }
            recentBytes += bytes;
            add(pool, bytes);
        }

        private void release(Charge charge) {
            add(charge.pool, -charge.bytes);
        }

        private void add(Pool pool, long bytes) {
            activeAccounts += Long.signum(heldBytes + bytes) - Long.signum(heldBytes);
            heldBytes += bytes;
            pool.usedBytes += bytes;
        }

        private void stopWaiting() {
            if (ticket != null) {
                laneOf(Objects.requireNonNull(wanted)).queue.remove(ticket);
                ticket = null;
                queuedAccounts--;
            }
            wanted = null;
            parked.usedBytes -= parkedFrameBytes;
            parkedFrameBytes = 0;
        }
    }
}
