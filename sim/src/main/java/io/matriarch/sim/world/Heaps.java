package io.matriarch.sim.world;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.peer.PeerConfig;
import io.matriarch.sim.time.RandomSource;

/**
 * The heap sizes of a run's servers.
 * @param usualBytes the heap of most servers, or {@link MemoryBudget#NO_LIMIT}
 * @param smallerSid the server that has only a third of that; 0 if the heaps are equal
 */
record Heaps(long usualBytes, int smallerSid) {
    static final Heaps UNLIMITED = new Heaps(MemoryBudget.NO_LIMIT, 0);

    /** Draws heaps that a dozen large znodes fill, so that a run reaches every limit with little data. */
    static Heaps drawSmall(RandomSource random, int servers, boolean areUnequal) {
        return areUnequal
                ? new Heaps(random.between(640, 768) << 10, 1 + random.below(servers))
                : new Heaps(random.between(320, 512) << 10, 0);
    }

    boolean areSmall() {
        return usualBytes != MemoryBudget.NO_LIMIT;
    }

    long bytesOf(int sid) {
        return sid == smallerSid ? usualBytes / 3 : usualBytes;
    }

    void configure(int sid, PeerConfig config) {
        if (areSmall()) {
            config.memory(MemoryBudget.of(bytesOf(sid), MemoryBudget.DEFAULT_TREE_PERCENT))
                    .replicationBytes(0);
        }
    }
}
