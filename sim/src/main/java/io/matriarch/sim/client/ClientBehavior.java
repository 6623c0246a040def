package io.matriarch.sim.client;

import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Request;

/**
 * The fixed behavior of one simulated client.
 * @param allowsReadOnly whether it accepts read-only servers
 * @param reusesXids whether its xids restart on each connection, as kazoo's do
 * @param readsFresh whether it requests linearizable reads
 * @param pipelineDepth the maximum number of requests in flight
 * @param thinkNanos the mean time between requests
 */
record ClientBehavior(
        boolean allowsReadOnly, boolean reusesXids, boolean readsFresh, int pipelineDepth, long thinkNanos) {
    /** The request that enables linearizable reads. */
    static final Request.Auth FRESH_READS = new Request.Auth(0, "matriarch", Bytes.utf8("reads=linearizable"));

    private static final long MILLI = 1_000_000;

    /**
     * Generates a random behavior.
     * @param isAmongOurs whether all servers are Matriarch; ZooKeeper and its model reject some of these behaviors
     */
    static ClientBehavior draw(RandomSource random, boolean mayAllowReadOnly, boolean isAmongOurs) {
        return new ClientBehavior(
                mayAllowReadOnly && random.fork("read-only").hits(0.6),
                isAmongOurs && random.fork("xids").hits(0.3),
                isAmongOurs && random.fork("fresh").hits(0.3),
                random.hits(0.5) ? 1 : (int) random.between(2, 12),
                random.between(3, 100) * MILLI);
    }
}
