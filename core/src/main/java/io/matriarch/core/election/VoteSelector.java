package io.matriarch.core.election;

import io.matriarch.core.election.RecordedInput.Abstention;
import io.matriarch.core.election.RecordedInput.LookingVote;
import io.matriarch.core.election.RecordedInput.NonVoterQuery;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.port.TraceEvent.VoteRule;
import io.matriarch.wire.ServerId;

/** Selects a looking server's round and vote: the highest round that it has seen, and the best candidate in that round (ELECTION-3.6). */
final class VoteSelector {
    private final FastLeaderElection election;
    private final Vote ownVote;
    private final RoundVotes roundVotes;
    private final CandidateFilter candidates;
    private final VoteBroadcaster announcements;
    private final ElectionInvariants invariants;

    private Vote vote;

    VoteSelector(
            FastLeaderElection election,
            Vote ownVote,
            RoundVotes roundVotes,
            CandidateFilter candidates,
            VoteBroadcaster announcements,
            ElectionInvariants invariants) {
        this.election = election;
        this.ownVote = ownVote;
        this.roundVotes = roundVotes;
        this.candidates = candidates;
        this.announcements = announcements;
        this.invariants = invariants;
        this.vote = ownVote;
    }

    Vote vote() {
        return vote;
    }

    /** Starts the next round with this server's initial vote. */
    void beginRound(Now now, String trigger) {
        election.beginRound(now);
        forgetRound();
        candidates.roundBegins();
        Vote first = candidates.first();
        election.out().trace(new TraceEvent.ElectionStarted(election.round(), inRound(first), trigger));
        cast(now, first);
    }

    /** Brings the round and the vote up to date. The sender of {@code input} receives the vote if it may not know it. */
    void update(Now now, RecordedInput input) {
        if (input instanceof LookingVote looking && isRoundToJoin(looking.received())) {
            joinRound(now, looking);
        } else if (input instanceof Abstention abstention && isWithdrawalOfCandidate(abstention)) {
            election.setRound(abstention.round());
            forgetRound();
            adopt(now, candidates.first(), VoteRule.NEW_ROUND, abstention.from());
        } else {
            roundVotes.lookingVotes().forEach((voter, offered) -> {
                if (candidates.beats(offered, vote)) {
                    adopt(now, offered, offered.ruleOver(vote), voter);
                }
            });
            reply(now, input);
        }
    }

    /**
     * Resumes this server's candidacy after it withdrew. Even if no quorum joined it recently, it votes for itself when a quorum is looking
     * and no candidate has its whole history, because then no other server can lead.
     */
    void resumeCandidacyIfNeeded(Now now) {
        if (!vote.isAbstention() || ownVote.isAbstention()) {
            return;
        }
        boolean isLast = election.canBeFollowed() && candidates.isQuorumWaiting();
        if (candidates.isSelf() || isLast) {
            candidates.readmitSelf();
            adopt(now, ownVote, ownVote.ruleOver(vote), election.self());
        }
    }

    /** A server that votes for nobody has promised nothing in its round, so it also joins a lower round that has a candidate for it. */
    private boolean isRoundToJoin(ReceivedVote received) {
        return received.round() < election.round()
                ? vote.isAbstention() && candidates.beats(received.vote(), candidates.first())
                : received.round() > election.round();
    }

    /** A candidate withdraws by starting a new round, so an abstention from an earlier round is outdated. */
    private boolean isWithdrawalOfCandidate(Abstention abstention) {
        return abstention.round() > election.round() && vote.leader().equals(abstention.from());
    }

    private void joinRound(Now now, LookingVote looking) {
        election.setRound(looking.received().round());
        forgetRound();
        roundVotes.put(looking.from(), looking.received());
        // The candidate of the old round may be down by now, so only the initial vote competes.
        Vote first = candidates.first();
        Vote offered = looking.received().vote();
        if (candidates.beats(offered, first)) {
            adopt(now, offered, offered.ruleOver(first), looking.from());
        } else {
            adopt(now, first, VoteRule.NEW_ROUND, looking.from());
        }
        candidates.traceIfPassedOver(offered, vote);
    }

    private void reply(Now now, RecordedInput input) {
        if (input instanceof LookingVote looking) {
            if (looking.received().round() == election.round()) {
                candidates.traceIfPassedOver(looking.received().vote(), vote);
                announcements.answer(looking.from(), looking.received().vote(), looking.isFirst());
            } else if (!vote.isAbstention()) {
                announcements.sendIfVoter(looking.from()); // moves the sender to this round
            }
        } else if (input instanceof Abstention abstention) {
            announcements.answerNonVoter(now, abstention.from());
        } else if (input instanceof NonVoterQuery query && !vote.isAbstention()) {
            // Unlike an old decision, the current vote and round cannot mislead the sender.
            announcements.answerNonVoter(now, query.from());
        }
    }

    private void forgetRound() {
        roundVotes.clear();
        announcements.roundBegins();
    }

    private void adopt(Now now, Vote next, VoteRule rule, ServerId because) {
        election.out().trace(new TraceEvent.VoteChanged(inRound(vote), inRound(next), rule, because));
        cast(now, next);
    }

    private void cast(Now now, Vote next) {
        invariants.checkVote(next, election.round(), roundVotes.byVoter());
        vote = next;
        roundVotes.proposalChanges();
        announcements.announce(now, next);
    }

    private TraceEvent.Vote inRound(Vote traced) {
        return traced.inRound(election.round());
    }
}
