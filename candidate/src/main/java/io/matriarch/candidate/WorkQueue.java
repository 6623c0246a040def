package io.matriarch.candidate;

import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.queue.PersistentQueue;
import io.matriarch.candidate.internal.queue.QueueClaim;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * A persistent queue of work items. Items are delivered in the order in which they were added, each to one consumer at a time. An item is
 * delivered again if its consumer returns it or dies, so work may be done more than once. The cost of an item does not depend on the length
 * of the queue. Thread-safe.
 *
 * <p>The whole queue is in the servers' memory. Order and IDs are correct for the first 2^31 items of a path. The other limits and the
 * required permissions are in docs/reference/recipes.md.
 */
public final class WorkQueue {
    private final PersistentQueue queue;

    WorkQueue(PersistentQueue queue) {
        this.queue = queue;
    }

    /** An item that no other consumer gets until it is {@linkplain #done done}, closed, or its session ends. */
    public final class Item implements AutoCloseable {
        private final QueueClaim claim;

        private Item(QueueClaim claim) {
            this.claim = claim;
        }

        /** The id with which it was added. */
        public String id() {
            return claim.id();
        }

        /** A copy of the content with which it was added. */
        public byte[] content() {
            return claim.content().clone();
        }

        /** Grows with each delivery; see {@link Leadership#fencingToken()}. */
        public long fencingToken() {
            return claim.fencingToken();
        }

        /** The number of deliveries, including this one and those to consumers that died. Use it to give up on an item. */
        public int deliveries() {
            return claim.deliveries();
        }

        /**
         * Removes the item from the queue. Waits while the servers are unreachable.
         *
         * @return false if the item was closed, its session has ended or its claim was deleted, in which case another consumer may get it
         * @throws IllegalStateException if the servers reject the request
         */
        public synchronized boolean done() throws InterruptedException {
            return queue.complete(claim);
        }

        /**
         * Returns the item to the queue unless it is done. Other items are delivered during the delay. It ends early if this session
         * ends. Does not wait.
         */
        public void retryAfter(Duration delay) {
            queue.release(claim, Deadline.nanos(Objects.requireNonNull(delay, "delay")));
        }

        /**
         * Returns the item to the queue unless it is done: at once after its first delivery, 200 ms after the second, and then with a delay
         * that doubles up to one minute. Does not wait.
         */
        @Override
        public void close() {
            queue.release(claim);
        }
    }

    /**
     * Adds an item exactly once, even if a reply is lost or the session expires. Waits while the servers are unreachable.
     *
     * @param id any text that can be part of a znode's name; it need not be unique
     * @throws IllegalArgumentException if the id is invalid or the content does not fit into a request
     * @throws IllegalStateException if the servers reject the request or the session is closed
     * @throws InterruptedException if the caller is interrupted; the item was then added once or not at all
     */
    public void add(String id, byte[] content) throws InterruptedException {
        queue.add(id, content);
    }

    /**
     * Removes the items with this id, except those that a consumer holds or that wait for a retry. Reads the names of all items.
     *
     * @return the number of removed items
     * @throws IllegalStateException if the servers reject a request or the session is closed
     */
    public int remove(String id) throws InterruptedException {
        return queue.remove(id);
    }

    /**
     * Returns the number of items, including those that consumers hold. The result is approximate while the queue changes.
     *
     * @throws IllegalStateException if the servers reject a request or the session is closed
     */
    public long size() throws InterruptedException {
        return queue.size();
    }

    /**
     * Waits for an item, and returns empty after the timeout, also while the servers are unreachable. An available item is returned even
     * with a timeout of zero: the attempt gets up to 3 seconds while the servers are reachable.
     *
     * @throws IllegalStateException if the servers reject a request or have lost their data, or the session is closed
     * @throws InterruptedException if the caller is interrupted; no item stays claimed, and no delivery is counted
     */
    public Optional<Item> take(Duration timeout) throws InterruptedException {
        return queue.take(timeout).map(Item::new);
    }
}
