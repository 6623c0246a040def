package io.matriarch.core.peer;

import io.matriarch.core.election.Election;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.election.PeerState;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current role and performs all role transitions.
 *
 * <pre>
 * start ──► Looking ──────────► Following, Leading
 *              ▲                     │
 *              │                     ▼
 *              └───────────── DesignatedLeader ──► Following, Leading
 * </pre>
 *
 * <p>When Following or Leading ends, the server enters DesignatedLeader if the last leader named a successor, and Looking otherwise.
 */
final class RoleChanges implements Component {
    private static final int MOST_IN_A_STEP = 100;

    private final ZabContext zab;
    private final Election election;
    private final LearnerMasters masters;
    private final IntegrityChecks integrity;
    private final HandOverPreparation preparation;
    private final OraclePoller oracle;
    private final Shutdown shutdown;
    private Role role;

    /** The initial role is Looking, which is entered when {@link #start} is called. */
    RoleChanges(
            ZabContext zab,
            Election election,
            LearnerMasters masters,
            IntegrityChecks integrity,
            HandOverPreparation preparation,
            OraclePoller oracle,
            Shutdown shutdown) {
        this.zab = zab;
        this.election = election;
        this.masters = masters;
        this.integrity = integrity;
        this.preparation = preparation;
        this.oracle = oracle;
        this.shutdown = shutdown;
        this.role = looking("start", 0, null);
    }

    Role role() {
        return role;
    }

    void start() {
        enter(role);
    }

    /** Called when news about the other voters may have changed this server's own vote, or made its history obsolete. */
    void reconsiderVote() {
        if (role instanceof Looking looking) {
            looking.reconsiderVote();
        } else if (integrity.isObsolete()) {
            String reason = "another voter has data, and this server has none";
            become(looking(reason, 0, null), reason);
        }
    }

    /** Performs transitions until the current role requests none. A server that is stopping starts no new role. */
    @Override
    public void endStep(Role initial) {
        for (int changes = 0; changes <= MOST_IN_A_STEP; changes++) {
            Role.Next next = integrity.dispute().next(role);
            if (next instanceof Role.Next.Stay) {
                if (role.zabRole().isServing()) {
                    requireAbleToServe(zab);
                }
                return;
            } else if (shutdown.isTransferring()) {
                shutdown.stop();
                return;
            } else if (next instanceof Role.Next.Look look) {
                Following before = role instanceof Following following ? following : null;
                become(looking(look.reason(), masters.electionDelayMillis(), before), look.reason());
            } else if (next instanceof Role.Next.Succeed succeed) {
                become(
                        new DesignatedLeader(zab, election, preparation, succeed.leader(), succeed.reason()),
                        succeed.reason());
            } else if (next instanceof Role.Next.Become become) {
                become(become.role(), become.reason());
            }
        }
        throw new IllegalStateException("server " + zab.self() + " keeps changing roles: " + role.endStep());
    }

    private Looking looking(String trigger, long delayMillis, @Nullable Following before) {
        return new Looking(zab, election, masters, integrity, trigger, delayMillis, before);
    }

    void become(Role next, String reason) {
        PeerState from = role.state();
        PeerState to = next.state();
        if (!isLegal(role.getClass(), next.getClass()) || !isOpen(to)) {
            throw new IllegalStateException("server " + zab.self() + " cannot go from " + from + " to " + to);
        }
        requireAbleToJoin(next);
        role.leave(reason);
        zab.promise().roleEnded();
        if ((role instanceof Leading || role instanceof Following) && zab.gate().hasPromises()) {
            throw new IllegalStateException("server " + zab.self() + " left " + from + " with an ACK still pending");
        }
        zab.out().trace(new TraceEvent.RoleChanged(from, to, reason));
        if (!(next instanceof DesignatedLeader)) {
            preparation.abandon(reason);
        }
        enter(next);
    }

    /** The preconditions of leading and following: the history is loaded, and the role agrees with the identity of the leader. */
    private void requireAbleToJoin(Role next) {
        if (!(next instanceof Leading || next instanceof Following)) {
            return;
        }
        // A learner may join with a damaged history, because it then receives a snapshot.
        boolean isReplaceable = next instanceof Following && !zab.history().isReloading();
        String problem = isReplaceable ? null : zab.history().whyUnusable();
        if (next instanceof Following && zab.self().equals(next.leader())) {
            problem = "it is the leader itself";
        }
        if (problem != null) {
            throw new IllegalStateException("server " + zab.self() + " cannot enter " + next.state() + ": " + problem);
        }
    }

    /** The invariant of a serving leader or learner: clients see only committed transactions, and none is from a future epoch. */
    static void requireAbleToServe(ZabContext zab) {
        History history = zab.history();
        String problem = history.whyUnusable();
        if (history.lastInTree().isAfter(history.lastCommitted())) {
            problem = "the tree contains the uncommitted transaction " + history.lastInTree();
        } else if (history.lastLogged().epoch() > zab.epochs().current()) {
            problem = "the log ends at " + history.lastLogged() + ", but currentEpoch is "
                    + zab.epochs().current();
        }
        if (problem != null) {
            throw new IllegalStateException("server " + zab.self() + " cannot serve: " + problem);
        }
    }

    private void enter(Role next) {
        role = next;
        oracle.entered(next.isAlone());
        next.enter(zab.now());
    }

    static boolean isLegal(Class<? extends Role> from, Class<? extends Role> to) {
        boolean isJoined = to == Following.class || to == Leading.class;
        if (from == DesignatedLeader.class) {
            return isJoined || to == Looking.class;
        }
        return from == Looking.class ? isJoined : !isJoined;
    }

    /** Any server may look. Only observers may observe, and only non-observers may lead or follow. */
    private boolean isOpen(PeerState state) {
        return switch (state) {
            case LOOKING -> true;
            case LEADING, FOLLOWING -> !zab.isObserver();
            case OBSERVING -> zab.isObserver();
        };
    }
}
