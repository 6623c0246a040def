package io.matriarch.core.peer;

import io.matriarch.core.election.Decision;
import io.matriarch.core.election.Election;
import io.matriarch.core.election.LeaderReport;
import io.matriarch.core.election.Vote;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.zab.leader.Leader;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The LEADING role. It starts at the election, and the leader is established once a quorum has synchronized. */
final class Leading implements Role {
    /**
     * A leader that had no quorum for this long is considered unreachable. Followers connect immediately, and ZooKeeper followers give up
     * after 400 ms.
     */
    private static final int UNREACHED_MILLIS = 300;

    private final ZabContext zab;
    private final Election election;
    private final Decision decision;
    private final List<ServerId> settledElsewhere;
    private final EarlyLearners earlyLearners;
    private final Leader leader;
    private final long sinceNanos;
    /** The reason why this leader has stopped waiting for followers; null while it waits. */
    private @Nullable String notJoined;

    /**
     * Creates the role.
     *
     * @param settledElsewhere the voters that reported another leader before the decision
     * @param sinceNanos the time since which this server has been waiting for followers
     */
    Leading(
            ZabContext zab,
            Election election,
            Decision decision,
            List<ServerId> settledElsewhere,
            EarlyLearners earlyLearners,
            long sinceNanos) {
        this.settledElsewhere = settledElsewhere;
        this.zab = zab;
        this.election = election;
        this.decision = decision;
        this.earlyLearners = earlyLearners;
        this.leader = new Leader(zab, decision.rule() == DecisionRule.ALL_HEARD);
        this.sinceNanos = sinceNanos;
    }

    @Override
    public Leader zabRole() {
        return leader;
    }

    @Override
    public ServerId leader() {
        return zab.self();
    }

    @Override
    public PeerState state() {
        return PeerState.LEADING;
    }

    @Override
    public void enter(Now now) {
        earlyLearners.handTo(leader, () -> {
            leader.start();
            settledElsewhere.forEach(leader::settledElsewhere);
        });
    }

    @Override
    public void leave(String reason) {
        long waitedMillis = zab.now().millisSince(sinceNanos);
        if (leader.isServing()) {
            election.reachability().joined(zab.self());
            zab.joinTimeout().served();
        } else if (!leader.isJoined() && waitedMillis >= UNREACHED_MILLIS) {
            election.reachability().wasNotJoined(zab.now(), waitedMillis);
            zab.joinTimeout().failed(waitedMillis);
        }
        zab.gate().forgetPromises();
        zab.out().emit(new Effect.StopListening());
        leader.leave(reason);
        zab.clientService().suspend(zab.now(), reason);
    }

    @Override
    public Next endStep() {
        leader.advance();
        if (notJoined == null && leader.isOutdone() && election.stepsDownForNewerHistory(zab.now())) {
            notJoined = "a voter has a newer history";
        }
        String why = notJoined;
        return why == null ? Next.after(leader.exitReason(), leader.successor()) : new Next.Look(why);
    }

    /**
     * The timeout for a quorum to connect. Followers connect immediately or give up slightly earlier, and this server's vote may be needed
     * to elect another leader.
     */
    private long joinTimeoutMillis() {
        long initMillis = zab.limits().initMillis();
        return election.isJoinedLate() ? initMillis : Math.min(zab.joinTimeout().standardMillis() * 5 / 4, initMillis);
    }

    /** Whether that timeout applies. With two voters it does not, because no other leader can be elected without this server. */
    private boolean isWaiting() {
        return !leader.isJoined() && zab.verifier().voters().size() > 2;
    }

    /** Steps down if the quorum port cannot be opened, unless a quorum has already joined, as with a single voter. */
    @Override
    public void quorumPortChecked(boolean isFree) {
        if (!isFree && !leader.isJoined()) {
            notJoined = "the quorum port cannot be opened";
        }
    }

    @Override
    public void notified(Now now, ServerId from, Notification n) {
        election.answer(from, n, PeerState.LEADING, leader.isServing() ? decision.servingIn(leader.epoch()) : decision);
        if (!zab.verifier().isVoter(from)) {
            return;
        }
        if (decision.rule() == DecisionRule.DESIGNATED && leader.isJoined()) {
            leader.expectOnlyConnected(); // no election has shown which of the others are running
        }
        boolean isForUs = n.leader().equals(zab.self());
        switch (n.state()) {
            case LOOKING -> {
                if (isForUs) {
                    leader.votedForUs(from);
                    // A server without a trusted history cannot vote, but its ACK of NEWLEADER counts.
                } else if (n.zxid().equals(Zxid.NONE) && leader.isPastDiscovery()) {
                    return;
                    // A non-participant's vote for nobody means that it knows no candidate yet. It is not a vote
                    // against this server.
                } else if (zab.membership().committed().isParticipant(from)
                        || zab.verifier().isVoter(n.leader())) {
                    if (n.claim() != null && !n.zxid().equals(Zxid.NONE)) {
                        leader.canElectAnother(from);
                    }
                    leader.votedElsewhere(from);
                } else if (n.claim() == null && n.zxid().equals(Vote.OF_OBSERVER.zxid())) {
                    leader.stillObserves(from);
                }
            }
            case FOLLOWING, LEADING -> {
                if (!isForUs) {
                    leader.settledElsewhere(from);
                }
            }
            case OBSERVING -> {}
        }
    }

    @Override
    public void datagramReceived(Now now, Event.DatagramReceived datagram) {
        election.answer(
                datagram,
                new LeaderReport(PeerState.LEADING, decision, zab.history().lastLogged()));
    }

    @Override
    public void refused(Now now, ServerId peer) {
        if (zab.verifier().isVoter(peer)) {
            leader.votedElsewhere(peer);
        }
    }

    @Override
    public void learnerLinkUp(LinkId link, String address) {
        leader.linkUp(link, address);
    }

    @Override
    public LinkOwner ownerOf(LinkId link) {
        return leader;
    }

    @Override
    public boolean isAlone() {
        return leader.isAlone();
    }

    @Override
    public void oracleAnswered(Now now) {
        leader.reconsider();
    }

    @Override
    public void timePassed(Now now) {
        if (isWaiting() && now.millisSince(sinceNanos) >= joinTimeoutMillis()) {
            notJoined = "no quorum connected within " + now.millisSince(sinceNanos) + " ms";
        }
    }

    @Override
    public long deadlineNanos() {
        return isWaiting() ? sinceNanos + joinTimeoutMillis() * 1_000_000 : Long.MAX_VALUE;
    }
}
