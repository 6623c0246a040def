package io.matriarch.sim.check;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import java.util.List;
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
        long changedMillis,
        Access access) {
    /** An ACL and its version. */
    record Access(List<Acl> acl, int version) {
        static final Access OPEN = new Access(Acl.OPEN, 0);
    }

    static final NodeState ABSENT = new NodeState(false, null, 0, 0, 0, 0, 0, 0, 0, 0, 0, Access.OPEN);

    static NodeState created(
            @Nullable Bytes data, List<Acl> acl, long zxid, long timeMillis, long owner, long ttlMillis) {
        return new NodeState(true, data, 0, zxid, zxid, owner, 0, 0, zxid, ttlMillis, timeMillis, new Access(acl, 0));
    }

    List<Acl> acl() {
        return access.acl();
    }

    NodeState withData(@Nullable Bytes newData, int newVersion, long zxid, long timeMillis) {
        return new NodeState(
                true, newData, newVersion, czxid, zxid, owner, created, children, pzxid, ttlMillis, timeMillis, access);
    }

    NodeState withAcl(List<Acl> acl) {
        Access next = new Access(acl, access.version() + 1);
        return new NodeState(
                true, data, version, czxid, mzxid, owner, created, children, pzxid, ttlMillis, changedMillis, next);
    }

    NodeState withChild(long zxid) {
        return withChildren(created + 1, children + 1, zxid);
    }

    NodeState withoutChild(long zxid) {
        return withChildren(created, children - 1, zxid);
    }

    private NodeState withChildren(int ever, int now, long zxid) {
        return new NodeState(
                true, data, version, czxid, mzxid, owner, ever, now, zxid, ttlMillis, changedMillis, access);
    }
}
