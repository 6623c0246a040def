package io.matriarch.server.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * One memory budget for all connections between this server and its learners or its leader. When they exceed it, the connection
 * with the largest backlog is closed. For the core thread only.
 *
 * <p>The core gives each learner one window at a time, so only very many connections or a leader that does not read can reach it.
 */
final class PeerBacklogs {

    /** Encoded output is outside the heap, and every healthy connection has some. It may be this many times the limit. */
    private static final int DIRECT_FACTOR = 2;

    private final LongSupplier limit;
    private final List<QuorumLink> links = new ArrayList<>();

    PeerBacklogs(LongSupplier limit) {
        this.limit = limit;
    }

    void add(QuorumLink link) {
        links.add(link);
    }

    void remove(QuorumLink link) {
        links.remove(link);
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
            encodedBytes += links.get(i).waitingBytes();
            receivedBytes += links.get(i).receivedBytes();
        }
        return Math.max(receivedBytes, encodedBytes / DIRECT_FACTOR);
    }
}
