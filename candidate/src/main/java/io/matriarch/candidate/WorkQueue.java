package io.matriarch.candidate;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A persistent queue of work items. Items are delivered in the order in which they were added, each to one consumer at a time. An item is
 * delivered again if its consumer returns it or dies, so work may be done more than once. The cost of an item does not depend on the length
 * of the queue. Thread-safe.
 */
public final class WorkQueue {
    private static final long FIRST_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** Limits the delay when the first idle consumer is paused or cut off, or a watch is lost. */
    private static final long MAX_POLL_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The time for which a list of available items serves further takes. */
    private static final long LIST_REUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Paths up to this size fit into the room that {@link Limits#content} reserves in a request. */
    private static final int SHORT_PATH_BYTES = 200;
    /** Further idle threads of a session wait in the process, because each handover lists all idle consumers. */
    private static final int MAX_IDLE_THREADS = 32;
    /** Further threads of a session wait for their turn to claim, so that their lists do not delay a lease renewal. */
    private static final int MAX_CLAIMING_THREADS = 8;
    /** Beyond this many times the capacity of the head, claimed items go to the overflow. */
    private static final int CLAIMED_HEADS = 2;

    private final ElectionSession session;
    private final QueueLayout layout;
    private final BlockingRequests calls;
    private final Receipts receipts;
    private final QueueBacklog backlog;

    /** Items that were available at {@link #listedNanos}, oldest first. Guards both. */
    private final Deque<Available> available = new ArrayDeque<>();

    private long listedNanos;
    private volatile boolean hasSeenHead;

    /** @param isOverflow the head has no room for another claimed item */
    private record Available(String name, boolean isOverflow) {}

    WorkQueue(ElectionSession session, String path) {
        this.session = session;
        this.layout = new QueueLayout(path);
        this.calls = new BlockingRequests(session);
        this.receipts = new Receipts(session, layout.receipts());
        this.backlog = new QueueBacklog(session, layout);
    }

    /** An item that no other consumer gets until it is {@linkplain #done done}, closed, or its session ends. */
    public final class Item implements AutoCloseable {
        private final QueueClaim claim;

        private Item(QueueClaim claim) {
            this.claim = claim;
        }

        /** The id with which it was added. */
        public String id() {
            return QueueLayout.idOf(claim.name());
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
            try {
                return claim.complete();
            } catch (KeeperException e) {
                throw refused(e);
            }
        }

        /**
         * Returns the item to the queue unless it is done. Other items are delivered during the delay. It ends early if this session
         * ends. Does not wait.
         */
        public void retryAfter(Duration delay) {
            release(Deadline.nanos(Objects.requireNonNull(delay, "delay")));
        }

        /**
         * Returns the item to the queue unless it is done: at once after its first delivery, 200 ms after the second, and then with a delay
         * that doubles up to one minute. Does not wait.
         */
        @Override
        public void close() {
            release(backoffNanos(deliveries()));
        }

        private void release(long delayNanos) {
            if (claim.release(delayNanos) && delayNanos == 0) {
                setAvailable(List.of());
            }
        }
    }

    static long backoffNanos(int deliveries) {
        return deliveries < 2 ? 0 : Math.min(MAX_BACKOFF_NANOS, FIRST_BACKOFF_NANOS << Math.min(deliveries - 2, 16));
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
        if (Objects.requireNonNull(id, "id").indexOf('/') >= 0) {
            throw new IllegalArgumentException("an id must contain no slash: " + id);
        }
        String prefix = QueueLayout.newPrefix(id);
        int pathBytes = Limits.bytes(Limits.path(layout.items() + "/" + prefix));
        // The transaction that moves an item from the backlog names two paths.
        byte[] checked = Limits.content(content, pathBytes <= SHORT_PATH_BYTES ? pathBytes : 2 * pathBytes);
        try {
            boolean isAdded = false;
            while (!isAdded) {
                String path = backlog.parentFor(calls, prefix) + "/" + prefix;
                isAdded = create(Op.create(path, checked, session.acl(), CreateMode.PERSISTENT_SEQUENTIAL));
            }
        } catch (KeeperException e) {
            throw refused(e);
        }
    }

    /** Returns false if the parent is missing. */
    private boolean create(Op item) throws KeeperException, InterruptedException {
        try {
            return receipts.apply(item, Code.NONODE);
        } catch (KeeperException.NoAuthException e) {
            // Layout version 1 required only the permission to create items.
            boolean isCreated = calls.multi(List.of(item)).isOk(Code.NONODE);
            session.warn("This client may not create znodes under " + layout.receipts()
                    + ", so a lost reply can add an item twice. Grant it the permissions CREATE and DELETE there.");
            return isCreated;
        }
    }

    /**
     * Removes the items with this id, except those that a consumer holds or that wait for a retry. Reads the names of all items.
     *
     * @return the number of removed items
     * @throws IllegalStateException if the servers reject a request or the session is closed
     */
    public int remove(String id) throws InterruptedException {
        Objects.requireNonNull(id, "id");
        int removed = 0;
        try {
            // Items move from the buckets to the head, so this order misses none.
            for (String bucket : bucketPaths(false)) {
                for (String name : withId(id, bucket)) {
                    removed += receipts.apply(Op.delete(bucket + "/" + name, -1), Code.NONODE) ? 1 : 0;
                }
            }
            for (String name : withId(id, layout.items())) {
                removed += removeUnclaimed(name) ? 1 : 0;
            }
        } catch (KeeperException e) {
            throw refused(e);
        }
        return removed;
    }

    private List<String> bucketPaths(boolean includesClaimed) throws KeeperException, InterruptedException {
        List<String> paths = new ArrayList<>(backlog.overflowPaths(calls, includesClaimed, null));
        paths.addAll(backlog.bucketPaths(calls));
        return paths;
    }

    private List<String> withId(String id, String parent) throws KeeperException, InterruptedException {
        return QueueLayout.inOrder(calls.children(parent)).stream()
                .filter(name -> QueueLayout.idOf(name).equals(id))
                .toList();
    }

    /** Claims the item and deletes it in one transaction. */
    private boolean removeUnclaimed(String name) throws KeeperException, InterruptedException {
        if (calls.exists(layout.taken()) == null) {
            calls.make(layout.taken(), new byte[0]);
        }
        String mark = layout.taken() + "/" + name;
        return receipts.apply(
                List.of(
                        Op.create(mark, new byte[0], session.acl(), CreateMode.EPHEMERAL),
                        Op.delete(layout.items() + "/" + name, -1),
                        Op.delete(mark, -1)),
                Code.NODEEXISTS,
                Code.NONODE);
    }

    /**
     * Returns the number of items, including those that consumers hold. The result is approximate while the queue changes.
     *
     * @throws IllegalStateException if the servers reject a request or the session is closed
     */
    public long size() throws InterruptedException {
        try {
            long size = QueueLayout.inOrder(calls.children(layout.items())).size();
            for (String bucket : bucketPaths(true)) {
                Stat stat = calls.exists(bucket);
                size += stat == null ? 0 : stat.getNumChildren();
            }
            return size;
        } catch (KeeperException e) {
            throw refused(e);
        }
    }

    /**
     * Waits for an item, and returns empty after the timeout, also while the servers are unreachable. An available item is returned even
     * with a timeout of zero: the attempt gets up to 3 seconds while the servers are reachable.
     *
     * @throws IllegalStateException if the servers reject a request or have lost their data, or the session is closed
     */
    public Optional<Item> take(Duration timeout) throws InterruptedException {
        TimeLimit limit = new TimeLimit(session, timeout);
        try {
            Optional<Item> item = claimInTurn(limit, null);
            return item.isPresent() || limit.isOver() ? item : awaitInTurn(limit);
        } catch (KeeperException.RequestTimeoutException e) {
            return Optional.empty();
        } catch (KeeperException e) {
            throw refused(e);
        }
    }

    private Optional<Item> awaitInTurn(TimeLimit limit) throws KeeperException, InterruptedException {
        try (LockWaiters.Ticket ticket =
                session.services().lockWaiters().join("idle " + layout.path(), MAX_IDLE_THREADS)) {
            if (!ticket.awaitTurn(limit)) {
                return Optional.empty();
            }
            ticket.queued();
            return await(calls.within(limit), limit);
        }
    }

    private Optional<Item> claimInTurn(TimeLimit limit, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        try (LockWaiters.Ticket ticket =
                session.services().lockWaiters().join("claim " + layout.path(), MAX_CLAIMING_THREADS)) {
            return ticket.awaitTurn(limit) ? claimNext(calls.within(limit), scope) : Optional.empty();
        }
    }

    private Optional<Item> await(BlockingRequests limited, TimeLimit limit)
            throws KeeperException, InterruptedException {
        try (IdleConsumer place = new IdleConsumer(session, layout);
                ChangeSignal signal = new ChangeSignal(session)) {
            boolean isFirst = false;
            boolean hasChanged = true;
            do {
                isFirst = isFirst || (hasChanged && place.advance(limited, signal.scope()));
                Optional<Item> item = Optional.empty();
                if (isFirst || !hasChanged) {
                    item = claimInTurn(limit, isFirst ? signal.scope() : null);
                }
                if (item.isPresent()) {
                    return item;
                }
                hasChanged = signal.await(Math.min(limit.remainingNanos(), pollNanos()));
            } while (!limit.isOver());
            return Optional.empty();
        }
    }

    /** At most half a session timeout, because restarted servers keep the idle consumers of former sessions for a whole one. */
    private long pollNanos() {
        ZooKeeper client = session.keeper().present();
        int granted = client == null ? 0 : client.getSessionTimeout();
        int millis = granted > 0 ? granted : session.requestedTimeoutMillis();
        return Math.min(MAX_POLL_NANOS, TimeUnit.MILLISECONDS.toNanos(millis) / 2);
    }

    /** Claims the oldest available item. If there is none, {@code scope} watches for one. */
    private Optional<Item> claimNext(BlockingRequests limited, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        String refusal = session.dataLoss().refusal();
        if (refusal != null) {
            throw new IllegalStateException(refusal);
        }
        Available next = nextAvailable();
        while (true) {
            if (next == null) {
                List<Available> listed = list(limited, scope);
                if (listed.isEmpty()) {
                    return Optional.empty();
                }
                backlog.itemAvailable();
                next = listed.get(0);
                setAvailable(listed.subList(1, listed.size()));
            }
            Optional<QueueClaim> claim = next.isOverflow
                    ? OverflowClaim.tryClaim(session, limited, layout, next.name)
                    : HeadClaim.tryClaim(session, limited, layout, next.name);
            if (claim.isPresent()) {
                return Optional.of(deliver(claim.get()));
            }
            next = null; // another consumer is ahead, probably by more than one item
        }
    }

    private Item deliver(QueueClaim claim) {
        try {
            session.requireRisingToken(claim.fencingToken());
        } catch (IllegalStateException e) {
            claim.release(0);
            throw e;
        }
        return new Item(claim);
    }

    private List<Available> list(BlockingRequests limited, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        while (true) {
            boolean isExpected = hasSeenHead; // before the request, which another thread's creation could overtake
            List<String> head = limited.children(layout.items(), scope).orElse(null);
            if (head == null) {
                if (isExpected) {
                    session.warn(layout.items()
                            + " was deleted, and any items in it are lost. The queue continues with new items.");
                }
                limited.make(layout.items(), new byte[0]);
                continue;
            }
            hasSeenHead = true;
            List<String> items = QueueLayout.inOrder(head);
            Set<String> taken = new HashSet<>(
                    items.isEmpty()
                            ? List.of()
                            : limited.children(layout.taken(), scope).orElse(List.of()));
            List<Available> found = unclaimed(items, taken);
            boolean hasMoved = backlog.recoverOverflow(limited, head, found.size(), scope)
                    || backlog.refillIfLow(limited, head, found.size(), scope);
            if (!hasMoved || !found.isEmpty()) {
                return found;
            }
        }
    }

    private static List<Available> unclaimed(List<String> items, Set<String> taken) {
        List<String> claimed = items.stream().filter(taken::contains).toList();
        int count = claimed.size();
        int bytes = Limits.listBytes(claimed);
        List<Available> found = new ArrayList<>();
        for (String name : items) {
            if (!taken.contains(name)) {
                // Assumes that each item is still claimed when the next one is taken.
                count++;
                bytes += Limits.bytes(name);
                found.add(new Available(
                        name,
                        count > CLAIMED_HEADS * QueueBacklog.CAPACITY
                                || bytes > CLAIMED_HEADS * QueueBacklog.LIST_BYTES));
            }
        }
        return found;
    }

    private @Nullable Available nextAvailable() {
        synchronized (available) {
            return System.nanoTime() - listedNanos < LIST_REUSE_NANOS ? available.poll() : null;
        }
    }

    private void setAvailable(List<Available> items) {
        synchronized (available) {
            available.clear();
            available.addAll(items);
            listedNanos = System.nanoTime();
        }
    }

    private IllegalStateException refused(KeeperException e) {
        String where = e.getPath() == null ? layout.items() : e.getPath();
        return new IllegalStateException("the queue at " + where + ": " + ResultCodes.text(e.code()), e);
    }
}
