package io.matriarch.core.election;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One attempt to find a leader, from entering LOOKING to leaving it, for any algorithm. */
public interface ElectionAttempt {
    /** The current decision, or null. Until the leader is joined, a better vote or a newer round can revoke it. */
    @Nullable
    Decision decision();

    /** The time since which the voters could have joined the decided leader. It can precede the decision (ELECTION-F12). */
    default long agreedNanos(Now now) {
        return now.nanos();
    }

    /** Handles a notification that must not be counted. It still supersedes its sender's report of a leader. */
    default void ignored(Now now, ServerId from) {}

    /** The server that this server votes for; null if the algorithm has no standing vote. */
    default @Nullable ServerId candidate() {
        return null;
    }

    /** Whether this server may be elected at any moment, so that its quorum port should already be open. */
    boolean isLikelyToLead();

    /** The server that will probably win, now that {@code lostLeader} has failed; null if there is no prediction. */
    default @Nullable ServerId expectedWinner(ServerId lostLeader) {
        return null;
    }

    /** Handles a notification from an election connection. */
    default void received(Now now, ServerId from, Notification n) {}

    /** Handles a datagram. The sender need not be a member. */
    default void received(Now now, Event.DatagramReceived datagram) {}

    /** Called when a connection to the election port of {@code peer} was refused. */
    default void refused(Now now, ServerId peer) {}

    /** Called when an election connection to {@code peer} is established. */
    default void linkUp(ServerId peer) {}

    /** Sends the current vote to {@code peer}, which needs the claim that goes with it. */
    default void repeatVoteTo(ServerId peer) {}

    /** Runs the timers that are due. */
    void timePassed(Now now);

    /** The next time at which {@link #timePassed} must be called; Long.MAX_VALUE if there is none. */
    long deadlineNanos();

    /** Reports that this server is connected to the decided leader and has sent FOLLOWERINFO. May be called repeatedly. */
    default void connectedToLeader(Now now) {}

    /** Reports all servers that have sent FOLLOWERINFO and are waiting for this server to lead. */
    default void learnersConnected(Now now, Set<ServerId> learners) {}

    /** Compat: reports the ZooKeeper 3.4 servers that have connected to follow this server. */
    default void awaitedBy(Now now, List<ServerId> learners) {}

    /** Reevaluates the votes because the quorum rule or the set of candidates may have changed. */
    void reconsider(Now now);

    /**
     * Drops the chosen candidate, which cannot lead, and starts a new round.
     *
     * @param reason the reason, for logs
     */
    void abandon(Now now, String reason);

    /** Notifies the candidates that are waiting for this server that it has joined another leader. */
    default void notifyAbandonedCandidates(Decision joined) {}

    /** Reports the decision to the servers that wait for it, now that this server enters {@code state}. */
    default void reportDecision(PeerState state, Decision decided) {}

    /** Whether this server is a voter and has heard only from Matriarch servers, which connect and respond without delays of their own. */
    default boolean isAmongMatriarchVoters() {
        return false;
    }

    /** The voters that have not taken part in this round, and may be down. */
    default List<ServerId> unheardVoters() {
        return List.of();
    }

    /** The voters that will not follow this server: their last notification says that they lead or follow another server. */
    default List<ServerId> settledElsewhere() {
        return List.of();
    }
}
