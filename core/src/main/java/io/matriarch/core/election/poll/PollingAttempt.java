package io.matriarch.core.election.poll;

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
import io.matriarch.wire.election.PollDatagram;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One LeaderElection attempt, from entering LOOKING to leaving it. Each poll queries all other voters in parallel and counts the responses
 * that arrive in time. Only servers that respond can be voted for, so the election never waits for a crashed server (ZOOKEEPER-131,
 * ZOOKEEPER-569).
 */
final class PollingAttempt implements ElectionAttempt {
    private static final int ANSWER_MILLIS = 200;
    private static final int FIRST_PAUSE_MILLIS = 20;
    private static final int MAX_PAUSE_MILLIS = 400;

    private final LeaderElection election;
    private final ServerId self;
    private final QuorumVerifier verifier;
    private final ZxidCandidateFilter candidates;
    /** The expected xid of each response that is still outstanding in this poll. */
    private final Map<ServerId, Integer> asked = new TreeMap<>();

    private final Map<ServerId, Vote> answers = new TreeMap<>();
    /** The vote that this server reports when polled; null while it is not a candidate and knows no other. */
    private @Nullable Vote preferred;

    private @Nullable Decision decision;
    private boolean isPolling;
    /** The end of the current poll, or the start of the next. */
    private long nextNanos;

    /** The time to repeat the open questions of this poll. One lost datagram would otherwise make a candidate look dead. */
    private long repeatNanos = Long.MAX_VALUE;

    private int pauseMillis = FIRST_PAUSE_MILLIS;

    PollingAttempt(LeaderElection election, Vote ownVote) {
        this.election = election;
        this.self = election.membership().self();
        this.verifier = election.membership().active();
        this.candidates = new ZxidCandidateFilter(election.membership(), election.reachability(), ownVote);
    }

    void begin(Now now, String trigger) {
        election.beginRound();
        decision = null;
        preferred = candidates.first();
        pauseMillis = FIRST_PAUSE_MILLIS;
        election.out()
                .trace(new TraceEvent.ElectionStarted(
                        election.round(), candidates.ownVote().inRound(election.round()), trigger));
        poll(now);
    }

    private void poll(Now now) {
        isPolling = true;
        nextNanos = now.plusMillis(ANSWER_MILLIS);
        repeatNanos = now.plusMillis(ANSWER_MILLIS / 2);
        asked.clear();
        answers.clear();
        for (ServerId voter : verifier.voters()) {
            if (!voter.equals(self)) {
                asked.put(voter, election.ask(voter));
            }
        }
        if (asked.isEmpty()) {
            count(now);
        }
    }

    @Override
    public @Nullable Decision decision() {
        return decision;
    }

    @Override
    public boolean isLikelyToLead() {
        return decision != null && decision.leader().equals(self);
    }

    @Override
    public void received(Now now, Event.DatagramReceived datagram) {
        PollDatagram heard = election.read(datagram);
        Vote told = preferred;
        if (heard instanceof PollDatagram.Question question && told != null) {
            election.answer(datagram, question, told.leader(), told.zxid());
        } else if (heard instanceof PollDatagram.Answer answer && isAwaited(datagram.from(), answer)) {
            asked.remove(answer.sid());
            Vote vote = Vote.ofZxid(answer.leader(), answer.zxid());
            answers.put(answer.sid(), vote);
            // Compat: a response does not include its sender's state.
            election.out()
                    .trace(new TraceEvent.VoteReceived(
                            answer.sid(), PeerState.LOOKING, vote.inRound(election.round())));
            if (asked.isEmpty()) {
                count(now);
            }
        }
    }

    /** Whether the response belongs to the current poll rather than an earlier one. */
    private boolean isAwaited(@Nullable ServerId from, PollDatagram.Answer answer) {
        Integer xid = from == null ? null : asked.get(from);
        return xid != null && xid == answer.xid() && answer.sid().equals(from);
    }

    @Override
    public void timePassed(Now now) {
        election.reachability().passedOver().readmitOverdue(now, election.sinceNanos());
        if (!now.isAtOrAfter(nextNanos)) {
            if (now.isAtOrAfter(repeatNanos)) {
                repeatNanos = Long.MAX_VALUE;
                asked.forEach(election::ask);
            }
            return;
        }
        if (isPolling) {
            count(now);
        } else {
            poll(now);
        }
    }

    @Override
    public long deadlineNanos() {
        return Math.min(nextNanos, repeatNanos);
    }

    /** Only withdraws this server's candidacy. The next poll reevaluates the votes. */
    @Override
    public void reconsider(Now now) {
        if (preferred != null && preferred.leader().equals(self) && candidates.first() == null) {
            preferred = null;
        }
    }

    @Override
    public void abandon(Now now, String reason) {
        Vote dropped = decision != null ? decision.vote() : preferred;
        if (dropped != null) {
            election.out().trace(new TraceEvent.DecisionDropped(dropped.inRound(election.round()), reason));
        }
        begin(now, reason);
    }

    // --- counting ------------------------------------------------------------------------------------------------

    private void count(Now now) {
        isPolling = false;
        repeatNanos = Long.MAX_VALUE;
        nextNanos = now.plusMillis(pauseMillis);
        pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
        if (decision != null) {
            return; // the leader is being joined, and this poll does not revoke the decision
        }
        Map<ServerId, Vote> claims = claims();
        for (Vote claim : claims.values()) {
            if (isElected(claim.leader())) {
                decide(now, claim);
                return;
            }
        }
        Vote best = candidates.first();
        for (Vote claim : claims.values()) {
            best = candidates.beats(claim, best) ? claim : best;
        }
        prefer(best);
    }

    /** The candidates that have votes and have responded, each with the highest zxid reported for it. Followers report 0. */
    private Map<ServerId, Vote> claims() {
        Map<ServerId, Vote> claims = new TreeMap<>();
        Vote own = preferred;
        if (own != null && isHeard(own.leader())) {
            claims.put(own.leader(), own);
        }
        for (Vote vote : answers.values()) {
            if (isHeard(vote.leader()) && verifier.isVoter(vote.leader())) {
                claims.merge(vote.leader(), vote, (one, other) -> other.isGreaterThan(one) ? other : one);
            }
        }
        return claims;
    }

    private boolean isHeard(ServerId server) {
        return server.equals(self) || answers.containsKey(server);
    }

    /** Whether a quorum votes for the candidate. This server counts only if it votes for the candidate and can join it. */
    private boolean isElected(ServerId candidate) {
        Vote own = preferred;
        boolean isOurs = own != null && own.leader().equals(candidate) && candidates.hasVote();
        if (candidate.equals(self) ? !isOurs : candidates.isPassedOver(candidate)) {
            return false;
        }
        // Another candidate must vote for itself. It may have adopted a better vote or withdrawn.
        Vote itsOwn = answers.get(candidate);
        boolean isWilling =
                candidate.equals(self) || (itsOwn != null && itsOwn.leader().equals(candidate));
        return isWilling && verifier.isQuorum(voter -> voter.equals(self) ? isOurs : names(voter, candidate));
    }

    private boolean names(ServerId voter, ServerId candidate) {
        Vote vote = answers.get(voter);
        return vote != null && vote.leader().equals(candidate);
    }

    private void prefer(@Nullable Vote best) {
        Vote before = preferred == null ? candidates.ownVote() : preferred;
        preferred = best;
        if (best != null && !best.equals(before)) {
            long round = election.round();
            VoteRule rule = best.isGreaterThan(before) ? best.ruleOver(before) : VoteRule.NEW_ROUND;
            pauseMillis = FIRST_PAUSE_MILLIS; // the other servers are about to change their votes too
            election.out()
                    .trace(new TraceEvent.VoteChanged(before.inRound(round), best.inRound(round), rule, best.leader()));
        }
    }

    private void decide(Now now, Vote elected) {
        prefer(elected);
        DecisionRule rule = asked.isEmpty() ? DecisionRule.ALL_HEARD : DecisionRule.WAIT_OVER;
        Decision decided = new Decision(elected, election.round(), rule);
        decision = decided;
        PeerState joining = election.membership().isObserver() ? PeerState.OBSERVING : PeerState.FOLLOWING;
        PeerState as = elected.leader().equals(self) ? PeerState.LEADING : joining;
        election.out()
                .trace(new TraceEvent.LeaderDecided(
                        elected.inRound(decided.round()), as, rule, now.millisSince(election.sinceNanos())));
    }
}
