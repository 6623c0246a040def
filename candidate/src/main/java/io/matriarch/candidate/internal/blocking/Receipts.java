package io.matriarch.candidate.internal.blocking;

import io.matriarch.candidate.internal.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;

/**
 * Applies a transaction exactly once although its reply may be lost. The transaction also creates a receipt, a znode with a unique name, so
 * a retry fails if an earlier attempt was applied. The receipt is persistent and thus settles the question after a session expiry too.
 *
 * <p>The caller deletes its receipt when it knows the outcome, or leaves that to the next write of a {@linkplain WriteBursts burst}. One
 * that a crash has left behind is deleted by a later caller.
 */
public final class Receipts {
    /** Far longer than any outage that a caller sits out, and than any plausible clock error. */
    static final Duration ABANDONED_AFTER = Duration.ofDays(7);
    /** One call in this many looks for abandoned receipts. */
    private static final int SWEEP_ODDS = 1000;

    private static final String PREFIX = "receipt-";

    private final Session session;
    private final BlockingRequests calls;
    private final WriteBursts bursts;
    private final String parent;
    private final Supplier<byte[]> parentContent;

    public Receipts(Session session, String parent) {
        this(session, parent, () -> new byte[0], WriteBursts.of(session));
    }

    /** @param parentContent the content with which a missing parent is created */
    public Receipts(Session session, String parent, Supplier<byte[]> parentContent, WriteBursts bursts) {
        this.bursts = bursts;
        this.parentContent = parentContent;
        this.session = session;
        this.calls = new BlockingRequests(session);
        this.parent = parent;
    }

    /** Returns whether the transaction was applied. Throws unless it was or failed with one of the {@code expected} codes. */
    public boolean apply(Op op, Code... expected) throws KeeperException, InterruptedException {
        return apply(List.of(op), expected);
    }

    public boolean apply(List<Op> ops, Code... expected) throws KeeperException, InterruptedException {
        return attempt(ops, session.services().cleanup()::deleteUnique).isOk(expected);
    }

    /** As {@link #apply}, but keeps the receipt if a burst is running. The request needs room for the path of a second receipt. */
    public boolean applyInBurst(Op op, Code... expected) throws KeeperException, InterruptedException {
        Optional<BlockingRequests.Outcome> outcome = attemptAfterPrevious(op);
        return (outcome.isPresent() ? outcome.get() : attempt(List.of(op), this::dispose)).isOk(expected);
    }

    /**
     * Sends a transaction that also deletes the previous receipt of the burst. Returns empty, and applies nothing, if there is no such
     * receipt or this client may not delete it.
     */
    public Optional<BlockingRequests.Outcome> attemptAfterPrevious(Op op) throws KeeperException, InterruptedException {
        String previous = bursts.takeReceipt(parent);
        if (previous == null) {
            return Optional.empty();
        }
        boolean mayRemain = true;
        try {
            BlockingRequests.Outcome outcome = attempt(List.of(op, Op.delete(previous, -1)), this::dispose);
            boolean hasDeletionFailed = outcome.failedOp() == 1;
            mayRemain = outcome.code() != Code.OK && !hasDeletionFailed;
            return hasDeletionFailed ? Optional.empty() : Optional.of(outcome);
        } finally {
            if (mayRemain) {
                dispose(previous);
            }
        }
    }

    private void dispose(String receipt) {
        bursts.dispose(parent, receipt);
    }

    /**
     * Returns the outcome of the transaction, which is OK if any attempt was applied. A failed operation has its index in {@code ops}.
     *
     * @param dispose receives the receipt of an applied transaction, and must see to its deletion
     */
    private BlockingRequests.Outcome attempt(List<Op> ops, Consumer<String> dispose)
            throws KeeperException, InterruptedException {
        if (ThreadLocalRandom.current().nextInt(SWEEP_ODDS) == 0) {
            sweep(Instant.now());
        }
        String receipt = parent + "/" + PREFIX + UUID.randomUUID();
        List<Op> all = new ArrayList<>();
        all.add(Op.create(receipt, new byte[0], session.acl(), CreateMode.PERSISTENT));
        all.addAll(ops);
        boolean isSettled = false;
        try {
            BlockingRequests.Outcome outcome = calls.multi(all);
            while (outcome.failedAt(0, Code.NONODE)) {
                calls.make(parent, parentContent.get());
                outcome = calls.multi(all);
            }
            isSettled = true;
            if (outcome.code() == Code.OK || outcome.failedAt(0, Code.NODEEXISTS)) {
                dispose.accept(receipt);
                return new BlockingRequests.Outcome(Code.OK, -1, outcome.wasRetried());
            }
            return new BlockingRequests.Outcome(
                    outcome.code(), Math.max(-1, outcome.failedOp() - 1), outcome.wasRetried());
        } finally {
            if (!isSettled) {
                session.services().cleanup().deleteUnique(receipt);
            }
        }
    }

    /** Deletes the receipts that are abandoned at {@code now}. */
    public void sweep(Instant now) throws InterruptedException {
        try {
            for (String name : calls.children(parent)) {
                Stat stat = name.startsWith(PREFIX) ? calls.exists(parent + "/" + name) : null;
                if (stat != null
                        && Instant.ofEpochMilli(stat.getCtime())
                                .plus(ABANDONED_AFTER)
                                .isBefore(now)) {
                    session.services().cleanup().deleteUnique(parent + "/" + name);
                }
            }
        } catch (KeeperException e) {
            // A client that may only write leaves the sweep to others.
        }
    }
}
