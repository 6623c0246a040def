package io.matriarch.core.election;

import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants of ELECTION-8 that one server can check alone. A violation throws, which stops the server.
 *
 * <p>Each check judges what this server does with the votes that it has, and never whether those votes are plausible. Otherwise one faulty
 * peer could stop the ensemble. The checks count the raw votes again, so that they do not share a defect with the code that decides.
 *
 * <p>An instance watches one {@link FastElectionAttempt}.
 */
public final class ElectionInvariants {
    private final Membership membership;
    private final ServerId self;
    private final Vote ownVote;

    /** The last vote that this attempt has cast; null before the first. */
    private @Nullable Vote lastVote;

    private long lastRound;

    /** Starts watching an attempt that follows round {@code round}. */
    ElectionInvariants(Membership membership, Vote ownVote, long round) {
        this.membership = membership;
        this.self = membership.self();
        this.ownVote = ownVote;
        this.lastRound = round;
    }

    /** Checks a vote before it is sent. */
    void checkVote(Vote vote, long round, Map<ServerId, ReceivedVote> roundVotes) {
        checkOrder(vote, round);
        Vote ownHistory = Vote.ofNonVoter(ownVote.zxid(), ownVote.peerEpoch());
        if (membership.isVoter() && ownHistory.isGreaterThan(vote)) {
            violated("ELECTION-8.1", "casts " + vote + ", which is older than its own " + ownVote);
        }
        if (!vote.equals(ownVote) && !vote.equals(ownHistory)) {
            checkAdopted(vote, round, roundVotes);
        }
        lastVote = vote;
        lastRound = round;
    }

    private void checkOrder(Vote vote, long round) {
        if (lastVote != null && lastVote.isAbstention()) {
            return; // no server has counted a vote for nobody, so it binds its sender to nothing
        }
        if (round == Long.MIN_VALUE) {
            return; // a peer can move this server to the highest round, after which the counter wraps around
        }
        if (round < lastRound) {
            violated("ELECTION-8.7", "goes back from round " + lastRound + " to round " + round);
        }
        if (round == lastRound && lastVote != null && lastVote.isGreaterThan(vote)) {
            violated("ELECTION-8.1", "casts " + vote + " after " + lastVote + " in round " + round);
        }
    }

    private void checkAdopted(Vote vote, long round, Map<ServerId, ReceivedVote> roundVotes) {
        if (vote.leader().equals(self)) {
            violated("ELECTION-8.2", "casts " + vote + " for itself, but its own vote is " + ownVote);
        }
        if (roundVotes.values().stream().noneMatch(received -> isCast(received, vote, round))) {
            violated("ELECTION-8.2", "casts " + vote + ", which it did not receive in round " + round);
        }
        if (membership.ofCommitted().weight(vote.leader()) <= 0) {
            violated("ELECTION-8.5", "votes for server " + vote.leader() + ", which has no voting weight");
        }
    }

    /**
     * Checks a decision before it takes effect. The leader's weight is not checked here, because voters with another configuration can
     * elect a server that has no weight in this one.
     */
    void checkDecision(
            Decision decision, Map<ServerId, ReceivedVote> roundVotes, Map<ServerId, ReceivedVote> settledVotes) {
        if (!membership.active().isVoter(decision.leader())) {
            violated("ELECTION-8.5", "decides for server " + decision.leader() + ", which is not a voter");
        }
        if (decision.rule() == DecisionRule.LEADER_WORD) {
            checkEstablished(decision.leader(), roundVotes, settledVotes);
            return;
        }
        boolean isOwn = decision.vote().equals(lastVote) && decision.round() == lastRound;
        Predicate<ServerId> agrees =
                voter -> voter.equals(self) || isCast(roundVotes.get(voter), decision.vote(), decision.round());
        if (!isOwn || !membership.active().isQuorum(agrees)) {
            violated(
                    decision.leader().equals(self) ? "ELECTION-8.3" : "ELECTION-8.4",
                    "makes " + decision + " with its " + lastVote + " in round " + lastRound + " and " + roundVotes);
        }
    }

    private void checkEstablished(
            ServerId leader, Map<ServerId, ReceivedVote> roundVotes, Map<ServerId, ReceivedVote> settledVotes) {
        ReceivedVote report = settledVotes.get(leader);
        if (report == null || report.state() != PeerState.LEADING || !names(report, leader)) {
            violated("ELECTION-8.4", "joins server " + leader + ", which has not reported that it leads");
        }
        QuorumVerifier committed = membership.ofCommitted();
        Predicate<ServerId> supports = voter ->
                voter.equals(self) || names(settledVotes.get(voter), leader) || names(roundVotes.get(voter), leader);
        if (!committed.mustFollowAnyLeader() && !committed.isQuorum(supports)) {
            violated("ELECTION-8.4", "joins server " + leader + ", which has no quorum in " + settledVotes);
        }
    }

    /** Checks a notification that names this server's leader: exactly the leader reports LEADING. */
    static void checkReport(ServerId self, PeerState state, Vote vote) {
        if ((state == PeerState.LEADING) != vote.leader().equals(self)) {
            violated("ELECTION-8.8", "reports " + state + " with server " + vote.leader() + " as its leader");
        }
    }

    /** Checks that this server has promised every epoch that it has entered or logged. */
    public static void checkEpochs(long acceptedEpoch, long currentEpoch, Zxid lastLogged) {
        if (currentEpoch > acceptedEpoch || lastLogged.epoch() > acceptedEpoch) {
            violated(
                    "ELECTION-8.9",
                    "has currentEpoch " + currentEpoch + " and has logged " + lastLogged
                            + ", but acceptedEpoch is only " + acceptedEpoch);
        }
    }

    /** Checks the version of the committed configuration before and after a notification that arrived in {@code state}. */
    public static void checkConfiguration(long before, long after, PeerState state, boolean isReconfigEnabled) {
        if (after != before && !(after > before && state == PeerState.LOOKING && isReconfigEnabled)) {
            violated(
                    "ELECTION-8.12",
                    "replaces configuration " + new Zxid(before) + " with " + new Zxid(after) + " while " + state
                            + ", with reconfigEnabled=" + isReconfigEnabled);
        }
    }

    private static boolean isCast(@Nullable ReceivedVote received, Vote vote, long round) {
        return received != null && received.round() == round && received.vote().equals(vote);
    }

    private static boolean names(@Nullable ReceivedVote received, ServerId leader) {
        return received != null && received.vote().leader().equals(leader);
    }

    private static void violated(String invariant, String action) {
        throw new IllegalStateException(invariant + " is violated: this server " + action);
    }
}
