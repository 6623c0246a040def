package io.matriarch.core.peer;

import io.matriarch.core.election.Decision;
import io.matriarch.core.election.Election;
import io.matriarch.core.election.LeaderReport;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.leader.ObserverMaster;
import io.matriarch.core.zab.learner.Learner;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.QuorumPacket;

/** The FOLLOWING or OBSERVING role, from LEADERINFO on. Handles election traffic and delegates replication to {@link Learner}. */
final class Following implements Role {
    private final ZabContext zab;
    private final Election election;
    private final Decision decision;
    private final Learner learner;
    private final QuorumPacket leaderInfo;
    private final PeerState state;
    private final EarlyVotes earlyVotes = new EarlyVotes();

    Following(
            ZabContext zab,
            Election election,
            Decision decision,
            Learner learner,
            QuorumPacket leaderInfo,
            PeerState state) {
        this.zab = zab;
        this.election = election;
        this.decision = decision;
        this.learner = learner;
        this.leaderInfo = leaderInfo;
        this.state = state;
    }

    @Override
    public Learner zabRole() {
        return learner;
    }

    /** The leader. An observer may be connected to an observer master instead. */
    @Override
    public ServerId leader() {
        return decision.leader();
    }

    @Override
    public PeerState state() {
        return state;
    }

    @Override
    public void enter(Now now) {
        election.reachability().joined(leader());
        learner.received(learner.link(), leaderInfo);
    }

    @Override
    public void leave(String reason) {
        if (learner.isServing()) {
            zab.joinTimeout().served();
            zab.resignationDelay().followed();
        }
        zab.gate().forgetPromises();
        learner.leave(reason);
        if (learner.successor() != null && !leader().equals(learner.successor())) {
            zab.promise().release(leader());
        }
        if (learner.isHandedOver()) {
            zab.clientService().handOver(zab.now(), reason);
        } else {
            zab.clientService().suspend(zab.now(), reason);
            learner.earlyExitUntilNanos().ifPresent(until -> zab.clientService().allowHeldReads(zab.now(), until));
        }
    }

    @Override
    public Next endStep() {
        return Next.after(learner.exitReason(), learner.successor());
    }

    /**
     * Deviation: an observer replies only to servers with an older configuration, which may know no other current member. An observer's
     * vote is never counted, and looking ZooKeeper voters reply to each reply at line rate (ELECTION-2.4).
     */
    @Override
    public void notified(Now now, ServerId from, Notification n) {
        if (state == PeerState.FOLLOWING && n.state() == PeerState.LOOKING && n.round() > election.round()) {
            earlyVotes.add(now, from, n);
        } else {
            earlyVotes.remove(from);
        }
        if (state != PeerState.OBSERVING || NotifiedConfiguration.isOutdated(zab, n)) {
            election.answer(from, n, state, learner.isServing() ? decision.servingIn(learner.epoch()) : decision);
        }
    }

    @Override
    public void datagramReceived(Now now, Event.DatagramReceived datagram) {
        election.answer(datagram, new LeaderReport(state, decision, Zxid.ZERO));
    }

    @Override
    public void learnerLinkUp(LinkId link, String address) {
        zab.out().emit(new Effect.CloseLink(link, "this server is not the leader"));
    }

    /** The votes of servers that may have noticed the loss of the leader first. */
    EarlyVotes earlyVotes() {
        return earlyVotes;
    }

    /** Handles a new connection on the observer master port. */
    void observerLinkUp(LinkId link, String address) {
        ObserverMaster observers = learner.observers();
        if (observers != null) {
            observers.linkUp(link, address);
        } else {
            zab.out().emit(new Effect.CloseLink(link, "this server is not up to date yet"));
        }
    }

    @Override
    public LinkOwner ownerOf(LinkId link) {
        LinkOwner observers = learner.observers();
        return link.equals(learner.link()) ? learner : observers == null ? LinkOwner.NOBODY : observers;
    }

    @Override
    public boolean isAlone() {
        return false;
    }
}
