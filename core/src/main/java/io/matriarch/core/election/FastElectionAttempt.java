package io.matriarch.core.election;

import io.matriarch.core.election.RecordedInput.Abstention;
import io.matriarch.core.election.RecordedInput.LookingVote;
import io.matriarch.core.election.RecordedInput.NonVoterQuery;
import io.matriarch.core.election.RecordedInput.RoundOver;
import io.matriarch.core.election.RecordedInput.RulesChanged;
import io.matriarch.core.election.RecordedInput.SettledVote;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One FastLeaderElection attempt, from entering LOOKING to leaving it (ELECTION-3.6 to ELECTION-3.8).
 *
 * <p>Each input handler only records facts. {@link #settle} then derives the vote, the agreement and the decision from them.
 *
 * <p>Within a round, this server's vote only increases, and each voter's vote is at least its own history. Therefore, once every voter has
 * responded and no vote beats this server's, no better vote can arrive (ELECTION-F1).
 *
 * <p>Votes can be outdated when they are counted, so two candidates can each count a quorum. A voter that has decided therefore stays with
 * its candidate until that candidate releases it (ELECTION-F11), and a candidate leads only when a quorum has decided for it
 * (ELECTION-F12).
 */
public final class FastElectionAttempt implements ElectionAttempt {
    private final FastLeaderElection election;
    private final ServerId self;
    private final QuorumVerifier verifier;
    private final Vote ownVote;
    private final CandidateFilter candidates;
    private final EffectSink out;

    private final RoundVotes roundVotes;
    private final SettledVotes settledVotes;
    private final VoteBroadcaster announcements;
    private final ElectionInvariants invariants;
    private final VoteSelector selector;
    private final Agreement agreement = new Agreement();

    private @Nullable Decision decision;

    FastElectionAttempt(FastLeaderElection election, Vote ownVote) {
        this.election = election;
        this.self = election.self();
        this.verifier = election.verifier();
        this.ownVote = ownVote;
        this.out = election.out();
        this.roundVotes = new RoundVotes(election);
        this.candidates = new CandidateFilter(election, ownVote, roundVotes);
        this.settledVotes = new SettledVotes(election, candidates, roundVotes);
        this.announcements = new VoteBroadcaster(election, ownVote);
        this.invariants = new ElectionInvariants(election.membership(), ownVote, election.round());
        this.selector = new VoteSelector(election, ownVote, roundVotes, candidates, announcements, invariants);
    }

    // --- inputs ---------------------------------------------------------------------------------------------------

    void begin(Now now, String trigger) {
        settle(now, new RoundOver(trigger, false));
    }

    @Override
    public void abandon(Now now, String reason) {
        settle(now, candidateLost(reason));
    }

    @Override
    public void received(Now now, ServerId from, Notification n) {
        agreement.discard(from);
        settle(now, recordNotification(now, from, n));
    }

    @Override
    public void ignored(Now now, ServerId from) {
        agreement.discard(from);
        settledVotes.remove(from);
        settle(now, RecordedInput.FACTS);
    }

    /** Marks {@code peer}, which refused a connection, as down until it connects or sends a notification (ELECTION-F2). */
    @Override
    public void refused(Now now, ServerId peer) {
        if (!verifier.isVoter(peer) || peer.equals(self)) {
            return;
        }
        if (roundVotes.noteDown(peer)) {
            out.trace(new TraceEvent.PeerKnownDown(peer));
        }
        agreement.discard(peer);
        roundVotes.remove(peer); // a candidate must not wait for this voter to connect
        boolean isLost = isDecidedFor(peer) || candidate().equals(peer);
        settle(now, isLost ? candidateLost("server " + peer + " refuses connections") : RecordedInput.FACTS);
    }

    /** Called when this server becomes a candidate or stops being one. */
    void candidacyChanged(Now now) {
        boolean isLost = candidate().equals(self) && !candidates.isSelf();
        String reason = "other servers cannot connect to this server as leader";
        settle(now, isLost ? candidateLost(reason) : RecordedInput.FACTS);
    }

    /** Compat: the hold stays short for a ZooKeeper candidate, which waits for initLimit instead of releasing its voters. */
    @Override
    public void connectedToLeader(Now now) {
        if (!roundVotes.isOfZooKeeper(candidate())) {
            agreement.connected(now);
        }
    }

    @Override
    public void learnersConnected(Now now, Set<ServerId> learners) {
        if (roundVotes.noteConnected(learners)) {
            settle(now, RecordedInput.FACTS);
        }
    }

    @Override
    public void linkUp(ServerId peer) {
        roundVotes.noteUp(peer);
        announcements.heard(peer);
    }

    @Override
    public void repeatVoteTo(ServerId peer) {
        announcements.sendIfVoter(peer);
    }

    @Override
    public void reconsider(Now now) {
        settle(now, new RulesChanged());
    }

    @Override
    public void timePassed(Now now) {
        agreement.timePassed(now);
        boolean isReadmitted = decision == null && election.passedOver().readmitOverdue(now, election.sinceNanos());
        settle(now, isReadmitted ? new RulesChanged() : RecordedInput.FACTS);
        resendIfDue(now);
    }

    /** Resends the vote. If resending has long failed to make a quorum agree, only a new round lets the voters lower their votes. */
    private void resendIfDue(Now now) {
        announcements.repeatToAllIfDue(now);
        boolean isStalled = announcements.isAtMaxInterval();
        if (!announcements.isRepeatDue(now)) {
            return;
        }
        if (isStalled && isCounting() && verifier.isQuorum(roundVotes::isLooking)) {
            begin(now, "a quorum has voted in this round without reaching agreement");
        } else {
            announcements.repeatTo(voter -> roundVotes.backs(voter, vote()));
        }
    }

    private static RecordedInput candidateLost(String reason) {
        return new RoundOver(reason, true);
    }

    // --- recording notifications ----------------------------------------------------------------------------------

    private RecordedInput recordNotification(Now now, ServerId from, Notification n) {
        ReceivedVote received = ReceivedVote.of(n);
        if (isNonVoter(from)) {
            return received.isLooking() ? new NonVoterQuery(from) : RecordedInput.FACTS;
        }
        announcements.heard(from);
        candidates.noteMembers(from, n.config());
        if (received.isLooking() && received.vote().isAbstention()) {
            return recordAbstention(from, n.round());
        }
        if (!mayLead(n.leader())) {
            return received.isLooking() ? recordVoteForNonVoter(now, from, n.round()) : RecordedInput.FACTS;
        }
        roundVotes.noteUp(from);
        out.trace(new TraceEvent.VoteReceived(from, n.state(), received.vote().inRound(n.round())));
        boolean isCampaigning =
                isCounting() && !agreement.isReached() && candidate().equals(self);
        if (isCampaigning && received.isLooking() && candidates.yieldTo(from, received.vote())) {
            return candidateLost("the server list of server " + from + " lacks this server");
        }
        return recordVote(from, received);
    }

    /** Votes from non-voters are not counted (ZOOKEEPER-1789, ZOOKEEPER-2988; ELECTION-2.5). */
    private boolean isNonVoter(ServerId from) {
        return !verifier.isVoter(from);
    }

    /** Votes for non-voters are not counted (ZOOKEEPER-764; ELECTION-2.5). */
    private boolean mayLead(ServerId candidate) {
        return verifier.isVoter(candidate);
    }

    /**
     * The sender has another server list, as during a rolling change of zoo.cfg. Its earlier vote is superseded. If it is the candidate, it
     * will not lead, and would win the next round again.
     */
    private RecordedInput recordVoteForNonVoter(Now now, ServerId from, long round) {
        roundVotes.noteWithoutCandidate(from);
        if (!candidate().equals(from) || round < election.round()) {
            return RecordedInput.FACTS;
        }
        election.passedOver().add(now, from);
        return candidateLost("server " + from + " votes for a server that is not a voter here");
    }

    private RecordedInput recordAbstention(ServerId from, long round) {
        settledVotes.remove(from);
        if (!countsVotes()) {
            return RecordedInput.FACTS;
        }
        election.passedOver().heardOfNoCandidate();
        roundVotes.noteUp(from);
        roundVotes.noteWithoutCandidate(from);
        return new Abstention(from, round);
    }

    private RecordedInput recordVote(ServerId from, ReceivedVote received) {
        return switch (received.state()) {
            case LOOKING -> recordLookingVote(from, received);
            case FOLLOWING, LEADING -> recordSettledVote(from, received);
            case OBSERVING -> RecordedInput.FACTS;
        };
    }

    private RecordedInput recordLookingVote(ServerId from, ReceivedVote received) {
        settledVotes.remove(from);
        // A server with an untrusted history may lack writes that it acknowledged, so it neither counts nor is counted.
        if (ownVote.zxid().equals(Zxid.NONE)) {
            return RecordedInput.FACTS;
        }
        if (received.vote().zxid().equals(Zxid.NONE)) {
            roundVotes.remove(from);
            return RecordedInput.FACTS;
        }
        if (mustDefer(from, received)) {
            return defer(from, received);
        }
        boolean isOutdated = received.round() < election.round();
        if (!isOutdated && received.vote().equals(ownVote)) {
            candidates.stopDeclining();
        }
        String problem = isOutdated ? null : whyCannotLeadWith(received.vote());
        if (problem != null) {
            election.setRound(received.round()); // the sender gives up that vote only for a round above its own
            return candidateLost("server " + from + " " + problem);
        }
        boolean isFirst = !roundVotes.contains(from);
        if (isOutdated && !vote().isAbstention()) {
            roundVotes.remove(from); // its vote in this round has been superseded
        } else {
            roundVotes.put(from, received);
        }
        return new LookingVote(from, received, isFirst);
    }

    /** The reason why a vote for this server must not win; null if it may, or if it names another server. */
    private @Nullable String whyCannotLeadWith(Vote vote) {
        if (!vote.leader().equals(self)) {
            return null;
        }
        if (vote.isGreaterThan(ownVote)) {
            // This server cast it before it truncated its log, so it claims entries that are gone.
            return "holds a stale vote for this server that is ahead of its current history";
        }
        return candidates.isSelf() ? null : "votes for this server, which currently cannot lead";
    }

    private RecordedInput recordSettledVote(ServerId from, ReceivedVote received) {
        if (roundVotes.isOfThisRound(received)) {
            roundVotes.put(from, received);
        } else {
            roundVotes.remove(from); // it has left this round since it voted
        }
        settledVotes.put(from, received);
        RecordedInput input = new SettledVote(from, received);
        // A leader that lacks a quorum may be defeated, so it does not get a voter that is promised to another.
        boolean isPromised = agreement.isHeld() && !isConcession(input);
        if (isPromised && namesAnotherLeader(received) && settledVotes.needsThisServer(received)) {
            return defer(from, received);
        }
        return input;
    }

    /** Whether the vote would end a held agreement. Only the agreed candidate itself may do that (ELECTION-F11). */
    private boolean mustDefer(ServerId from, ReceivedVote received) {
        boolean isBetter = roundVotes.isOfThisRound(received) && candidates.beats(received.vote(), vote());
        return agreement.isHeld() && !from.equals(candidate()) && (isBetter || received.round() > election.round());
    }

    private RecordedInput defer(ServerId from, ReceivedVote received) {
        out.trace(new TraceEvent.VoteDeferred(from, received.vote().inRound(received.round()), candidate()));
        agreement.defer(from, received);
        roundVotes.remove(from); // if this server is the candidate, it may have lost its quorum
        return RecordedInput.FACTS;
    }

    /** Records one deferred vote as if it had just arrived. Returns null if there is none, or if the agreement is still held. */
    private @Nullable RecordedInput recordDeferredVote() {
        var due = agreement.nextDue();
        return due == null ? null : recordVote(due.getKey(), due.getValue());
    }

    // --- settling -------------------------------------------------------------------------------------------------

    /**
     * Derives the vote, the agreement and the decision from the recorded facts. The end of a hold releases the deferred votes, and each
     * gets a pass of its own. The loop ends because no vote is deferred without a hold, and none is released during one.
     */
    private void settle(Now now, RecordedInput recorded) {
        for (RecordedInput input = recorded; input != null; input = recordDeferredVote()) {
            if (input instanceof RoundOver over) {
                beginRound(now, over);
            }
            selector.update(now, input);
            revokeOutdatedDecision();
            joinEstablishedLeader(now, input);
            DecisionRule elected = countVotes(now);
            if (!isAgreementIntact(input, elected != null)) {
                agreement.end();
            }
            if (elected != null) {
                agree(now, elected);
            }
        }
    }

    private void beginRound(Now now, RoundOver over) {
        if (over.isCandidateLost()) {
            drop(over.reason());
        }
        settledVotes.clear();
        selector.beginRound(now, over.reason());
    }

    /** A decision is tentative, because no epoch has been promised yet. It lasts only as long as its basis (ELECTION-F6). */
    private void revokeOutdatedDecision() {
        Decision decided = decision;
        if (decided == null) {
            return;
        }
        if (decided.rule() != DecisionRule.LEADER_WORD) {
            if (!decided.vote().equals(vote()) || decided.round() != election.round()) {
                // The trace names the round of the better vote, like the VoteChanged before it.
                drop(decided.vote().inRound(election.round()), "a better vote came");
            }
        } else if (settledVotes.get(decided.leader()) == null) {
            drop("that server is looking for a leader again");
        } else if (isReplaced(decided.leader())) {
            drop("a quorum now votes for server " + candidate());
        }
    }

    /**
     * A server can report LEADING for up to {@code initLimit} while it waits for followers. If its former supporters are looking again and
     * agree with this server on another candidate, they will not return.
     */
    private boolean isReplaced(ServerId leader) {
        return countsVotes()
                && settledVotes.hasLostQuorum(leader)
                && verifier.isQuorum(voter -> roundVotes.isLooking(voter) && roundVotes.backs(voter, vote()));
    }

    /**
     * Decides for a leader that already has a quorum. Only a fresh report replaces a decision, because the stored reports may be older than
     * the votes that led to it. The vote stays as it is: with the leader's new epoch, it would be a vote that no candidate has cast.
     */
    private void joinEstablishedLeader(Now now, RecordedInput input) {
        List<ReceivedVote> reports = List.of();
        if (input instanceof SettledVote settled) {
            reports = List.of(settled.received());
        } else if (input instanceof RulesChanged && decision == null) {
            reports = settledVotes.all();
        }
        for (ReceivedVote report : reports) {
            Decision established = namesAnotherLeader(report) ? settledVotes.leaderNamedIn(report) : null;
            if (established != null) {
                decide(now, established);
                return;
            }
        }
    }

    /** A report that names this server may date from before a restart, so only the votes of this round can make it lead (ELECTION-4.5). */
    private boolean namesAnotherLeader(ReceivedVote report) {
        ServerId leader = report.vote().leader();
        return !leader.equals(self) && !isDecidedFor(leader);
    }

    /** Returns the rule by which this server's candidate is elected; null if it is not, or if this server has already decided. */
    private @Nullable DecisionRule countVotes(Now now) {
        if (!isCounting()) {
            return null;
        }
        selector.resumeCandidacyIfNeeded(now);
        return roundVotes.outcome(now, vote());
    }

    /**
     * A candidate's agreement lasts while a quorum votes for it. A voter's lasts as long as its decision, even without that quorum, because
     * the candidate may already count on the voter.
     */
    private boolean isAgreementIntact(RecordedInput input, boolean isElected) {
        boolean isSupported = decision == null ? isElected : decision.rule() != DecisionRule.LEADER_WORD;
        return isSupported && agreement.isOn(vote(), election.round()) && !isConcession(input);
    }

    /** Whether the candidate has just reported that it follows. A stored report proves nothing, because it can predate the candidacy. */
    private boolean isConcession(RecordedInput input) {
        return input instanceof SettledVote settled
                && settled.from().equals(candidate())
                && settled.received().state() == PeerState.FOLLOWING;
    }

    /** A voter decides immediately. The candidate waits for a quorum to connect, because the votes that it has counted can be outdated. */
    private void agree(Now now, DecisionRule rule) {
        boolean isSelf = candidate().equals(self);
        agreement.reached(now, vote(), election.round(), isSelf);
        if (!isSelf || roundVotes.isConfirmed(vote()) || agreement.isExpiredUnchallenged()) {
            decide(now, new Decision(vote(), election.round(), rule));
        }
    }

    private void decide(Now now, Decision decided) {
        invariants.checkDecision(decided, roundVotes.byVoter(), settledVotes.byVoter());
        decision = decided;
        PeerState joining = election.membership().isObserver() ? PeerState.OBSERVING : PeerState.FOLLOWING;
        PeerState as = decided.leader().equals(self) ? PeerState.LEADING : joining;
        out.trace(new TraceEvent.LeaderDecided(
                decided.vote().inRound(decided.round()), as, decided.rule(), now.millisSince(election.sinceNanos())));
    }

    /** Gives up the decision, or the candidate if there is no decision. */
    private void drop(String reason) {
        drop(
                decision == null
                        ? vote().inRound(election.round())
                        : decision.vote().inRound(decision.round()),
                reason);
    }

    private void drop(TraceEvent.Vote dropped, String reason) {
        out.trace(new TraceEvent.DecisionDropped(dropped, reason));
        decision = null;
    }

    // --- results --------------------------------------------------------------------------------------------------

    private Vote vote() {
        return selector.vote();
    }

    private boolean isDecidedFor(ServerId leader) {
        return decision != null && decision.leader().equals(leader);
    }

    private boolean isCounting() {
        return decision == null && countsVotes();
    }

    /**
     * Whether this server may decide from the votes of the round. An observer joins only a server that reports LEADING (ELECTION-3.12),
     * because votes do not show whether the winner will gather a quorum.
     */
    private boolean countsVotes() {
        return verifier.isVoter(self) && !ownVote.zxid().equals(Zxid.NONE);
    }

    /** The current decision, or null. A better vote or a newer round revokes it (ELECTION-F6), unless it is held (ELECTION-F11). */
    @Override
    public @Nullable Decision decision() {
        return decision;
    }

    @Override
    public long agreedNanos(Now now) {
        return agreement.isReached() ? agreement.reachedNanos() : now.nanos();
    }

    /** Whether a quorum votes for this server, so that it may be elected at any moment (ELECTION-F5). */
    @Override
    public boolean isLikelyToLead() {
        return roundVotes.hasQuorum() && candidate().equals(self);
    }

    @Override
    public @Nullable ServerId expectedWinner(ServerId lostLeader) {
        Vote best = roundVotes.hasQuorum() ? vote() : candidates.bestExpected(vote(), lostLeader);
        return best.isAbstention() || !countsVotes() ? null : best.leader();
    }

    @Override
    public long deadlineNanos() {
        long repeatNanos = Math.min(announcements.deadlineNanos(), agreement.deadlineNanos());
        long passedOverNanos = election.passedOver().deadlineNanos(election.sinceNanos());
        long waitEndNanos = agreement.isReached() ? Long.MAX_VALUE : roundVotes.waitEndNanos();
        return decision != null ? repeatNanos : Math.min(repeatNanos, Math.min(waitEndNanos, passedOverNanos));
    }

    @Override
    public void notifyAbandonedCandidates(Decision joined) {
        announcements.notifyAbandonedCandidates(joined);
    }

    @Override
    public void reportDecision(PeerState state, Decision decided) {
        agreement.waitingSenders().forEach(voter -> election.send(voter, state, decided.vote(), decided.round()));
        for (ServerId voter : roundVotes.lookingVotes().keySet()) {
            // A server that is being added may only poll, and discovery can time out before its next poll.
            if (state == PeerState.LEADING && !election.membership().committed().isParticipant(voter)) {
                election.send(voter, state, decided.vote(), decided.round());
            }
        }
    }

    @Override
    public List<ServerId> settledElsewhere() {
        return settledVotes.elsewhere();
    }

    @Override
    public ServerId candidate() {
        return vote().leader();
    }

    @Override
    public boolean isAmongMatriarchVoters() {
        return countsVotes()
                && verifier.voters().stream().noneMatch(roundVotes::isOfZooKeeper)
                && settledVotes.all().stream().noneMatch(ReceivedVote::isOfZooKeeper);
    }

    @Override
    public List<ServerId> unheardVoters() {
        return verifier.voters().stream()
                .filter(voter -> !voter.equals(self) && !roundVotes.contains(voter) && settledVotes.get(voter) == null)
                .toList();
    }
}
