package io.matriarch.candidate;

import io.matriarch.candidate.internal.znode.ZnodeNaming;

/**
 * The naming scheme of a lock's znodes. It lets a fleet move from another library one instance at a time. A lock is not granted, and a held
 * one is lost, while its path has a znode of a library that ignores its layout. The rules are in docs/reference/candidate.md.
 */
public enum LockLayout {
    /** The default. Curator's locks wait for it, but its semaphore does not. */
    MATRIARCH(ZnodeNaming.MUTEX, ZnodeNaming.READ, ZnodeNaming.WRITE),
    /** Curator's InterProcessMutex, InterProcessReadWriteLock, InterProcessMultiLock and InterProcessSemaphoreV2. */
    CURATOR(ZnodeNaming.CURATOR_MUTEX, ZnodeNaming.CURATOR_READ, ZnodeNaming.CURATOR_WRITE),
    /** kazoo's Lock, ReadLock and WriteLock. Its Semaphore is not supported. */
    KAZOO(ZnodeNaming.KAZOO, ZnodeNaming.KAZOO_READ, ZnodeNaming.KAZOO);

    private final ZnodeNaming exclusive;
    private final ZnodeNaming read;
    private final ZnodeNaming write;

    LockLayout(ZnodeNaming exclusive, ZnodeNaming read, ZnodeNaming write) {
        this.exclusive = exclusive;
        this.read = read;
        this.write = write;
    }

    ZnodeNaming exclusive() {
        return exclusive;
    }

    ZnodeNaming read() {
        return read;
    }

    ZnodeNaming write() {
        return write;
    }
}
