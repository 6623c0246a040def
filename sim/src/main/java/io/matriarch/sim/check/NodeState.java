package io.matriarch.sim.check;

import io.matriarch.wire.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The state of a znode in the reference model after one transaction.
 * @param exists whether the znode exists; if not, the other fields are meaningless
 * @param created the number of children ever created
 * @param ttlMillis the TTL, or 0 for none
 * @param changedMillis the time of the last data change, by the clock of the leader at that time
 */
record NodeState(
        boolean exists,
        @Nullable Bytes data,
        int version,
        long czxid,
        long mzxid,
        long owner,
        int created,
        int children,
        long pzxid,
        long ttlMillis,
        long changedMillis) {
    static final NodeState ABSENT = new NodeState(false, null, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    static NodeState created(@Nullable Bytes data, long zxid, long timeMillis, long owner, long ttlMillis) {
        return new NodeState(true, data, 0, zxid, zxid, owner, 0, 0, zxid, ttlMillis, timeMillis);
    }

    NodeState withData(@Nullable Bytes newData, int newVersion, long zxid, long timeMillis) {
        return new NodeState(
                true, newData, newVersion, czxid, zxid, owner, created, children, pzxid, ttlMillis, timeMillis);
    }

    NodeState withChild(long zxid) {
        return new NodeState(
                true, data, version, czxid, mzxid, owner, created + 1, children + 1, zxid, ttlMillis, changedMillis);
    }

    NodeState withoutChild(long zxid) {
        return new NodeState(
                true, data, version, czxid, mzxid, owner, created, children - 1, zxid, ttlMillis, changedMillis);
    }
}
