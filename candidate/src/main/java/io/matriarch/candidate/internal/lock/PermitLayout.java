package io.matriarch.candidate.internal.lock;

import io.matriarch.candidate.internal.znode.ZnodeNaming;

/**
 * The two children of a semaphore's path.
 *
 * @param queue the parent of the callers' znodes
 * @param permits the parent of the holders' znodes
 */
record PermitLayout(String queue, ZnodeNaming queueNaming, String permits, ZnodeNaming naming) {
    static final PermitLayout MATRIARCH = new PermitLayout("line", ZnodeNaming.MUTEX, "permits", ZnodeNaming.MUTEX);
    static final PermitLayout CURATOR =
            new PermitLayout("locks", ZnodeNaming.CURATOR_MUTEX, "leases", ZnodeNaming.CURATOR_LEASE);
}
