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
 * <p>An item wakes one idle consumer. The others check the queue every 5 seconds, or twice per session timeout if that is shorter. The cost
 * of an item does not depend on the length of the queue: beyond 1,000 items, new ones wait in a backlog of buckets. The whole queue is in
 * the servers' memory. Order and IDs are correct for the first 2^31 items of a path, after which its sequence counter is exhausted; switch
 * to a new path before that. Beyond 32 idle threads of one session, further ones wait in the process.
 *
 * <p>Any number of items can be claimed or wait for a retry. Beyond 2,000 of them, or fewer with long IDs, a claim moves its item to
 * {@code PATH/overflow}, for which the consumer needs CREATE on {@code PATH}. Such an item goes to the end of the queue when it is
 * returned. {@code size()} counts it only with READ on {@code PATH/overflow}.
 *
 * <p>Deleting {@code PATH/items} or {@code PATH/overflow} deletes items; undoing that deletion loses none. Deleting a claim returns its
 * item to the queue. Consumers warn if all items are deleted.
 *
 * <p>A producer needs READ on {@code PATH/items}, and CREATE and DELETE on {@code PATH/receipts}. Without the first it cannot use the
 * backlog. Without the second it logs a warning, and a lost reply can add an item twice. A receipt shows whether a write without a reply
 * was applied. It is deleted at once. One that a crash leaves behind is deleted by later writes after a week.
 *
 * <h2>Sharing a queue with 0.1.0-SNAPSHOT builds</h2>
 *
 * <p>In builds without {@code PATH/overflow}, claims and retry delays stay in {@code PATH/items}, which holds 768 KiB of names, or about
 * 12,000 short IDs. When these fill it, current consumers report a problem. Consumers of those builds that use the backlog stop at about
 * 4,000 without a report. Only a current consumer recovers the items that an ended session has left in {@code PATH/overflow}. Before a
 * rollback, wait until that znode has no children.
 *
 * <p>The earliest builds have no backlog. They take items only from the first 1,000 of a queue. A current producer or consumer moves the
 * backlog forward for them as long as its session is open. Upgrade consumers first if the producers are short-lived. Their deliveries are
 * not counted, and they return items without a delay. A queue to which they have added more than about 16,000 items needs a larger
 * {@code -Djute.maxbuffer} on the consumers until it has drained.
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
