package io.matriarch.core.peer;

import io.matriarch.core.election.Election;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.election.PeerState;

/**
 * A server's role, and the one door from it to the next.
 *
 * <pre>
 * start ──► Looking ──────────► Following, Leading
 *              ▲                     │
 *              │                     ▼
 *              └───────────── DesignatedLeader ──► Following, Leading
 * </pre>
 *
 * Who follows or leads no more looks for a leader, or turns to the one that the last leader named.
 */
final class RoleChanges {
    private static final int MOST_IN_A_STEP = 100;

    private final ZabContext zab;
    private final Election election;
    private final LearnerMasters masters;
    private final Integrity integrity;
    private final HandOverPreparation preparation;
    private final OracleWatch oracle;
    private Role role;

    /** Begins with looking for a leader, once {@link #start} is called. */
    RoleChanges(
            ZabContext zab,
            Election election,
            LearnerMasters masters,
            Integrity integrity,
            HandOverPreparation preparation,
            OracleWatch oracle) {
        this.zab = zab;
        this.election = election;
        this.masters = masters;
        this.integrity = integrity;
        this.preparation = preparation;
        this.oracle = oracle;
        this.role = looking("start", 0);
    }

    Role role() {
        return role;
    }

    void start() {
        enter(role);
    }

    /**
     * Lets the role go as often as it says that another must follow.
     *
     * @param isStopping whether no other may follow
     * @return false if the role must end, and the server with it
     */
    boolean settle(boolean isStopping) {
        for (int changes = 0; changes <= MOST_IN_A_STEP; changes++) {
            Role.Next next = role.endStep();
            if (next instanceof Role.Next.Stay || isStopping) {
                return next instanceof Role.Next.Stay;
            } else if (next instanceof Role.Next.Look look) {
                become(looking(look.reason(), masters.electionDelayMillis()), look.reason());
            } else if (next instanceof Role.Next.Succeed succeed
                    && integrity.dispute().isOpen()) {
                become(looking(succeed.reason(), 0), succeed.reason());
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

    private Looking looking(String trigger, long delayMillis) {
        return new Looking(zab, election, masters, integrity, trigger, delayMillis);
    }

    void become(Role next, String reason) {
        PeerState from = role.state();
        PeerState to = next.state();
        if (!isLegal(role.getClass(), next.getClass()) || !isOpen(to)) {
            throw new IllegalStateException("server " + zab.self() + " cannot go from " + from + " to " + to);
        }
        role.leave(reason);
        zab.out().trace(new TraceEvent.RoleChanged(from, to, reason));
        if (!(next instanceof DesignatedLeader)) {
            preparation.abandon(reason);
        }
        enter(next);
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

    /** Looking is for everybody, leading and following for participants, observing for observers. */
    private boolean isOpen(PeerState state) {
        return switch (state) {
            case LOOKING -> true;
            case LEADING, FOLLOWING -> !zab.isObserver();
            case OBSERVING -> zab.isObserver();
        };
    }
}
