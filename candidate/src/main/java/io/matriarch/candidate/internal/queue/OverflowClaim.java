package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;

/**
 * A claim that moves its item from the head of the queue into one of the session's {@link OverflowBuckets}. Consumers use it when the head
 * has many claimed items, so that the head stays short and has room for other items. Thread-safe.
 */
final class OverflowClaim implements QueueClaim {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The number of paths in the transaction that claims an item. */
    private static final int PATHS = 5;

    private final Session session;
    private final OverflowBuckets buckets;
    private final OverflowBuckets.Bucket bucket;
    private final String name;
    private final String item;
    private final byte[] content;
    private final AtomicBoolean isOver = new AtomicBoolean();

    private volatile long fencingToken;
    /** An earlier completion may have been applied. */
    private volatile boolean mayBeCompleted;

    private OverflowClaim(Session session, OverflowBuckets.Bucket bucket, String name, byte[] content) {
        this.session = session;
        this.buckets = OverflowBuckets.of(session);
        this.bucket = bucket;
        this.name = name;
        this.item = bucket.path + "/" + name;
        this.content = content;
    }

    /** As {@link HeadClaim#tryClaim}, which it falls back to if the item cannot be moved. */
    static Optional<QueueClaim> tryClaim(Session session, BlockingRequests calls, QueueLayout layout, String name)
            throws KeeperException, InterruptedException {
        String source = layout.items() + "/" + name;
        Stat stat = calls.exists(source);
        BlockingRequests.Copy copy =
                calls.copy(List.of(source)).map(copies -> copies.get(0)).orElse(null);
        if (stat == null || copy == null) {
            return Optional.empty();
        }
        if (copy.content().length > Limits.maxContentBytes(PATHS * Limits.bytes(source))) {
            return HeadClaim.tryClaim(session, calls, layout, name, List.of(), _ -> false);
        }
        String counted = QueueLayout.movedName(name, QueueLayout.deliveriesOf(name, stat) + 1);
        OverflowBuckets.Bucket bucket = OverflowBuckets.of(session).reserve(layout, calls.client(), counted);
        OverflowClaim claim = new OverflowClaim(session, bucket, counted, copy.content());
        boolean isSettled = false;
        try {
            boolean isClaimed = claim.acquire(calls.on(bucket.client), name, copy);
            isSettled = true;
            if (!isClaimed) {
                claim.buckets.free(bucket, counted);
            }
            return isClaimed ? Optional.of(claim) : Optional.empty();
        } catch (KeeperException.SessionExpiredException e) {
            claim.buckets.abandon(bucket);
            return Optional.empty();
        } catch (KeeperException.NoAuthException e) {
            return HeadClaim.tryClaim(session, calls, layout, name, List.of(), _ -> false);
        } finally {
            if (!isSettled) {
                claim.undo();
            }
        }
    }

    private boolean acquire(BlockingRequests calls, String headName, BlockingRequests.Copy copy)
            throws KeeperException, InterruptedException {
        QueueLayout layout = bucket.layout;
        if (!bucket.isCreated) {
            calls.make(layout.taken(), new byte[0]);
            // The owner first, or another consumer would take the bucket for abandoned.
            calls.create(bucket.owner, new byte[0], CreateMode.EPHEMERAL);
            calls.make(bucket.path, new byte[0]);
            bucket.isCreated = true;
        }
        String mark = layout.taken() + "/" + headName;
        BlockingRequests.Outcome outcome = calls.multi(List.of(
                Op.create(mark, new byte[0], session.acl(), CreateMode.EPHEMERAL), // fails if a consumer has the item
                Op.delete(mark, -1),
                Op.delete(layout.items() + "/" + headName, -1),
                Op.check(bucket.owner, -1),
                Op.create(item, content, QueueBacklog.aclOf(session, copy), CreateMode.PERSISTENT)));
        if (outcome.failedAt(0, Code.NONODE)) {
            calls.make(layout.taken(), new byte[0]);
        } else if (outcome.failedAt(3, Code.NONODE) || outcome.failedAt(4, Code.NONODE)) {
            buckets.abandon(bucket);
        }
        Stat stat = outcome.isOk(Code.NODEEXISTS, Code.NONODE) || outcome.wasRetried() ? calls.exists(item) : null;
        fencingToken = stat == null ? 0 : stat.getCzxid();
        return stat != null;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public byte[] content() {
        return content;
    }

    @Override
    public long fencingToken() {
        return fencingToken;
    }

    @Override
    public int deliveries() {
        return QueueLayout.deliveriesOf(name, new Stat());
    }

    @Override
    public boolean complete() throws KeeperException, InterruptedException {
        if (isOver.get()) {
            return false;
        }
        boolean wasAttempted = mayBeCompleted;
        mayBeCompleted = true;
        boolean isDone = false;
        try {
            BlockingRequests.Outcome outcome = new BlockingRequests(session)
                    .on(bucket.client)
                    .multi(List.of(Op.check(bucket.owner, -1), Op.delete(item, -1)));
            isDone = outcome.isOk(Code.NONODE) || (outcome.failedOp() == 1 && (outcome.wasRetried() || wasAttempted));
        } catch (KeeperException.SessionExpiredException e) {
            buckets.abandon(bucket);
        }
        if (isOver.compareAndSet(false, true)) {
            buckets.free(bucket, name);
        }
        return isDone;
    }

    @Override
    public boolean release(long delayNanos) {
        if (!isOver.compareAndSet(false, true)) {
            return false;
        }
        returnAfter(delayNanos, true);
        return true;
    }

    @Override
    public void undo() {
        returnAfter(0, false);
    }

    private void returnAfter(long delayNanos, boolean wasDelivered) {
        session.later(delayNanos, () -> buckets.returns().execute(() -> returnToQueue(wasDelivered)));
    }

    /** A delivered item goes to the end of the queue, because the head may have no room for it anymore. */
    private void returnToQueue(boolean wasDelivered) {
        QueueBacklog backlog = new QueueBacklog(session, bucket.layout);
        BlockingRequests calls = new BlockingRequests(session);
        try {
            // A transaction, unlike a read, is ordered after a claim that was interrupted.
            while (calls.multi(List.of(Op.check(item, -1))).isOk(Code.NONODE)) {
                if (wasDelivered
                        ? backlog.moveToEnd(calls, item, name)
                        : backlog.moveBack(calls, item, QueueLayout.movedName(name, deliveries() - 1))) {
                    break;
                }
            }
            buckets.free(bucket, name);
        } catch (KeeperException e) {
            session.warnings()
                    .failure(
                            e.code(),
                            "returning an item to the queue at " + bucket.layout.path() + ": "
                                    + ResultCodes.text(e.code()));
            returnAfter(RETRY_NANOS, wasDelivered);
        } catch (InterruptedException e) {
            returnAfter(RETRY_NANOS, wasDelivered);
        } catch (IllegalStateException e) {
            // The session is closed. Another consumer recovers the bucket.
        }
    }
}
