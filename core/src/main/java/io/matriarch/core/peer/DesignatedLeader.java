package io.matriarch.core.peer;

import io.matriarch.core.election.Decision;
import io.matriarch.core.election.Election;
import io.matriarch.core.election.Vote;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The transitional role after the previous leader has designated a successor, with no election (ZAB-14, ELECTION-4.4). This server leads
 * immediately if it is the successor, and otherwise connects to the successor. If that fails, an election starts.
 *
 * <p>Designation grants no authority. The successor must complete discovery and synchronization with a quorum like any other leader.
 */
final class DesignatedLeader implements Role {
    private final ZabContext zab;
    private final Election election;
    private final HandOverPreparation preparation;
    private final ServerId leader;
    private final String reason;
    private @Nullable LeaderConnector connector;
    private Next next = Next.STAY;

    DesignatedLeader(
            ZabContext zab, Election election, HandOverPreparation preparation, ServerId leader, String reason) {
        this.zab = zab;
        this.preparation = preparation;
        this.election = election;
        this.leader = leader;
        this.reason = reason;
    }

    @Override
    public PeerState state() {
        return PeerState.LOOKING;
    }

    @Override
    public void enter(Now now) {
        if (!leader.equals(zab.self())) {
            join();
        } else if (zab.membership().isVoter()) {
            Leading leading = new Leading(zab, election, decision(), List.of(), preparation.learners(), now.nanos());
            next = new Next.Become(leading, reason);
        } else {
            preparation.abandon("this server is not a voter");
            next = new Next.Look("this server was designated as leader but is not a voter");
        }
    }

    /** The members differ while zoo.cfg is changed on one server after another, so this server may have no address for the successor. */
    private void join() {
        if (zab.membership().committed().member(leader) == null
                && zab.membership().lastSeen().member(leader) == null) {
            preparation.abandon("server " + leader + " is not a member");
            next = new Next.Look("server " + leader + " was designated as leader but is not a member");
        } else {
            connector = preparation.connector(leader);
        }
    }

    @Override
    public void leave(String why) {
        if (connector != null) {
            connector.abandon(why);
        }
    }

    @Override
    public Next endStep() {
        Following following = connector == null ? null : connector.following(election, decision());
        return following == null ? next : new Next.Become(following, reason);
    }

    /** Ignores the notification. There is no leader to report yet, and a looking server resends its vote. */
    @Override
    public void notified(Now now, ServerId from, Notification n) {}

    @Override
    public void learnerLinkUp(LinkId link, String address) {
        zab.out().emit(new Effect.CloseLink(link, "this server is not the leader"));
    }

    @Override
    public LinkOwner ownerOf(LinkId link) {
        return connector != null && connector.owns(link) ? connector : LinkOwner.NOBODY;
    }

    @Override
    public boolean isAlone() {
        return true;
    }

    @Override
    public void timePassed(Now now) {
        LeaderConnector current = connector;
        if (current != null && current.isOverdue(now)) {
            current.giveUp(election, "could not be joined in time");
            next = new Next.Look("server " + leader + " was designated as leader but could not be joined");
        } else if (current != null) {
            current.timePassed(now);
        }
    }

    @Override
    public long deadlineNanos() {
        return connector == null ? Long.MAX_VALUE : connector.deadlineNanos();
    }

    private Decision decision() {
        Vote vote = new Vote(leader, zab.history().lastLogged(), zab.epochs().current());
        return new Decision(vote, election.round(), DecisionRule.DESIGNATED);
    }
}
