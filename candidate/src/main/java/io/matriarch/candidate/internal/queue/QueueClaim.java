package io.matriarch.candidate.internal.queue;

import org.apache.zookeeper.KeeperException;

/** A consumer's exclusive hold on one item of a {@link PersistentQueue}. It ends with the session that made it. Thread-safe. */
public interface QueueClaim {
    String name();

    /** The id with which the item was added. */
    default String id() {
        return QueueLayout.idOf(name());
    }

    byte[] content();

    long fencingToken();

    int deliveries();

    /** Deletes the item. Returns false if the claim has ended before. */
    boolean complete() throws KeeperException, InterruptedException;

    /** Ends the claim after a delay, during which no consumer gets the item. Does not block. Returns false if it had ended. */
    boolean release(long delayNanos);

    /** Takes back a claim that may exist but never reached a consumer. The item keeps its place and its deliveries. Does not block. */
    void undo();
}
