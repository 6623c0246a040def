package io.matriarch.core.zab.learner;

import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A log suffix from the leader's own epoch that a reconnecting follower keeps although a ZooKeeper leader sent TRUNC.
 *
 * <p>A ZooKeeper leader truncates a follower to the last committed zxid (ZAB-8.1, case 3), but still counts that follower's earlier ACKs
 * for the rest, some of which may still be in flight. It could therefore commit a proposal that the follower has just removed, which would
 * be on less than a quorum of disks until it is logged again. Keeping the suffix is safe: an epoch has one leader, its proposals never
 * change, and it sends them again in the same stream.
 *
 * <p>A Matriarch leader discards a follower's ACKs when the connection closes, so its TRUNC is always obeyed.
 *
 * <p>Deviation: a ZooKeeper follower truncates.
 */
public final class RetainedLog {
    private final ZabContext zab;
    private final History history;
    private final Zxid above;
    private final Zxid end;

    /** The uncommitted reconfigurations that were replayed into the tree. Their commits apply nothing, but must activate them. */
    private final Deque<Proposal> reconfigurations = new ArrayDeque<>();

    private RetainedLog(ZabContext zab, Zxid above, Deque<Proposal> proposedAgain) {
        this.zab = zab;
        this.history = zab.history();
        this.above = above;
        this.end = history.lastLogged();
        for (Proposal proposal : proposedAgain) {
            if (proposal.txn().header().type() == OpCode.RECONFIG && isInTree(proposal.zxid())) {
                reconfigurations.addLast(proposal);
            }
        }
    }

    /** Returns the suffix to keep despite the TRUNC in {@code buffer}; null if there is no TRUNC or it must be obeyed. */
    static @Nullable RetainedLog of(ZabContext zab, SynchronizationBuffer buffer, long epoch) {
        Zxid cut = buffer.truncateTo();
        Zxid end = zab.history().lastLogged();
        boolean isOfThisEpoch = cut != null && end.isAfter(cut) && end.epoch() == epoch;
        boolean isProposedAgain = !end.isAfter(buffer.last());
        if (!isOfThisEpoch || buffer.isLeaderMatriarch() || zab.isObserver() || !isProposedAgain) {
            return null;
        }
        return new RetainedLog(zab, cut, buffer.uncommitted());
    }

    /** Activates the replayed reconfigurations up to {@code committed}. */
    void activateThrough(Zxid committed) {
        while (!reconfigurations.isEmpty()
                && !reconfigurations.getFirst().zxid().isAfter(committed)) {
            zab.configurations().applied(reconfigurations.removeFirst().txn());
            history.showConfig(zab.now());
        }
    }

    /** The zxid of the TRUNC. Everything up to it is committed. */
    Zxid above() {
        return above;
    }

    /** Whether the proposal is already logged, so that it only needs to be acknowledged again. */
    boolean holds(Zxid zxid) {
        return !zxid.isAfter(end);
    }

    /** Whether the transaction was replayed into the tree at startup, so that its commit has nothing to apply. */
    boolean isInTree(Zxid zxid) {
        return !zxid.isAfter(history.lastInTree());
    }

    /** Whether the tree contains transactions that are not yet known to be committed. */
    boolean isAwaited() {
        return history.lastInTree().isAfter(history.lastCommitted());
    }
}
