package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.LockWaiters;
import io.matriarch.candidate.internal.blocking.Receipts;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.blocking.WriteBursts;
import io.matriarch.candidate.internal.session.ChangeSignal;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Adds, claims and removes the items of a work queue. {@link QueueLayout} describes its znodes. Thread-safe. */
public final class PersistentQueue {
    private static final long FIRST_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** Limits the delay when the first idle consumer is paused or cut off, or a watch is lost. */
    private static final long MAX_POLL_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Paths up to this size fit into the room that {@link Limits#content} reserves in a request. */
    private static final int SHORT_PATH_BYTES = 200;
    /** Further idle threads of a session wait in the process, because each handover lists all idle consumers. */
    private static final int MAX_IDLE_THREADS = 32;
    /** Further threads of a session wait for their turn to claim, so that their lists do not delay a lease renewal. */
    private static final int MAX_CLAIMING_THREADS = 8;

    private final Session session;
    private final QueueLayout layout;
    private final BlockingRequests calls;
    private final WriteBursts bursts;
    private final Receipts receipts;
    private final QueueBacklog backlog;
    private final LongSupplier clock;
    private final ClaimBackoff backoff = new ClaimBackoff();
    private final AtomicBoolean isRefillScheduled = new AtomicBoolean();

    private volatile AvailableItems available = AvailableItems.none();
    /** The last list had at most one item. The next is probably as short, and not worth reading the progress for. */
    private volatile boolean isDrained;

    private volatile boolean hasSeenHead;

    public PersistentQueue(Session session, String path) {
        this(session, path, System::nanoTime);
    }

    /** @param clock measures the age of a list of items, in nanoseconds */
    PersistentQueue(Session session, String path, LongSupplier clock) {
        this(session, path, clock, WriteBursts.of(session));
    }

    PersistentQueue(Session session, String path, LongSupplier clock, WriteBursts bursts) {
        this.bursts = bursts;
        this.session = session;
        this.clock = clock;
        this.layout = new QueueLayout(path);
        this.calls = new BlockingRequests(session);
        this.receipts = new Receipts(session, layout.receipts(), () -> new byte[0], bursts);
        this.backlog = new QueueBacklog(session, layout);
    }

    /** Removes a claimed item. Returns false if the claim has ended. Calls for one claim must not overlap. */
    public boolean complete(QueueClaim claim) throws InterruptedException {
        try {
            return claim.complete();
        } catch (KeeperException e) {
            throw refused(e);
        }
    }

    /** Returns a claimed item to the queue, with a delay that grows with its deliveries. */
    public void release(QueueClaim claim) {
        release(claim, backoffNanos(claim.deliveries()));
    }

    public void release(QueueClaim claim, long delayNanos) {
        if (claim.release(delayNanos) && delayNanos == 0) {
            available.discard();
        }
    }

    static long backoffNanos(int deliveries) {
        return deliveries < 2 ? 0 : Math.min(MAX_BACKOFF_NANOS, FIRST_BACKOFF_NANOS << Math.min(deliveries - 2, 16));
    }

    /** Adds an item exactly once, even if a reply is lost or the session expires. */
    public void add(String id, byte[] content) throws InterruptedException {
        if (Objects.requireNonNull(id, "id").indexOf('/') >= 0) {
            throw new IllegalArgumentException("an id must contain no slash: " + id);
        }
        String prefix = QueueLayout.newPrefix(id);
        int pathBytes = Limits.bytes(Limits.path(layout.items() + "/" + prefix));
        // The transaction that moves an item from the backlog names two paths.
        byte[] checked = Limits.content(content, pathBytes <= SHORT_PATH_BYTES ? pathBytes : 2 * pathBytes);
        // That limit leaves no room for the path of the previous receipt.
        boolean isSmall = checked.length < Limits.maxContentBytes(3 * pathBytes) / 2;
        bursts.writeStarted(layout.receipts());
        try {
            boolean isAdded = false;
            while (!isAdded) {
                String path = backlog.parentFor(calls, prefix) + "/" + prefix;
                isAdded = create(Op.create(path, checked, session.acl(), CreateMode.PERSISTENT_SEQUENTIAL), isSmall);
            }
            hasSeenHead = true;
        } catch (KeeperException.NodeExistsException e) {
            throw new IllegalStateException("adding to the queue at " + layout.path() + ": " + exhausted(), e);
        } catch (KeeperException e) {
            throw refused(e);
        } finally {
            bursts.writeEnded(layout.receipts());
        }
    }

    private String exhausted() {
        return SequenceNumber.exhausted(layout.items())
                + ". Deleting it deletes the items, so let the consumers finish first";
    }

    /** Returns false if the parent is missing. */
    private boolean create(Op item, boolean isSmall) throws KeeperException, InterruptedException {
        try {
            return isSmall ? receipts.applyInBurst(item, Code.NONODE) : receipts.apply(item, Code.NONODE);
        } catch (KeeperException.NoAuthException e) {
            // A producer needs only the permission to create items.
            boolean isCreated = calls.multi(List.of(item)).isOk(Code.NONODE);
            session.warn("This client may not create znodes under " + layout.receipts()
                    + ", so a lost reply can add an item twice. Grant it the permissions CREATE and DELETE there.");
            return isCreated;
        }
    }

    /** Removes the items with this id, except those that a consumer holds or that wait for a retry. */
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

    /** Returns the number of items, including those that consumers hold. */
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

    /** Waits for an item, and returns empty after the timeout, also while the servers are unreachable. */
    public Optional<QueueClaim> take(Duration timeout) throws InterruptedException {
        TimeLimit limit = new TimeLimit(session, timeout);
        try {
            Optional<QueueClaim> item = claimInTurn(limit, null);
            return item.isPresent() || limit.isOver() ? item : awaitInTurn(limit);
        } catch (KeeperException.RequestTimeoutException e) {
            return Optional.empty();
        } catch (KeeperException e) {
            throw refused(e);
        }
    }

    private Optional<QueueClaim> awaitInTurn(TimeLimit limit) throws KeeperException, InterruptedException {
        try (LockWaiters.Ticket ticket = LockWaiters.of(session).join("idle " + layout.path(), MAX_IDLE_THREADS)) {
            if (!ticket.awaitTurn(limit)) {
                return Optional.empty();
            }
            ticket.queued();
            return await(calls.within(limit), limit);
        }
    }

    private Optional<QueueClaim> claimInTurn(TimeLimit limit, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        try (LockWaiters.Ticket ticket = LockWaiters.of(session).join("claim " + layout.path(), MAX_CLAIMING_THREADS)) {
            return ticket.awaitTurn(limit) ? claimNext(limit, scope) : Optional.empty();
        }
    }

    private Optional<QueueClaim> await(BlockingRequests limited, TimeLimit limit)
            throws KeeperException, InterruptedException {
        try (IdleConsumer place = new IdleConsumer(session, layout);
                ChangeSignal signal = new ChangeSignal(session)) {
            boolean isFirst = false;
            boolean hasChanged = true;
            do {
                if (hasChanged) {
                    isFirst = place.advance(limited, signal.scope());
                }
                Optional<QueueClaim> item = Optional.empty();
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
    private Optional<QueueClaim> claimNext(TimeLimit limit, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        String refusal = session.services().dataLoss().refusal();
        if (refusal != null) {
            throw new IllegalStateException(refusal);
        }
        try {
            return claimOldest(limit, scope);
        } catch (KeeperException | InterruptedException | RuntimeException e) {
            available.discard(); // the item that this thread has tried may still be available
            throw e;
        }
    }

    private Optional<QueueClaim> claimOldest(TimeLimit limit, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        BlockingRequests limited = calls.within(limit);
        AvailableItems items = available;
        AvailableItems.Item next = items.nextIfTrusted();
        AvailableItems.Item lost = null;
        while (true) {
            if (next == null) {
                ClaimProgress progress =
                        isDrained ? ClaimProgress.UNKNOWN : ClaimProgress.read(limited, layout, items.epoch());
                next = items.nextAfter(progress, lost);
                if (next == null) {
                    items = list(limited, progress, scope);
                    next = items.next();
                    available = items;
                    isDrained = items.listedCount() <= 1;
                    if (next == null) {
                        backoff.reset();
                        return Optional.empty();
                    }
                    backlog.itemAvailable();
                }
            }
            long startNanos = System.nanoTime();
            Optional<QueueClaim> claim = tryClaim(limited, items, next);
            if (claim.isPresent()) {
                backoff.won();
                return Optional.of(deliver(claim.get()));
            }
            lost = next;
            next = null;
            // Leaves most of the caller's time for further attempts.
            TimeUnit.NANOSECONDS.sleep(
                    Math.min(backoff.lost(System.nanoTime() - startNanos), limit.remainingNanos() / 4));
        }
    }

    private Optional<QueueClaim> tryClaim(BlockingRequests limited, AvailableItems items, AvailableItems.Item item)
            throws KeeperException, InterruptedException {
        Optional<QueueClaim> claim = item.isOverflow()
                ? OverflowClaim.tryClaim(session, limited, layout, item.name())
                : HeadClaim.tryClaim(
                        session,
                        limited,
                        layout,
                        item.name(),
                        items.progressOps(item, layout, session.acl()),
                        items.completionCheck(layout));
        if (claim.isPresent()) {
            items.claimed(item);
            if (items.hasBacklog() && QueueBacklog.schedulesRefill(item.name())) {
                isRefillScheduled.set(true);
                items.discard();
            }
        }
        return claim;
    }

    private QueueClaim deliver(QueueClaim claim) {
        try {
            session.services().dataLoss().requireRising(claim.fencingToken());
        } catch (IllegalStateException e) {
            claim.undo();
            throw e;
        }
        return claim;
    }

    private AvailableItems list(BlockingRequests limited, ClaimProgress before, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        boolean isScheduled = isRefillScheduled.getAndSet(false);
        while (true) {
            boolean isExpected = hasSeenHead; // before the request, which another thread's creation could overtake
            List<String> head = limited.children(layout.items(), scope).orElse(null);
            if (head == null) {
                if (isExpected) {
                    hasSeenHead = false;
                    session.warn(layout.items()
                            + " was deleted, and any items in it are lost. The queue continues with new items.");
                }
                if (!reviveHead(limited, scope)) {
                    return AvailableItems.none();
                }
                continue;
            }
            hasSeenHead = true;
            List<String> items = QueueLayout.inOrder(head);
            if (!items.isEmpty() && QueueLayout.isUnordered(items.get(items.size() - 1))) {
                session.warn(
                        "The queue at " + layout.path() + " no longer delivers its items in order: " + exhausted());
            }
            Set<String> taken = new HashSet<>(
                    items.isEmpty()
                            ? List.of()
                            : limited.children(layout.taken(), scope).orElse(List.of()));
            AvailableItems found = new AvailableItems(clock, before, items, taken, head.contains(QueueLayout.BACKLOG));
            boolean hasMoved = backlog.recoverOverflow(limited, head, found.listedCount(), scope)
                    || backlog.refillIfLow(limited, head, found.listedCount(), isScheduled, scope);
            if (!hasMoved || found.listedCount() > 0) {
                return found;
            }
        }
    }

    /**
     * Handles a missing head, and returns whether it exists now. A consumer creates the head only for items that it has to recover, so that
     * waiting on an unused queue leaves no znodes. Otherwise {@code scope} watches for its creation.
     */
    private boolean reviveHead(BlockingRequests limited, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        if (!backlog.overflowPaths(limited, true, null).isEmpty()) {
            limited.make(layout.items(), new byte[0]);
            return true;
        }
        limited.requireRoot();
        return scope != null && limited.watch(layout.items(), scope);
    }

    private IllegalStateException refused(KeeperException e) {
        String where = e.getPath() == null ? layout.items() : e.getPath();
        return new IllegalStateException("the queue at " + where + ": " + ResultCodes.text(e.code()), e);
    }
}
