package io.matriarch.core.election.auth;

import io.matriarch.core.election.Decision;
import io.matriarch.core.election.ElectionAttempt;
import io.matriarch.core.election.Vote;
import io.matriarch.core.election.ZxidCandidateFilter;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.port.TraceEvent.VoteRule;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.VoteDatagram;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One AuthFastLeaderElection attempt, from entering LOOKING to leaving it. This server leads if a quorum votes for it in the current round.
 * It follows another server only after that server itself reports LEADING (ELECTION-9.3).
 */
final class AuthElectionAttempt implements ElectionAttempt {
    /** The time to wait for a better vote once a quorum agrees but some voter does not. */
    private static final int FINAL_WAIT_MILLIS = 100;

    private static final long NEVER = Long.MAX_VALUE;

    private final AuthFastLeaderElection election;
    private final ServerId self;
    private final QuorumVerifier verifier;
    private final ZxidCandidateFilter candidates;
    private final VoteSender sending;
    private final long firstTag;
    /** Each voter's best vote in this round. The best is the latest: votes only increase, but datagrams can be reordered. */
    private final Map<ServerId, Vote> votes = new TreeMap<>();
    /** The latest acknowledgment in this attempt from each following or leading server. */
    private final Map<ServerId, VoteDatagram> settled = new TreeMap<>();

    private final VoterLiveness hearing;
    private final LegacyLeaderPreference deference;
    private @Nullable Vote proposal;
    private @Nullable Decision decision;
    private long roundSinceNanos;
    /** The time since which a quorum has agreed with {@code proposal}; NEVER if none does. */
    private long agreedNanos = NEVER;

    AuthElectionAttempt(AuthFastLeaderElection election, Vote ownVote) {
        this.election = election;
        this.self = election.membership().self();
        this.verifier = election.membership().active();
        this.candidates = new ZxidCandidateFilter(election.membership(), election.reachability(), ownVote);
        this.sending = new VoteSender(election, candidates.ownVote());
        this.firstTag = election.tagsEnd();
        this.hearing = new VoterLiveness(election);
        this.deference = new LegacyLeaderPreference(election, hearing);
    }

    void begin(Now now, String trigger) {
        election.beginRound();
        enterRound(now);
        settled.clear();
        decision = null;
        deference.beginRound(now);
        proposal = first(now);
        Vote own = candidates.ownVote();
        election.out().trace(new TraceEvent.ElectionStarted(election.round(), own.inRound(election.round()), trigger));
        announce(now);
        evaluate(now);
    }

    private void enterRound(Now now) {
        votes.clear();
        agreedNanos = NEVER;
        roundSinceNanos = now.nanos();
    }

    private @Nullable Vote first(Now now) {
        return deference.isDue(now) ? null : candidates.first();
    }

    /** Broadcasts the vote. Without a candidate it uses round 0, so that the replies still reveal an existing leader. */
    private void announce(Now now) {
        sending.announce(now, told(), proposal == null ? 0 : election.round());
    }

    private Vote told() {
        return proposal == null ? candidates.ownVote() : proposal;
    }

    @Override
    public @Nullable Decision decision() {
        return decision;
    }

    @Override
    public boolean isLikelyToLead() {
        return (agreedNanos != NEVER || deference.isBesideOldVoters())
                && (proposal == null || proposal.leader().equals(self));
    }

    // --- events --------------------------------------------------------------------------------------------------

    @Override
    public void received(Now now, Event.DatagramReceived datagram) {
        ServerId from = datagram.from();
        VoteDatagram heard = election.read(datagram);
        if (from == null || heard == null) {
            return;
        }
        if (!election.answer(from, heard, PeerState.LOOKING, told())) {
            return;
        }
        boolean wasSilent = hearing.isSilent(now, from);
        hearing.heard(now, from, heard.kind());
        if (decision == null && proposal != null && proposal.leader().equals(self) && deference.isDue(now)) {
            adopt(now, null, VoteRule.NEW_ROUND, from);
        }
        switch (heard.kind()) {
            case REQUEST -> {}
            case CHALLENGE -> sending.challenged(now, from, heard);
            case VOTE -> heardVote(now, from, heard);
            case ACK -> heardAck(now, from, heard);
        }
        if (wasSilent) {
            reconsider(now); // votes for the sender may have been ignored while it was silent
        }
    }

    private void heardVote(Now now, ServerId from, VoteDatagram heard) {
        if (!verifier.isVoter(from) || !verifier.isVoter(heard.leader())) {
            return;
        }
        looksAgain(from, heard);
        if (heard.round() > 0 && heard.round() < election.round() && proposal == null && deference.isDue(now)) {
            election.setRound(heard.round()); // this server has not voted in its own round
            enterRound(now);
        } else if (heard.round() < election.round()) {
            heardOfOldRound(now, from, heard);
            return;
        }
        Vote vote = Vote.ofZxid(heard.leader(), heard.zxid());
        election.out().trace(new TraceEvent.VoteReceived(from, PeerState.LOOKING, vote.inRound(heard.round())));
        if (heard.round() > election.round()) {
            election.setRound(heard.round());
            enterRound(now);
            // Compare with this server's own vote. The vote adopted in the old round may name a server that has
            // crashed.
            Vote first = first(now);
            boolean isBetter = isAdoptable(now, vote, first);
            adopt(now, isBetter ? vote : first, VoteRule.NEW_ROUND, from);
        }
        votes.merge(from, vote, (before, later) -> later.isGreaterThan(before) ? later : before);
        adoptIfBetter(now, vote, from);
        if (proposal == null
                && (candidates.hasLongerLogThan(vote) || vote.leader().equals(self))) {
            becomeCandidate(now);
        }
        evaluate(now);
    }

    /** Compat: stops deferring to ZooKeeper 3.4 servers. */
    private void becomeCandidate(Now now) {
        deference.end(now);
        Vote first = candidates.first();
        if (proposal == null && first != null) {
            adopt(now, first, VoteRule.NEW_ROUND, self);
        }
    }

    private void heardOfOldRound(Now now, ServerId from, VoteDatagram heard) {
        Vote current = proposal;
        if (current == null) {
            return;
        } else if (heard.round() > 0) {
            sending.tellNow(now, from);
        } else if (decision == null && current.leader().equals(from)) {
            abandon(now, "server " + from + " is not a candidate");
        }
    }

    /** Detects a server that is looking again: its vote is from a later round than its report of FOLLOWING or LEADING. */
    private void looksAgain(ServerId from, VoteDatagram vote) {
        VoteDatagram before = settled.get(from);
        if (before != null && vote.round() > before.round()) {
            settled.remove(from);
            Decision decided = decision;
            if (decided != null && decided.leader().equals(from)) {
                election.out()
                        .trace(new TraceEvent.DecisionDropped(
                                decided.vote().inRound(decided.round()), "that server is looking for a leader again"));
                decision = null;
            }
        }
    }

    /** Handles an acknowledgment. If the sender is looking, it only confirms that a vote arrived. */
    private void heardAck(Now now, ServerId from, VoteDatagram heard) {
        sending.acknowledged(from, heard);
        boolean isOfAttempt = heard.tag() >= firstTag && heard.tag() < election.tagsEnd();
        if (!isOfAttempt || heard.state() == PeerState.LOOKING || !verifier.isVoter(from)) {
            return;
        }
        VoteDatagram before = settled.get(from);
        if (before != null && before.round() > heard.round()) {
            return; // an older datagram that arrived late
        }
        settled.put(from, heard);
        if (!heard.leader().equals(self)) {
            votes.remove(from);
        } else {
            becomeCandidate(now);
        }
        Vote vote = Vote.ofZxid(heard.leader(), heard.zxid());
        election.out().trace(new TraceEvent.VoteReceived(from, heard.state(), vote.inRound(heard.round())));
        evaluate(now);
    }

    @Override
    public void timePassed(Now now) {
        if (decision == null && election.reachability().passedOver().readmitOverdue(now, election.sinceNanos())) {
            reconsider(now);
        }
        if (decision == null && proposal == null && now.isAtOrAfter(deference.endNanos())) {
            becomeCandidate(now);
        }
        Vote current = proposal;
        if (decision == null && current != null && hearing.isSilent(now, current.leader())) {
            abandon(now, "server " + current.leader() + " does not respond");
        } else if (decision == null && now.isAtOrAfter(roundEndNanos()) && verifier.isQuorum(this::isHeard)) {
            abandon(now, "a quorum has voted in this round without electing a leader");
        }
        evaluate(now);
        sending.timePassed(now);
    }

    private boolean isHeard(ServerId voter) {
        return voter.equals(self) || votes.containsKey(voter);
    }

    private long roundEndNanos() {
        return roundSinceNanos + deference.roundMillis() * 1_000_000L;
    }

    @Override
    public long deadlineNanos() {
        long first = sending.deadlineNanos();
        if (decision != null) {
            return first;
        }
        first = Math.min(first, election.reachability().passedOver().deadlineNanos(election.sinceNanos()));
        if (verifier.isQuorum(this::isHeard)) {
            first = Math.min(first, roundEndNanos());
        }
        if (agreedNanos != NEVER && isLikelyToLead()) {
            first = Math.min(first, agreedNanos + FINAL_WAIT_MILLIS * 1_000_000L);
        }
        long ownNanos = candidates.first() == null ? NEVER : deference.endNanos();
        return Math.min(first, proposal == null ? ownNanos : hearing.silentNanos(proposal.leader()));
    }

    @Override
    public void reconsider(Now now) {
        Vote current = proposal;
        Vote first = first(now);
        if (current != null && current.leader().equals(self) && candidates.first() == null) {
            abandon(now, "other servers cannot connect to this server as leader");
            return;
        }
        if (proposal == null && first != null) {
            adopt(now, first, VoteRule.NEW_ROUND, self);
        }
        List.copyOf(votes.entrySet()).forEach(cast -> adoptIfBetter(now, cast.getValue(), cast.getKey()));
        evaluate(now);
    }

    @Override
    public void abandon(Now now, String reason) {
        Vote dropped = decision != null ? decision.vote() : proposal;
        if (dropped != null) {
            election.out().trace(new TraceEvent.DecisionDropped(dropped.inRound(election.round()), reason));
        }
        begin(now, reason);
    }

    @Override
    public void awaitedBy(Now now, List<ServerId> learners) {
        if (decision == null && deference.awaitedBy(learners)) {
            becomeCandidate(now);
            evaluate(now);
        }
    }

    // --- votes ---------------------------------------------------------------------------------------------------

    private boolean isAdoptable(Now now, Vote vote, @Nullable Vote other) {
        boolean isPreferred = other == null && deference.defersTo(vote, candidates);
        return (isPreferred || candidates.beats(vote, other)) && !hearing.isSilent(now, vote.leader());
    }

    private void adoptIfBetter(Now now, Vote vote, ServerId because) {
        Vote before = proposal;
        if (isAdoptable(now, vote, before)) {
            adopt(now, vote, before == null ? VoteRule.NEW_ROUND : vote.ruleOver(before), because);
        }
    }

    private void adopt(Now now, @Nullable Vote vote, VoteRule rule, ServerId because) {
        Vote before = told();
        proposal = vote;
        agreedNanos = NEVER;
        if (vote != null) {
            long round = election.round();
            election.out().trace(new TraceEvent.VoteChanged(before.inRound(round), vote.inRound(round), rule, because));
        }
        announce(now);
    }

    // --- decision ------------------------------------------------------------------------------------------------

    private void evaluate(Now now) {
        if (decision != null) {
            return;
        }
        VoteDatagram leading = confirmedLeader();
        if (leading != null) {
            Vote vote = Vote.ofZxid(leading.leader(), leading.zxid());
            decide(now, new Decision(vote, leading.round(), DecisionRule.LEADER_WORD));
            return;
        }
        Vote current = proposal;
        if (current == null || !verifier.isQuorum(voter -> backs(voter, current))) {
            agreedNanos = NEVER;
            return;
        }
        if (agreedNanos == NEVER) {
            agreedNanos = now.nanos();
            traceAgreement(current);
        }
        // A response from every voter is not enough. If they disagree, another server may already be the leader.
        boolean isUnanimous = verifier.voters().stream().allMatch(voter -> backs(voter, current));
        boolean isWaitOver = now.isAtOrAfter(agreedNanos + FINAL_WAIT_MILLIS * 1_000_000L);
        if (current.leader().equals(self) && (isUnanimous || isWaitOver)) {
            DecisionRule rule = isUnanimous ? DecisionRule.ALL_HEARD : DecisionRule.WAIT_OVER;
            decide(now, new Decision(current, election.round(), rule));
        }
    }

    private void traceAgreement(Vote agreed) {
        int voters = verifier.voters().size();
        long count =
                verifier.voters().stream().filter(voter -> backs(voter, agreed)).count();
        election.out().trace(new TraceEvent.QuorumAgreed(agreed.inRound(election.round()), (int) count, voters));
    }

    private boolean backs(ServerId voter, Vote vote) {
        return voter.equals(self)
                || vote.equals(votes.get(voter))
                || (vote.leader().equals(self) && deference.isAwaitedBy(voter, vote, settled.get(voter)));
    }

    /** Returns a server's own report that it leads, if a quorum (which may include this server) supports it; otherwise null. */
    private @Nullable VoteDatagram confirmedLeader() {
        for (Map.Entry<ServerId, VoteDatagram> entry : settled.entrySet()) {
            VoteDatagram report = entry.getValue();
            ServerId leader = report.leader();
            if (isFromLeaderItself(entry.getKey(), report) && verifier.isQuorum(voter -> follows(voter, leader))) {
                return report;
            }
        }
        return null;
    }

    /** Reports from followers are not enough, because they may not have noticed that their leader crashed. */
    private static boolean isFromLeaderItself(ServerId from, VoteDatagram report) {
        return report.state() == PeerState.LEADING && report.leader().equals(from);
    }

    private boolean follows(ServerId voter, ServerId leader) {
        if (voter.equals(self)) {
            return !candidates.isPassedOver(leader);
        }
        VoteDatagram report = settled.get(voter);
        Vote vote = votes.get(voter);
        return (report != null && report.leader().equals(leader))
                || (vote != null && vote.leader().equals(leader));
    }

    private void decide(Now now, Decision decided) {
        decision = decided;
        PeerState as = decided.leader().equals(self) ? PeerState.LEADING : PeerState.FOLLOWING;
        election.out()
                .trace(new TraceEvent.LeaderDecided(
                        decided.vote().inRound(decided.round()),
                        as,
                        decided.rule(),
                        now.millisSince(election.sinceNanos())));
    }
}
