package io.matriarch.candidate;

import io.matriarch.candidate.internal.znode.ZnodeNaming;

/**
 * The naming scheme of candidates' znodes. It lets Matriarch share an election with other libraries (CLIENT-20.4). All candidates under one
 * path must use the same layout. In every layout, the sequence number decides the order. Locks have a {@link LockLayout}.
 *
 * <p>The unique part of a name is followed by the priority, if there is one, and by the process ID and host name.
 *
 * <p>The other libraries have no lease, so the safety of a mixed election depends on what they do when they lose their connection.
 *
 * <p>A candidate that finds znodes of another layout reports a warning that names the matching layout. A leader that has led for a second
 * also watches for them. It lists the candidates at most once a second, or once in 10 seconds if there are 1,000.
 *
 * <p>With {@code KAZOO} and {@code MESOS}, the path is a persistent znode instead of a container. Mesos names have no unique part, and
 * repeat if the path is deleted or restored. A {@code guard()} that was obtained before such an event can then pass for a former leader, so
 * also use the fencing token.
 */
public enum Layout {
    /** {@code _c_<uuid>-candidate-NNNNNNNNNN}: the default. */
    MATRIARCH(ZnodeNaming.CANDIDATE),

    /** {@code _c_<uuid>-latch-NNNNNNNNNN}: Curator's LeaderLatch, which Marathon and Chronos use. */
    CURATOR_LATCH(ZnodeNaming.CURATOR_LATCH),

    /** {@code _c_<uuid>-lock-NNNNNNNNNN}: Curator's LeaderSelector and InterProcessMutex. */
    CURATOR_SELECTOR(ZnodeNaming.CURATOR_MUTEX),

    /** {@code <32 hex digits>__lock__NNNNNNNNNN}: kazoo's Election and Lock. */
    KAZOO(ZnodeNaming.KAZOO),

    /**
     * {@code json.info_NNNNNNNNNN}: Mesos masters. The content must be in their JSON format. The name has no variable part, so priorities
     * are not supported.
     */
    MESOS(ZnodeNaming.MESOS),

    /** The read lock of a {@link ReadWriteLock}. */
    READ(ZnodeNaming.READ),

    /** An exclusive lock. */
    WRITE(ZnodeNaming.WRITE),

    /** A member of a group. */
    MEMBER(ZnodeNaming.MEMBER);

    private final ZnodeNaming naming;

    Layout(ZnodeNaming naming) {
        this.naming = naming;
    }

    ZnodeNaming naming() {
        return naming;
    }

    /** Returns whether {@code name} belongs to this layout. */
    public boolean isNameOf(String name) {
        return naming.isNameOf(name);
    }
}
