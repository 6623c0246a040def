package io.matriarch.sim.world;

import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.ThrottleRules;

/** Chooses the limits for client queues. In some runs they are so low that a few requests or responses reach them. */
final class LowBounds {
    private static final ClientQueueLimits FOR_QUEUES = new ClientQueueLimits(4, 1_000, 12, 2_000, 300, 900, 1 << 20);
    private static final ClientQueueLimits FOR_WRITES_TOO =
            FOR_QUEUES.withThrottle(12, new ThrottleRules(3, 0, false, -1, 0));

    private LowBounds() {}

    /**
     * Returns the limits for a run. Only a third of the runs with low limits also throttle writes. With few writes in flight, no log falls
     * far behind the others, and most runs are meant to test that case.
     */
    static ClientQueueLimits of(WorldPlan world) {
        if (!world.hasSlowReaders()) {
            return ClientQueueLimits.DEFAULT;
        }
        return world.sessionTimeoutMillis() / world.tickMillis() % 3 == 0 ? FOR_WRITES_TOO : FOR_QUEUES;
    }
}
