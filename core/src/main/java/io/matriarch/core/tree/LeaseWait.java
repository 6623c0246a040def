package io.matriarch.core.tree;

import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.CreateSessionTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;

/**
 * The time after a restore in which no session can be created, so that the leases of the former sessions run out.
 *
 * <p>The owner of an ephemeral znode relies on its session to last for the session timeout. A restore deletes the znode at once, and an
 * owner that is cut off does not notice. No other client may take its place until that timeout has passed.
 *
 * <p>The wait is a session with a reserved id, which no client can resume. It is therefore durable and replicated, in ZooKeeper's formats,
 * and ends on all servers with the transaction that expires it. Its timer starts when a leader is established, after the last write to the
 * former database. A new leader starts the timer again. An operator ends the wait by closing the session.
 */
public final class LeaseWait {
    /** The last id that a server with id 0 could generate. */
    public static final long SESSION_ID = 0x00ff_ffff_ffff_ffffL;

    private static final String WARNING =
            "the servers accept no new session until the leases from before a restore have run out";

    private LeaseWait() {}

    /** Starts a wait of {@code millis} in a tree that is not being served yet. Does nothing if {@code millis} is 0. */
    public static void begin(DataTree tree, int millis) {
        if (millis > 0) {
            TxnHeader header = new TxnHeader(SESSION_ID, 0, tree.lastApplied(), 0, OpCode.CREATE_SESSION);
            tree.apply(new Txn(header, new CreateSessionTxn(millis), null), TreeListener.NONE);
        }
    }

    public static boolean isInProgress(DataTree tree) {
        return tree.hasSession(SESSION_ID);
    }

    /** Returns the full length of the wait that is in progress, or 0. */
    public static int millis(DataTree tree) {
        return tree.sessions().getOrDefault(SESSION_ID, 0);
    }

    /** Returns the warning for operators about the wait that is in progress. */
    public static String warning(DataTree tree) {
        return WARNING + ", " + millis(tree) + " ms after the last leader election: wait, or end the wait with"
                + " 'matriarch restore --end-wait --servers HOSTS --yes'";
    }

    /** Whether {@code text} is a {@link #warning}. Commands use this on the warnings of servers of any version. */
    public static boolean isWarning(String text) {
        return text.startsWith(WARNING);
    }

    /** Returns the wait that must follow the end of all sessions in {@code tree}: the longest timeout of one that may hold a lease. */
    public static int requiredMillis(DataTree tree) {
        int longest = millis(tree);
        for (long owner : tree.ephemeralOwners()) {
            longest = Math.max(longest, tree.sessions().getOrDefault(owner, 0));
        }
        return longest;
    }
}
