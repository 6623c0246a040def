package io.matriarch.core.election;

import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The latest vote of each voter in the current round, whatever its state. Determines whether this server's candidate is elected. */
final class RoundVotes {
    private final FastLeaderElection election;
    private final ServerId self;
    private final QuorumVerifier verifier;
    private final Map<ServerId, ReceivedVote> heard = new TreeMap<>();
    private final Set<ServerId> knownDown = new TreeSet<>();

    /** The voters that were looking during this round, with a vote for nobody or for a server that is not a voter here. */
    private final Set<ServerId> withoutCandidate = new TreeSet<>();
    /** The servers that have sent FOLLOWERINFO to this server's quorum port. */
    private Set<ServerId> connected = Set.of();
    /** The end of the final wait for a better vote (ELECTION-F3). It is Long.MAX_VALUE exactly when no quorum agrees. */
    private long waitEndNanos = Long.MAX_VALUE;
    /** The rule that ended the final wait. It stays valid for as long as the quorum agrees, even if a late voter appears. */
    private @Nullable DecisionRule outcome;

    RoundVotes(FastLeaderElection election) {
        this.election = election;
        this.self = election.self();
        this.verifier = election.verifier();
    }

    /** Discards all votes, which are valid only in their own round (ELECTION-3.6). */
    void clear() {
        heard.clear();
        withoutCandidate.clear();
    }

    void put(ServerId from, ReceivedVote received) {
        heard.put(from, received);
    }

    /** Discards the vote of a server whose latest notification does not belong to this round. */
    void remove(ServerId from) {
        heard.remove(from);
    }

    /** Discards the vote of a looking server whose latest notification names no candidate that counts here. */
    void noteWithoutCandidate(ServerId from) {
        heard.remove(from);
        withoutCandidate.add(from);
    }

    boolean lacksCandidate(ServerId voter) {
        return withoutCandidate.contains(voter);
    }

    Map<ServerId, ReceivedVote> byVoter() {
        return Collections.unmodifiableMap(heard);
    }

    boolean contains(ServerId from) {
        return heard.containsKey(from);
    }

    /** The votes of the servers that are looking in this round. */
    Map<ServerId, Vote> lookingVotes() {
        Map<ServerId, Vote> votes = new TreeMap<>();
        heard.forEach((voter, received) -> {
            if (received.isLooking() && isOfThisRound(received)) {
                votes.put(voter, received.vote());
            }
        });
        return votes;
    }

    /** Cancels the final wait because this server's vote has changed or lost its quorum. */
    void proposalChanges() {
        waitEndNanos = Long.MAX_VALUE;
        outcome = null;
    }

    boolean hasQuorum() {
        return waitEndNanos != Long.MAX_VALUE;
    }

    long waitEndNanos() {
        return waitEndNanos;
    }

    /** Returns the rule by which {@code proposal}, this server's vote, is elected; null if it is not elected yet. */
    @Nullable
    DecisionRule outcome(Now now, Vote proposal) {
        if (!isElected(proposal)) {
            proposalChanges();
            return null;
        }
        if (!hasQuorum()) {
            waitEndNanos = now.plusMillis(election.timing().finalWaitMillis());
            Set<ServerId> voters = verifier.voters();
            long votes = voters.stream().filter(voter -> backs(voter, proposal)).count();
            election.out()
                    .trace(new TraceEvent.QuorumAgreed(proposal.inRound(election.round()), (int) votes, voters.size()));
        }
        if (outcome == null) {
            outcome = endOfWait(now);
        }
        return outcome;
    }

    private @Nullable DecisionRule endOfWait(Now now) {
        if (isEveryVoterHeard(false)) {
            return DecisionRule.ALL_HEARD;
        } else if (isEveryVoterHeard(true)) {
            return DecisionRule.REST_DOWN;
        }
        return now.isAtOrAfter(waitEndNanos) ? DecisionRule.WAIT_OVER : null;
    }

    /** Records all servers that are waiting on this server's quorum port. Returns whether they have changed. */
    boolean noteConnected(Set<ServerId> learners) {
        boolean hasChanged = !learners.equals(connected);
        connected = learners;
        return hasChanged;
    }

    /**
     * Whether a quorum has decided for this server, whose vote is {@code proposal} (ELECTION-F12). A pending configuration is ignored,
     * because its new members may join only a server that reports LEADING.
     *
     * <p>Compat: a ZooKeeper server's vote counts without a connection. That server connects only after its final wait of 200 ms, and
     * cannot revoke its decision then.
     */
    boolean isConfirmed(Vote proposal) {
        QuorumVerifier committed = election.membership().ofCommitted();
        return committed.isQuorum(voter ->
                voter.equals(self) || (backs(voter, proposal) && (connected.contains(voter) || isOfZooKeeper(voter))));
    }

    /** Records that {@code peer} refused an election connection (ELECTION-F2). Returns true if it was not known to be down. */
    boolean noteDown(ServerId peer) {
        return knownDown.add(peer);
    }

    /** Records that {@code peer} sent a notification or is connected. */
    void noteUp(ServerId peer) {
        knownDown.remove(peer);
    }

    boolean isKnownDown(ServerId peer) {
        return knownDown.contains(peer);
    }

    /** Whether {@code voter} is this server or is known to be looking. */
    boolean isLooking(ServerId voter) {
        ReceivedVote received = heard.get(voter);
        return voter.equals(self) || (received != null && received.isLooking());
    }

    /** Whether the vote of {@code voter} in this round came from a ZooKeeper server. */
    boolean isOfZooKeeper(ServerId voter) {
        ReceivedVote received = heard.get(voter);
        return received != null && received.isOfZooKeeper();
    }

    /** Whether {@code voter} has cast {@code proposal}, this server's vote, in this round. */
    boolean backs(ServerId voter, Vote proposal) {
        ReceivedVote received = heard.get(voter);
        return voter.equals(self) || (received != null && received.vote().equals(proposal) && isOfThisRound(received));
    }

    /** Requires a quorum of matching votes. A response from every voter is not enough (ZOOKEEPER-975; ELECTION-6.5, item 9). */
    private boolean isElected(Vote proposal) {
        return !proposal.isAbstention() && verifier.isQuorum(voter -> backs(voter, proposal));
    }

    /** A vote from another round never elects this server (ZOOKEEPER-1514; ELECTION-4.5). */
    boolean isOfThisRound(ReceivedVote received) {
        return received.round() == election.round();
    }

    /**
     * Whether no voter can still bring a better vote into this round (ELECTION-F1). With {@code orDown}, voters that are known to be down
     * are ignored (ELECTION-F2).
     */
    private boolean isEveryVoterHeard(boolean orDown) {
        return verifier.voters().stream()
                .allMatch(voter -> isLooking(voter) || verifier.weight(voter) == 0 || (orDown && isKnownDown(voter)));
    }

    /** Whether the vote of {@code voter} in this round supports the vote that a leader reports for itself. */
    boolean agrees(ServerId voter, ReceivedVote leaderVote) {
        ReceivedVote received = heard.get(voter);
        return received != null && received.agreesWith(leaderVote);
    }
}
