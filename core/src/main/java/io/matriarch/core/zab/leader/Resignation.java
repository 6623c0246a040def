package io.matriarch.core.zab.leader;

import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Zxid;

/**
 * Ends the leadership of a server that is configured not to lead, if its followers do not support a {@link HandOver} (ELECTION-3.13).
 *
 * <p>New requests are held until the other voters that have logged everything are a quorum. Every quorum of the next election then contains
 * one of them, so this server finds a candidate with its whole history, and votes for it.
 */
final class Resignation {
    private final ZabContext zab;
    private final Successors successors;
    private final Proposer proposer;
    private final RoleExit exit;
    private final long deadlineNanos;

    Resignation(ZabContext zab, Successors successors, Proposer proposer, RoleExit exit) {
        this.zab = zab;
        this.successors = successors;
        this.proposer = proposer;
        this.exit = exit;
        this.deadlineNanos = zab.now()
                .plusMillis(Math.min(HandOver.DRAIN_MILLIS, zab.limits().syncMillis() / 2));
        proposer.hold();
    }

    /** Steps down if the followers are ready. Returns false if they were too slow, so that this server has resumed as the leader. */
    boolean advance() {
        if (exit.isDue()) {
            return true;
        }
        Zxid last = zab.history().lastLogged();
        if (zab.history().pending().isEmpty()
                && successors.canElect(follower -> !last.isAfter(follower.ackedThrough))) {
            zab.resignationDelay().resigned();
            exit.because("matriarch.leader.stands is false, and the other servers can elect a leader");
        } else if (zab.now().isAtOrAfter(deadlineNanos)) {
            proposer.resume(proposer.lastProposed());
            return false;
        }
        return true;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }
}
