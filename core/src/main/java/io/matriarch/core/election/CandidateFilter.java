package io.matriarch.core.election;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Determines which servers a looking server may vote for. It never votes for a server with an older history than its own, or for one that
 * it could not join.
 */
final class CandidateFilter {
    private final FastLeaderElection election;
    private final ServerId self;
    private final QuorumVerifier verifier;
    private final Vote ownVote;
    private final RoundVotes heard;

    private final Set<ServerId> tracedAsPassedOver = new TreeSet<>();

    /** The configuration in each voter's latest notification. */
    private final Map<ServerId, @Nullable String> membersByVoter = new TreeMap<>();

    private Candidacy candidacy;

    /** This server yields at most once in an election, so that yielding cannot prevent a result. */
    private enum Candidacy {
        /** This server is configured not to lead, and waits for another candidate (ELECTION-3.13). */
        DECLINED,
        STANDING,
        YIELDED,
        RESUMED
    }

    CandidateFilter(FastLeaderElection election, Vote ownVote, RoundVotes heard) {
        this.election = election;
        this.self = election.self();
        this.verifier = election.verifier();
        this.ownVote = ownVote;
        this.heard = heard;
        this.candidacy = election.stands() ? Candidacy.STANDING : Candidacy.DECLINED;
    }

    /** The initial vote of each round: for this server, or for nobody while it is not a candidate. */
    Vote first() {
        if (!verifier.isVoter(self) || ownVote.isAbstention() || isSelf()) {
            return ownVote;
        }
        return abstention();
    }

    /** A vote for nobody. It carries this server's history, so that no candidate with an older history beats it (ELECTION-3.6). */
    private Vote abstention() {
        return Vote.ofNonVoter(ownVote.zxid(), ownVote.peerEpoch());
    }

    /** Whether this server is a candidate: it wants to lead and believes that followers can reach it, or it is a quorum on its own. */
    boolean isSelf() {
        boolean isReachable = election.canBeFollowed() && !election.passedOver().contains(self);
        boolean isWilling = candidacy == Candidacy.STANDING || candidacy == Candidacy.RESUMED;
        return (isReachable && isWilling) || verifier.isQuorum(self::equals);
    }

    /**
     * Whether a quorum is looking, so that this server must lead if it has no candidate. A server that has only declined is able to lead,
     * so it does not wait for voters that have no candidate either.
     */
    boolean isQuorumWaiting() {
        return verifier.isQuorum(
                voter -> heard.isLooking(voter) || (candidacy == Candidacy.DECLINED && heard.lacksCandidate(voter)));
    }

    /**
     * Withdraws this server's candidacy if {@code offered} has the same history, and comes from a voter whose server list lacks this
     * server. That happens while zoo.cfg is changed on one server at a time. Such a voter never counts a vote for this server, and its
     * own candidate loses only by its ID, so neither would get a quorum that needs both sides. Returns whether this server withdrew.
     */
    boolean yieldTo(ServerId from, Vote offered) {
        boolean isTie = offered.zxid().equals(ownVote.zxid()) && offered.peerEpoch() == ownVote.peerEpoch();
        if (candidacy != Candidacy.STANDING
                || !isTie
                || !ownVote.isGreaterThan(offered)
                || !beats(offered, abstention())
                || !lacksSelf(from)) {
            return false;
        }
        candidacy = Candidacy.YIELDED;
        return true;
    }

    /** Records the configuration in a voter's notification. */
    void noteMembers(ServerId from, @Nullable String members) {
        membersByVoter.put(from, members);
    }

    private boolean lacksSelf(ServerId voter) {
        String members = membersByVoter.get(voter);
        if (members == null
                || members.isEmpty()
                || members.equals(election.membership().committed().text())) {
            return false;
        }
        try {
            return !Configuration.parse(members).isParticipant(self);
        } catch (MalformedException e) {
            return false;
        }
    }

    /** Makes this server a candidate again, because no other server can lead. */
    void readmitSelf() {
        election.passedOver().readmit(self);
        stopDeclining();
        candidacy = candidacy == Candidacy.YIELDED ? Candidacy.RESUMED : candidacy;
    }

    /** Also called if a voter still votes for this server. A ZooKeeper server ignores abstentions, so it would keep that vote. */
    void stopDeclining() {
        candidacy = candidacy == Candidacy.DECLINED ? Candidacy.STANDING : candidacy;
    }

    boolean isPassedOver(ServerId candidate) {
        if (candidate.equals(self)) {
            return !isSelf();
        }
        return election.passedOver().contains(candidate) || isLeftToVoters(candidate);
    }

    /**
     * Whether this non-voter must ignore a candidate that is known to be down. Otherwise it would loop: drop the candidate, poll the
     * voters, and immediately receive the same candidate from a looking ZooKeeper server (ELECTION-2.4).
     */
    private boolean isLeftToVoters(ServerId candidate) {
        return !verifier.isVoter(self) && heard.isKnownDown(candidate);
    }

    /**
     * Whether {@code vote} should replace {@code other} (ELECTION-3.3).
     *
     * <p>Only participants of the committed configuration are candidates. A server that is a voter only in a pending configuration is not,
     * although it may vote for itself until it learns the committed one. A server that is not a voter in the committed configuration votes
     * for the best candidate it receives, regardless of its own log. A pending configuration may need its vote, even if it does not know
     * that configuration (ADR 7).
     */
    boolean beats(Vote vote, Vote other) {
        // Others may still vote for the history that this server had before it lost its disk or truncated its log.
        boolean isFormerSelf = vote.leader().equals(self) && !vote.equals(ownVote);
        return !isFormerSelf
                && isCandidate(vote.leader())
                && (isFree(other) || vote.isGreaterThan(other))
                && !isPassedOver(vote.leader());
    }

    /** The best of {@code vote} and the votes still to come, assuming that their voters have this server's history (ELECTION-F13). */
    Vote bestExpected(Vote vote, ServerId lostLeader) {
        Vote best = vote;
        for (ServerId voter : verifier.voters()) {
            Vote assumed = new Vote(voter, ownVote.zxid(), ownVote.peerEpoch());
            boolean mayStillVote = !heard.contains(voter) && !heard.isKnownDown(voter) && !voter.equals(lostLeader);
            if (mayStillVote && beats(assumed, best)) {
                best = assumed;
            }
        }
        return best;
    }

    void roundBegins() {
        tracedAsPassedOver.clear();
    }

    /** Traces, once per round and candidate, a vote that would beat {@code other} if its candidate were not excluded. */
    void traceIfPassedOver(Vote vote, Vote other) {
        if (vote.isGreaterThan(other) && isPassedOver(vote.leader()) && tracedAsPassedOver.add(vote.leader())) {
            election.out().trace(new TraceEvent.VotePassedOver(vote.inRound(election.round())));
        }
    }

    /** A server with weight 0 is never a candidate (ZOOKEEPER-491, ZOOKEEPER-498). */
    private boolean isCandidate(ServerId sid) {
        return verifier.weight(sid) > 0 && election.membership().committed().isParticipant(sid);
    }

    /** Whether this server knows that it is a non-voter and has not adopted a candidate yet (ELECTION-3.12). */
    private boolean isFree(Vote proposal) {
        return proposal.isAbstention()
                && !election.membership().isVoter()
                && !election.membership().isReverted();
    }

    /**
     * Whether this server may count itself as a supporter of the leader in {@code vote}. It may not if its own history is newer, if it
     * recently failed to join that leader, or if it has lost its disk and with it any promise to a later leader (ZAB-21). Nor may it
     * if that leader does not list it: such a leader can have raised its epoch alone, so its vote says nothing about committed writes.
     */
    boolean wouldFollow(Vote vote) {
        boolean isHistoryAbove = ownVote.peerEpoch() > vote.peerEpoch()
                || (ownVote.peerEpoch() == vote.peerEpoch() && ownVote.zxid().isAfter(vote.zxid()));
        return !isHistoryAbove
                && !ownVote.equals(Vote.OF_EMPTY_VOTER)
                && !isPassedOver(vote.leader())
                && !lacksSelf(vote.leader());
    }
}
