package io.matriarch.candidate;

import io.matriarch.candidate.internal.discovery.ZnodeKeeper;

/**
 * An ephemeral znode at a fixed path that is recreated after a session expiry or a deletion. If another session owns the path, this one
 * waits until that znode is gone. Thread-safe.
 */
public final class KeptZnode implements AutoCloseable {
    private final ZnodeKeeper keeper;

    KeptZnode(ZnodeKeeper keeper) {
        this.keeper = keeper;
    }

    /** Returns the path of the znode. */
    public String path() {
        return keeper.path();
    }

    /**
     * Sets the content of the znode, now or as soon as it exists. Does not wait.
     *
     * @throws IllegalArgumentException if the content does not fit into a request
     */
    public void publish(byte[] next) {
        keeper.publish(next);
    }

    /** Deletes the znode in the background, as soon as the servers can be reached. Does not wait. */
    @Override
    public void close() {
        keeper.close();
    }

    ZnodeKeeper delegate() {
        return keeper;
    }
}
