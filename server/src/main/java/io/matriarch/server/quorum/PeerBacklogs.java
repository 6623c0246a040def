package io.matriarch.server.quorum;

import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * One memory budget for all connections between this server and its learners or its leader. When they exceed it, the connection
 * with the largest backlog is closed. For the core thread only.
 *
 * <p>Queued packets are not encoded yet, so all learners share the payload of a proposal, and it counts once.
 */
final class PeerBacklogs {
    /** A queued packet without its payload. */
    private static final int PACKET_BYTES = 112;

    /** A smaller payload counts for every connection: tracking it would take more memory than it saves. */
    private static final int MIN_SHARED_BYTES = 512;

    /** Encoded output is outside the heap, and every healthy connection has some. It may be this many times the limit. */
    private static final int DIRECT_FACTOR = 2;

    private final LongSupplier limit;
    private final List<QuorumLink> links = new ArrayList<>();
    private final IdentityHashMap<byte[], Integer> references = new IdentityHashMap<>();
    private long queuedBytes;

    PeerBacklogs(LongSupplier limit) {
        this.limit = limit;
    }

    void add(QuorumLink link) {
        links.add(link);
    }

    void remove(QuorumLink link) {
        links.remove(link);
    }

    /** The memory that a queued packet takes if no other connection shares it. */
    static long heapBytesOf(QuorumPacket packet) {
        Bytes data = packet.data();
        return PACKET_BYTES + (data == null ? 0 : HeapEstimate.ofArray(data.length()));
    }

    void queued(QuorumPacket packet) {
        Bytes data = packet.data();
        if (data == null || data.length() < MIN_SHARED_BYTES) {
            queuedBytes += heapBytesOf(packet);
        } else {
            boolean isFirst = references.merge(data.array(), 1, Integer::sum) == 1;
            queuedBytes += PACKET_BYTES + (isFirst ? HeapEstimate.ofArray(data.array().length) : 0);
        }
    }

    void dequeued(QuorumPacket packet) {
        Bytes data = packet.data();
        if (data == null || data.length() < MIN_SHARED_BYTES) {
            queuedBytes -= heapBytesOf(packet);
        } else {
            Integer left = references.computeIfPresent(data.array(), (array, count) -> count == 1 ? null : count - 1);
            queuedBytes -= PACKET_BYTES + (left == null ? HeapEstimate.ofArray(data.array().length) : 0);
        }
    }

    /** Closes the slowest connections until the rest are within the budget. */
    void enforce() {
        long limitBytes = limit.getAsLong();
        while (usedBytes() > limitBytes) {
            QuorumLink slowest = links.get(0);
            for (QuorumLink link : links) {
                slowest = link.heldBytes() > slowest.heldBytes() ? link : slowest;
            }
            slowest.evict(limitBytes);
        }
    }

    private long usedBytes() {
        long encodedBytes = 0;
        long receivedBytes = 0;
        for (int i = 0; i < links.size(); i++) {
            encodedBytes += links.get(i).encodedBytes();
            receivedBytes += links.get(i).receivedBytes();
        }
        return Math.max(queuedBytes + receivedBytes, encodedBytes / DIRECT_FACTOR);
    }
}
