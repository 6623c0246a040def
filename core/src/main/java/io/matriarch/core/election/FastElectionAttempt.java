package io.matriarch.core.election;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.port.TraceEvent.VoteRule;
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
    private final Agreement agreement = new Agreement();

    private Vote preferred;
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
        this.preferred = ownVote;
        this.announcements = new VoteBroadcaster(election, ownVote);
    }

    void begin(Now now, String trigger) {
        election.beginRound(now);
        roundVotes.clear();
        roundVotes.proposalChanges();
        settledVotes.clear();
        candidates.roundBegins();
        announcements.roundBegins();
        agreement.end();
        decision = null;
        preferred = candidates.first();
        out.trace(new TraceEvent.ElectionStarted(election.round(), inRound(preferred), trigger));
        announcements.announce(now, preferred);
        evaluate(now);
    }

    private TraceEvent.Vote inRound(Vote vote) {
        return vote.inRound(election.round());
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
        return roundVotes.hasQuorum() && preferred.leader().equals(self);
    }

    @Override
    public @Nullable ServerId expectedWinner(ServerId lostLeader) {
        Vote best = roundVotes.hasQuorum() ? preferred : candidates.bestExpected(preferred, lostLeader);
        return best.isAbstention() || !countsVotes() ? null : best.leader();
    }

    // --- events --------------------------------------------------------------------------------------------------

    @Override
    public void received(Now now, ServerId from, Notification n) {
        agreement.discard(from);
        handle(now, from, n);
        if (agreement.isHeld()) {
            evaluate(now); // any notification can cost a candidate its quorum
        }
        handleDeferredVotes(now);
    }

    @Override
    public void ignored(Now now, ServerId from) {
        agreement.discard(from);
        looksAgain(from);
        evaluate(now);
    }

    private void handle(Now now, ServerId from, Notification n) {
        if (isNonVoter(from)) {
            if (n.state() == PeerState.LOOKING && !preferred.isAbstention()) {
                // Reply with the current vote and round. Unlike an old decision, they cannot mislead the sender
                // (ELECTION-3.12).
                announcements.answerNonVoter(now, from);
            }
            return;
        }
        announcements.heard(from);
        if (!mayLead(n.leader())) {
            if (Vote.of(n).isAbstention()) {
                handleAbstention(now, from, n);
            }
            return;
        }
        roundVotes.noteUp(from);
        ReceivedVote received = ReceivedVote.of(n);
        out.trace(new TraceEvent.VoteReceived(from, n.state(), received.vote().inRound(n.round())));
        switch (n.state()) {
            case LOOKING -> handleLookingVote(now, from, received);
            case FOLLOWING, LEADING -> handleSettledVote(now, from, received);
            case OBSERVING -> {}
        }
    }

    /** Votes from non-voters are not counted (ZOOKEEPER-1789, ZOOKEEPER-2988; ELECTION-2.5). */
    private boolean isNonVoter(ServerId from) {
        return !verifier.isVoter(from);
    }

    /** Votes for non-voters are not counted (ZOOKEEPER-764; ELECTION-2.5). */
    private boolean mayLead(ServerId candidate) {
        return verifier.isVoter(candidate);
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
        boolean isDecidedFor = decision != null && decision.leader().equals(peer);
        if (isDecidedFor || preferred.leader().equals(peer)) {
            abandon(now, "server " + peer + " refuses connections");
        } else {
            evaluate(now);
            handleDeferredVotes(now);
        }
    }

    /** Compat: the hold stays short for a ZooKeeper candidate, which waits for initLimit instead of releasing its voters. */
    @Override
    public void connectedToLeader(Now now) {
        if (!roundVotes.isOfZooKeeper(preferred.leader())) {
            agreement.connected(now);
        }
    }

    @Override
    public void learnersConnected(Now now, Set<ServerId> learners) {
        if (roundVotes.noteConnected(learners)) {
            evaluate(now);
        }
    }

    @Override
    public void linkUp(ServerId peer) {
        roundVotes.noteUp(peer);
        announcements.heard(peer);
    }

    @Override
    public void timePassed(Now now) {
        agreement.timePassed(now);
        handleDeferredVotes(now);
        if (decision == null && election.passedOver().readmitOverdue(now, election.sinceNanos())) {
            reconsider(now);
        }
        evaluate(now);
        announcements.repeatToAllIfDue(now);
        boolean isLongSaid = announcements.isAtMaxInterval();
        if (!announcements.isRepeatDue(now)) {
            return;
        }
        if (isLongSaid && decision == null && countsVotes() && verifier.isQuorum(roundVotes::isLooking)) {
            begin(now, "a quorum has voted in this round without reaching agreement");
        } else {
            announcements.repeatTo(voter -> roundVotes.backs(voter, preferred));
        }
    }

    /** Reevaluates the votes after an oracle response or a change in the set of candidates. */
    @Override
    public void reconsider(Now now) {
        roundVotes.lookingVotes().forEach((voter, vote) -> adoptIfBetter(now, vote, voter));
        for (ReceivedVote received : settledVotes.all()) {
            if (decision == null && !received.vote().leader().equals(self)) {
                joinIfEstablished(now, received);
            }
        }
        evaluate(now);
        handleDeferredVotes(now);
    }

    @Override
    public long deadlineNanos() {
        long repeatNanos = Math.min(announcements.deadlineNanos(), agreement.deadlineNanos());
        long passedOverNanos = election.passedOver().deadlineNanos(election.sinceNanos());
        long waitEndNanos = agreement.isReached() ? Long.MAX_VALUE : roundVotes.waitEndNanos();
        return decision != null ? repeatNanos : Math.min(repeatNanos, Math.min(waitEndNanos, passedOverNanos));
    }

    /** Called when this server becomes a candidate or stops being one. */
    void candidacyChanged(Now now) {
        if (preferred.leader().equals(self) && !candidates.isSelf()) {
            abandon(now, "other servers cannot connect to this server as leader");
        } else {
            evaluate(now);
        }
    }

    @Override
    public void abandon(Now now, String reason) {
        if (decision == null) {
            out.trace(new TraceEvent.DecisionDropped(inRound(preferred), reason));
        } else {
            drop(decision, reason);
        }
        begin(now, reason);
        handleDeferredVotes(now);
    }

    private void drop(Decision dropped, String reason) {
        out.trace(new TraceEvent.DecisionDropped(dropped.vote().inRound(dropped.round()), reason));
        agreement.end();
        decision = null;
    }

    // --- votes from looking servers ------------------------------------------------------------------------------

    private void handleLookingVote(Now now, ServerId from, ReceivedVote received) {
        looksAgain(from);
        if (ownVote.zxid().equals(Zxid.NONE) || received.vote().zxid().equals(Zxid.NONE)) {
            if (roundVotes.contains(from) && !ownVote.zxid().equals(Zxid.NONE)) {
                roundVotes.remove(from); // it has stopped voting since, because of a digest dispute
                evaluate(now);
            }
            return; // a server with an untrusted history neither counts votes nor is counted (ELECTION-3.10)
        }
        if (mustDefer(from, received)) {
            defer(now, from, received);
            return;
        }
        long round = election.round();
        if (received.round() >= round && received.vote().leader().equals(self)) {
            // A stale vote of this server, cast before it joined a leader and truncated its log, claims entries that it
            // no longer has (ELECTION-8.2).
            boolean isAboveHistory = received.vote().isGreaterThan(ownVote);
            if (isAboveHistory || !candidates.isSelf()) {
                election.setRound(received.round());
                String why = isAboveHistory
                        ? " holds a stale vote for this server that is ahead of its current history"
                        : " votes for this server, which currently cannot lead";
                abandon(now, "server " + from + why);
                return;
            }
        }
        // A server that votes for nobody adopts the sender's round, even a lower one, like a freshly started server.
        boolean isJoining = preferred.isAbstention() && candidates.beats(received.vote(), candidates.first());
        if (received.round() < round && !isJoining) {
            handleOldRoundVote(now, from, received);
            return;
        }
        boolean isFirstWord = !roundVotes.contains(from);
        if (received.round() != round) {
            enterRound(received.round());
            // Compare with this server's own vote, not with the vote it adopted in the old round (ELECTION-3.6).
            Vote first = candidates.first();
            Vote best = candidates.beats(received.vote(), first) ? received.vote() : first;
            adopt(now, best, best.equals(first) ? VoteRule.NEW_ROUND : best.ruleOver(first), from);
        } else {
            adoptIfBetter(now, received.vote(), from);
        }
        candidates.traceIfPassedOver(received.vote(), preferred);
        roundVotes.put(from, received);
        if (received.round() == round) {
            announcements.answer(from, received.vote(), isFirstWord);
        }
        dropAbandonedLeader();
        evaluate(now);
    }

    /** Forgets the leader that {@code voter} has reported, and a decision that relied on its own leadership. */
    private void looksAgain(ServerId voter) {
        settledVotes.remove(voter);
        if (decision != null
                && decision.rule() == DecisionRule.LEADER_WORD
                && decision.leader().equals(voter)) {
            drop(decision, "that server is looking for a leader again");
        }
    }

    /** Whether the vote would end a held agreement. Only the agreed candidate itself may do that (ELECTION-F11). */
    private boolean mustDefer(ServerId from, ReceivedVote received) {
        boolean isBetter = roundVotes.isOfThisRound(received) && candidates.beats(received.vote(), preferred);
        return agreement.isHeld()
                && !from.equals(preferred.leader())
                && (isBetter || received.round() > election.round());
    }

    private void defer(Now now, ServerId from, ReceivedVote received) {
        out.trace(new TraceEvent.VoteDeferred(from, received.vote().inRound(received.round()), preferred.leader()));
        agreement.defer(from, received);
        roundVotes.remove(from); // if this server is the candidate, it may have lost its quorum
        evaluate(now);
    }

    /** Handles the deferred votes once the agreement has ended or its hold has expired. */
    private void handleDeferredVotes(Now now) {
        for (var due = agreement.nextDue(); due != null; due = agreement.nextDue()) {
            if (due.getValue().isLooking()) {
                handleLookingVote(now, due.getKey(), due.getValue());
            } else {
                handleSettledVote(now, due.getKey(), due.getValue());
            }
        }
    }

    private void handleOldRoundVote(Now now, ServerId from, ReceivedVote received) {
        if (preferred.isAbstention()) {
            roundVotes.put(from, received);
            evaluate(now);
        } else {
            roundVotes.remove(from); // its vote in this round has been superseded
            announcements.sendIfVoter(from);
        }
    }

    /**
     * Handles a voter's vote for nobody. The voter has withdrawn its candidacy, because its quorum port is unavailable or no quorum joined
     * it, and knows no other candidate. It needs a candidate, and this server must stop voting for it.
     */
    private void handleAbstention(Now now, ServerId from, Notification n) {
        if (n.state() != PeerState.LOOKING) {
            return;
        }
        looksAgain(from);
        if (!countsVotes()) {
            return;
        }
        election.passedOver().heardOfNoCandidate();
        roundVotes.noteUp(from);
        roundVotes.remove(from);
        if (n.round() > election.round() && preferred.leader().equals(from)) {
            enterRound(n.round());
            adopt(now, candidates.first(), VoteRule.NEW_ROUND, from);
        } else {
            announcements.answerNonVoter(now, from);
        }
        evaluate(now);
    }

    private void adoptIfBetter(Now now, Vote vote, ServerId because) {
        if (candidates.beats(vote, preferred)) {
            adopt(now, vote, vote.ruleOver(preferred), because);
        }
    }

    private void enterRound(long round) {
        election.setRound(round);
        roundVotes.clear();
        announcements.roundBegins();
    }

    private void adopt(Now now, Vote vote, VoteRule rule, ServerId because) {
        out.trace(new TraceEvent.VoteChanged(inRound(preferred), inRound(vote), rule, because));
        if (decision != null && decision.rule() != DecisionRule.LEADER_WORD) {
            out.trace(new TraceEvent.DecisionDropped(inRound(preferred), "a better vote came"));
            decision = null;
        }
        agreement.end();
        preferred = vote;
        roundVotes.proposalChanges();
        announcements.announce(now, vote);
    }

    /**
     * Whether this server may decide from the votes of the round. An observer joins only a server that reports LEADING (ELECTION-3.12),
     * because votes do not show whether the winner will gather a quorum.
     */
    private boolean countsVotes() {
        return verifier.isVoter(self) && !ownVote.zxid().equals(Zxid.NONE);
    }

    // --- votes from following or leading servers -----------------------------------------------------------------

    private void handleSettledVote(Now now, ServerId from, ReceivedVote received) {
        if (roundVotes.isOfThisRound(received)) {
            roundVotes.put(from, received);
        } else {
            roundVotes.remove(from); // it has left this round since it voted
        }
        settledVotes.put(from, received);

        if (from.equals(preferred.leader()) && received.state() == PeerState.FOLLOWING) {
            agreement.end(); // the candidate has given up
        }
        if (received.vote().leader().equals(self)) {
            evaluate(now); // this server leads only on an exact match of its vote and round (ELECTION-4.5)
        } else if (decision == null || !decision.leader().equals(received.vote().leader())) {
            if (agreement.isHeld() && settledVotes.needsThisServer(received)) {
                defer(now, from, received); // that leader may be defeated, and this server is promised to another
            } else {
                joinIfEstablished(now, received);
            }
        }
    }

    private void joinIfEstablished(Now now, ReceivedVote received) {
        Decision established = settledVotes.leaderNamedIn(received);
        if (established != null) {
            // Keep announcing this server's own vote and round. With the leader's new epoch, the vote would be one that
            // no candidate cast (ELECTION-8.2).
            agreement.end();
            decide(now, established);
        }
    }

    /**
     * Revokes the decision for a leader that has lost its quorum. A server can report LEADING for up to {@code initLimit} while it waits
     * for followers. If its former supporters are looking again and agree with this server on another candidate, they will not return.
     */
    private void dropAbandonedLeader() {
        Decision decided = decision;
        if (decided == null || decided.rule() != DecisionRule.LEADER_WORD || !countsVotes()) {
            return;
        }
        boolean isReplaced = settledVotes.hasLostQuorum(decided.leader())
                && verifier.isQuorum(voter -> roundVotes.isLooking(voter) && roundVotes.backs(voter, preferred));
        if (isReplaced) {
            drop(decided, "a quorum now votes for server " + preferred.leader());
        }
    }

    // --- decision ------------------------------------------------------------------------------------------------

    private void evaluate(Now now) {
        if (decision != null || !countsVotes()) {
            return;
        }
        if (preferred.isAbstention()) {
            resumeCandidacyIfNeeded(now);
        }
        DecisionRule rule = roundVotes.outcome(now, preferred);
        if (rule == null) {
            agreement.end();
            return;
        }
        boolean isSelf = preferred.leader().equals(self);
        agreement.reached(now, isSelf);
        if (!isSelf || roundVotes.isConfirmed(preferred) || agreement.isExpiredUnchallenged()) {
            decide(now, new Decision(preferred, election.round(), rule));
        }
    }

    /**
     * Resumes this server's candidacy after it withdrew. Even if no quorum joined it recently, it votes for itself when a quorum is looking
     * and no candidate has its whole history, because then no other server can lead.
     */
    private void resumeCandidacyIfNeeded(Now now) {
        boolean isLast = election.canBeFollowed() && verifier.isQuorum(roundVotes::isLooking);
        if (!ownVote.isAbstention() && (candidates.isSelf() || isLast)) {
            election.passedOver().readmit(self);
            adopt(now, ownVote, ownVote.ruleOver(preferred), self);
        }
    }

    private void decide(Now now, Decision decided) {
        decision = decided;
        PeerState joining = election.membership().isObserver() ? PeerState.OBSERVING : PeerState.FOLLOWING;
        PeerState as = decided.leader().equals(self) ? PeerState.LEADING : joining;
        out.trace(new TraceEvent.LeaderDecided(
                decided.vote().inRound(decided.round()), as, decided.rule(), now.millisSince(election.sinceNanos())));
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
        return preferred.leader();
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
