package io.matriarch.candidate;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/**
 * A consumer's exclusive hold on one item of a {@link WorkQueue}: an ephemeral znode with a random token as its content. It belongs to one
 * session and never moves to a later one. Thread-safe.
 */
final class QueueClaim {
    private final ElectionSession session;
    private final ZooKeeper client;
    private final String name;
    private final String item;
    private final String mark;
    private final byte[] token = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);

    private volatile byte[] content = new byte[0];
    private volatile long fencingToken;
    private volatile int deliveries;
    private final AtomicBoolean isOver = new AtomicBoolean();
    /** An earlier completion may have been applied. */
    private volatile boolean mayBeCompleted;

    private QueueClaim(ElectionSession session, ZooKeeper client, QueueLayout layout, String name) {
        this.session = session;
        this.client = client;
        this.name = name;
        this.item = layout.items() + "/" + name;
        this.mark = layout.taken() + "/" + name;
    }

    /** Empty if another consumer has the item, it is gone, or the session has expired. Leaves nothing behind unless it succeeds. */
    static Optional<QueueClaim> tryClaim(
            ElectionSession session, BlockingRequests calls, QueueLayout layout, String name)
            throws KeeperException, InterruptedException {
        QueueClaim claim = new QueueClaim(session, calls.client(), layout, name);
        boolean isSettled = false;
        try {
            Attempt attempt = claim.acquire(calls.on(claim.client), layout);
            isSettled = attempt != Attempt.ORPHANED;
            return attempt == Attempt.CLAIMED ? Optional.of(claim) : Optional.empty();
        } catch (KeeperException.SessionExpiredException e) {
            return Optional.empty();
        } finally {
            if (!isSettled) {
                session.services().cleanup().deleteIfOwned(claim.client, claim.mark, claim::isToken);
            }
        }
    }

    private enum Attempt {
        CLAIMED,
        LOST,
        /** The mark may exist although its item is gone. */
        ORPHANED
    }

    private Attempt acquire(BlockingRequests calls, QueueLayout layout) throws KeeperException, InterruptedException {
        // A child that is created and deleted at once counts the delivery in the item's cversion, without rewriting its
        // content.
        Op createMark = Op.create(mark, token, session.acl(), CreateMode.EPHEMERAL);
        String tick = item + "/delivery";
        List<Op> ops = List.of(
                createMark, Op.create(tick, new byte[0], session.acl(), CreateMode.PERSISTENT), Op.delete(tick, -1));
        BlockingRequests.Outcome outcome = calls.multi(ops);
        if (outcome.failedAt(0, Code.NONODE)) {
            calls.make(layout.taken(), new byte[0]);
            outcome = calls.multi(ops);
        }
        boolean isCounted = outcome.code() != Code.NOAUTH || outcome.failedOp() == 0;
        if (!isCounted) {
            outcome = calls.multi(List.of(createMark, Op.check(item, -1))); // the item's ACL allows only reading
        }
        if (!outcome.isOk(Code.NODEEXISTS, Code.NONODE) && !outcome.wasRetried()) {
            return Attempt.LOST;
        }
        BlockingRequests.Znode read = calls.read(item).orElse(null);
        if (read == null) {
            return Attempt.ORPHANED;
        }
        fencingToken = read.stat().getPzxid(); // the zxid of the claim
        if (outcome.wasRetried() || !isCounted) {
            BlockingRequests.Znode found = calls.read(mark).orElse(null);
            if (found == null || !isToken(found.content())) {
                return Attempt.LOST;
            }
            fencingToken = found.stat().getCzxid();
        }
        content = read.content();
        deliveries = Math.max(1, read.stat().getCversion() / 2);
        return Attempt.CLAIMED;
    }

    private boolean isToken(byte[] found) {
        return Arrays.equals(found, token);
    }

    String name() {
        return name;
    }

    byte[] content() {
        return content;
    }

    long fencingToken() {
        return fencingToken;
    }

    int deliveries() {
        return deliveries;
    }

    /** Deletes the item. Returns false if the claim has ended before. */
    boolean complete() throws KeeperException, InterruptedException {
        if (isOver.get()) {
            return false;
        }
        boolean wasAttempted = mayBeCompleted;
        mayBeCompleted = true;
        try {
            BlockingRequests.Outcome outcome =
                    new BlockingRequests(session).on(client).multi(List.of(Op.delete(mark, -1), Op.delete(item, -1)));
            boolean isDone = outcome.isOk(Code.NONODE) || outcome.wasRetried() || wasAttempted;
            isOver.set(true);
            return isDone;
        } catch (KeeperException.SessionExpiredException e) {
            isOver.set(true);
            return false;
        }
    }

    /** Ends the claim after a delay, during which no consumer gets the item. Does not block. Returns false if it had ended. */
    boolean release(long delayNanos) {
        Cleanup cleanup = session.services().cleanup();
        if (!isOver.compareAndSet(false, true)) {
            return false;
        }
        if (delayNanos == 0) {
            cleanup.deleteHeld(client, mark, this::isToken);
        } else {
            session.later(delayNanos, () -> cleanup.deleteIfOwned(client, mark, this::isToken));
        }
        return true;
    }
}
