package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.znode.QueuePosition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * The position of a queue's consumers, read with two small requests. It spares a consumer from listing the head again.
 *
 * <p>An <em>epoch</em> is a period in which no item returns to the queue. Each completion raises the version of the marks' parent in the
 * transaction that deletes its mark. Every other deletion of a mark ends the epoch: a return, a session expiry, a removal, an overflow
 * claim, or a completion by release 0.3.0. Their number only grows, so none can hide another.
 *
 * <p>A claim writes its epoch and the number of its item into the head, if all older items are claimed or gone. That statement holds for
 * the rest of the epoch. It only selects the item to try: the mark alone makes a claim exclusive.
 *
 * @param epoch empty if it is unknown
 * @param lastClaimed all items up to this sequence number are claimed or gone; empty if no claim of this epoch says so
 */
record ClaimProgress(String epoch, String lastClaimed) {
    static final ClaimProgress UNKNOWN = new ClaimProgress("", "");

    /** @param knownEpoch the result of an earlier read, or an empty string. Confirming it takes one request less. */
    static ClaimProgress read(BlockingRequests calls, QueueLayout layout, String knownEpoch)
            throws KeeperException, InterruptedException {
        Stat taken = calls.exists(layout.taken());
        BlockingRequests.Znode head =
                taken == null ? null : calls.read(layout.items()).orElse(null);
        // Without an epoch, consumers write to neither znode, so a user's data stays.
        if (taken == null
                || head == null
                || taken.getDataLength() > 0
                || !QueuePosition.matches(layout.items(), head.content())) {
            return UNKNOWN;
        }
        // The cversion counts both the creations and the deletions of children.
        int twiceUncounted = taken.getCversion() - taken.getNumChildren() - 2 * taken.getVersion();
        String epoch =
                Long.toHexString(Math.max(head.stat().getCzxid(), taken.getCzxid())) + ":" + twiceUncounted + ":";
        if (!epoch.equals(knownEpoch) && mayHaveOverflow(calls, layout)) {
            return UNKNOWN;
        }
        String written = head.text();
        return new ClaimProgress(epoch, written.startsWith(epoch) ? written.substring(epoch.length()) : "");
    }

    /** Items come back from the overflow without the deletion of a mark, so no epoch starts while it is in use. */
    private static boolean mayHaveOverflow(BlockingRequests calls, QueueLayout layout)
            throws KeeperException, InterruptedException {
        try {
            Stat overflow = calls.exists(layout.overflow());
            return overflow != null && overflow.getNumChildren() > 0;
        } catch (KeeperException.NoAuthException e) {
            return true;
        }
    }

    /** Returns whether {@link #countCompletion} would overwrite no data. */
    static boolean mayCountCompletion(BlockingRequests calls, QueueLayout layout)
            throws KeeperException, InterruptedException {
        try {
            Stat taken = calls.exists(layout.taken());
            return taken != null && taken.getDataLength() == 0;
        } catch (KeeperException.NoAuthException e) {
            return false;
        }
    }

    /** The operation that keeps the epoch going when a completion deletes its mark. */
    static Op countCompletion(QueueLayout layout) {
        return Op.setData(layout.taken(), new byte[0], -1);
    }

    /** The operations that end the epoch, so that all consumers list the head again. */
    static List<Op> endEpoch(QueueLayout layout, List<ACL> acl) {
        String tick = layout.taken() + "/epoch";
        return List.of(Op.create(tick, new byte[0], acl, CreateMode.EPHEMERAL), Op.delete(tick, -1));
    }

    /** The operation that publishes a claim of the oldest available item in this epoch. None if its name has no number. */
    List<Op> advanceTo(QueueLayout layout, String name) {
        byte[] position = (epoch + QueueLayout.numberOf(name)).getBytes(StandardCharsets.US_ASCII);
        return QueuePosition.matches(layout.items(), position)
                ? List.of(Op.setData(layout.items(), position, -1))
                : List.of();
    }

    boolean isKnown() {
        return !epoch.isEmpty();
    }

    /** Returns whether the item is known to be claimed or gone. */
    boolean covers(String name) {
        return QueueLayout.numberOf(name).compareTo(lastClaimed) <= 0;
    }
}
