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
import org.jspecify.annotations.Nullable;

/**
 * One attempt to find a leader, from entering LOOKING to leaving it (ELECTION-3.6 to ELECTION-3.8).
 *
 * <p>Within a round the proposal only rises, and every voter's vote is at least its own history; so once every voter was
 * heard and none beats the proposal, nothing better can come (ELECTION-F1).
 */
public final class FastElectionAttempt implements ElectionAttempt {
    private final FastLeaderElection election;
    private final ServerId self;
    private final QuorumVerifier verifier;
    private final Vote ownVote;
    private final Candidates candidates;
    private final EffectSink out;

    private final RoundVotes heard;
    private final SettledVotes settledVotes;
    private final Announcements announcements;

    private Vote preferred;
    private @Nullable Decision decision;

    FastElectionAttempt(FastLeaderElection election, Vote ownVote) {
        this.election = election;
        this.self = election.self();
        this.verifier = election.verifier();
        this.ownVote = ownVote;
        this.out = election.out();
        this.heard = new RoundVotes(election);
        this.candidates = new Candidates(election, ownVote, heard);
        this.settledVotes = new SettledVotes(election, candidates, heard);
        this.preferred = ownVote;
        this.announcements = new Announcements(election, ownVote);
    }

    void begin(Now now, String trigger) {
        election.beginRound(now);
        heard.clear();
        heard.proposalChanges();
        settledVotes.clear();
        candidates.roundBegins();
        announcements.roundBegins();
        decision = null;
        preferred = candidates.first();
        out.trace(new TraceEvent.ElectionStarted(election.round(), inRound(preferred), trigger));
        announcements.announce(now, preferred);
        evaluate(now);
    }

    private TraceEvent.Vote inRound(Vote vote) {
        return vote.inRound(election.round());
    }

    /** The decision, while it stands; a better vote or a newer round takes it back (ELECTION-F6). */
    @Override
    public @Nullable Decision decision() {
        return decision;
    }

    /** Whether a quorum backs our own vote: we may have to lead at any moment (ELECTION-F5). */
    @Override
    public boolean isLikelyToLead() {
        return heard.hasQuorum() && preferred.leader().equals(self);
    }

    // --- what happens --------------------------------------------------------------------------------------------

    @Override
    public void received(Now now, ServerId from, Notification n) {
        if (isStranger(from)) {
            if (n.state() == PeerState.LOOKING && !preferred.isForNobody()) {
                // With our proposal and round, which unlike an old decision cannot lead it astray (ELECTION-3.12).
                announcements.answerNonVoter(now, from);
            }
            return;
        }
        announcements.heard(from);
        if (!mayLead(n.leader())) {
            if (Vote.of(n).isForNobody()) {
                heardOfNoCandidate(now, from, n);
            }
            return;
        }
        heard.noteUp(from);
        ReceivedVote received = ReceivedVote.of(n);
        out.trace(new TraceEvent.VoteReceived(from, n.state(), received.vote().inRound(n.round())));
        switch (n.state()) {
            case LOOKING -> heardLooking(now, from, received);
            case FOLLOWING, LEADING -> heardSettled(now, from, received);
            case OBSERVING -> {}
        }
    }

    /** Its vote counts nowhere (ZOOKEEPER-1789, ZOOKEEPER-2988; ELECTION-2.5). */
    private boolean isStranger(ServerId from) {
        return !verifier.isVoter(from);
    }

    /** A vote for any other server counts nowhere (ZOOKEEPER-764; ELECTION-2.5). */
    private boolean mayLead(ServerId candidate) {
        return verifier.isVoter(candidate);
    }

    /** Dialling {@code peer} was refused: it is known to be down until it is heard of again (ELECTION-F2). */
    @Override
    public void refused(Now now, ServerId peer) {
        if (!verifier.isVoter(peer) || peer.equals(self)) {
            return;
        }
        if (heard.noteDown(peer)) {
            out.trace(new TraceEvent.PeerKnownDown(peer));
        }
        boolean isDecidedFor = decision != null && decision.leader().equals(peer);
        if (isDecidedFor || preferred.leader().equals(peer)) {
            abandon(now, "server " + peer + " refuses connections");
        } else {
            evaluate(now);
        }
    }

    @Override
    public void linkUp(ServerId peer) {
        heard.noteUp(peer);
        announcements.heard(peer);
    }

    @Override
    public void timePassed(Now now) {
        if (decision == null && election.passedOver().takeBackOverdue(now, election.sinceNanos())) {
            reconsider(now);
        }
        evaluate(now);
        announcements.repeatToAllIfDue(now);
        boolean isLongSaid = announcements.areRarest();
        if (!announcements.isRepeatDue(now)) {
            return;
        }
        if (isLongSaid && decision == null && countsVotes() && verifier.isQuorum(heard::looks)) {
            begin(now, "a quorum has voted in this round without reaching agreement");
        } else {
            announcements.repeatTo(voter -> heard.backs(voter, preferred));
        }
    }

    /** An oracle answered, which may change what is a quorum, or other servers are candidates now. */
    @Override
    public void reconsider(Now now) {
        heard.ofThoseThatLook().forEach((voter, vote) -> adoptIfBetter(now, vote, voter));
        for (ReceivedVote received : settledVotes.all()) {
            if (decision == null && !received.vote().leader().equals(self)) {
                joinIfEstablished(now, received);
            }
        }
        evaluate(now);
    }

    @Override
    public long deadlineNanos() {
        long repeatNanos = announcements.deadlineNanos();
        long passedOverNanos = election.passedOver().deadlineNanos(election.sinceNanos());
        return decision != null ? repeatNanos : Math.min(repeatNanos, Math.min(heard.waitEndNanos(), passedOverNanos));
    }

    /** This server can be followed from now on, or cannot any more. */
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
    }

    private void drop(Decision dropped, String reason) {
        out.trace(new TraceEvent.DecisionDropped(dropped.vote().inRound(dropped.round()), reason));
        decision = null;
    }

    // --- votes of servers that look ------------------------------------------------------------------------------

    private void heardLooking(Now now, ServerId from, ReceivedVote received) {
        settledVotes.remove(from);
        if (decision != null
                && decision.rule() == DecisionRule.LEADER_WORD
                && decision.leader().equals(from)) {
            drop(decision, "that server is looking for a leader again");
        }
        if (ownVote.zxid().equals(Zxid.NONE) || received.vote().zxid().equals(Zxid.NONE)) {
            return; // a distrusted history neither counts votes nor is counted (ELECTION-3.10)
        }
        long round = election.round();
        if (received.round() >= round && received.vote().leader().equals(self)) {
            // Ours, cast in a round that joining made us leave, before our log was cut: it claims what we lost
            // (ELECTION-8.2).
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
        // Who votes for nobody yet comes into the round of others like a server that has just started.
        boolean isJoining = preferred.isForNobody() && candidates.beats(received.vote(), candidates.first());
        if (received.round() < round && !isJoining) {
            heardOfOldRound(now, from, received);
            return;
        }
        boolean isFirstWord = !heard.contains(from);
        if (received.round() != round) {
            enterRound(received.round());
            // Our own vote is the yardstick, not the proposal of the old round (ELECTION-3.6).
            Vote first = candidates.first();
            Vote best = candidates.beats(received.vote(), first) ? received.vote() : first;
            adopt(now, best, best.equals(first) ? VoteRule.NEW_ROUND : best.ruleOver(first), from);
        } else {
            adoptIfBetter(now, received.vote(), from);
        }
        candidates.traceIfPassedOver(received.vote(), preferred);
        heard.put(from, received);
        if (received.round() == round) {
            announcements.answer(from, received.vote(), isFirstWord);
        }
        dropWhatAQuorumForsook();
        evaluate(now);
    }

    private void heardOfOldRound(Now now, ServerId from, ReceivedVote received) {
        if (preferred.isForNobody()) {
            heard.put(from, received);
            evaluate(now);
        } else {
            heard.remove(from); // its vote in this round is not its last
            announcements.tellAsVoter(from);
        }
    }

    /**
     * A voter that does not vote for itself any more and has heard of no other candidate: its quorum port cannot be opened, or
     * nobody came to follow it. So it asks for one, and this server must not go on to vote for it.
     */
    private void heardOfNoCandidate(Now now, ServerId from, Notification n) {
        if (n.state() != PeerState.LOOKING || !countsVotes()) {
            return;
        }
        election.passedOver().heardOfNoCandidate();
        heard.noteUp(from);
        settledVotes.remove(from);
        heard.remove(from);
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
        heard.clear();
        announcements.roundBegins();
    }

    private void adopt(Now now, Vote vote, VoteRule rule, ServerId because) {
        out.trace(new TraceEvent.VoteChanged(inRound(preferred), inRound(vote), rule, because));
        if (decision != null && decision.rule() != DecisionRule.LEADER_WORD) {
            out.trace(new TraceEvent.DecisionDropped(inRound(preferred), "a better vote came"));
            decision = null;
        }
        preferred = vote;
        heard.proposalChanges();
        announcements.announce(now, vote);
    }

    /**
     * Whether votes of this round make us decide. An observer joins only a server that says it leads (ELECTION-3.12): by
     * their votes it could not tell a leader from one that fails to gather a quorum.
     */
    private boolean countsVotes() {
        return verifier.isVoter(self) && !ownVote.zxid().equals(Zxid.NONE);
    }

    // --- votes of servers that follow or lead --------------------------------------------------------------------

    private void heardSettled(Now now, ServerId from, ReceivedVote received) {
        if (heard.isOfThisRound(received)) {
            heard.put(from, received);
        } else {
            heard.remove(from); // it settled elsewhere since it voted in this round
        }
        settledVotes.put(from, received);
        if (received.vote().leader().equals(self)) {
            evaluate(now); // only an exact vote of this attempt and round makes us lead (ELECTION-4.5)
        } else if (decision == null || !decision.leader().equals(received.vote().leader())) {
            joinIfEstablished(now, received);
        }
    }

    private void joinIfEstablished(Now now, ReceivedVote received) {
        Decision established = settledVotes.leaderNamedIn(received);
        if (established != null) {
            // Others are still told our own vote and round: the leader's epoch in it would be nobody's vote
            // (ELECTION-8.2).
            decide(now, established);
        }
    }

    /**
     * A server that says it leads may still wait for followers, up to {@code initLimit}. If those that followed it look again, and agree
     * on another leader with this server, they do not come back to it.
     */
    private void dropWhatAQuorumForsook() {
        Decision decided = decision;
        if (decided == null || decided.rule() != DecisionRule.LEADER_WORD || !countsVotes()) {
            return;
        }
        boolean isReplaced = settledVotes.isForsaken(decided.leader())
                && verifier.isQuorum(voter -> heard.looks(voter) && heard.backs(voter, preferred));
        if (isReplaced) {
            drop(decided, "a quorum now votes for server " + preferred.leader());
        }
    }

    // --- deciding ------------------------------------------------------------------------------------------------

    private void evaluate(Now now) {
        if (decision != null || !countsVotes()) {
            return;
        }
        if (preferred.isForNobody()) {
            standIfNeeded(now);
        }
        DecisionRule rule = heard.outcome(now, preferred);
        if (rule != null) {
            decide(now, new Decision(preferred, election.round(), rule));
        }
    }

    /**
     * Nobody came to follow this server lately. Yet it votes for itself if it is heard by a quorum, and no candidate there has all
     * that is in its history: nobody else can lead then.
     */
    private void standIfNeeded(Now now) {
        boolean isLast = election.canBeFollowed() && verifier.isQuorum(heard::looks);
        if (!ownVote.isForNobody() && (candidates.isSelf() || isLast)) {
            election.passedOver().takeBack(self);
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
    public void tellForsaken(Decision joined) {
        announcements.tellForsaken(joined);
    }

    @Override
    public List<ServerId> settledElsewhere() {
        return settledVotes.elsewhere();
    }
}
