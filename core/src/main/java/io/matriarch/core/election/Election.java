package io.matriarch.core.election;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import org.jspecify.annotations.Nullable;

/**
 * The election state that a server keeps for its lifetime, for any {@link ElectionAlgorithm}: the current round and, while the server is
 * looking, one {@link ElectionAttempt}.
 */
public interface Election {
    /**
     * Starts a new round with this server's own vote. Called on entering LOOKING, and again if the membership changes meanwhile.
     *
     * @param ownVote this server's durable history; the zxid is {@code Zxid.NONE} if the history must not be counted
     * @param trigger the reason for the election, for logs
     */
    ElectionAttempt start(Now now, Vote ownVote, String trigger);

    /** Ends the attempt because this server leads or has joined a leader. */
    void finish(Decision decision);

    /** Ends the attempt without a decision, because the server is stopping or withdraws its vote. */
    void stop();

    /** The election round (electionEpoch). Its exact meaning depends on the algorithm. */
    long round();

    /** Tracks which candidates are reachable. */
    Reachability reachability();

    /**
     * Records whether this server can listen on its quorum port. While it cannot, it is not a candidate, unless it is a quorum on its own.
     *
     * @param problem the cause and the fix; null if the port is available
     */
    void quorumPortChecked(Now now, @Nullable String problem);

    /** Whether voters may be slow to join the server that they voted for, so that the elected server must wait longer. */
    default boolean isJoinedLate() {
        return false;
    }

    /** Sends {@code voter} a vote that is never counted, so that it responds with its own state. */
    default void query(ServerId voter) {}

    /** Replies, if required, to a notification that arrived while this server is not looking. */
    default void answer(ServerId from, Notification n, PeerState ourState, Decision decision) {}

    /** Replies, if required, to a datagram that arrived while this server is not looking. */
    default void answer(Event.DatagramReceived datagram, LeaderReport settled) {}

    /**
     * Called when this server was elected but a learner has a newer history.
     *
     * @return whether this server must step down, because votes do not reveal the difference and would elect it again
     */
    default boolean stepsDownForNewerHistory(Now now) {
        return false;
    }
}
