package io.matriarch.core.peer;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.core.zab.role.ZabRole;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import org.jspecify.annotations.Nullable;

/**
 * The current role of a server: looking, following, observing or leading. A role owns all state that is valid only in that role. It never
 * performs a transition itself, but requests one through {@link #endStep}.
 */
sealed interface Role permits Looking, DesignatedLeader, Following, Leading {
    PeerState state();

    /** The leader or learner that handles Zab events. */
    default ZabRole zabRole() {
        return ZabRole.NONE;
    }

    /** The leader, or null if this role knows none. */
    default @Nullable ServerId leader() {
        return null;
    }

    /** Called once when the role starts. */
    void enter(Now now);

    /** Called once when the role ends. */
    void leave(String reason);

    /** Performs end-of-step work and returns the next transition, usually {@link Next#STAY}. */
    Next endStep();

    void notified(Now now, ServerId from, Notification n);

    /** Handles a datagram of the UDP election algorithms. */
    default void datagramReceived(Now now, Event.DatagramReceived datagram) {}

    /** Runs the role's own timers. Called after those of the {@link #zabRole}. */
    default void timePassed(Now now) {}

    default long deadlineNanos() {
        return Long.MAX_VALUE;
    }

    default void electionLinkUp(ServerId peer) {}

    default void refused(Now now, ServerId peer) {}

    void learnerLinkUp(LinkId link, String address);

    /** The handler of a quorum connection. */
    LinkOwner ownerOf(LinkId link);

    /** Reports whether the host can listen on the quorum port, after a check or a failed bind. */
    default void quorumPortChecked(boolean isFree) {}

    /** Whether this server may be the only one running, so that a two-voter ensemble must poll the oracle (ELECTION-3.9). */
    boolean isAlone();

    /** Called after an oracle response, which may have changed the quorum rule. */
    default void oracleAnswered(Now now) {}

    /** Called after the tree was rebuilt from disk and the {@link #zabRole} was notified. */
    default void reloaded() {}

    /** A requested role transition. */
    sealed interface Next {
        Next STAY = new Stay();

        /** Returns STAY if {@code reason} is null, otherwise a transition to the successor or, without one, to an election. */
        static Next after(@Nullable String reason, @Nullable ServerId successor) {
            if (reason == null) {
                return STAY;
            }
            return successor == null ? new Look(reason) : new Succeed(successor, reason);
        }

        record Stay() implements Next {}

        record Look(String reason) implements Next {}

        /** Switches to {@code leader}, which may be this server, without an election. */
        record Succeed(ServerId leader, String reason) implements Next {}

        /** Starts following or leading. */
        record Become(Role role, String reason) implements Next {}
    }
}
