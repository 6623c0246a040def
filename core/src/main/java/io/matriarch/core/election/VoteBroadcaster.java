package io.matriarch.core.election;

import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Sends a looking server's vote to its peers, and decides to whom and when to resend it (ELECTION-F4, ELECTION-F10). */
final class VoteBroadcaster {
    /** Minimum interval between replies to one non-voter. A ZooKeeper server replies to each reply (ELECTION-2.4). */
    static final int ANSWER_GAP_MILLIS = 50;

    private static final int MAX_ANSWERED = 100;
    private static final long MAX_SAFETY_REPEAT_MILLIS = 60_000;
    /**
     * Maximum number of resends to a voter that does not respond. A ZooKeeper server resends its own vote only after a quiet period, which
     * grows to a minute, so resending indefinitely would keep it silent (ELECTION-3.6).
     */
    private static final int MAX_RESENDS = 3;

    private final FastLeaderElection election;
    private final QuorumVerifier verifier;
    /** Schedule for resending to the voters whose vote differs from this server's. */
    private final ResendTimer repeats;
    /** Schedule for resending to all voters, in case a notification was lost. */
    private final ResendTimer safetyRepeats;

    /** The last vote sent to each server in this round. */
    private final Map<ServerId, Vote> lastSent = new TreeMap<>();
    /** Servers whose worse vote has been answered since this server's vote last changed. */
    private final Set<ServerId> answered = new TreeSet<>();

    /** The time of the last reply to each server whose vote does not count. */
    private final Map<ServerId, Long> answeredNanos = new TreeMap<>();
    /** The number of resends to each voter since its last notification. */
    private final Map<ServerId, Integer> resendCounts = new TreeMap<>();

    private Vote vote;

    VoteBroadcaster(FastLeaderElection election, Vote vote) {
        this.election = election;
        this.verifier = election.verifier();
        ElectionTiming timing = election.timing();
        this.repeats = new ResendTimer(election, timing.repeatMillis(), timing.maxRepeatMillis());
        this.safetyRepeats = new ResendTimer(election, timing.safetyRepeatMillis(), MAX_SAFETY_REPEAT_MILLIS);
        this.vote = vote;
    }

    /** Starts a round, in which no vote has been sent yet. */
    void roundBegins() {
        lastSent.clear();
    }

    /** Broadcasts a new vote and restarts the resend timers. */
    void announce(Now now, Vote newVote) {
        vote = newVote;
        repeats.restart(now);
        safetyRepeats.restart(now);
        answered.clear();
        broadcast();
    }

    private void broadcast() {
        recipients().forEach(this::send);
    }

    /** The recipients of broadcasts. Observers are excluded because they poll the voters (ZOOKEEPER-1807). */
    private Set<ServerId> recipients() {
        return verifier.voters();
    }

    /** Sends the current vote to {@code to} if this server is a voter. */
    void sendIfVoter(ServerId to) {
        if (verifier.isVoter(election.self())) {
            send(to);
        }
    }

    private void send(ServerId to) {
        if (!to.equals(election.self())) {
            lastSent.put(to, vote);
            election.send(to, PeerState.LOOKING, vote, election.round());
        }
    }

    /**
     * Replies immediately if the sender may not know this server's vote, at most once for each change of that vote. If the reply is lost, a
     * resend or the next connection delivers the vote (ELECTION-F4).
     */
    void answer(ServerId from, Vote received, boolean isFirstWord) {
        boolean isWorse = vote.isGreaterThan(received);
        boolean isTold = vote.equals(lastSent.get(from));
        if ((isWorse && answered.add(from)) || (isFirstWord && !isTold)) {
            send(from);
        }
    }

    /** Replies to a server whose vote does not count, at most once per {@link #ANSWER_GAP_MILLIS}. */
    void answerNonVoter(Now now, ServerId from) {
        Long before = answeredNanos.get(from);
        if (before != null && now.millisSince(before) < ANSWER_GAP_MILLIS) {
            return;
        }
        if (answeredNanos.size() == MAX_ANSWERED) {
            answeredNanos.clear();
        }
        answeredNanos.put(from, now.nanos());
        send(from);
    }

    /** Resets the resend count of {@code voter}, which sent a notification or reconnected. */
    void heard(ServerId voter) {
        resendCounts.remove(voter);
    }

    /** Periodically broadcasts the vote again, in case a notification was lost. */
    void repeatToAllIfDue(Now now) {
        if (safetyRepeats.isDue(now, true)) {
            broadcast();
        }
    }

    /**
     * Whether a resend to the disagreeing voters is due. Voters back off exponentially. Observers do not, because polling is their only way
     * to find a leader.
     */
    boolean isRepeatDue(Now now) {
        return repeats.isDue(now, verifier.isVoter(election.self()));
    }

    /** Whether the resend interval has reached its maximum. */
    boolean isAtMaxInterval() {
        return repeats.isAtMaxInterval();
    }

    void repeatTo(Predicate<ServerId> isAgreed) {
        boolean isVoter = verifier.isVoter(election.self());
        for (ServerId voter : verifier.voters()) {
            boolean isDue = !isVoter || !isAgreed.test(voter);
            if (isDue && resendCounts.merge(voter, 1, Integer::sum) <= MAX_RESENDS) {
                send(voter);
            }
        }
    }

    /**
     * Notifies each candidate that received this server's vote that this server follows another leader. The candidate may have been elected
     * with that vote and would otherwise wait for up to {@code initLimit} (ELECTION-F9). A ZooKeeper leader ignores the notification.
     */
    void notifyAbandonedCandidates(Decision joined) {
        lastSent.forEach((candidate, last) -> {
            boolean isForsaken = last.leader().equals(candidate) && !candidate.equals(joined.leader());
            if (isForsaken) {
                election.send(candidate, PeerState.FOLLOWING, joined.vote(), joined.round());
            }
        });
    }

    long deadlineNanos() {
        return Math.min(repeats.deadlineNanos(), safetyRepeats.deadlineNanos());
    }
}
