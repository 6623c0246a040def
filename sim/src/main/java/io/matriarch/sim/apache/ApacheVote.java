package io.matriarch.sim.apache;

import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;

/**
 * A vote and its sender's state, as ZooKeeper stores them in its vote tables.
 * @param version the notification version; votes stored for the current round have version 0 (ELECTION-3.4)
 */
record ApacheVote(PeerState state, long leader, long zxid, long peerEpoch, long round, int version) {
    static ApacheVote of(Notification heard) {
        return new ApacheVote(
                heard.state(),
                heard.leader().value(),
                heard.zxid().value(),
                heard.peerEpoch(),
                heard.round(),
                heard.version());
    }

    ApacheVote inVersion(int other) {
        return new ApacheVote(state, leader, zxid, peerEpoch, round, other);
    }

    /** Compares two votes, ignoring weights (ELECTION-3.3). */
    boolean isGreaterThan(ApacheVote other) {
        if (peerEpoch != other.peerEpoch) {
            return peerEpoch > other.peerEpoch;
        }
        return zxid != other.zxid ? zxid > other.zxid : leader > other.leader;
    }

    boolean isSameVote(ApacheVote other) {
        return leader == other.leader && zxid == other.zxid && peerEpoch == other.peerEpoch;
    }

    /** Returns whether two votes count as equal (ELECTION-3.4). */
    boolean agreesWith(ApacheVote other) {
        if (state == PeerState.LOOKING || other.state == PeerState.LOOKING) {
            return isSameVote(other) && round == other.round;
        }
        if ((version > 0) != (other.version > 0)) {
            return leader == other.leader;
        }
        return leader == other.leader && peerEpoch == other.peerEpoch;
    }
}
