package io.matriarch.candidate;

import io.matriarch.candidate.internal.znode.ZnodeNaming;

/**
 * The naming scheme of candidates' znodes. It lets Matriarch share an election with other libraries (CLIENT-20.4). In every layout, the sequence
 * number decides the order. A candidate does not lead while its path has a znode of a library that ignores its layout. Locks have a
 * {@link LockLayout}.
 *
 * <p>The other libraries have no lease, so the safety of a mixed election depends on what they do when they lose their connection.
 *
 * <p>The rules and limits of a mixed election are in docs/reference/candidate.md.
 */
public enum Layout {
    /** {@code _c_<uuid>-candidate-latch-NNNNNNNNNN}: the default. Curator's LeaderLatch waits for it. */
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
    WRITE(ZnodeNaming.MUTEX),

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
